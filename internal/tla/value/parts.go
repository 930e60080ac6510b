package value

import "slices"

// The functions in this file take values apart for a compiler. They never fail.

// Comparable reports whether Equal accepts a and b, whose items must be canonical.
func (h *Heap) Comparable(a, b Value) bool {
	return a == b || Distinct(a, b) || !h.compare(a, b, 0).incomparable()
}

// ComparableWithAll reports whether x is comparable with every element of an explicit set.
func (h *Heap) ComparableWithAll(x, set Value) bool {
	return !slices.ContainsFunc(h.Items(set), func(y Value) bool { return !h.Comparable(x, y) })
}

// IsSubsetOf reports whether one explicit, canonical set is a subset of another.
func (h *Heap) IsSubsetOf(a, b Value) bool {
	rest := h.Items(b)
	for _, x := range h.Items(a) {
		i := slices.Index(rest, x)
		if i < 0 {
			return false
		}
		rest = rest[i+1:]
	}
	return true
}

// PowerSetBase returns S if set is the symbolic set SUBSET S, and otherwise None.
func (h *Heap) PowerSetBase(set Value) Value {
	if !h.is(set, kindPowerSet) {
		return None
	}
	return h.Items(set)[0]
}

// FieldSets returns S and T if set is the symbolic set [a: S, b: T], and otherwise nil.
func (h *Heap) FieldSets(set Value) []Value {
	if !h.is(set, kindProduct) || h.node(set).domain == None {
		return nil
	}
	return h.Items(set)
}

// Factors returns the set for each key, if set is a symbolic set of all functions on
// keys with values in those sets. Otherwise it returns nil. Keys must be canonical.
func (h *Heap) Factors(set, keys Value) []Value {
	list := h.Items(keys)
	switch {
	case h.is(set, kindFuncSet) && h.Items(set)[0] == keys:
		return slices.Repeat(h.Items(set)[1:], len(list))
	case !h.is(set, kindProduct) || h.node(set).len() != len(list):
	case h.node(set).domain == keys, h.node(set).domain == None && isOneToN(list):
		return h.Items(set)
	}
	return nil
}
