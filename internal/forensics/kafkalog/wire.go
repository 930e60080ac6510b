package kafkalog

import (
	"encoding/base64"
	"encoding/binary"
)

const uuidSize = 16

// wire decodes the primitive types of Kafka's protocol. After a read fails, all
// reads return zero values.
type wire struct {
	rest   []byte
	failed bool
}

func (w *wire) fail() { w.rest, w.failed = nil, true }

func (w *wire) take(n uint64) []byte {
	if n > uint64(len(w.rest)) {
		w.fail()
		return nil
	}
	b := w.rest[:n]
	w.rest = w.rest[n:]
	return b
}

func (w *wire) fixed(size uint64) (n uint64) {
	for _, c := range w.take(size) {
		n = n<<8 | uint64(c)
	}
	return n
}

func (w *wire) int8() int8     { return int8(w.fixed(1)) }
func (w *wire) int32() int32   { return int32(w.fixed(4)) }
func (w *wire) int64() int64   { return int64(w.fixed(8)) }
func (w *wire) uuid() string   { return base64.RawURLEncoding.EncodeToString(w.take(uuidSize)) }
func (w *wire) string() string { return string(w.array(1)) }

func (w *wire) uvarint() uint64 {
	n, size := binary.Uvarint(w.rest)
	if size <= 0 {
		w.fail()
		return 0
	}
	w.rest = w.rest[size:]
	return n
}

func (w *wire) varint() int64 {
	n := w.uvarint()
	return int64(n>>1) ^ -int64(n&1)
}

// bytes reads a record, key or value. Null is nil.
func (w *wire) bytes() []byte {
	if n := w.varint(); n >= 0 {
		return w.take(uint64(n))
	}
	return nil
}

// array reads a compact array with elements of a fixed size. Null is nil.
func (w *wire) array(elementSize uint64) []byte {
	if n := w.uvarint(); n > 0 {
		return w.take(min(n-1, maxBatchSize) * elementSize)
	}
	return nil
}

func (w *wire) brokers() []int32 {
	b := w.array(4)
	if b == nil {
		return nil
	}
	list := make([]int32, len(b)/4)
	for i := range list {
		list[i] = int32(binary.BigEndian.Uint32(b[4*i:]))
	}
	return list
}

func (w *wire) recordHeader() (timeDelta, offsetDelta int64, key []byte) {
	w.int8() // attributes
	return w.varint(), w.varint(), w.bytes()
}

// taggedFields stores the field with tag i in targets[i] and skips other fields.
func (w *wire) taggedFields(targets ...any) {
	for n := w.uvarint(); n > 0 && !w.failed; n-- {
		tag := w.uvarint()
		field := wire{rest: w.take(w.uvarint())}
		if tag >= uint64(len(targets)) {
			continue
		}
		switch target := targets[tag].(type) {
		case *int8:
			*target = field.int8()
		case *int32:
			*target = field.int32()
		case *[]int32:
			*target = field.brokers()
		}
		if field.failed {
			w.fail()
		}
	}
}
