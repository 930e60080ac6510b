package builtin

import "mc/internal/tla/value"

func quantify(h *heap, s, _, _ val, test Operator) val {
	n := 0
	for _, x := range h.Elements(s) {
		if holds(h, test, x) {
			n++
		}
	}
	return h.Int(n)
}

func minimum(h *heap, s val) val { return sortedIntegers(h, "Min", s)[0] }

func maximum(h *heap, s val) val {
	elements := sortedIntegers(h, "Max", s)
	return elements[len(elements)-1]
}

func sortedIntegers(h *heap, operator string, s val) []val {
	elements := h.Elements(s)
	if len(elements) == 0 {
		value.Fail("%s is undefined for the empty set", operator)
	}
	// Only model values can share a set with integers, and they sort first.
	if h.Kind(elements[0]) != value.KindInt {
		h.Mismatch("a set of integers", s)
	}
	return elements
}
