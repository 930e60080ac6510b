package tla

// This file warns about a constant that has another value at each use.

import (
	"fmt"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
)

// findRedrawnConstants warns about each constant that the configuration replaces by a random choice.
// A trace can then violate an invariant that holds for every fixed value.
func (s *Spec) findRedrawnConstants() {
	if effects, _ := s.program.Uses(); effects&effect.Random == 0 {
		return
	}
	seen := map[*ir.Def]bool{}
	for _, f := range s.resolved.Formulas() {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if !seen[e.Def] && s.program.IsRedrawn(e) {
				seen[e.Def] = true
				message := fmt.Sprintf("%s gets another random value at each use, as in TLC; to choose it once, wrap the body of %s in TLCEval", e.Def.Name, e.Def.Body.Def.Name)
				s.resolved.Warnings = append(s.resolved.Warnings, ir.Warning{Span: e.Def.Body.Def.Span, Message: message})
			}
			return true
		})
	}
}
