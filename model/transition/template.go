package transition

import (
	"reflect"
	"unsafe"

	"mc/model"
)

// Template is the untyped form of [model.Template].
type Template struct {
	Name      string
	Doc       string
	Constants func(set map[string]string) ([]model.Constant, error)
	New       func(v model.Values) (*System, error)
	Variants  *model.Variants
	Terms     []model.Term
	Impacts   model.Impacts

	// Layout is the Go type of a state.
	Layout reflect.Type

	// Keeper is set for a TLA+ specification.
	Keeper ModuleCache

	profile *profileSource // nil unless TemplateOf made the template
}

// A Keeper owns a loaded specification, and with it the values of all its searches.
// A released specification is loaded again whenever it is used. A Keeper is safe for concurrent use.
type ModuleCache interface {
	// Get returns the *tla.Spec. It can fail only after Discard.
	Get() (any, error)
	// Definition returns where a property or an action is defined, without loading the specification.
	// The file is empty if no file defines the name.
	Definition(name string) (file string, line int)
	// Hold keeps the specification in memory until the next release.
	Hold()
	// Release frees the specification, unless another load could give other results.
	Release()
	// Discard frees the specification in any case. Later callers may describe it, but must not search it.
	Discard()
}

// Build is [model.Template.Build].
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

// BuiltWith returns the constants with which a template built the model, without those that have no meaning in it.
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
