package tla

// This file extends a VIEW for the properties that the user adds. The author of the
// VIEW chose it for the properties of the configuration, so it can hide a violation of others.

import (
	"slices"

	"mc/internal/tla/ir"
)

// extendView adds the variables that the added properties read outside the components of the VIEW.
func (s *Spec) extendView() {
	r := s.resolved
	if r.View == nil {
		return
	}
	components := viewComponents(r.View.Expr)
	isComponent := func(e *ir.Expr) bool {
		return slices.ContainsFunc(components, func(c *ir.Expr) bool { return c == e || e.Op == ir.Var && c.Op == ir.Var && c.Var == e.Var })
	}
	extended := &ir.Expr{Op: ir.Tuple, Level: max(ir.StateLevel, r.View.Expr.Level), Span: r.View.Span, Args: []*ir.Expr{r.View.Expr}}
	added := slices.DeleteFunc(slices.Concat(r.Invariants, r.Properties), func(f ir.Formula) bool { return !slices.Contains(r.Added, f.Name) })
	for _, f := range slices.Concat(r.Predicates, added) {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if isComponent(e) {
				return false
			}
			if e.Op == ir.Var {
				components, extended.Args = append(components, e), append(extended.Args, e)
			}
			return true
		})
	}
	if len(extended.Args) > 1 {
		r.View.Expr = extended
	}
}
