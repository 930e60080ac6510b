package builtin

import (
	"slices"

	"mc/internal/tla/value"
)

func last(h *heap, s val) val {
	items := nonempty("Last", h.Sequence(s))
	return items[len(items)-1]
}

// indexOf returns the zero-based position of the first x in s, or -1.
func indexOf(h *heap, s, x val) int {
	return slices.IndexFunc(h.Sequence(s), func(y val) bool { return h.Equal(y, x) })
}

// without removes position i from s, unless i is negative.
func without(h *heap, s val, i int) val {
	if i < 0 {
		return s
	}
	return join(h, h.Items(s)[:i], h.Items(s)[i+1:]...)
}

func removeFirstMatch(h *heap, s, _, _ val, test Operator) val {
	return without(h, s, slices.IndexFunc(h.Sequence(s), func(x val) bool { return holds(h, test, x) }))
}

func firstMatch(h *heap, s, from, to val, test Operator) val {
	for i, x := range section(h, s, h.Sequence(s), from, to) {
		if holds(h, test, x) {
			return h.Int(h.AsInt(from) + i)
		}
	}
	return h.Int(0)
}

func lastMatch(h *heap, s, from, to val, test Operator) val {
	for i, x := range slices.Backward(section(h, s, h.Sequence(s), from, to)) {
		if holds(h, test, x) {
			return h.Int(h.AsInt(from) + i)
		}
	}
	return h.Int(0)
}

// inWholeSequence applies a search of a subsequence to 1..Len(s).
func inWholeSequence(search Func) Func {
	return func(h *heap, s, _, _ val, test Operator) val {
		return search(h, s, h.Int(1), h.Int(Len(h, s)), test)
	}
}

func commonPrefix(h *heap, a, b []val) []val {
	n := 0
	for n < min(len(a), len(b)) && h.Equal(a[n], b[n]) {
		n++
	}
	h.Pace(n)
	return a[:n]
}

func hasPrefix(h *heap, items, prefix []val) bool {
	return len(prefix) <= len(items) && len(commonPrefix(h, prefix, items)) == len(prefix)
}

func isPrefix(h *heap, s, t val) val {
	text := isString(h, s)
	return value.Bool(hasPrefix(h, unpack(h, t, text), unpack(h, s, text)))
}

func longestCommonPrefix(h *heap, set val) val {
	sequences := h.Elements(set)
	if len(sequences) == 0 {
		value.Fail("LongestCommonPrefix is undefined for the empty set")
	}
	text := isString(h, sequences[0])
	prefix := unpack(h, sequences[0], text)
	for _, s := range sequences[1:] {
		prefix = commonPrefix(h, prefix, unpack(h, s, text))
	}
	return pack(h, prefix, text)
}

func replaceFirst(h *heap, replacement, pattern, s val, _ Operator) val {
	return replace(h, replacement, pattern, s, 1)
}

func replaceAll(h *heap, replacement, pattern, s val, _ Operator) val {
	// TLC's definition starts with these comparisons, which reject operands of other types.
	switch {
	case h.Equal(pattern, s):
		return replacement
	case h.Equal(replacement, pattern):
		return s
	}
	return replace(h, replacement, pattern, s, value.MaxElements)
}

// replace replaces up to limit occurrences of pattern in s, from the left.
// An empty pattern occurs before each item, and once in an empty sequence.
func replace(h *heap, replacement, pattern, s val, limit int) val {
	if h.IsUntypedModel(pattern) { // It differs from every subsequence.
		return h.Tuple(h.Sequence(s)...)
	}
	text := isString(h, s)
	rest, old := unpack(h, s, text), unpack(h, pattern, text)
	if len(rest) == 0 && len(old) == 0 {
		return replacement
	}
	base := h.Begin()
	for len(rest) > 0 {
		if limit > 0 && hasPrefix(h, rest, old) {
			h.PushAll(unpack(h, replacement, text))
			limit--
			if rest = rest[len(old):]; len(old) > 0 {
				continue
			}
		}
		h.Push(rest[0])
		rest = rest[1:]
	}
	return pack(h, h.Items(h.EndTuple(base)), text)
}

func suffixes(h *heap, s val) val {
	items := h.Sequence(s)
	base := h.Begin()
	for i := len(items); i >= 0; i-- {
		h.Push(h.Tuple(items[i:]...))
	}
	return h.EndSortedSet(base)
}

// allSubSeqs returns the sequences that result from removing any items of s.
func allSubSeqs(h *heap, s val) val {
	items := h.Sequence(s)
	base := h.Begin()
	for _, indexes := range h.Elements(h.PowerSet(h.Domain(s))) {
		part := h.Begin()
		for _, i := range h.Items(indexes) {
			h.Push(items[i.SmallInt()-1])
		}
		h.Push(h.EndTuple(part))
	}
	return h.EndSet(base)
}
