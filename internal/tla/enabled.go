package tla

// This file finds the formulas whose value depends on which actions are enabled.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/model/transition"
)

// enabledUses implements transition.Source.EnabledUses.
func (s *Spec) enabledUses() (uses []transition.EnabledUse) {
	r, sys := s.resolved, s.System()
	add := func(property string, formulas ...ir.Formula) {
		if e := firstEnabled(formulas); e != nil {
			at := e.Span.Position()
			uses = append(uses, transition.EnabledUse{Property: property, File: at.File, Line: at.Line, Fairness: e.Op != ir.Enabled})
		}
	}
	shared := slices.Concat(r.Constraints, r.ActionConstraints)
	for _, f := range []*ir.Formula{r.Init, r.Next, r.View} {
		if f != nil {
			shared = append(shared, *f)
		}
	}
	if add("", shared...); uses != nil {
		return uses
	}
	for _, p := range s.asked {
		add(p.Name, ir.Formula{Expr: p.expr})
	}
	for _, f := range slices.Concat(r.Invariants, r.Possible) {
		add(f.Name, f)
	}
	for _, f := range r.Properties {
		formulas := []ir.Formula{f}
		if slices.ContainsFunc(sys.Parts(f.Name), func(p *transition.Property) bool { return p.Kind.Temporal() }) {
			formulas = append(formulas, r.Temporal...)
		}
		add(f.Name, formulas...)
	}
	return uses
}

// firstEnabled returns the first ENABLED or fairness condition in the formulas, or nil.
func firstEnabled(formulas []ir.Formula) (found *ir.Expr) {
	for _, f := range formulas {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if found == nil && (e.Op == ir.Enabled || e.Op == ir.WeakFair || e.Op == ir.StrongFair) {
				found = e
			}
			return found == nil
		})
	}
	return found
}
