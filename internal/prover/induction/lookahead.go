package induction

// This file lets a choice from an infinite set use the conjuncts around it, so that
// x' \in Nat /\ x' \in 0..9 has the same steps in either order.

import (
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/ir"
)

// A closure is an expression with its scope.
type closure struct {
	*ir.Expr
	scope *scope
}

// requiring adds a conjunction that every outcome must satisfy, until the result is called.
func (e *encoder) requiring(x *ir.Expr, s *scope) (done func()) {
	e.required = append(e.required, closure{x, s})
	return func() { e.required = e.required[:len(e.required)-1] }
}

// conjunctsIn returns the conjuncts of the formulas, and looks into definitions.
func (e *encoder) conjunctsIn(formulas ...closure) (conjuncts []closure) {
	for _, f := range formulas {
		x, s := e.resolved(f.Expr, f.scope)
		if x.Op != ir.And {
			conjuncts = append(conjuncts, closure{x, s})
			continue
		}
		for _, operand := range x.Args {
			conjuncts = append(conjuncts, e.conjunctsIn(closure{operand, s})...)
		}
	}
	return conjuncts
}

// mayProceed returns a bit that is false only if the current expression is not reached, or a required guard is false.
func (e *encoder) mayProceed() bit {
	result := e.path
	for _, c := range e.conjunctsIn(e.required...) {
		if c.Level == ir.ConstantLevel || c.Level == ir.StateLevel && e.mode == stepping {
			holds := no
			doubt := e.tentatively(func() { holds = e.test(c.Expr, c.scope) })
			result = e.and(result, e.or(holds, doubt))
		}
	}
	return result
}

// tentatively is like capture for an expression that the evaluation need not reach.
func (e *encoder) tentatively(f func()) bit {
	outer := e.tentative
	e.tentative = true
	defer func() { e.tentative = outer }()
	return e.capture(f)
}

// widen adds to a choice for v the elements of the set that the required conjuncts offer for v.
// If one of those offers needs no bound, the choice omits nothing.
func (e *encoder) widen(c *cut, v *ir.Variable, set *term) {
	offers := []option{c.chosen}
	for _, other := range e.conjunctsIn(e.required...) {
		offer, before, found := option{no, e.void}, e.cutCount, false
		doubt := e.tentatively(func() {
			if offer, found = e.offer(other, v, c.site); found {
				offer.when = e.both(offer.when, func() bit { return e.member(offer.term, set) })
			}
		})
		if !found {
			continue
		}
		offers = append(offers, option{e.and(offer.when, doubt.not()), offer.term})
		if e.cutCount == before {
			c.omits = e.and(c.omits, doubt)
		}
	}
	if c.omits != no && e.skips == nil && len(e.required) > 0 {
		isSite := func(x *ir.Expr) bool { return x == c.site }
		offers = append(offers, e.offerOfRest(isSite, v, set), e.offerOfRest(analysis.MayBeInfinite, v, set))
	}
	c.chosen = e.pickListed(slices.DeleteFunc(offers, func(o option) bool { return o.when == no }))
}

// offerOfRest returns the element of set that the whole formula assigns to v without the choices from
// the skipped sets. It finds the values that depend on a later assignment, a branch or a quantifier.
func (e *encoder) offerOfRest(skips func(set *ir.Expr) bool, v *ir.Variable, set *term) option {
	required, cuts, offer := e.required, e.cuts, option{no, e.void}
	e.required, e.skips = nil, skips
	defer func() { e.required, e.cuts, e.skips = required, cuts, nil }()
	doubt := e.tentatively(func() {
		for _, o := range e.act(required[0].Expr, required[0].scope, e.emptyState()) { // There is at most one outcome.
			value := o.variables[v.Index]
			offer = option{e.both(e.and(o.when, value.when), func() bit { return e.member(value.term, set) }), value.term}
		}
	})
	return option{e.and(offer.when, doubt.not()), offer.term}
}

// offer returns the value that a conjunct would assign to v. It skips the conjunct with the given right operand.
func (e *encoder) offer(c closure, v *ir.Variable, skipped *ir.Expr) (_ option, found bool) {
	switch {
	case c.Op == ir.Unchanged:
		kept := map[*ir.Variable]bool{}
		if e.markComponents(c.Args[0], c.scope, kept); kept[v] {
			return option{yes, e.variable(v)}, true
		}
	case !isAssignment(c.Expr) || c.Args[1] == skipped || c.scope.Target(c.Args[0], e.mode == initializing) != v:
	case c.Op == ir.Eq:
		return option{yes, e.settle(e.eval(c.Args[1], c.scope))}, true
	default:
		return e.pick(e.allowedBy(c.Expr, c.scope)), true
	}
	return option{}, false
}

// isAssignment reports whether x has an operator that can assign its left operand.
func isAssignment(x *ir.Expr) bool { return x.Op == ir.Eq || x.Op == ir.In || x.Op == ir.SubsetEq }
