package unchanged

// This file recognizes an UNCHANGED that selects among the disjuncts of an action, as in Next /\ UNCHANGED up.

import (
	"maps"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// listsActions reports whether a disjunction, which the module writes as the given expression, has a name or consists of named actions.
// Any other disjunction holds the branches of one action, where a leftover UNCHANGED is a common mistake.
func listsActions(written, disjunction *ir.Expr) bool {
	isUnnamed := func(e *ir.Expr) bool { return withoutQuantifiers(e).Op != ir.Call }
	return written.Op == ir.Call || !slices.ContainsFunc(disjunction.Args, isUnnamed)
}

// withoutQuantifiers returns the body of the existential quantifiers with which e starts.
func withoutQuantifiers(e *ir.Expr) *ir.Expr {
	for e.Op == ir.Exists {
		e = e.Args[0]
	}
	return e
}

// inDisjuncts marks the assignments of a disjunction. The summary may be nil.
func inDisjuncts(s *summary) *summary {
	if s == nil {
		return nil
	}
	for v, assignment := range s.assigned {
		assignment.inDisjunct = true
		s.assigned[v] = assignment
	}
	return s
}

// A selection has two sides of a conjunction: an action that assigns variables, and a condition that keeps some of them.
type selection struct {
	analysis          *analysis
	conjuncts         []*ir.Expr // of the action
	scope             *binding
	action, condition *summary
	remaining         map[source.Span]*summary // the results of remainder
}

func (a *analysis) newSelection(conjuncts []*ir.Expr, scope *binding, action, condition *summary) selection {
	return selection{a, conjuncts, scope, action, condition, map[source.Span]*summary{}}
}

// isFilter reports whether the condition keeps v in order to select disjuncts of the action.
func (s selection) isFilter(v *ir.Variable) bool {
	kept := s.condition.kept[v]
	switch {
	case s.analysis.frozen != nil:
		return true
	case !s.action.assigned[v].inDisjunct:
		return false
	case !kept.always && len(s.condition.assigned) == 0: // As in full => UNCHANGED v, the condition may apply in only some states.
		return true
	}
	// If no remaining disjunct keeps v itself, the UNCHANGED is there to give v a value.
	remaining := s.remainder(kept.at)
	if remaining == nil || len(remaining.assigned) == 0 {
		return false
	}
	_, keepsItself := remaining.valued[v]
	return keepsItself
}

// remainder summarizes the steps of the action that assign no variable of an UNCHANGED.
func (s selection) remainder(unchanged source.Span) *summary {
	remaining, isKnown := s.remaining[unchanged]
	if !isKnown {
		frozen := maps.Clone(s.action.kept)
		frozen.addConjunct(s.condition.kept)
		maps.DeleteFunc(frozen, func(v *ir.Variable, u use) bool { return !u.always && s.condition.kept[v].at != unchanged })
		remaining = (&analysis{constant: s.analysis.constant, frozen: frozen}).conjunction(s.conjuncts, s.scope)
		s.remaining[unchanged] = remaining
	}
	return remaining
}
