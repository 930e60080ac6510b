package traces

import (
	"maps"
	"strings"

	"mc/model/former"
)

// convertFormerNames gives a verified file the current names of its constants. The version of a file
// does not tell which names it has, because a program without the model can write an earlier trace again.
func (f *File) convertFormerNames() error {
	if f.Source == nil && ConvertNames(f, f.Model) {
		return f.Seal()
	}
	return nil
}

// ConvertNames gives the constants in f the names that they have now in a model, and reports whether
// any name has changed. [Read] has done so, unless the trace is of a renamed copy of that model.
func ConvertNames(f *File, model string) (changed bool) {
	table := former.Of(model)
	convert := func(set *map[string]string) {
		converted := table.Converted(*set)
		changed = changed || !maps.Equal(converted, *set)
		*set = converted
	}
	convert(&f.Constants)
	if f.Closed != nil {
		words := strings.Split(f.Closed.Rules, " ")
		for i, word := range words {
			if name, value, isSetting := strings.Cut(word, "="); isSetting && table.Constant(name) != name {
				words[i], changed = table.Constant(name)+"="+value, true
			}
		}
		f.Closed.Rules = strings.Join(words, " ")
	}
	if f.hasFixVerdict() && f.Closed.Check.Remaining != nil {
		convert(&f.Closed.Check.Remaining.Constants)
	}
	return changed
}
