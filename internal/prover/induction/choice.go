package induction

// This file chooses elements of sets. It is the only place that creates inputs, and the
// only place that cuts an infinite set to the bounds.

import (
	"cmp"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

type choices struct {
	maxInt, maxLength         int
	usesMaxInt, usesMaxLength bool

	// A false input selects the smaller value. The inputs in sizes add an element or an item.
	sizes, selections []bit

	cutCount int   // the number of infinite sets that were cut
	cuts     []cut // the choices from those sets
}

// A cut is a choice from an infinite set, which the evaluator cannot enumerate.
type cut struct {
	site   *ir.Expr // the set, or the right operand of \subseteq
	op     ir.Op    // Exists, In or SubsetEq
	name   string   // of the variable or identifier that gets the value
	chosen option
	omits  bit // true wherever the bounds may exclude a value that has an outcome
}

func (e *encoder) cutInt() int {
	e.usesMaxInt, e.cutCount = true, e.cutCount+1
	return min(e.maxInt, maxListed) // A set of that size is refused, and a larger bound could overflow.
}

func (e *encoder) cutLength() int {
	e.usesMaxLength, e.cutCount = true, e.cutCount+1
	return e.maxLength
}

func (e *encoder) input(list *[]bit) bit {
	*list = append(*list, e.add(gate{}))
	return (*list)[len(*list)-1]
}

// chain returns n+1 bits, starting with yes, of which any nonempty prefix can be the true ones.
func (e *encoder) chain(n int, inputs *[]bit) []bit {
	atLeast := []bit{yes}
	for i := range n {
		atLeast = append(atLeast, e.and(atLeast[i], e.input(inputs)))
	}
	return atLeast
}

// selectors returns n bits of which exactly one is true.
func (e *encoder) selectors(n int) []bit {
	selectors := e.chain(n-1, &e.selections)
	for i := range n - 1 {
		selectors[i] = e.and(selectors[i], selectors[i+1].not())
	}
	return selectors[:n]
}

// pickAt is like pick, and completes and records c if the set is infinite. The choice
// assigns v, or else v is nil.
func (e *encoder) pickAt(c cut, s *term, v *ir.Variable) option {
	before := e.cutCount
	switch c.chosen = e.pick(s); {
	case e.cutCount == before:
	case e.mode != generating:
		if c.omits = e.mayProceed(); v != nil {
			e.widen(&c, v, s)
		}
		e.cuts = append(e.cuts, c)
	case v == nil:
		e.readsUnassigned = e.readsUnassigned || !e.lastResort // This postpones the conjunct.
		e.cutTypes = append(e.cutTypes, cutType{name: c.name})
	}
	return c.chosen
}

// pick returns a term that can be each element of a set, and the condition that it is an element.
func (e *encoder) pick(s *term) option {
	e.raise(s.isSet.not())
	r := s.rule
	if r == nil {
		return e.pickListed(s.elements)
	}
	switch r.form {
	case subsets:
		elements := e.constantsOf(e.list(r.base, true))
		for i, x := range elements {
			elements[i].when = e.and(x.when, e.input(&e.sizes))
		}
		return option{yes, e.subsetOf(elements)}
	case sequences:
		var parts []entry
		if e.fits(float64(e.cutLength())) {
			for i, present := range e.chain(e.maxLength, &e.sizes)[1:] {
				parts = append(parts, entry{e.integer(i + 1), option{present, r.base}})
			}
		}
		return e.pickFunction(parts, true)
	case functions:
		var parts []entry
		keys := e.constantsOf(e.list(r.domain, false))
		e.checkRange(keys, r.base)
		for _, key := range keys {
			parts = append(parts, entry{key.term, option{key.when, r.base}})
		}
		return e.pickFunction(parts, false)
	case product:
		return e.pickFunction(r.parts, false)
	case union:
		options, ok := make([]option, len(r.parts)), no
		for i, selected := range e.selectors(len(r.parts)) {
			x := option{no, e.void}
			e.under(r.parts[i].when, func() { x = e.pick(r.parts[i].term) })
			options[i], ok = option{selected, x.term}, e.or(ok, e.and(selected, e.and(r.parts[i].when, x.when)))
		}
		return option{ok, e.merge(options)}
	case filter:
		x := e.pick(r.base)
		return option{e.both(x.when, func() bit { return r.keep(x.term) }), x.term}
	}
	return e.pickListed(e.list(s, true))
}

// pickFunction picks a value for each key whose condition is true from the set of that key.
func (e *encoder) pickFunction(parts []entry, isSequence bool) option {
	f, ok := &term{isFunction: yes, isSequence: isSequence}, yes
	for _, part := range parts {
		e.under(part.when, func() {
			x := e.pick(part.term)
			f.entries, ok = append(f.entries, entry{part.key, option{part.when, x.term}}), e.and(ok, e.implies(part.when, x.when))
		})
	}
	return option{ok, e.normalize(f)}
}

func (e *encoder) pickListed(elements []option) option {
	if len(elements) == 0 {
		return option{no, e.void}
	}
	// Nonnegative integers come first, so that a small example has no needless negative one.
	isNegative := func(x option) int {
		return int(bitOf(x.isConstant() && e.heap.Kind(x.constant) == value.KindInt && e.heap.AsInt(x.constant) < 0))
	}
	options := slices.Clone(elements)
	slices.SortStableFunc(options, func(a, b option) int {
		if isNegative(a)+isNegative(b) == 2 {
			return e.order(b.term, a.term)
		}
		return cmp.Compare(isNegative(a), isNegative(b))
	})
	ok := yes
	for i, selected := range e.selectors(len(options)) {
		ok, options[i].when = e.and(ok, e.implies(selected, options[i].when)), selected
	}
	return option{ok, e.merge(options)}
}
