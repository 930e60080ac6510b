// Package sum adds up states so that two sets of them can be compared by a number.
//
// A state is written out field by field, in the order of its type, each number with
// its lowest byte first and at the size of its type (int, uint and uintptr with
// eight bytes), padding left out. Of these bytes, eight at a time, those that are not
// all zero are kept, behind their number in four bytes, its lowest first. So it is the
// same bytes on every machine, and few. The first sixteen bytes of their SHA-256, as a
// number with its highest byte first, are added modulo 2^128: the order does not
// matter, nor who adds.
//
// A recorded layout (package statelayout) overrides the order of the type. Fields that
// the layout lacks are hashed by path, and only when they are not zero, so an unused
// field changes no sum.
package sum

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math/bits"
	"unsafe"
)

// Sum is a sum of states. Its zero value is that of none.
type Sum struct{ high, low uint64 }

// Add adds another sum.
func (s *Sum) Add(other Sum) {
	var carry uint64
	s.low, carry = bits.Add64(s.low, other.low, 0)
	s.high, _ = bits.Add64(s.high, other.high, carry)
}

// String is the sum in 32 hexadecimal digits.
func (s Sum) String() string { return fmt.Sprintf("%016x%016x", s.high, s.low) }

// MarshalText writes a sum as String does.
func (s Sum) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (s *Sum) UnmarshalText(text []byte) error {
	b, err := hex.DecodeString(string(text))
	if err != nil || len(b) != 16 {
		return fmt.Errorf("sum: %q is not a number of 32 hexadecimal digits", text)
	}
	s.high, s.low = binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:])
	return nil
}

// Summer adds up states of one type; it is used by one goroutine.
type Summer struct {
	encoding
	kept []byte // those that are hashed
	Sum  Sum
}

// piece is a field, or several of single bytes that lie next to each other.
type piece struct {
	offset uintptr
	to     int     // offset in the encoded state
	bytes  uintptr // that it has in memory
	number bool    // it is one number, else so many bytes
	signed bool    // an int, whose sign fills the eight bytes
}

// Add adds a state.
func (s *Summer) Add(state unsafe.Pointer) { s.Sum.Add(s.Of(state)) }

// Of is the number that stands for one state.
func (s *Summer) Of(state unsafe.Pointer) Sum {
	for _, p := range s.plan {
		p.encode(s.text[p.to:], state)
	}
	s.kept = s.kept[:0]
	for i := 0; i < len(s.text); i += 8 {
		if word := binary.LittleEndian.Uint64(s.text[i:]); word != 0 {
			s.kept = binary.LittleEndian.AppendUint32(s.kept, uint32(i/8))
			s.kept = binary.LittleEndian.AppendUint64(s.kept, word)
		}
	}
	for _, f := range s.added {
		var value [8]byte
		if f.encode(value[:], state); value != [8]byte{} {
			s.kept = append(s.kept, 0xff, 0xff, 0xff, 0xff) // no word has this index
			s.kept = append(append(s.kept, f.path...), 0)
			s.kept = append(s.kept, value[:]...)
		}
	}
	return OfBytes(s.kept)
}

// OfBytes returns the number that stands for an encoded state.
func OfBytes(encoded []byte) Sum {
	h := sha256.Sum256(encoded)
	return Sum{binary.BigEndian.Uint64(h[:8]), binary.BigEndian.Uint64(h[8:16])}
}

// encode writes this piece of a state to the start of out.
func (p piece) encode(out []byte, state unsafe.Pointer) {
	at := unsafe.Add(state, p.offset)
	switch {
	case !p.number:
		copy(out, unsafe.Slice((*byte)(at), p.bytes))
	case p.bytes == 2:
		binary.LittleEndian.PutUint16(out, *(*uint16)(at))
	case p.bytes == 4:
		binary.LittleEndian.PutUint32(out, *(*uint32)(at))
	case p.bytes == 8:
		binary.LittleEndian.PutUint64(out, *(*uint64)(at))
	case p.signed:
		binary.LittleEndian.PutUint64(out, uint64(*(*int)(at)))
	default:
		binary.LittleEndian.PutUint64(out, uint64(*(*uint)(at)))
	}
}
