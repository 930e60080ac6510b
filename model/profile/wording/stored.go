package wording

import "slices"

// stored is written only while packages are initialized, so it needs no lock.
var stored = map[string]*Vocabulary{}

// Register declares the vocabulary for the files that name a model. Only an init function may call it.
// A package that extends the model of a package that it imports replaces that package's vocabulary.
func Register(model string, v *Vocabulary) { stored[model] = v }

// Stored returns the vocabulary for a file that has only the name of a model.
// Code that has the model, or anything made from it, must use the vocabulary that came with it.
func Stored(model string) *Vocabulary {
	if v := stored[model]; v != nil {
		return v
	}
	return None
}

// StoredWithImpacts is Stored for a matrix, which lists its model's impacts but not its name.
func StoredWithImpacts(impacts []string) *Vocabulary {
	for _, v := range stored {
		if len(impacts) > 0 && len(v.Impacts) == len(impacts) && !slices.ContainsFunc(impacts, func(name string) bool { return v.Impacts[name] == "" }) {
			return v
		}
	}
	return None
}
