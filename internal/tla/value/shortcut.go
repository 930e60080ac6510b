package value

import "slices"

// The functions in this file answer common cases quickly and never fail.

// Distinct reports whether two handles certainly represent values that are comparable and unequal.
func Distinct(a, b Value) bool {
	return a != b && (likeImmediates(a, b) || a.isImmediateModel() || b.isImmediateModel())
}

// Explicit returns the elements of s if it is a KindSet.
func (h *Heap) Explicit(s Value) ([]Value, bool) {
	if s.isNode() {
		if n := h.node(s); n.kind() == KindSet {
			return n.items(), true
		}
	}
	return nil, false
}

// TupleItems returns the items of s if it is a KindTuple, and otherwise nil.
func (h *Heap) TupleItems(s Value) []Value {
	if h.is(s, KindTuple) {
		return h.Items(s)
	}
	return nil
}

// Find returns f[x], or None if f[x] is undefined.
// It may also return None if f or x is not canonical.
func (h *Heap) Find(f, x Value) Value {
	if f.isNode() {
		switch n := h.node(f); n.kind() {
		case KindFunc:
			if p := h.position(n.domain, x); p.set == n.domain && p.element == x && p.index >= 0 {
				return n.item(int(p.index))
			}
			return h.findUncached(n, x)
		case KindTuple:
			if i := x - smallInt(1); i < Value(n.len()) {
				return n.item(int(i))
			}
		}
	}
	return None
}

func (h *Heap) findUncached(f *node, x Value) Value {
	if !f.domain.Canonical() || !x.Canonical() {
		return None
	}
	keys, index := h.Items(f.domain), -1
	if len(keys) <= 4*scanLimit {
		index = slices.Index(keys, x)
	} else if i, found := slices.BinarySearchFunc(keys, x, h.Order); found {
		index = i
	}
	if index < 0 {
		return None
	}
	*h.position(f.domain, x) = position{set: f.domain, element: x, index: int32(index)}
	return f.item(index)
}
