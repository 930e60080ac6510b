package tla

// This file finds the formulas whose value depends on which actions are enabled.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/model/transition"
)

// usesEnabled implements transition.Source.UsesEnabled.
func (s *Spec) usesEnabled(property string) bool {
	r := s.resolved
	formulas := slices.Concat(r.Constraints, r.ActionConstraints)
	for _, f := range []*ir.Formula{r.Init, r.Next, r.View} {
		if f != nil {
			formulas = append(formulas, *f)
		}
	}
	if p := s.predicate(property); p != nil {
		formulas = append(formulas, ir.Formula{Expr: p.expr})
	}
	for _, f := range slices.Concat(r.Invariants, r.Possible, r.Properties) {
		if f.Name == property {
			formulas = append(formulas, f)
		}
	}
	isLiveness := func(p *propertyPart) bool { return p.whole.Name == property && p.kind == transition.LivenessPart }
	if slices.ContainsFunc(s.parts, isLiveness) {
		formulas = append(formulas, r.Temporal...)
	}
	return slices.ContainsFunc(formulas, func(f ir.Formula) bool {
		return ir.Contains(f.Expr, func(e *ir.Expr) bool { return e.Op == ir.Enabled || e.Op == ir.WeakFair || e.Op == ir.StrongFair })
	})
}
