package cli

import (
	"slices"

	"mc/model"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
)

// resolve resolves a spec and applies --deadlock or --no-deadlock. The first adds to the default
// properties, which are known only once the spec is resolved.
func (o *overrides) resolve(w *world, s *specfile.Spec) (registry.Entry, error) {
	return o.resolveIn(&w.Suite, w.limits, s)
}

func (o *overrides) resolveIn(in *suite.Suite, limits specfile.Limits, s *specfile.Spec) (registry.Entry, error) {
	if specfile.IsModule(s.Model) { // Loading a module evaluates its constants and assumptions.
		override(&s.Limits.Time, limits.Time)
		override(&s.Limits.Memory, limits.Memory)
	}
	if o.NoDeadlock {
		delete(s.Expect, model.DeadlockName)
		entry, err := in.Resolve(s)
		s.Check = slices.DeleteFunc(s.Check, func(name string) bool { return name == model.DeadlockName })
		return entry, err
	}
	if !o.Deadlock {
		return in.Resolve(s)
	}
	expectation, expected := s.Expect[model.DeadlockName]
	delete(s.Expect, model.DeadlockName)
	entry, err := in.Resolve(s)
	if err != nil {
		return nil, err
	}
	if expected {
		s.Expect[model.DeadlockName] = expectation
	}
	if s.Check == nil && s.Script() == nil {
		v, err := entry.Vocabulary(s.Constants())
		if err != nil {
			return nil, s.Complain("model", "%v", err)
		}
		for _, p := range v.Properties {
			if !p.OnRequest {
				s.Check = append(s.Check, p.Name)
			}
		}
	}
	if !slices.Contains(s.Check, model.DeadlockName) {
		s.Check = append(s.Check, model.DeadlockName)
	}
	return entry, nil
}
