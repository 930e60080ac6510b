package induction

// This file tests membership without listing a set.

import "mc/internal/tla/value"

// member returns x \in s.
func (e *encoder) member(x, s *term) bit {
	e.spend()
	e.raise(s.isSet.not())
	x, r := e.settle(x), s.rule
	if r == nil {
		return e.isElement(x, s)
	}
	switch r.form {
	case naturals:
		return e.both(e.admit(x, e.isOfKind(x, value.KindInt)), func() bit { return e.atLeast(e.integerPart(x), 0) })
	case integers:
		return e.admit(x, e.isOfKind(x, value.KindInt))
	case allStrings:
		return e.admit(x, e.isOfKind(x, value.KindString))
	case interval:
		return e.both(e.admit(x, e.isOfKind(x, value.KindInt)), func() bit {
			n := e.integerPart(x)
			return e.and(e.atLeast(n, r.low), e.atLeast(n, r.high+1).not())
		})
	case sequences:
		return e.both(e.admit(x, e.isSequence(x)), func() bit { return e.allIn(valuesOf(x), r.base) })
	case subsets:
		e.raise(x.isSet.not())
		return e.both(x.isSet, func() bit { return e.allIn(x.elements, r.base) })
	case functions:
		sameDomain := e.both(e.admit(x, x.isFunction), func() bit { return e.equal(e.keys(x), r.domain) })
		return e.both(sameDomain, func() bit { return e.allIn(valuesOf(x), r.base) })
	case product:
		return e.inProduct(x, r.parts)
	case union:
		found := no
		for _, part := range r.parts {
			reached := part.when
			if !r.unordered {
				reached = e.and(reached, found.not())
			}
			e.under(reached, func() { found = e.or(found, e.and(part.when, e.member(x, part.term))) })
		}
		return found
	case filter:
		return e.both(e.member(x, r.base), func() bit { return r.keep(x) })
	}
	return no
}

// allIn returns whether s contains each of the terms whose condition is true.
func (e *encoder) allIn(elements []option, s *term) bit {
	all := yes
	for _, x := range elements {
		all = e.and(all, e.provided(x.when, func() bit { return e.member(x.term, s) }))
	}
	return all
}

// subset returns a \subseteq b.
func (e *encoder) subset(a, b *term) bit { return e.allIn(e.list(a, false), b) }

// inProduct tests membership in a set of tuples or records. The parts are sorted by their keys.
func (e *encoder) inProduct(x *term, parts []entry) bit {
	rightType, size := e.isSequence(x), make([]bit, len(x.entries))
	if e.heap.Kind(parts[0].key.constant) == value.KindString {
		rightType = x.isFunction
		for _, field := range x.entries {
			if e.heap.Kind(field.key.constant) != value.KindString {
				rightType = e.and(rightType, field.when.not())
			}
		}
	}
	for i, field := range x.entries {
		size[i] = field.when
	}
	// TLC compares the sizes, and then each key before its value.
	result := e.and(e.admit(x, rightType), e.same(e.counter(0, e.thresholds(size)), e.integer(len(parts))))
	for _, part := range parts {
		field := e.entryOf(x, part.key)
		result = e.both(e.and(result, field.when), func() bit { return e.member(field.term, part.term) })
	}
	return result
}
