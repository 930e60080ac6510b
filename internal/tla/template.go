package tla

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"mc/internal/base/collect"
	"mc/model"
	"mc/model/transition"
)

// Template returns the model with constants that can be overridden. Other values than
// those of s cause the files to be loaded again.
func (s *Spec) Template() transition.Template {
	t := &template{base: &keeper{held: s}, name: s.Name(), defaults: s.Constants(), choices: map[string][]string{}}
	for _, c := range s.resolved.Constants {
		t.declared = append(t.declared, model.Constant{Name: c.Name, Ref: location(c.Span)})
	}
	return transition.Template{Name: s.Name(), Doc: s.doc(), Constants: t.constants, New: t.build, Layout: s.layout(), Keeper: t.base}
}

// template adapts constants of any type to model.Values, which holds integers. The
// integer is an index into the list of the texts that the constant has been given.
type template struct {
	base     *keeper
	name     string
	declared []model.Constant // only their names and locations
	defaults map[string]string

	mutex     sync.Mutex
	choices   map[string][]string // These lists only grow, so an index stays valid.
	latest    *Spec               // the latest Spec that was loaded with overrides
	overrides map[string]string   // those overrides
}

func (t *template) constants(set map[string]string) (list []model.Constant, err error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	listed := map[string]bool{}
	add := func(name, defaultText, ref string) {
		if listed[name] {
			return
		}
		listed[name] = true
		t.addChoice(name, defaultText)
		if text, given := set[name]; given {
			t.addChoice(name, text)
		}
		list = append(list, model.Constant{Name: name, Default: defaultText, Choices: slices.Clone(t.choices[name]), Ref: ref,
			Doc: fmt.Sprintf("A constant of %s.", t.name)})
	}
	for _, c := range t.declared {
		add(c.Name, t.defaults[c.Name], c.Ref)
	}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		add(name, set[name], "") // Load decides whether the specification has this name.
	}
	return list, nil
}

func (t *template) addChoice(name, text string) {
	t.choices[name] = collect.AppendNew(t.choices[name], text)
}

func (t *template) build(values model.Values) (*transition.System, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	base, err := t.base.spec()
	if err != nil {
		return nil, err
	}
	overrides := map[string]string{}
	for name, choice := range values {
		text := t.choices[name][choice]
		if strings.TrimSpace(text) == "" || text != t.defaults[name] && text != base.options.Set[name] {
			overrides[name] = text
		}
	}
	if len(overrides) == 0 {
		return base.System(), nil
	}
	if !maps.Equal(overrides, t.overrides) {
		o := base.options
		o.Set, o.Context = map[string]string{}, base.budget.Load().Context() // The context of the first load may have ended.
		maps.Copy(o.Set, base.options.Set)
		maps.Copy(o.Set, overrides)
		s, err := Load(base.path, o)
		if err != nil {
			return nil, err
		}
		t.latest, t.overrides = s, overrides
	}
	return t.latest.System(), nil
}
