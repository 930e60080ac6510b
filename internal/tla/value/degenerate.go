package value

import "slices"

// A set such as Nat \X S is infinite, and differs from Int \X S, only if S has an element.

// isEmpty reports whether s is certainly the empty set.
func (h *Heap) isEmpty(s Value) bool {
	if h.Enumerable(s) {
		return h.count(s) == 0
	}
	switch h.form(s) {
	case kindProduct, kindIntersection:
		return slices.ContainsFunc(h.Items(s), h.isEmpty)
	case kindUnion:
		return !slices.ContainsFunc(h.Items(s), func(part Value) bool { return !h.isEmpty(part) })
	case kindDifference:
		return h.isEmpty(h.Items(s)[0])
	case kindFuncSet:
		return h.hasElement(h.Items(s)[0]) && h.isEmpty(h.Items(s)[1])
	}
	return false
}

// hasElement reports whether s is certainly not empty.
func (h *Heap) hasElement(s Value) bool {
	if h.Enumerable(s) {
		return h.count(s) > 0
	}
	switch h.form(s) {
	case kindNat, kindInts, kindStrings, kindAny, kindSeqSet, kindPowerSet, kindKSubsets:
		return true
	case kindProduct:
		return h.allHaveElements(h.Items(s))
	case kindUnion:
		return slices.ContainsFunc(h.Items(s), h.hasElement)
	case kindDifference:
		return h.Enumerable(h.Items(s)[1]) && !h.IsFinite(h.Items(s)[0])
	case kindFuncSet:
		return h.isEmpty(h.Items(s)[0]) || h.hasElement(h.Items(s)[1])
	}
	return false
}

func (h *Heap) allHaveElements(sets []Value) bool {
	return !slices.ContainsFunc(sets, func(s Value) bool { return !h.hasElement(s) })
}

// degenerate returns s as an explicit set if an empty operand decides its value, so that the other
// operands need not be listed. Otherwise it returns s.
func (h *Heap) degenerate(s Value) Value {
	kind := h.form(s)
	hasEmptyOperand := (kind == kindFuncSet || kind == kindProduct) && slices.Contains(h.Items(s), EmptySet)
	switch {
	case kind < kindSeqSet || !hasEmptyOperand && h.Enumerable(s):
	case kind == kindProduct && hasEmptyOperand:
		return EmptySet
	case (kind == kindSeqSet || kind == kindFuncSet) && h.isEmpty(h.Items(s)[0]):
		return h.Set(EmptyTuple)
	case h.isEmpty(s):
		return EmptySet
	}
	return s
}

// operandsDecide reports whether every operand of s affects its elements.
func (h *Heap) operandsDecide(s Value) bool {
	kind := h.form(s)
	return kind != kindProduct && kind != kindFuncSet && kind != kindSeqSet || h.allHaveElements(h.Items(s))
}
