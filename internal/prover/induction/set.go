package induction

// This file builds and lists sets.

import (
	"math"
	"math/bits"
	"slices"
)

const (
	// maxSplitElement is the number of values up to which an element is replaced by its cases.
	maxSplitElement = 200
	// maxEager is the size up to which an interval or a function is listed at once.
	maxEager = 1 << 12
)

// A form is a way to describe a set or function without listing it.
type form uint8

// The forms, with the fields of a rule that they use.
const (
	naturals   form = iota
	integers        // Int
	allStrings      // STRING
	interval        // low..high
	sequences       // Seq(base)
	subsets         // SUBSET base
	functions       // [domain -> base]
	product         // the functions that map the key of each part to an element of its term
	union           // the union of the parts whose condition is true
	filter          // the elements of base that keep accepts
	mapping         // the function that maps each element x of domain to at(x)
)

type rule struct {
	form         form
	low, high    int
	base, domain *term
	parts        []entry
	keep         func(*term) bit
	at           func(*term) *term
	unordered    bool // the evaluator may test the parts of the union in another order
}

func (e *encoder) setOf(r rule) *term { return e.normalize(&term{isSet: yes, rule: &r}) }

// newSet returns the set of the elements whose condition is true.
func (e *encoder) newSet(elements []option) *term {
	var listed []option
	for _, x := range elements {
		if x.hasRule {
			e.under(x.when, func() { x.term = e.settle(x.term) })
		}
		if x.isConstant() || x.hasRule || countOf(x.term) > maxSplitElement {
			listed = append(listed, x)
			continue
		}
		for _, c := range e.casesOf(x.term) {
			listed = append(listed, option{e.and(x.when, c.when), c.term})
		}
	}
	s := e.subsetOf(listed)
	e.checkElements(s)
	return s
}

// subsetOf is like newSet for terms that are already the elements of one set.
func (e *encoder) subsetOf(elements []option) *term {
	return e.normalize(&term{isSet: yes, elements: elements})
}

// mergeRules is merge for options of which some have a rule.
func (e *encoder) mergeRules(options []option) *term {
	if slices.ContainsFunc(options, func(o option) bool { return o.isSet != yes }) {
		for i, o := range options {
			e.under(o.when, func() { options[i].term = e.settle(o.term) })
		}
		return e.merge(options)
	}
	return e.unionOf(options)
}

// unionOf returns the union of the sets whose condition is true.
func (e *encoder) unionOf(sets []option) *term {
	var elements []option
	r := rule{form: union}
	for _, s := range sets {
		e.raise(e.and(s.when, s.isSet.not()))
		if s.rule != nil && s.isSet == yes {
			r.parts = append(r.parts, entry{option: s})
			r.unordered = r.unordered || s.rule.unordered
		}
		for _, x := range s.elements {
			elements = append(elements, option{e.and(s.when, x.when), x.term})
		}
	}
	listed := e.subsetOf(elements)
	e.checkElements(listed)
	if r.parts == nil {
		return listed
	}
	if len(listed.elements) > 0 { // Like TLC, a membership test tries the listed elements first.
		r.parts = slices.Insert(r.parts, 0, entry{option: option{yes, listed}})
	}
	r.unordered = r.unordered || len(sets) > 2
	return e.setOf(r)
}

// filtered returns the elements of s that keep accepts.
func (e *encoder) filtered(s *term, keep func(*term) bit) *term {
	e.raise(s.isSet.not())
	if s.rule != nil {
		return e.setOf(rule{form: filter, base: s, keep: keep, unordered: s.rule.unordered})
	}
	kept := slices.Clone(s.elements)
	for i, x := range kept {
		kept[i].when = e.both(x.when, func() bit { return keep(x.term) })
	}
	return e.subsetOf(kept)
}

// sizeOf returns an upper bound of the number of elements that a set lists.
func sizeOf(s *term) (size float64) {
	r := s.rule
	if r == nil {
		return float64(len(s.elements))
	}
	switch r.form {
	case interval:
		return float64(r.high - r.low + 1)
	case subsets:
		return math.Pow(2, sizeOf(r.base))
	case functions:
		return math.Pow(sizeOf(r.base)+float64(bitOf(!r.domain.isConstant())), sizeOf(r.domain))
	case filter:
		return sizeOf(r.base)
	case product:
		size = 1
		for _, part := range r.parts {
			size *= max(1, sizeOf(part.term))
		}
		return size
	case union:
		for _, part := range r.parts {
			size += sizeOf(part.term)
		}
		return size
	}
	return math.Inf(1)
}

// settle replaces the rules in t by lists.
func (e *encoder) settle(t *term) *term {
	switch {
	case !t.hasRule:
		return t
	case t.rule != nil && t.isSet == yes:
		return e.subsetOf(slices.Clone(e.list(t, false)))
	case t.rule != nil:
		t = e.tabulate(t.rule.domain, t.rule.at)
	}
	settled := &term{atoms: slices.Clone(t.atoms), isSet: t.isSet, elements: slices.Clone(t.elements),
		isFunction: t.isFunction, entries: slices.Clone(t.entries), isSequence: t.isSequence}
	for i, x := range settled.entries {
		settled.entries[i].term = e.void
		e.under(e.and(t.isFunction, x.when), func() { settled.entries[i].term = e.settle(x.term) })
	}
	return e.normalize(settled)
}

// stored returns t, which becomes a part of another value. The evaluator computes all of such
// a part, so stored raises the doubts of the finite filters and functions that t has postponed.
func (e *encoder) stored(t *term) *term {
	if t == nil || !t.hasRule {
		return t
	}
	parts := t.entries
	switch r := t.rule; {
	case r == nil:
	case r.form == mapping && sizeOf(r.domain) <= maxListed:
		parts = e.asFunction(t).entries
	case r.form == filter && sizeOf(t) <= maxListed:
		e.list(t, false)
	default:
		e.stored(r.base)
		e.stored(r.domain)
		parts = r.parts
	}
	for _, part := range parts {
		e.under(part.when, func() { e.stored(part.term) })
	}
	return t
}

// checkRange raises the doubts of the range of a set of functions where its domain is empty.
// The evaluator lists the range even then, although no function has a value from it.
func (e *encoder) checkRange(keys []option, base *term) {
	empty := yes
	for _, key := range keys {
		empty = e.and(empty, key.when.not())
	}
	e.under(empty, func() { e.checkSet(e.stored(base)) })
}

// checkSet raises a doubt where s, or an operand of its rule, is not a set.
func (e *encoder) checkSet(s *term) {
	if s == nil {
		return
	}
	e.raise(s.isSet.not())
	if r := s.rule; r != nil {
		e.checkSet(r.base)
		e.checkSet(r.domain)
		for _, part := range r.parts {
			e.under(part.when, func() { e.checkSet(part.term) })
		}
	}
}

// list returns the elements of a set, which the caller must not modify.
// If cut is set, it cuts the infinite sets to the bounds.
func (e *encoder) list(s *term, cut bool) []option {
	e.raise(s.isSet.not())
	r := s.rule
	if r == nil || r.form == mapping {
		return s.elements
	}
	var elements []option
	switch r.form {
	case naturals, integers, interval:
		low, high, ok := e.limits(r, cut)
		for n := low; ok && n <= high && e.fits(float64(high-low+1)); n++ {
			elements = append(elements, option{yes, e.integer(n)})
		}
	case allStrings:
		e.infinite("the elements of the infinite set STRING")
	case sequences:
		if !cut {
			e.infinite("the elements of the infinite set Seq(...) here")
			return nil
		}
		var parts []entry
		for elements = e.listProduct(nil, cut); len(parts) < e.cutLength() && e.fits(float64(len(elements))); {
			parts = append(parts, entry{e.integer(len(parts) + 1), option{yes, r.base}})
			elements = append(elements, e.listProduct(parts, cut)...)
		}
	case subsets:
		elements = e.listSubsets(e.list(r.base, cut))
	case functions:
		keys := e.list(r.domain, false)
		e.checkRange(keys, r.base)
		for _, domain := range e.casesOf(e.subsetOf(slices.Clone(keys))) {
			var parts []entry
			for _, key := range domain.elements {
				parts = append(parts, entry{key.term, option{yes, r.base}})
			}
			e.under(domain.when, func() {
				for _, f := range e.listProduct(parts, cut) {
					elements = append(elements, option{e.and(domain.when, f.when), f.term})
				}
			})
		}
	case product:
		elements = e.listProduct(r.parts, cut)
	case union:
		var parts []option
		for _, part := range r.parts {
			e.under(part.when, func() { parts = append(parts, option{part.when, e.subsetOf(slices.Clone(e.list(part.term, cut)))}) })
		}
		return e.unionOf(parts).elements
	case filter:
		return e.filtered(e.subsetOf(slices.Clone(e.list(r.base, cut))), r.keep).elements
	}
	return e.gather(elements)
}

// limits returns the least and the greatest element of a set of integers.
func (e *encoder) limits(r *rule, cut bool) (low, high int, ok bool) {
	switch {
	case r.form == interval:
		return r.low, r.high, true
	case !cut && r.form == naturals:
		e.infinite("the elements of the infinite set Nat here")
	case !cut:
		e.infinite("the elements of the infinite set Int here")
	case r.form == naturals:
		return 0, e.cutInt(), true
	default:
		return -e.cutInt(), e.cutInt(), true
	}
	return 0, 0, false
}

// fits reports whether a set of the given size can be listed, and raises a doubt otherwise.
func (e *encoder) fits(size float64) bool {
	if size > maxListed {
		e.unsupported("a set of more than %d elements here", maxListed)
	}
	return size <= maxListed
}

func (e *encoder) listSubsets(base []option) (subsets []option) {
	if !e.fits(math.Pow(2, float64(len(base)))) {
		return nil
	}
	for members := range uint(1) << len(base) {
		when, elements := yes, make([]option, 0, bits.OnesCount(members))
		for i, x := range base {
			if members>>i&1 == 1 {
				when, elements = e.and(when, x.when), append(elements, option{yes, x.term})
			}
		}
		subsets = append(subsets, option{when, e.subsetOf(elements)})
	}
	return subsets
}

func (e *encoder) listProduct(parts []entry, cut bool) (list []option) {
	factors, size := make([][]option, len(parts)), 1.0
	for i, part := range parts {
		factors[i] = e.list(part.term, cut)
		size *= float64(len(factors[i]))
	}
	if e.fits(size) {
		e.eachCombination(factors, func(when bit, items []*term) {
			f := &term{isFunction: yes}
			for i, item := range items {
				f.entries = append(f.entries, entry{parts[i].key, option{yes, item}})
			}
			list = append(list, option{when, e.normalize(f)})
		})
	}
	return list
}

// eachCombination visits each way to take one option from each list. As in TLC's
// quantifiers, the first list varies fastest. The items are valid only during the call.
func (e *encoder) eachCombination(lists [][]option, visit func(when bit, items []*term)) {
	items := make([]*term, len(lists))
	var fill func(i int, when bit)
	fill = func(i int, when bit) {
		e.spend()
		switch {
		case when == no:
		case i < 0:
			visit(when, items)
		default:
			for _, o := range lists[i] {
				items[i] = o.term
				fill(i-1, e.and(when, o.when))
			}
		}
	}
	fill(len(lists)-1, yes)
}

// constantsOf replaces elements by distinct constants in ascending order.
func (e *encoder) constantsOf(elements []option) (constants []option) {
	for _, x := range elements {
		e.under(x.when, func() {
			for _, c := range e.casesOf(x.term) {
				constants = append(constants, option{e.and(x.when, c.when), c.term})
			}
		})
	}
	return e.gather(constants)
}

// isOrdered reports whether the evaluator visits the elements in the order of the list.
func (e *encoder) isOrdered(elements []option) bool {
	return len(elements) < 2 || !slices.ContainsFunc(elements, func(x option) bool { return !x.isConstant() || x.moves })
}

func (e *encoder) cardinality(s *term) *term {
	elements := e.list(s, false)
	counted := make([]bit, len(elements))
	for i, x := range elements {
		counted[i] = x.when
		for j := 0; j < i && !x.isConstant(); j++ {
			counted[i] = e.and(counted[i], e.and(elements[j].when, e.same(x.term, elements[j].term)).not())
		}
	}
	return e.counter(0, e.thresholds(counted))
}
