package induction

// This file gives a quantifier over Nat or Int the finite range that its guard allows.
// The new formula is equivalent, and both the encoder and the evaluator can compute it.

import (
	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
)

// guardLevel returns the level up to which a guard assigns nothing in an initial predicate or an action.
func guardLevel(initial bool) ir.Level {
	if initial {
		return ir.ConstantLevel
	}
	return ir.StateLevel
}

// computable is like Computable for the outermost binder of x.
func (e *encoder) computable(x *ir.Expr) *ir.Expr {
	if e.binders[x] == nil {
		e.binders[x] = analysis.WithLargestSubsets(analysis.WithGuardedRanges(x, ir.StateLevel))
	}
	return e.binders[x]
}

// choiceSets is like boundSets for an \E whose body may assign variables.
// A range that is too large to list remains a choice within the bounds.
func (e *encoder) choiceSets(x *ir.Expr, s *scope) []*term {
	guarded := analysis.WithGuardedRanges(x, guardLevel(e.mode == initializing || e.mode == generating))
	if guarded != x && e.needsAssignment(guarded, s) {
		guarded = x
	}
	sets := e.boundSets(guarded, s)
	for i, b := range x.Bounds {
		if b.Set != guarded.Bounds[i].Set && sizeOf(sets[i]) > maxEager {
			sets[i] = e.eval(b.Set, s)
		}
	}
	return sets
}

// needsAssignment reports whether the sets of a binder read a variable that may have no value yet.
// The level of a guard does not show that if the variable is in the argument for a parameter.
func (e *encoder) needsAssignment(x *ir.Expr, s *scope) bool {
	outer := e.readsUnassigned
	defer func() { e.readsUnassigned = outer }()
	e.readsUnassigned = false
	e.tentatively(func() { e.boundSets(x, s) })
	return e.readsUnassigned && e.mode != generating // The generator postpones such a conjunct.
}
