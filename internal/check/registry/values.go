package registry

import (
	"mc/model"
)

// Values are the values of all constants of a model under set, in words.
func Values(e *Entry, set map[string]string) (map[string]string, error) {
	return valuesOf(e, set, func(model.Constant) bool { return true })
}

// Protocol are those of them that a variant of the model has a say in, but for
// its name.
func Protocol(e *Entry, set map[string]string) (map[string]string, error) {
	return valuesOf(e, set, func(c model.Constant) bool {
		return c.Role == model.OfVariant && c.Name != e.Variants().Key()
	})
}

func valuesOf(e *Entry, set map[string]string, wanted func(model.Constant) bool) (map[string]string, error) {
	constants, err := e.Constants(set)
	if err != nil {
		return nil, err
	}
	values, err := model.Resolve(constants, set)
	if err != nil {
		return nil, err
	}
	out := map[string]string{}
	for _, c := range constants {
		if wanted(c) {
			out[c.Name] = c.Text(values[c.Name])
		}
	}
	return out, nil
}

// Assign sets a constant in set. The switches that a value implies come and go with it, except for those in keep.
func Assign(e *Entry, set map[string]string, name, value string, keep map[string]string) {
	for _, implied := range e.Profile(nil).ImpliedSwitches(map[string]string{name: set[name]}) {
		if set[name] != value && keep[implied] == "" {
			delete(set, implied)
		}
	}
	set[name] = value
	e.Profile(nil).AddImplied(map[string]string{name: value}, set, "on")
}
