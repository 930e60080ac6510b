package induction

// This file encodes the expressions that bind identifiers.

import (
	"slices"

	"mc/internal/tla/ir"
)

// boundSets returns the set of each bound.
func (e *encoder) boundSets(x *ir.Expr, s *scope) []*term {
	sets := make([]*term, len(x.Bounds))
	for i, b := range x.Bounds {
		if b.Set == nil {
			sets[i] = e.infinite(`a quantifier or CHOOSE without a bound of the form x \in S`)
		} else {
			sets[i] = e.eval(b.Set, s)
		}
	}
	return sets
}

// boundElements returns the elements of the set of each bound, and whether their order is known.
func (e *encoder) boundElements(x *ir.Expr, s *scope) (lists [][]option, ordered bool) {
	ordered = true
	for _, set := range e.boundSets(e.computable(x), s) {
		elements := e.list(set, false)
		lists, ordered = append(lists, elements), ordered && e.isOrdered(elements)
	}
	return lists, ordered
}

// quantifier returns the value of \A or \E. An instance after the one that decides the
// result is not evaluated. If the order is not known, the errors of all instances count.
func (e *encoder) quantifier(x *ir.Expr, s *scope) bit {
	lists, ordered := e.boundElements(x, s)
	decided, universal := no, bitOf(x.Op == ir.Forall)
	e.eachCombination(lists, func(when bit, values []*term) {
		reached := when
		if ordered {
			reached = e.and(when, decided.not())
		}
		e.under(reached, func() { decided = e.or(decided, e.and(when, e.test(x.Args[0], e.bind(x.Bounds, s, values))^universal)) })
	})
	return decided ^ universal
}

// choose returns the least element that satisfies the condition of a CHOOSE.
// If the order is not known, it raises a doubt wherever two elements do.
func (e *encoder) choose(x *ir.Expr, s *scope) *term {
	lists, _ := e.boundElements(x, s)
	elements := lists[0]
	if !slices.ContainsFunc(elements, func(o option) bool { return countOf(o.term) > maxEager }) {
		elements = e.constantsOf(elements)
	}
	ordered, found := e.isOrdered(elements), no
	var chosen []option
	for _, o := range elements {
		reached := o.when
		if ordered {
			reached = e.and(reached, found.not())
		}
		satisfies := e.both(reached, func() bit { return e.test(x.Args[0], e.bind(x.Bounds, s, []*term{o.term})) })
		const ambiguous = "a CHOOSE among several of these values"
		switch {
		case ordered:
		case o.isConstant(): // The earlier elements are other constants.
			e.raiseFor(e.and(satisfies, found), ambiguous)
		default:
			for _, earlier := range chosen {
				e.raiseFor(e.and(e.and(satisfies, earlier.when), e.same(o.term, earlier.term).not()), ambiguous)
			}
		}
		chosen, found = append(chosen, option{e.and(satisfies, found.not()), o.term}), e.or(found, satisfies)
	}
	e.raise(found.not())
	return e.merge(chosen)
}

// constructed returns the elements of a set enumeration or of {e : x \in S}, with their rules.
func (e *encoder) constructed(x *ir.Expr, s *scope) (elements []option) {
	if x.Op == ir.SetEnum {
		for _, t := range e.evalAll(x.Args, s) {
			elements = append(elements, option{yes, t})
		}
		return elements
	}
	lists, _ := e.boundElements(x, s)
	e.eachCombination(lists, func(when bit, values []*term) {
		e.under(when, func() { elements = append(elements, option{when, e.eval(x.Args[0], e.bind(x.Bounds, s, values))}) })
	})
	return elements
}

// deferred returns a function that runs f in the current frame, for a rule that may be used in another.
func (e *encoder) deferred() func(f func()) {
	current, next := e.current, e.next
	e.readsCurrent, e.readsNext = true, true
	return func(f func()) { e.within(current, next, f) }
}

// filter returns {x \in S : P}.
func (e *encoder) filter(x *ir.Expr, s *scope) *term {
	base := e.boundSets(e.computable(x), s)[0]
	if e.computable(x) != x && sizeOf(base) > maxEager { // A choice from it remains within the bounds.
		base = e.boundSets(x, s)[0]
	}
	keep := func(t *term) bit {
		fits := yes // A filter skips a tuple whose length differs from that of its pattern.
		if b := x.Bounds[0]; b.Tuple {
			fits = e.same(e.length(e.itemsOf(t)), e.integer(len(b.Params)))
		}
		return e.both(fits, func() bit { return e.test(x.Args[0], e.bind(x.Bounds, s, []*term{t})) })
	}
	if sizeOf(base) <= maxEager {
		base = e.settle(base)
	}
	if base.rule == nil {
		return e.filtered(base, keep)
	}
	run := e.deferred()
	return e.filtered(base, func(t *term) (kept bit) {
		run(func() { kept = keep(t) })
		return kept
	})
}

// function returns [x \in S |-> e]. A recursive or large function is evaluated for each key on first use.
func (e *encoder) function(x *ir.Expr, s *scope, recursive bool) *term {
	sets := e.boundSets(x, s)
	domain := sets[0]
	if len(sets) > 1 {
		domain = e.product(sets)
	}
	at := func(key *term) *term {
		values := []*term{key}
		if len(sets) > 1 {
			values = nil
			for i := range sets {
				values = append(values, e.entryOf(key, e.integer(i+1)).term)
			}
		}
		return e.eval(x.Args[0], e.bind(x.Bounds, s, values))
	}
	if !recursive && sizeOf(domain) <= maxEager {
		return e.tabulate(domain, at)
	}
	e.raise(domain.isSet.not())
	run, created, known := e.deferred(), e.path, map[*term]result{}
	return e.normalize(&term{isFunction: yes, rule: &rule{form: mapping, domain: domain, at: func(key *term) *term {
		r, ok := known[key]
		if !ok {
			path := e.path
			if key.isConstant() { // The result must serve every use.
				e.path = created
			}
			r.term = e.void
			r.doubt = e.capture(func() { run(func() { e.recurse(func() { r.term = at(key) }) }) })
			e.path = path
			if key.isConstant() {
				known[key] = r
			}
		}
		e.doubt = e.or(e.doubt, r.doubt)
		return r.term
	}}})
}
