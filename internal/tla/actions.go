package tla

// This file relates the actions of a specification to the names in stored traces.

import "mc/internal/tla/ir"

// nextUses implements [transition.Source.NextUses].
func (s *Spec) nextUses(name string) bool {
	return s.HasBehavior() && ir.Contains(s.resolved.Next.Expr, func(e *ir.Expr) bool { return e.Op == ir.Call && e.Def.Name == name })
}
