// Package versions holds the text that models supply for displaying their protocol
// versions. Models fill its tables, keyed by model name, during initialization.
package versions

import (
	"cmp"

	"mc/internal/wording"
)

// Kinds holds display text for the values of model.Family.One.
var Kinds = wording.Table{}

// Kind returns the display text for a kind of variant.
func Kind(modelName, kind string) string { return cmp.Or(Kinds[modelName][kind], kind) }

// Setups holds functions that summarize a run's version and main constants in one line.
var Setups = map[string]func(values map[string]string) string{}
