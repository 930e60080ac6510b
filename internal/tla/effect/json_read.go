package effect

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"mc/internal/base/textenc"
	"mc/internal/tla/value"
)

func jsonDeserialize(c *Call) val {
	return c.parse(c.text(0), func(f *dataFile) val {
		return c.decode(f.path, 1, f.text())
	})
}

func ndJSONDeserialize(c *Call) val {
	const lineBytes = 24 // for an entry of Log.Lines, with the garbage of append
	return c.parse(c.text(0), func(f *dataFile) val {
		h, path, log := c.Heap, f.path, Log{Path: f.path}
		base := h.Begin()
		for number, line := range f.lines(textenc.NewStrictReader) {
			if len(bytes.TrimSpace(line)) > 0 {
				mark := h.Mark()
				entry := h.Intern(c.decode(path, number, line))
				h.Release(mark)
				h.Push(entry)
				h.Borrow(lineBytes)
				log.Lines = append(log.Lines, number)
			}
		}
		if log.Entries = h.Intern(h.EndTuple(base)); len(log.Lines) == 0 {
			c.warnOnce(path + " is empty, so a check against this log proves nothing")
		}
		defer c.lock()()
		c.logs = append(slices.DeleteFunc(c.logs, func(old Log) bool { return old.Path == path }), log)
		return log.Entries
	})
}

// A decoder converts valid JSON to a value. Package json validates the text and limits its
// nesting to 10,000 levels. Its own decoding would take longer than checking a log does.
type decoder struct {
	*Call
	path      string
	firstLine int
	text      []byte
	at        int
}

// decode converts JSON that starts at the given line of a file.
func (c *Call) decode(path string, firstLine int, text []byte) val {
	d := &decoder{Call: c, path: path, firstLine: firstLine, text: text}
	if err := validate(c.Heap, text); err != nil {
		if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
			d.at = max(0, int(syntax.Offset)-1)
		}
		value.Fail("%s: invalid JSON: %v", d.place(), err)
	}
	return d.value()
}

func validate(h *heap, text []byte) error {
	if len(text) <= blockBytes && json.Valid(text) {
		return nil
	}
	var err error
	await(h, func() {
		if !json.Valid(text) {
			err = json.Unmarshal(text, new(json.RawMessage))
		}
	})
	return err
}

// place returns the position of the decoder as "path:line:column".
func (d *decoder) place() string {
	before := d.text[:min(d.at, len(d.text))]
	column := utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1
	return fmt.Sprintf("%s:%d:%d", d.path, d.firstLine+bytes.Count(before, []byte("\n")), column)
}

// peek skips spaces and separators, and returns the next byte.
func (d *decoder) peek() byte {
	for b := d.text[d.at]; b <= ' ' || b == ',' || b == ':'; b = d.text[d.at] {
		d.at++
	}
	return d.text[d.at]
}

func (d *decoder) value() val {
	h := d.Heap
	switch h.Pace(4); d.peek() {
	case '{':
		return d.object()
	case '[':
		base := h.Begin()
		for d.at++; d.peek() != ']'; {
			h.Push(d.value())
		}
		d.at++
		return h.EndTuple(base)
	case '"':
		return d.string()
	case 't':
		d.at += len("true")
		return value.True
	case 'f':
		d.at += len("false")
		return value.False
	case 'n':
		value.Fail("%s: null has no TLA+ value; omit the field, or write a string instead", d.place())
	}
	return d.number()
}

// object converts an object. Of two fields with one name, the last counts.
func (d *decoder) object() val {
	const positionBytes = 64
	h, base := d.Heap, d.Heap.Begin()
	defer h.Repay(h.Borrowed())
	positions := map[val]int{}
	for d.at++; d.peek() != '}'; {
		name := d.string()
		v := d.value()
		if i, repeated := positions[name]; repeated {
			h.Pushed(base)[i] = v
			continue
		}
		h.Borrow(positionBytes)
		positions[name] = len(h.Pushed(base)) + 1
		h.Push(name)
		h.Push(v)
	}
	d.at++
	return endFunction(h, base)
}

func (d *decoder) string() val {
	start, plain := d.at, true
	for d.at++; d.text[d.at] != '"'; d.at++ {
		if plain = plain && d.text[d.at] != '\\' && d.text[d.at] < utf8.RuneSelf; d.text[d.at] == '\\' {
			d.at++
		}
	}
	if d.at++; plain {
		return d.Heap.StringOf(d.text[start+1 : d.at-1])
	}
	defer d.Heap.Repay(d.Heap.Borrowed())
	d.Heap.Borrow(2 * (d.at - start))
	var text string
	_ = json.Unmarshal(d.text[start:d.at], &text) // The text is a valid string.
	return d.Heap.String(text)
}

// number converts a number. One that is no 32-bit integer is an error only where a formula uses it.
// With Options.WrapsNumbers, it loses its fraction and its high bits instead, as in TLC.
func (d *decoder) number() val {
	const maxLength, maxBits = 100, 4096
	rest := d.text[d.at:min(len(d.text), d.at+maxLength+1)]
	text := string(rest[:len(rest)-len(bytes.TrimLeft(rest, "+-.0123456789Ee"))])
	n, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		exact, ok := new(big.Float), len(text) <= maxLength
		if ok {
			_, ok = exact.SetPrec(maxBits).SetString(text)
		}
		if !ok || exact.IsInf() || exact.MantExp(nil) > maxBits {
			value.Fail("%s: the number is too large or too long", d.place())
		}
		whole, accuracy := exact.Int(nil)
		n = int64(int32(new(big.Int).And(whole, big.NewInt(1<<32-1)).Int64()))
		if accuracy != big.Exact || whole.Cmp(big.NewInt(n)) != 0 {
			if d.HasUnfitNumbers.Store(true); !d.WrapsNumbers {
				d.at += len(text)
				return d.Heap.UnfitNumber(decimal(text, exact))
			}
			d.warnOnce(d.path + " has numbers that are not 32-bit integers; as in TLC, each loses its fraction and its high bits")
		}
	}
	d.at += len(text)
	return d.Heap.Int(int(n))
}

// decimal returns one spelling for all the JSON texts of a number. It has no exponent, and does not look like a 32-bit integer.
func decimal(text string, exact *big.Float) string {
	if strings.ContainsAny(text, "Ee") {
		const digits = 100
		text = exact.Text('f', digits)
	}
	if strings.Contains(text, ".") {
		text = strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
	}
	if _, err := strconv.ParseInt(text, 10, 32); err == nil { // Rounding has removed the fraction of a number such as 1e-200.
		return text + ".0"
	}
	return text
}
