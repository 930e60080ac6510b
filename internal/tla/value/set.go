package value

import "slices"

// As in TLC, the constructors of symbolic sets do not check that their operands
// are sets. The operations that use the operands do.

const (
	// smallRange bounds the start and size of the intervals that are explicit.
	smallRange = 32
	// eagerRange is the size up to which set operations expand an interval.
	eagerRange = 1 << 12
	// maxSetOperators limits the size of a symbolic set, written out without sharing.
	maxSetOperators = 1 << 20
)

// symbolic returns a symbolic set with several operands. Shared operands can double
// the size with each operator, and every operation on the set takes time in that size.
func (h *Heap) symbolic(kind Kind, domain Value, operands ...Value) Value {
	if h.remainingOperators(maxSetOperators, operands) < 0 {
		FailAs(Limit, "the definition of this set expands to more than %d set operators; simplify it", maxSetOperators)
	}
	return h.build(kind, domain, operands...)
}

// remainingOperators subtracts the number of operators in sets from budget. It stops below zero.
func (h *Heap) remainingOperators(budget int, sets []Value) int {
	for _, s := range sets {
		if budget >= 0 && h.form(s) >= kindSeqSet {
			budget = h.remainingOperators(budget-1, h.Items(s))
		}
	}
	return budget
}

// Range returns low..high.
func (h *Heap) Range(low, high int) Value {
	if high < low {
		return EmptySet
	}
	// The cache starts at -1, which is a common lower bound.
	if uint(low+1) >= smallRange || uint(high-low) >= smallRange {
		return h.build(kindRange, None, h.Int(low), h.Int(high))
	}
	cached := &h.ranges[low+1][high-low]
	if *cached == None {
		*cached = h.Intern(h.build(kindRange, None, smallInt(low), smallInt(high)))
	}
	return *cached
}

// bounds returns the least and greatest element of a kindRange.
func (h *Heap) bounds(s Value) (low, high int) {
	items := h.Items(s)
	return h.AsInt(items[0]), h.AsInt(items[1])
}

// PowerSet returns SUBSET s.
func (h *Heap) PowerSet(s Value) Value { return h.build(kindPowerSet, None, s) }

// KSubsets returns the set of the subsets of s that have k elements.
func (h *Heap) KSubsets(k int, s Value) Value {
	switch h.set(s); {
	case k < 0:
		return EmptySet
	case k == 0:
		return h.Set(EmptySet)
	case h.IsFinite(s):
		if s = h.Expand(s); k > h.node(s).len() {
			return EmptySet
		}
	}
	return h.build(kindKSubsets, None, s, h.Int(k))
}

// FuncSet returns [s -> t].
func (h *Heap) FuncSet(s, t Value) Value { return h.symbolic(kindFuncSet, None, s, t) }

// SeqSet returns Seq(s).
func (h *Heap) SeqSet(s Value) Value { return h.build(kindSeqSet, None, s) }

// RecordSet returns [a: S, b: T] for the record [a |-> S, b |-> T].
func (h *Heap) RecordSet(record Value) Value {
	n := h.function(record)
	return h.symbolic(kindProduct, n.domain, n.items()...)
}

// eager reports whether operations on s compute explicit results.
func (h *Heap) eager(s Value) bool {
	return h.is(s, KindSet) || h.is(s, kindRange) && h.count(s) <= eagerRange
}

// Union returns a \cup b.
func (h *Heap) Union(a, b Value) Value {
	switch {
	case a == EmptySet:
		return b
	case b == EmptySet:
		return a
	case !h.eager(b):
		return h.lazyUnion(a, b)
	case !h.eager(a):
		return h.lazyUnion(b, a) // TLC enumerates the explicit operand first.
	}
	a, b = h.Expand(a), h.Expand(b)
	large, small := h.Items(a), h.Items(b)
	if len(large) < len(small) {
		a, large, small = b, small, large
	}
	mark := h.Mark()
	s, items := h.allocate(KindSet, None, len(large)+len(small))
	n, rest := 0, large
	for _, x := range small {
		if len(rest) > 0 && rest[0] == x {
			rest = rest[1:]
		} else {
			at, found := h.search(rest, x)
			n += copy(items[n:], rest[:at])
			if rest = rest[at:]; found {
				x, rest = rest[0], rest[1:]
			}
		}
		items[n] = x
		n++
	}
	if n+len(rest) == len(large) {
		h.Release(mark)
		return a
	}
	n += copy(items[n:], rest)
	h.node(s).head = makeHead(KindSet, n)
	return s
}

// lazyUnion returns a symbolic union. It flattens the operands, so that a
// repeated union does not become deeply nested.
func (h *Heap) lazyUnion(a, b Value) Value {
	base := h.Begin()
	for _, s := range [...]Value{a, b} {
		if h.is(s, kindUnion) {
			h.PushAll(h.Items(s))
		} else {
			h.Push(s)
		}
	}
	s := h.symbolic(kindUnion, None, h.stack[base:]...)
	h.Drop(base)
	return s
}

// Intersect returns a \cap b.
func (h *Heap) Intersect(a, b Value) Value {
	switch {
	case h.eager(a):
		return h.filter(h.Expand(a), b, true)
	case h.eager(b):
		return h.filter(h.Expand(b), a, true)
	}
	return h.symbolic(kindIntersection, None, a, b)
}

// Difference returns a \ b.
func (h *Heap) Difference(a, b Value) Value {
	// An element of an explicit set is comparable with the other elements.
	if removed, _ := h.Explicit(b); len(removed) == 1 {
		items, _ := h.Explicit(a)
		if at := slices.Index(items, removed[0]); at >= 0 && len(items) > 1 {
			s, rest := h.allocate(KindSet, None, len(items)-1)
			copy(rest[copy(rest, items[:at]):], items[at+1:])
			return s
		}
	}
	if h.eager(a) {
		return h.filter(h.Expand(a), b, false)
	}
	return h.symbolic(kindDifference, None, a, b)
}

// filter returns the items of a set or tuple whose membership in s is as wanted.
func (h *Heap) filter(list, s Value, wanted bool) Value {
	mark := h.Mark()
	p := h.node(list)
	result, items := h.allocate(p.kind(), None, p.len())
	n := 0
	for _, x := range p.items() {
		if h.Member(x, s) == wanted {
			items[n] = x
			n++
		}
	}
	switch n {
	case 0:
		h.Release(mark)
		return EmptySet
	case len(items):
		h.Release(mark)
		return list
	}
	h.node(result).head = makeHead(p.kind(), n)
	return result
}

// isUnordered reports whether TLC must list the infinite set s to order it among other sets.
func (h *Heap) isUnordered(s Value) bool {
	for h.is(s, kindPowerSet) || h.is(s, kindSeqSet) {
		s = h.Items(s)[0]
	}
	return h.form(s) > kindSeqSet && !h.Enumerable(h.degenerate(s))
}

// failMixedUnion fails for a kindMixedUnion, because TLC sorts the operand of UNION.
func (h *Heap) failMixedUnion(s Value) {
	Fail(`cannot evaluate %s, because its sets cannot be compared with each other; join them with \cup, or use \E`, h.Brief(s))
}

// BigUnion returns UNION s.
func (h *Heap) BigUnion(s Value) Value {
	var sets []Value
	if h.is(s, kindMixed) {
		sets = h.Items(s)
	} else {
		sets = h.Elements(s)
	}
	base := h.Begin()
	for _, set := range sets {
		if !h.is(set, KindSet) {
			h.Drop(base)
			if h.is(s, kindMixed) || len(sets) > 1 && slices.ContainsFunc(sets, h.isUnordered) {
				return h.build(kindMixedUnion, None, s)
			}
			return h.symbolic(kindUnion, None, sets...)
		}
		h.PushAll(h.Items(set))
	}
	return h.Expand(h.EndSet(base))
}
