package tla

// This file applies constraints with effects to packed states. The evaluator runs them on
// every successor, so only the variables that they mention are decoded.

import (
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

func (w *flatWorker) replaceConstraintsWithEffects(sys *transition.System) {
	s, base := w.spec, w.base
	if slices.ContainsFunc(codeOf(s.constraints), (*eval.Formula).HasEffects) {
		decode := w.partialDecoder(s.constraints)
		sys.Within = func(state transition.Ptr) bool { return base.Within(decode(state)) }
	}
	if slices.ContainsFunc(codeOf(s.actionConstraints), (*eval.Formula).HasEffects) {
		first, second := w.partialDecoder(s.actionConstraints), w.partialDecoder(s.actionConstraints)
		sys.ActionConstraint = func(before, after transition.Ptr) bool { return base.ActionConstraint(first(before), second(after)) }
	}
}

// partialDecoder returns a function that decodes the variables on which some formulas depend.
// Its result is valid until the next call.
func (w *flatWorker) partialDecoder(formulas []formula) func(transition.Ptr) transition.Ptr {
	variables, unused := w.spec.newState(), w.spec.unusedVariables(formulas)
	if !slices.Contains(unused, false) {
		return func(transition.Ptr) transition.Ptr { return pointerTo(variables) }
	}
	return func(s transition.Ptr) transition.Ptr {
		w.convert(func() { w.machine.DecodeSome(variables, w.packed(s), unused) })
		return pointerTo(variables)
	}
}

// unusedVariables marks the variables that cannot influence the formulas during a search.
func (s *Spec) unusedVariables(formulas []formula) []bool {
	unused := slices.Repeat([]bool{true}, len(s.resolved.Variables))
	for _, f := range formulas {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			switch e.Op {
			case ir.Var:
				if i := e.Var.Index; i >= 0 && i < len(unused) {
					unused[i] = false
				}
			case ir.Builtin: // Trace lists the state, and a random choice derives from it.
				if op, _ := effect.Lookup(e.Text); op.Effects&(effect.Random|effect.Position) != 0 && e.Text != effect.Get {
					clear(unused)
				}
			}
			return true
		})
	}
	return unused
}
