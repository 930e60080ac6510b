package value

import (
	"math"
	"slices"
)

// Huge stands for every size of at least 2^40, including infinite sizes.
const Huge int64 = 1 << 40

// Cardinality returns the number of elements of s.
func (h *Heap) Cardinality(s Value) int {
	if h.is(s, KindSet) {
		return h.node(s).len()
	}
	n := h.countFinite(s)
	if n > math.MaxInt32 {
		Overflow("the cardinality of %s", h.Brief(s))
	}
	return int(n)
}

// countFinite is count for a set that may be finite without being enumerable, such as [Nat -> {0}].
func (h *Heap) countFinite(s Value) int64 {
	s = h.degenerate(s)
	switch n := h.set(s); {
	case h.Enumerable(s):
		return h.count(s)
	case h.hasOneFunction(s):
		return 1
	case n.kind() != kindPowerSet && n.kind() != kindFuncSet && n.kind() != kindProduct:
		Fail("cannot count the elements of %s, because it is not enumerable", h.describe(s))
	}
	return h.sizeFromOperands(s, (*Heap).countFinite)
}

// hasOneFunction reports whether s is a set of functions whose range has one element.
func (h *Heap) hasOneFunction(s Value) bool {
	return h.is(s, kindFuncSet) && h.IsFinite(h.Items(s)[1]) && h.countFinite(h.Items(s)[1]) == 1
}

// Size returns an upper bound of the cardinality of s without enumerating any
// set. It never fails: the bound for a value that is not a set is Huge.
func (h *Heap) Size(s Value) int64 {
	if !h.IsSet(s) {
		return Huge
	}
	switch n := h.node(s); n.kind() {
	case KindSet, kindMixed:
		return int64(n.len())
	case kindUnion:
		var sum int64
		for _, part := range n.items() {
			sum = min(sum+h.Size(part), Huge)
		}
		return sum
	case kindIntersection:
		return min(h.Size(n.item(0)), h.Size(n.item(1)))
	case kindDifference:
		return h.Size(n.item(0))
	case kindFuncSet:
		// The domain may be empty even if its bound is positive.
		return max(1, h.sizeFromOperands(s, (*Heap).Size))
	}
	return h.sizeFromOperands(s, (*Heap).Size)
}

// count returns the exact cardinality of s, or Huge.
func (h *Heap) count(s Value) int64 {
	switch n := h.set(s); n.kind() {
	case KindSet:
		return int64(n.len())
	case kindUnion, kindIntersection, kindDifference, kindMixed:
		defer h.Release(h.Mark())
		return int64(len(h.Elements(s)))
	}
	return h.sizeFromOperands(s, (*Heap).count)
}

// sizeFromOperands returns the size of a set that has a formula for its size.
func (h *Heap) sizeFromOperands(s Value, size func(*Heap, Value) int64) int64 {
	switch n := h.node(s); n.kind() {
	case kindRange:
		low, high := h.bounds(s)
		return int64(high) - int64(low) + 1
	case kindPowerSet:
		return power(2, size(h, n.item(0)))
	case kindKSubsets:
		if h.Enumerable(s) {
			return Binomial(h.node(n.item(0)).len(), h.AsInt(n.item(1)))
		}
	case kindFuncSet:
		return power(size(h, n.item(1)), size(h, n.item(0)))
	case kindProduct:
		if slices.Contains(n.items(), EmptySet) {
			return 0
		}
		product := int64(1)
		for _, factor := range n.items() {
			product = times(product, size(h, factor))
		}
		return product
	}
	return Huge
}

func times(a, b int64) int64 {
	if a != 0 && b > Huge/a {
		return Huge
	}
	return a * b
}

func power(base, exponent int64) int64 {
	result := int64(1)
	for range min(exponent, 64) {
		result = times(result, base)
	}
	return result
}

// Binomial returns the number of k-element subsets of n elements, or Huge if
// that number does not fit in 32 bits.
func Binomial(n, k int) int64 {
	if k < 0 || k > n {
		return 0
	}
	result := int64(1)
	for i := range min(k, n-k) {
		if result = result * int64(n-i) / int64(i+1); result > math.MaxInt32 {
			return Huge
		}
	}
	return result
}

// Enumerable reports whether s is a set whose elements can be listed without
// listing an infinite set. It does not consider the limits on sizes.
func (h *Heap) Enumerable(s Value) bool {
	switch h.form(s) {
	case KindSet, kindRange, kindMixed:
		return true
	case kindKSubsets:
		return h.is(h.Items(s)[0], KindSet)
	case kindDifference, kindIntersection, kindPowerSet, kindFuncSet, kindProduct, kindUnion:
		if !s.Stable() {
			return h.enumerableFromOperands(s)
		}
		result, known := h.enumerable[s] // Shared operands could take exponential time.
		if !known {
			result = h.enumerableFromOperands(s)
			h.enumerable[s] = result
		}
		return result
	}
	return false
}

func (h *Heap) enumerableFromOperands(s Value) bool {
	switch h.form(s) {
	case kindDifference:
		return h.Enumerable(h.Items(s)[0])
	case kindIntersection:
		return slices.ContainsFunc(h.Items(s), h.Enumerable)
	}
	for _, operand := range h.Items(s) {
		if operand == EmptySet && h.is(s, kindProduct) {
			return true // TLC does not examine the remaining factors.
		}
		if !h.Enumerable(operand) {
			return false
		}
	}
	return true
}

// IsFinite returns IsFiniteSet(s). Like TLC, it decides by the form of s.
func (h *Heap) IsFinite(s Value) bool {
	if h.IsFunc(s) {
		return true
	}
	s = h.degenerate(s)
	switch n := h.set(s); n.kind() {
	case kindPowerSet, kindFuncSet, kindProduct, kindUnion, kindSeqSet:
		if n.kind() != kindSeqSet && !slices.ContainsFunc(n.items(), func(operand Value) bool { return !h.IsFinite(operand) }) {
			return true
		}
		if h.hasOneFunction(s) {
			return true
		}
		if !h.operandsDecide(s) {
			Fail("cannot determine whether %s is finite", h.describe(s))
		}
		return false
	case kindIntersection, kindDifference:
		if h.IsFinite(n.item(0)) {
			return true
		}
		if !h.IsFinite(n.item(1)) {
			Fail("cannot determine whether %s is finite", h.describe(s))
		}
		return n.kind() == kindIntersection
	case kindMixedUnion:
		h.failMixedUnion(s)
	}
	return h.Enumerable(s)
}
