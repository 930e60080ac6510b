package effect

import (
	"fmt"
	"strconv"
	"unicode/utf8"

	"mc/internal/tla/value"
)

func toJSON(c *Call) val {
	w := jsonWriter{heap: c.Heap, limit: value.MaxElements}
	w.value(c.Args[0])
	return c.Heap.StringOf(w.text)
}

func toJSONArray(c *Call) val {
	if !c.Heap.IsFunc(c.Args[0]) && !c.Heap.IsSet(c.Args[0]) {
		c.Heap.Mismatch("a sequence or set", c.Args[0])
	}
	return toJSON(c)
}

func jsonSerialize(c *Call) val {
	if v := c.Args[1]; c.Heap.Kind(v) != value.KindTuple && !(c.Heap.IsFunc(v) && c.Heap.IsRecord(v)) {
		c.Heap.Mismatch("a sequence or record", v)
	}
	w := jsonWriter{heap: c.Heap, limit: maxFileBytes}
	w.value(c.Args[1])
	return c.mustWrite(c.text(0), w.text, replacingWithDirectory)
}

func ndJSONSerialize(c *Call) val {
	return c.mustWrite(c.text(0), jsonLines(c.Heap, c.Args[1]), replacingWithDirectory)
}

func jsonLines(h *heap, sequence val) []byte {
	w := jsonWriter{heap: h, limit: maxFileBytes}
	for _, item := range h.Sequence(sequence) {
		w.value(item)
		w.write("\n")
	}
	return w.text
}

// A jsonWriter builds a text in borrowed memory. Shared parts can make the text
// exponentially larger than the value.
type jsonWriter struct {
	heap         *heap
	text         []byte
	limit, depth int
}

func (w *jsonWriter) write(s string) {
	if len(w.text)+len(s) > w.limit {
		value.FailAs(value.Limit, "the JSON text is longer than %d MiB", (w.limit+1)>>20)
	}
	w.text = w.heap.Append(w.text, s)
}

// value writes a set or sequence as an array, and any other function as an object.
func (w *jsonWriter) value(v val) {
	switch h := w.heap; h.Kind(v) {
	case value.KindBool:
		w.write(strconv.FormatBool(v == value.True))
	case value.KindInt:
		var digits [12]byte
		w.write(string(strconv.AppendInt(digits[:0], int64(h.AsInt(v)), 10)))
	case value.KindString, value.KindModel:
		if h.IsUnfitNumber(v) {
			w.write(h.Text(v))
		} else {
			w.quote(h.Text(v))
		}
	case value.KindTuple:
		w.list("[]", h.Items(v), nil)
	case value.KindFunc:
		keys := h.Elements(h.Domain(v))
		w.list("{}", h.Items(v), func(i int) string { return unquoted(h, keys[i]) })
	default:
		mark := h.Mark()
		w.list("[]", h.Elements(v), nil)
		h.Release(mark)
	}
}

// list writes an array, or an object if key is not nil.
func (w *jsonWriter) list(brackets string, items []val, key func(i int) string) {
	w.depth++
	value.CheckDepth(w.depth)
	w.write(brackets[:1])
	for i, item := range items {
		if i > 0 {
			w.write(",")
		}
		if key != nil {
			w.quote(key(i))
			w.write(":")
		}
		w.value(item)
	}
	w.write(brackets[1:])
	w.depth--
}

// unquoted returns the characters of a string, and any other value in TLA+ syntax.
func unquoted(h *heap, v val) string {
	if h.Kind(v) == value.KindString {
		return h.Text(v)
	}
	return h.ToString(v)
}

var jsonEscapes = [utf8.RuneSelf]string{'"': `\"`, '\\': `\\`, '\b': `\b`, '\f': `\f`, '\n': `\n`, '\r': `\r`, '\t': `\t`}

func (w *jsonWriter) quote(s string) {
	w.write(`"`)
	for _, r := range s {
		if r < utf8.RuneSelf && jsonEscapes[r] != "" {
			w.write(jsonEscapes[r])
		} else if r < ' ' || r == '\u2028' || r == '\u2029' {
			w.write(fmt.Sprintf(`\u%04x`, r))
		} else {
			w.write(string(r))
		}
	}
	w.write(`"`)
}
