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

// ConvertNames updates a trace from an earlier release of mc. It replaces the former names of
// constants in f by their current names in the named model, and reports whether any name changed.
// [Read] does this for f.Model, so call ConvertNames only for the trace of a renamed copy of a
// model.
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
