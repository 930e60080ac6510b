package traces

import (
	"slices"
	"strings"

	"mc/model/former"
)

func (f *File) hasRenamedConstants() bool {
	return f.Source == nil && len(former.Of(f.Model).Constants) > 0
}

// convertFormat converts a verified file of an earlier format that has the former names of constants.
func (f *File) convertFormat() error {
	hasCurrentNames := slices.Index(Schemas, f.Schema) >= slices.Index(Schemas, schemaRenamed)
	if !f.hasRenamedConstants() || hasCurrentNames {
		return nil
	}
	ConvertNames(f, f.Model)
	return f.Seal()
}

// ConvertNames gives the constants in f the names that they have now in a model. [Read] has
// done so, unless the trace is of a renamed copy of that model.
func ConvertNames(f *File, model string) {
	table := former.Of(model)
	f.Constants = table.Converted(f.Constants)
	if f.Closed != nil {
		words := strings.Split(f.Closed.Rules, " ")
		for i, word := range words {
			if name, value, isSetting := strings.Cut(word, "="); isSetting {
				words[i] = table.Constant(name) + "=" + value
			}
		}
		f.Closed.Rules = strings.Join(words, " ")
	}
	if f.hasFixVerdict() && f.Closed.Check.Remaining != nil {
		remaining := f.Closed.Check.Remaining
		remaining.Constants = table.Converted(remaining.Constants)
	}
}
