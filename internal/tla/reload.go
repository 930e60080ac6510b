package tla

import (
	"maps"

	"mc/internal/tla/source"
	"mc/model/transition"
)

// reloadWith implements [transition.Source.Reload].
func (s *Spec) reloadWith(change transition.Reload) (*transition.System, error) {
	o := s.options
	o.Set = map[string]string{}
	maps.Copy(o.Set, s.options.Set)
	maps.Copy(o.Set, change.Set)
	if change.Check != nil {
		o.Check, o.Predicates = change.Check, nil
	}
	for _, p := range change.Predicates {
		o.Predicates = append(o.Predicates, Predicate(p))
	}
	changed, err := s.reload(o)
	if err != nil {
		return nil, err
	}
	return changed.System(), nil
}

// reload loads the text of s with other options. The result prints nothing.
func (s *Spec) reload(o Options) (*Spec, error) {
	o.Print, o.Warn, o.Context = nil, nil, s.budget.Load().Context()
	changed := &Spec{path: s.path, options: o}
	changed.budget.Store(s.budget.Load())
	err := changed.load(func(path string) (*source.File, error) {
		if file := s.read[path]; file != nil {
			return file, nil
		}
		return source.ReadFile(path)
	})
	return changed, err
}
