package tla

// This file relates the actions of a specification to the names in stored traces.

import (
	"mc/internal/tla/ir"
	"mc/model/transition"
)

// withFormerNames implements [transition.Source.WithFormerNames].
func (s *Spec) withFormerNames() (*transition.System, error) {
	resolved := *s.resolved
	resolved.Assumptions = nil
	former := &Spec{path: s.path, options: s.options, resolved: &resolved, scope: s.scope}
	former.budget.Store(s.budget.Load())
	former.options.wholeWrappers = true
	if err := former.compile(func() bool { return false }); err != nil {
		return nil, publicError(err)
	}
	former.runtime.EndLoading()
	former.program.Table().SetLimit(0)
	return former.System(), nil
}

// nextUses implements [transition.Source.NextUses].
func (s *Spec) nextUses(name string) bool {
	return s.HasBehavior() && ir.Contains(s.resolved.Next.Expr, func(e *ir.Expr) bool { return e.Op == ir.Call && e.Def.Name == name })
}
