package transition

import (
	"reflect"
	"unsafe"

	"mc/model"
)

// Template is a model whose constants are not yet chosen. It is the untyped form of
// [model.Template], and builds a [System] for given constants.
type Template struct {
	// Name is the name of the model.
	Name string
	// Doc describes the model.
	Doc string
	// Constants lists the model's constants, with the defaults that apply under the settings in
	// set.
	Constants func(set map[string]string) ([]model.Constant, error)
	// New builds the model for the given values of its constants.
	New func(v model.Values) (*System, error)
	// Variants describes the model's protocol versions that can be compared, or is nil.
	Variants *model.Variants
	// Terms is the glossary of the model's subject.
	Terms []model.Term
	// Impacts describes what violations of the model's properties mean for the system's users.
	Impacts model.Impacts

	// Layout is the Go type of a state.
	Layout reflect.Type

	// Keeper controls when a TLA+ specification is in memory. It is nil for a Go model.
	Keeper ModuleCache

	profile *profileSource // nil unless TemplateOf made the template
}

// ModuleCache holds a loaded TLA+ specification, together with the values that all its searches
// have created. A caller with many specifications can release each one to save memory, and the
// cache loads it again when it is needed. A ModuleCache is safe for concurrent use.
type ModuleCache interface {
	// Get returns the *tla.Spec, and loads it first if necessary. It can fail only after Discard.
	Get() (any, error)
	// Definition returns where a property or an action is defined, without loading the specification.
	// The file is empty if no file defines the name.
	Definition(name string) (file string, line int)
	// Hold keeps the specification in memory until the next call of Release or Discard.
	Hold()
	// Release frees the specification, unless another load could give other results.
	Release()
	// Discard frees the specification, unless another load could not read its data again. Later
	// callers may describe it, but must not search it.
	Discard()
}

// Build builds the model with the constants in set, and with the defaults for all other constants.
// It also returns the values of all constants.
func (t *Template) Build(set map[string]string) (*System, model.Values, error) {
	var sys *System
	adapter := model.Template[Raw]{Name: t.Name, Constants: t.Constants, New: func(v model.Values) (_ *model.Model[Raw], err error) {
		if sys, err = t.New(v); err != nil {
			return nil, err
		}
		return asModel(sys), nil
	}}
	_, values, err := adapter.Build(set)
	if err != nil {
		return nil, values, err
	}
	t.profile.share(sys)
	return sys, values, nil
}

// BuiltWith returns the constants with which a template built the model, and their values as text.
// It omits the constants that have no meaning in this model.
func (sys *System) BuiltWith() (constants []model.Constant, values map[string]string) {
	all, numbers := untyped.BuiltWith(unsafe.Pointer(&sys.definition))
	values = map[string]string{}
	for _, c := range all {
		if !c.NotThere {
			constants, values[c.Name] = append(constants, c), c.Text(numbers[c.Name])
		}
	}
	return constants, values
}
