package value

import "slices"

// Member reports whether x \in s. It does not enumerate a symbolic set s.
func (h *Heap) Member(x, s Value) bool {
	if !h.is(s, KindSet) {
		if x.isNode() && x.Stable() && s.Stable() {
			return h.cachedMember(x, s)
		}
		return h.symbolicMember(x, s)
	}
	if n := h.node(s); n.len() <= scanLimit {
		for i := range n.len() {
			if n.item(i) == x {
				return true
			}
		}
		// Apart from model values, which sort first, all elements have one type.
		if n.len() == 0 || x.isImmediateModel() || likeImmediates(x, n.item(n.len()-1)) {
			return false
		}
	}
	return h.locate(s, x) >= 0
}

// cachedMember is symbolicMember for stable operands. A type invariant tests
// the same parts of a state again and again.
func (h *Heap) cachedMember(x, s Value) bool {
	cached := &h.members[pairIndex(x, s)]
	if cached.a != x || cached.b != s {
		*cached = pairResult[bool]{x, s, h.symbolicMember(x, s)}
	}
	return cached.result
}

// set returns the node of s, and fails unless s is a set.
func (h *Heap) set(s Value) *node {
	if !h.IsSet(s) {
		h.Mismatch("a set", s)
	}
	return h.node(s)
}

func (h *Heap) symbolicMember(x, s Value) bool {
	n := h.set(s)
	operands := n.items()
	switch n.kind() {
	case kindNat:
		return h.admits(s, x, h.form(x) == KindInt) && h.AsInt(x) >= 0
	case kindInts:
		return h.admits(s, x, h.form(x) == KindInt)
	case kindStrings:
		return h.admits(s, x, h.form(x) == KindString)
	case kindRange:
		low, high := h.bounds(s)
		return h.admits(s, x, h.form(x) == KindInt) && low <= h.AsInt(x) && h.AsInt(x) <= high
	case kindSeqSet:
		return h.admits(s, x, h.is(x, KindTuple)) && h.allMembers(h.Items(x), operands[0])
	case kindFuncSet:
		return h.admits(s, x, h.IsFunc(x)) && h.Equal(h.Domain(x), operands[0]) && h.allMembers(h.Items(x), operands[1])
	case kindPowerSet, kindKSubsets:
		if !h.IsSet(x) { // Here TLC also refuses model values.
			h.failMembership(x, s)
		}
		return (n.kind() == kindPowerSet || h.Cardinality(x) == h.AsInt(operands[1])) && h.Subset(x, operands[0])
	case kindProduct:
		return h.productMember(x, s)
	case kindUnion:
		return slices.ContainsFunc(operands, func(part Value) bool { return h.Member(x, part) })
	case kindIntersection:
		return h.Member(x, operands[0]) && h.Member(x, operands[1])
	case kindDifference:
		return h.Member(x, operands[0]) && !h.Member(x, operands[1])
	case kindMixed:
		return slices.ContainsFunc(operands, func(y Value) bool { return h.Equal(x, y) })
	case kindMixedUnion:
		h.failMixedUnion(s)
	}
	return s == Any
}

// admits returns rightType, which tells whether x has the type of the elements
// of s. It fails for a wrong type unless x is an untyped model value.
func (h *Heap) admits(s, x Value, rightType bool) bool {
	if !rightType && !h.IsUntypedModel(x) {
		h.failMembership(x, s)
	}
	return rightType
}

func (h *Heap) failMembership(x, s Value) {
	Fail("cannot test whether %s is an element of %s", h.describe(x), h.Brief(s))
}

func (h *Heap) productMember(x, s Value) bool {
	product := h.node(s)
	domain := h.DomainID(x)
	if product.domain == None {
		if domain != None && h.form(h.Items(domain)[0]) == KindInt || !h.admits(s, x, h.is(x, KindTuple)) {
			return false
		}
	} else if domain != product.domain && !h.admits(s, x, h.IsRecord(x)) {
		return false
	}
	values := h.Items(x)
	if len(values) != product.len() {
		return false
	}
	for i, factor := range product.items() {
		if domain != product.domain && h.Items(domain)[i] != h.Items(product.domain)[i] || !h.Member(values[i], factor) {
			return false
		}
	}
	return true
}

func (h *Heap) allMembers(items []Value, s Value) bool {
	for _, x := range items {
		if !h.Member(x, s) {
			return false
		}
	}
	return true
}

// Subset reports whether a \subseteq b.
func (h *Heap) Subset(a, b Value) bool {
	switch n := h.set(a); {
	case n.kind() == KindSet:
		return a == b || h.allMembers(n.items(), b)
	case n.kind() == kindPowerSet && h.is(b, kindPowerSet):
		return h.Subset(n.item(0), h.Items(b)[0])
	case n.kind() == kindRange && (b == Nat || b == Ints || h.is(b, kindRange)):
		return h.allMembers(n.items(), b)
	}
	defer h.Release(h.Mark())
	it := h.Iter(a)
	mark := h.Mark()
	for x := it.Next(); x != None; x = it.Next() {
		if !h.Member(x, b) {
			return false
		}
		h.Release(mark)
	}
	return true
}
