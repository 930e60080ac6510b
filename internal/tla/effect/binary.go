package effect

// This file implements IOSerialize and IODeserialize, which use TLC's binary format.
//
// A value starts with a tag, and numbers are big-endian. Strings, field names and compound
// values are numbered as they begin, and a reference can stand for an earlier one. A model
// value is its position in the configuration, and a character is one byte.

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf8"

	"mc/internal/tla/value"
)

const (
	tagBool      = 0
	tagInt       = 1
	tagString    = 3
	tagRecord    = 4
	tagSet       = 5
	tagTuple     = 7
	tagFunction  = 9
	tagModel     = 21
	tagInterval  = 23
	tagReference = 26

	// The forms of a function.
	onInterval    = 0
	unsortedPairs = 2

	maxShortCount = 1<<15 - 1
	maxNesting    = 10_000
)

func ioSerialize(c *Call) val {
	data := c.appendBinary(nil, c.Heap.Intern(c.Args[0]), 0)
	if c.Heap.AsBool(c.Args[2]) {
		packed := &buffer{heap: c.Heap}
		w := gzip.NewWriter(packed)
		for block := range slices.Chunk(data, blockBytes) {
			c.Heap.Pace(len(block))
			_, _ = w.Write(block) // A buffer returns no errors.
		}
		_ = w.Close()
		data = packed.data
	}
	return c.mustWrite(c.text(1), data, replacing)
}

// A buffer collects data in borrowed memory.
type buffer struct {
	heap *heap
	data []byte
}

func (b *buffer) Write(p []byte) (int, error) {
	b.data = append(b.heap.Grow(b.data, len(p)), p...)
	return len(p), nil
}

func appendInt(data []byte, n int) []byte { return binary.BigEndian.AppendUint32(data, uint32(n)) }

func appendCount(data []byte, n int) []byte {
	if n > maxShortCount {
		return appendInt(data, -n)
	}
	return binary.BigEndian.AppendUint16(data, uint16(n))
}

// appendBinary marks sets and functions as unsorted, because TLC may order strings differently.
func (c *Call) appendBinary(data []byte, v val, depth int) []byte {
	const maxHeader = 16
	value.CheckDepth(depth)
	if len(data) > maxFileBytes {
		value.FailAs(value.Limit, "the serialized value is larger than %d MiB", maxFileBytes>>20)
	}
	h := c.Heap
	data = h.Grow(data, maxHeader)
	var keys []val
	switch h.Kind(v) {
	case value.KindBool:
		if v == value.True {
			return append(data, tagBool, 1)
		}
		return append(data, tagBool, 0)
	case value.KindInt:
		return appendInt(append(data, tagInt), h.AsInt(v))
	case value.KindString:
		text := h.Text(v)
		if strings.ContainsFunc(text, func(r rune) bool { return r > 127 }) {
			value.FailAs(value.Unsupported, "IOSerialize can write only ASCII characters, but found %s", h.Brief(v))
		}
		return h.Append(appendInt(appendInt(appendInt(append(data, tagString), 0), -1), len(text)), text)
	case value.KindModel:
		i := slices.Index(c.ModelValues, h.Text(v))
		if i < 0 || i > maxShortCount {
			value.Fail("IOSerialize can write only the model values of the configuration, but found %s", h.Brief(v))
		}
		return appendCount(append(data, tagModel), i)
	case value.KindTuple:
		data = appendCount(append(data, tagTuple), len(h.Items(v)))
	case value.KindSet:
		data = appendInt(append(data, tagSet), -len(h.Items(v)))
	case value.KindFunc:
		if keys = h.Elements(h.Domain(v)); h.IsRecord(v) {
			data = appendInt(append(data, tagRecord), -len(keys))
		} else {
			data = append(appendCount(append(data, tagFunction), len(keys)), unsortedPairs)
		}
	default:
		h.Mismatch("a finite value", v)
	}
	for i, item := range h.Items(v) {
		if keys != nil {
			data = c.appendBinary(data, keys[i], depth+1)
		}
		data = c.appendBinary(data, item, depth+1)
	}
	return data
}

func ioDeserialize(c *Call) val {
	compressed := c.Heap.AsBool(c.Args[1])
	return c.parse(c.text(0), func(f *dataFile) val {
		path := f.path
		data, err := f.content()
		failOn(err, "read", path)
		if compressed {
			r, err := gzip.NewReader(bytes.NewReader(data))
			failOn(err, "decompress", path)
			data, err = readAll(c.Heap, r, len(data))
			failOn(err, "decompress", path)
		}
		return (&binaryReader{Call: c, path: path, data: data}).value(0)
	})
}

type binaryReader struct {
	*Call
	path     string
	data     []byte
	at       int
	numbered []val // value.None marks a value that is not complete
}

func (r *binaryReader) require(condition bool) {
	if !condition {
		value.Fail("%s is damaged at byte %d, or IOSerialize did not write it; check the path and the compression", r.path, r.at)
	}
}

func (r *binaryReader) take(n int) []byte {
	r.require(n >= 0 && n <= len(r.data)-r.at)
	r.at += n
	return r.data[r.at-n : r.at]
}

func (r *binaryReader) int() int { return int(int32(binary.BigEndian.Uint32(r.take(4)))) }

func (r *binaryReader) count() int {
	if n := int16(binary.BigEndian.Uint16(r.take(2))); n >= 0 {
		return int(n)
	}
	r.at -= 2
	return -r.int()
}

func (r *binaryReader) value(depth int) val {
	r.require(depth <= maxNesting)
	h, tag := r.Heap, r.take(1)[0]
	switch h.Pace(4); tag {
	case tagBool:
		return value.Bool(r.take(1)[0] != 0)
	case tagInt:
		return h.Int(r.int())
	case tagInterval:
		return h.Range(r.int(), r.int())
	case tagModel:
		i := r.count()
		r.require(i < len(r.ModelValues))
		return h.Model(r.ModelValues[i])
	case tagReference:
		i := r.count()
		r.require(i < len(r.numbered) && r.numbered[i] != value.None)
		return r.numbered[i]
	}
	const numberBytes = 12 // with the garbage of append
	h.Borrow(numberBytes)
	number, mark := len(r.numbered), h.Mark()
	r.numbered = append(r.numbered, value.None)
	v := h.Intern(r.compound(tag, depth+1))
	h.Release(mark)
	r.numbered[number] = v
	return v
}

func (r *binaryReader) compound(tag byte, depth int) val {
	h, base := r.Heap, r.Heap.Begin()
	push := func(n int) {
		for range max(n, -n) {
			h.Push(r.value(depth))
		}
	}
	switch tag {
	case tagString:
		r.take(8) // These numbers have a meaning only within one run of TLC.
		defer h.Repay(h.Borrowed())
		characters := r.take(r.int())
		text := h.Grow(nil, 2*len(characters))
		for _, b := range characters {
			text = utf8.AppendRune(text, rune(b))
		}
		return h.StringOf(text)
	case tagTuple:
		push(r.count())
		return h.EndTuple(base)
	case tagSet:
		push(r.int())
		return h.EndSet(base)
	case tagRecord:
		push(2 * r.int())
		return endFunction(h, base)
	}
	r.require(tag == tagFunction)
	n := r.count()
	if r.take(1)[0] != onInterval {
		push(2 * n)
		return endFunction(h, base)
	}
	low, _ := r.int(), r.int()
	for i := range n {
		h.Push(h.Int(low + i))
		push(1)
	}
	return endFunction(h, base)
}
