package builtin

import (
	"slices"

	"mc/internal/tla/value"
)

// maxPermuted is the largest n for which n! is at most value.MaxElements.
const maxPermuted = 10

func keysOf(h *heap, f val) []val { return h.Elements(h.Domain(f)) }

func image(h *heap, f val) val { return h.Set(h.Values(f)...) }

// isInjective also accepts a set of records. As in TLC, it then compares the fields' sets.
func isInjective(h *heap, f val) val {
	if fields := h.FieldSets(f); fields != nil {
		f = h.Tuple(fields...)
	}
	return value.Bool(h.Cardinality(image(h, f)) == len(h.Items(f)))
}

// inverse returns the inverse of an injective function.
func inverse(h *heap, f val) val {
	base := h.Begin()
	for i, key := range keysOf(h, f) {
		h.Push(h.Items(f)[i])
		h.Push(key)
	}
	return h.EndPairs(base)
}

// bijections returns the set of bijections between two sets of the same size.
func bijections(h *heap, domain, target val) val {
	if h.Cardinality(target) > maxPermuted {
		value.FailAs(value.Limit, "cannot enumerate the permutations of %s, because it has more than %d elements", h.Brief(target), maxPermuted)
	}
	domain = h.Expand(domain)
	base := h.Begin()
	pushPermutations(h, domain, slices.Clone(h.Elements(target)), 0)
	return h.EndSortedSet(base)
}

// pushPermutations pushes a function for each arrangement of the ascending
// items[fixed:], in lexicographic order. It restores the items.
func pushPermutations(h *heap, domain val, items []val, fixed int) {
	rest := items[fixed:]
	if len(rest) == 0 {
		f, values := h.NewFunc(domain)
		copy(values, items)
		h.Push(f)
		return
	}
	for i := range rest {
		rest[0], rest[i] = rest[i], rest[0] // rest[1:] stays ascending.
		pushPermutations(h, domain, items, fixed+1)
	}
	greatest := rest[0]
	rest[copy(rest, rest[1:])] = greatest
}
