package names

import (
	"encoding/json"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/builtin"
)

// Hint describes a property of a built-in TLA+ module.
type Hint struct {
	Property string

	// Guarantee is the property of a Go model whose English names this property shares.
	Guarantee struct{ Model, Property string }

	// Text, if set, explains why the default configuration omits the property.
	// It does not apply if the user sets Constant.
	Text, Constant string

	// Weaker, if set, states the guarantee in place of Property unless Constant is 0.
	Weaker string
}

// Hints returns the hints of the built-in module M.tla, which are in M.hints.json. Other models have none.
func Hints(module string) (hints []Hint) {
	if !builtin.Is(module) {
		return nil
	}
	data, err := bounded.ReadFile(strings.TrimSuffix(module, ".tla")+".hints.json", bounded.MiB)
	if err != nil || json.Unmarshal(data, &hints) != nil {
		return nil
	}
	return hints
}
