package builtin

import (
	"unicode/utf16"
	"unicode/utf8"

	"mc/internal/tla/value"
)

// Some operators accept strings as well as sequences. As in TLC, they treat
// a string as a sequence of UTF-16 code units.

func isString(h *heap, v val) bool { return h.Kind(v) == value.KindString }

// unpack returns the items of s, which must be a string if text is true and
// a sequence otherwise. The items of a string are integers.
func unpack(h *heap, s val, text bool) []val {
	if !text {
		return h.Sequence(s)
	}
	characters, length := asString(h, s), 0
	for _, r := range characters {
		length += utf16.RuneLen(r)
	}
	h.Pace(length)
	_, items := h.NewTuple(length)
	items = items[:0]
	for _, r := range characters {
		var units [2]uint16
		for _, unit := range utf16.AppendRune(units[:0], r) {
			items = append(items, h.Int(int(unit)))
		}
	}
	return items
}

// pack is the inverse of unpack.
func pack(h *heap, items []val, text bool) val {
	if !text {
		return h.Tuple(items...)
	}
	defer h.Repay(h.Borrowed())
	characters := h.Grow(nil, len(items)+utf8.UTFMax)
	for i := 0; i < len(items); i++ {
		r := rune(items[i].SmallInt())
		if utf16.IsSurrogate(r) && i+1 < len(items) {
			if pair := utf16.DecodeRune(r, rune(items[i+1].SmallInt())); pair != utf8.RuneError {
				r, i = pair, i+1
			}
		}
		characters = utf8.AppendRune(h.Grow(characters, utf8.UTFMax), r)
	}
	return h.StringOf(characters)
}

func asString(h *heap, s val) string {
	if !isString(h, s) {
		h.Mismatch("a string", s)
	}
	return h.Text(s)
}

// Len returns the length of a sequence or string.
func Len(h *value.Heap, s value.Value) int {
	if h.Kind(s) == value.KindTuple {
		return len(h.Items(s))
	}
	return len(unpack(h, s, isString(h, s)))
}

func concat(h *heap, s, t val) val {
	if isString(h, s) {
		return concatStrings(h, h.Text(s), asString(h, t))
	}
	front, back := h.Sequence(s), h.Sequence(t)
	switch {
	case len(back) == 0:
		return s
	case len(front) == 0:
		return t
	}
	return join(h, front, back...)
}

func concatStrings(h *heap, front, back string) val {
	defer h.Repay(h.Borrowed())
	h.Borrow(2 * (len(front) + len(back)))
	return h.String(front + back)
}

func join(h *heap, front []val, back ...val) val {
	s, items := h.NewTuple(len(front) + len(back))
	copy(items[copy(items, front):], back)
	return s
}

func appendItem(h *heap, s, x val) val { return join(h, h.Sequence(s), x) }

func nonempty(operator string, items []val) []val {
	if len(items) == 0 {
		value.Fail("%s is undefined for the empty sequence", operator)
	}
	return items
}

func head(h *heap, s val) val { return nonempty("Head", h.Sequence(s))[0] }

func tail(h *heap, s val) val {
	text := isString(h, s)
	return pack(h, nonempty("Tail", unpack(h, s, text))[1:], text)
}

func subSeq(h *heap, s, from, to val, _ Operator) val {
	text := isString(h, s)
	items := unpack(h, s, text)
	part := section(h, s, items, from, to)
	if len(part) == len(items) {
		return s
	}
	return pack(h, part, text)
}

// section returns the items of s with an index in from..to.
func section(h *heap, s val, items []val, from, to val) []val {
	low, high := h.AsInt(from), h.AsInt(to)
	if low > high {
		return nil
	}
	if low < 1 || high > len(items) {
		value.Fail("the subsequence %d..%d is outside the domain 1..%d of %s", low, high, len(items), h.Brief(s))
	}
	return items[low-1 : high]
}

func selectSeq(h *heap, s, _, _ val, test Operator) val {
	base := h.Begin()
	for _, x := range h.Sequence(s) {
		if holds(h, test, x) {
			h.Push(x)
		}
	}
	return h.EndTuple(base)
}
