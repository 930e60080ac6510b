package value

import (
	"math"
	"strings"
)

// Integers, strings and model values are always canonical. Those that do not
// fit in a handle are nodes in the table. An integer's node has one item. The
// node of a string or model value has these items:
const (
	textRank   = iota // the position in Table.names, or unranked
	textType          // the type letter of a model value, or zero
	textLength        // the length in bytes
	textBytes         // the start of the text, with four bytes per item

	unranked = math.MaxUint32
)

// Int returns the integer n, which must fit in 32 bits.
func (h *Heap) Int(n int) Value {
	if uint(n+intBias) <= payloadMask {
		return Value(n) + (intBase + intBias)
	}
	return h.largeInt(n)
}

func (h *Heap) largeInt(n int) Value {
	if n != int(int32(n)) {
		Overflow("%d", n)
	}
	return h.table.intern(KindInt, None, []Value{Value(n)})
}

// AsInt returns the integer that v represents, and fails for other values.
func (h *Heap) AsInt(v Value) int {
	if v&^payloadMask == intBase {
		return int(v) - int(intBase+intBias)
	}
	return h.asLargeInt(v)
}

func (h *Heap) asLargeInt(v Value) int {
	if !h.is(v, KindInt) {
		h.Mismatch("an integer", v)
	}
	return int(int32(h.Items(v)[0]))
}

// AsBool returns the Boolean that v represents, and fails for other values.
func (h *Heap) AsBool(v Value) bool {
	if !v.IsBool() {
		h.Mismatch("a Boolean", v)
	}
	return v == True
}

// String returns the string s.
func (h *Heap) String(s string) Value {
	if rank, ok := h.table.ranks[s]; ok {
		if isString := &h.table.isString[rank]; !isString.Load() {
			isString.Store(true)
		}
		return stringBase + rank
	}
	return h.internText(KindString, unranked, 0, s)
}

// Model returns the model value with the given name. As in TLC, a name such
// as "t_x" has the type t, and is comparable only with untyped model values
// and with those of the same type.
func (h *Heap) Model(name string) Value {
	var letter Value
	if len(name) > 2 && name[1] == '_' {
		letter = Value(name[0])
	}
	rank, ok := h.table.ranks[name]
	if !ok {
		rank = unranked
	} else if letter == 0 {
		return modelBase + rank
	}
	return h.internText(KindModel, rank, letter, name)
}

// numberType is the type of a model value that stands for a number which is no 32-bit integer. Its name is
// the number. It can be stored, shown and compared with its like, but any use as an integer is an error.
const numberType = '#'

// UnfitNumber returns the value that stands for a decimal number which is no 32-bit integer.
func (h *Heap) UnfitNumber(decimal string) Value {
	return h.internText(KindModel, unranked, numberType, decimal)
}

// IsUnfitNumber reports whether v stands for a number that is no 32-bit integer.
func (h *Heap) IsUnfitNumber(v Value) bool { return h.modelType(v) == numberType }

func (h *Heap) internText(kind Kind, rank, letter Value, text string) Value {
	if len(text) > MaxElements {
		failTooManyElements()
	}
	defer h.Release(h.Mark())
	return h.table.intern(kind, None, h.textItems(kind, rank, letter, text))
}

// HasString reports whether any heap of the table has created the string s.
func (h *Heap) HasString(s string) bool {
	if rank, ok := h.table.ranks[s]; ok {
		return h.table.isString[rank].Load()
	}
	defer h.Release(h.Mark())
	items := h.textItems(KindString, unranked, 0, s)
	return h.table.find(lookupHash(KindString, None, items), KindString, None, items) != None
}

// textItems returns the temporary items of a string or a model value.
func (h *Heap) textItems(kind Kind, rank, letter Value, text string) []Value {
	_, items := h.allocate(kind, None, textBytes+(len(text)+3)/4)
	clear(items)
	items[textRank], items[textType], items[textLength] = rank, letter, Value(len(text))
	for i := range len(text) {
		items[textBytes+i/4] |= Value(text[i]) << (i % 4 * 8)
	}
	return items
}

// Text returns the content of a string or the name of a model value.
func (h *Heap) Text(v Value) string {
	if kind := h.form(v); kind != KindString && kind != KindModel {
		h.Mismatch("a string", v)
	}
	if rank := h.rank(v); rank != unranked {
		return h.table.names[rank]
	}
	items := h.Items(v)
	var text strings.Builder
	text.Grow(int(items[textLength]))
	for i := range items[textLength] {
		text.WriteByte(byte(items[textBytes+i/4] >> (i % 4 * 8)))
	}
	return text.String()
}

// rank returns the rank of a string or model value.
func (h *Heap) rank(v Value) Value {
	if v.isNode() {
		return h.Items(v)[textRank]
	}
	return v & payloadMask
}

// modelType returns the type letter of a typed model value, and otherwise zero.
func (h *Heap) modelType(v Value) Value {
	if h.is(v, KindModel) {
		return h.Items(v)[textType]
	}
	return 0
}

// IsUntypedModel reports whether v is a model value that is comparable with
// every value.
func (h *Heap) IsUntypedModel(v Value) bool {
	return v.isImmediateModel() || h.is(v, KindModel) && h.modelType(v) == 0
}
