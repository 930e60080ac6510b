package transition

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"mc/model"
	"mc/model/internal/opaque"
)

// Raw is the type argument of untyped rules and properties. Use only pointers to it.
type Raw = opaque.State

// Ptr points to a state. Copy and compare states with the methods of [System].
type Ptr = *Raw

// State is an immutable copy of a state. States can be compared with == and used
// as map keys. The zero State holds no state.
type State struct{ padded string }

// These types hold states by value.
type (
	Path       = model.Path[State]
	Lasso      = model.Lasso[State]
	Transition = model.Transition[State]
)

// wordsFor returns the number of words that store size bytes, which is at least 1.
func wordsFor(size uintptr) int { return max(1, int(size+7)/8) }

func bytesAt(p Ptr, size uintptr) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(p)), size) }

//go:noinline
func newState(p Ptr, size uintptr) State {
	words := make([]uint64, wordsFor(size))
	copy(bytesAt(PtrOf(&words[0]), size), bytesAt(p, size))
	return State{unsafe.String((*byte)(unsafe.Pointer(&words[0])), 8*len(words))}
}

// ArrayState returns the state of a model whose layout is an array of the given elements.
func ArrayState[T ~uint32](elements []T) State {
	return newState(PtrOf(unsafe.SliceData(elements)), 4*uintptr(len(elements)))
}

// Ptr returns the address of the state, which the caller must not modify.
func (s State) Ptr() Ptr { return Ptr(unsafe.Pointer(unsafe.StringData(s.padded))) }

// Words returns the memory of the state, which the caller must not modify.
func (s State) Words() []uint64 { return unsafe.Slice(As[uint64](s.Ptr()), len(s.padded)/8) }

// IsZero reports whether s holds no state.
func (s State) IsZero() bool { return s.padded == "" }

// Layout returns the Go type of a state.
func (sys *System) Layout() reflect.Type { return sys.layout }

// Size returns the size of a state in bytes.
func (sys *System) Size() int { return int(sys.size) }

// Words returns the size of a padded state in 64-bit words.
func (sys *System) Words() int { return wordsFor(sys.size) }

// New returns a mutable state whose bytes are zero.
func (sys *System) New() Ptr { return PtrOf(&make([]uint64, sys.Words())[0]) }

// Clone returns a mutable copy of s.
func (sys *System) Clone(s Ptr) Ptr {
	clone := sys.New()
	sys.Copy(clone, s)
	return clone
}

// State returns an immutable copy of s.
func (sys *System) State(s Ptr) State { return newState(s, sys.size) }

// Bytes returns the memory of s.
func (sys *System) Bytes(s Ptr) []byte { return bytesAt(s, sys.size) }

// WordsOf returns the memory of s, which this package must have allocated.
func (sys *System) WordsOf(s Ptr) []uint64 { return unsafe.Slice(As[uint64](s), sys.Words()) }

// Value returns s as an addressable value of type Layout.
func (sys *System) Value(s Ptr) reflect.Value {
	return reflect.NewAt(sys.layout, unsafe.Pointer(s)).Elem()
}

// Copy overwrites dst with src.
func (sys *System) Copy(dst, src Ptr) { copy(sys.Bytes(dst), sys.Bytes(src)) }

// Equal reports whether two states have the same bytes.
func (sys *System) Equal(a, b Ptr) bool { return string(sys.Bytes(a)) == string(sys.Bytes(b)) }

// Format returns s as text for an error message. It prints the fields of s if
// Render is nil or panics.
func (sys *System) Format(s Ptr) (text string) {
	text = fmt.Sprintf("%+v", sys.Value(s))
	if sys.Render == nil {
		return text
	}
	defer func() { _ = recover() }()
	return sys.Render(s)
}

// Mask returns the bits that a reachable state may have set.
func (sys *System) Mask() []byte {
	if sys.Widest != nil {
		return slices.Clone(sys.Bytes(sys.Widest))
	}
	all := sys.New()
	model.SetAllBits(sys.Value(all))
	return sys.Bytes(all)
}
