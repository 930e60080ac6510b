package builtin

import (
	"slices"

	"mc/internal/tla/value"
)

func isBag(h *heap, bag val) bool {
	return h.IsFunc(bag) && !slices.ContainsFunc(h.Items(bag), func(count val) bool {
		return h.Kind(count) != value.KindInt || h.AsInt(count) <= 0
	})
}

func checkBag(h *heap, bag val) val {
	if !isBag(h, bag) {
		h.Mismatch("a bag, which maps each element to a positive integer", bag)
	}
	return bag
}

func copies(h *heap, x, bag val) int {
	if i := h.Index(bag, x); i >= 0 {
		return h.AsInt(h.Items(bag)[i])
	}
	return 0
}

func bagCardinality(h *heap, bag val) val {
	total := 0
	for _, count := range h.Items(checkBag(h, bag)) {
		total = Add(total, h.AsInt(count))
	}
	return h.Int(total)
}

func setToBag(h *heap, s val) val {
	bag, counts := h.NewFunc(s)
	for i := range counts {
		counts[i] = h.Int(1)
	}
	return bag
}

func bagSum(h *heap, a, b val) val {
	merged := h.Merge(b, a)
	sum, counts := h.Clone(merged)
	for i, x := range keysOf(h, b) {
		if n := copies(h, x, a); n != 0 {
			counts[h.Index(merged, x)] = h.Int(Add(n, h.AsInt(h.Items(b)[i])))
		}
	}
	return sum
}

func bagDifference(h *heap, a, b val) val {
	_, counts := h.Clone(a)
	for i, x := range keysOf(h, b) {
		if at := h.Index(a, x); at >= 0 {
			counts[at] = h.Int(Sub(h.AsInt(counts[at]), h.AsInt(h.Items(b)[i])))
		}
	}
	base, n := h.Begin(), 0
	for i, x := range keysOf(h, a) {
		if h.AsInt(counts[i]) > 0 {
			h.Push(x)
			counts[n] = counts[i]
			n++
		}
	}
	difference, values := h.NewFunc(h.EndSortedSet(base))
	copy(values, counts)
	return difference
}

func isSubBag(h *heap, a, b val) val { return value.Bool(len(h.Items(bagDifference(h, a, b))) == 0) }

func bagUnion(h *heap, bags val) val {
	sum := value.EmptyTuple
	for _, bag := range h.Elements(bags) {
		sum = bagSum(h, sum, bag)
	}
	return sum
}

func bagOfAll(h *heap, bag, _, _ val, op Operator) val {
	_, images := h.Clone(bag)
	for i, x := range keysOf(h, bag) {
		images[i] = op.Call(x, value.None)
	}
	result, counts := h.NewFunc(h.Set(images...))
	clear(counts)
	for i, x := range images {
		at, count := h.Index(result, x), h.Items(bag)[i]
		if counts[at] != value.None {
			count = h.Int(Add(h.AsInt(counts[at]), h.AsInt(count)))
		}
		counts[at] = count
	}
	return result
}
