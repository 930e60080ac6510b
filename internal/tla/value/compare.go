package value

import (
	"cmp"
	"math/bits"
)

// ordering is the result of a comparison: -1, 0 or 1, or -2 or 2 if TLC
// refuses to compare the parts that decide the order.
type ordering int

func (o ordering) incomparable() bool { return uint(o+1) > 2 }

func orderOf[T int | int64 | Value | Kind](a, b T) ordering {
	if a < b {
		return -1
	}
	if a > b {
		return 1
	}
	return 0
}

// Equal reports whether a = b. It fails if Compare does.
func (h *Heap) Equal(a, b Value) bool { return a == b || h.equal(a, b) }

func (h *Heap) equal(a, b Value) bool {
	if Distinct(a, b) {
		return false
	}
	o := h.compare(a, b, 0)
	if o.incomparable() {
		h.failComparison(a, b)
	}
	return o == 0
}

// Compare returns -1, 0 or 1 according to TLC's order. Sets are ordered by
// size and then by elements. Functions are ordered by size, domain and values.
// Untyped model values precede all values of other kinds. Compare fails if the
// first difference is between other values of different kinds.
func (h *Heap) Compare(a, b Value) int {
	o := h.compare(a, b, 0)
	if o.incomparable() {
		h.failComparison(a, b)
	}
	return int(o)
}

// Order extends Compare to a total order on canonical values.
func (h *Heap) Order(a, b Value) int { return cmp.Compare(h.compare(a, b, 0), 0) }

func (h *Heap) failComparison(a, b Value) {
	x, y := h.clash[0], h.clash[1]
	if x == a && y == b {
		Fail("cannot compare %s with %s", h.describe(x), h.describe(y))
	}
	Fail("cannot compare %s with %s, in the comparison of %s with %s", h.describe(x), h.describe(y), h.Brief(a), h.Brief(b))
}

// refuse records that a and b are incomparable, and keeps the direction of o.
func (h *Heap) refuse(a, b Value, o ordering) ordering {
	h.clash = [2]Value{a, b}
	if o < 0 {
		return -2
	}
	return 2
}

func (h *Heap) compare(a, b Value, depth int) ordering {
	if a == b || likeImmediates(a, b) {
		return orderOf(a, b)
	}
	if !(a & b).isNode() {
		return h.compareKinds(a, b, depth)
	}
	var cached *pairResult[int8]
	if max(a, b).Stable() {
		if cached = &h.orders[pairIndex(a, b)]; cached.a == a && cached.b == b {
			return ordering(cached.result)
		}
	}
	p, q := h.node(a), h.node(b)
	if depth > 0 {
		h.step() // Shared parts can make a comparison exponential.
	}
	if kind := p.kind(); kind != q.kind() || kind < KindTuple || kind > KindSet {
		return h.compareKinds(a, b, depth)
	}
	o := h.compareNodes(p, q, depth)
	if cached != nil && !o.incomparable() {
		*cached = pairResult[int8]{a, b, int8(o)}
	}
	return o
}

// compareNodes compares two nodes of the same kind.
func (h *Heap) compareNodes(p, q *node, depth int) ordering {
	n := p.len()
	if n != q.len() {
		return orderOf(n, q.len())
	}
	checkDepth(depth)
	if p.domain != q.domain {
		if o := h.compare(p.domain, q.domain, depth+1); o != 0 {
			return o
		}
	}
	for i := range n {
		x, y := p.item(i), q.item(i)
		if x == y {
			continue
		}
		if likeImmediates(x, y) {
			return orderOf(x, y)
		}
		if o := h.compare(x, y, depth+1); o != 0 {
			return o
		}
	}
	return 0
}

// compareKinds handles the pairs that need more than a comparison of items.
func (h *Heap) compareKinds(a, b Value, depth int) ordering {
	ka, kb := h.form(a), h.form(b)
	switch {
	case ka >= KindSet && kb >= KindSet:
		return h.compareSymbolic(a, b, depth)
	case h.IsFunc(a) && h.IsFunc(b):
		// Exactly one is a tuple, so the domains differ.
		if o := orderOf(h.node(a).len(), h.node(b).len()); o != 0 {
			return o
		}
		o := h.compare(h.Domain(a), h.Domain(b), depth+1)
		if o.incomparable() {
			return h.refuse(a, b, o)
		}
		return o
	case ka != kb:
		areNumericFields := depth > 0 && h.isNumber(a) && h.isNumber(b) // A set can then hold the records of a JSON log.
		if h.IsUntypedModel(a) || h.IsUntypedModel(b) || areNumericFields {
			return orderOf(ka, kb)
		}
		return h.refuse(a, b, orderOf(ka, kb))
	case ka == KindInt:
		return orderOf(h.AsInt(a), h.AsInt(b))
	}
	o := orderOf(h.rank(a), h.rank(b))
	if o == 0 {
		o = h.compareTexts(a, b)
	}
	if s, t := h.modelType(a), h.modelType(b); s != t && s != 0 && t != 0 {
		return h.refuse(a, b, o)
	}
	return o
}

func (h *Heap) isNumber(v Value) bool { return h.form(v) == KindInt || h.IsUnfitNumber(v) }

// compareTexts orders the texts of two nodes with the same rank.
func (h *Heap) compareTexts(a, b Value) ordering {
	if !(a & b).isNode() {
		return 0 // Only one text has the rank of an immediate.
	}
	x, y := h.Items(a), h.Items(b)
	for i := textBytes; i < min(len(x), len(y)); i++ {
		if x[i] != y[i] { // An item has its first byte in its lowest bits, and is padded with zeros.
			return ordering(cmp.Compare(bits.ReverseBytes32(uint32(x[i])), bits.ReverseBytes32(uint32(y[i]))))
		}
	}
	return orderOf(x[textLength], y[textLength])
}

// compareSymbolic compares two sets, at least one of which is symbolic.
func (h *Heap) compareSymbolic(a, b Value, depth int) ordering {
	if x, y := h.degenerate(a), h.degenerate(b); x != a || y != b {
		return h.compare(x, y, depth)
	}
	p, q := h.node(a), h.node(b)
	kind := p.kind()
	enumerable := h.Enumerable(a) && h.Enumerable(b)
	if enumerable {
		m, n := h.count(a), h.count(b)
		if m != n || m == 0 {
			return orderOf(m, n)
		}
	}
	// Two nonempty sets of these forms are equal only if their operands are.
	sameForm := kind == q.kind() && kind >= kindSeqSet && kind <= kindProduct && (p.domain == None) == (q.domain == None)
	switch {
	case sameForm && (!enumerable || kind == kindRange || kind == kindPowerSet || h.count(a) > MaxElements):
		if o := h.compareNodes(p, q, depth); o == 0 || enumerable || h.operandsDecide(a) && h.operandsDecide(b) {
			return o
		}
	case enumerable:
		return h.compare(h.Expand(a), h.Expand(b), depth)
	case min(a, b) == Nat && max(a, b) == Ints:
		return orderOf(a, b)
	}
	return h.refuse(a, b, orderOf(kind, q.kind()))
}
