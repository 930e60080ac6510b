package transition

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"mc/model"
	"mc/model/internal/opaque"
)

// Raw is a placeholder for a state whose Go type is unknown. It is the type argument of untyped
// rules and properties. Use only pointers to Raw, because a Raw value does not have the size of the
// real state.
type Raw = opaque.State

// Ptr is an untyped pointer to a state. Never dereference it. Copy and compare states with the
// methods of [System], or convert the pointer with [As].
type Ptr = *Raw

// State is an immutable copy of a state of a [System]. The counterexamples of explorer.CheckSystem
// consist of States, and traces.RecordSystem makes them readable. States can be compared with ==
// and used as map keys. The zero State holds no state.
type State struct{ padded string }

// These types are the traces and steps of package model, with untyped states.
type (
	// Path is a finite trace: a first state and the steps that follow it.
	Path = model.Path[State]
	// Lasso is a trace that ends in a cycle, such as a counterexample to a liveness property.
	Lasso = model.Lasso[State]
	// Transition is one step of a trace: an action and the state after it.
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

// ArrayState returns the State that consists of the given 32-bit elements. It serves models whose
// state type is an array, such as a TLA+ model with one element for each variable.
func ArrayState[T ~uint32](elements []T) State {
	return newState(PtrOf(unsafe.SliceData(elements)), 4*uintptr(len(elements)))
}

// Ptr returns a pointer to the state's bytes, which the caller must not modify.
func (s State) Ptr() Ptr { return Ptr(unsafe.Pointer(unsafe.StringData(s.padded))) }

// Words returns the state's memory as 64-bit words, which the caller must not modify.
func (s State) Words() []uint64 { return unsafe.Slice(As[uint64](s.Ptr()), len(s.padded)/8) }

// IsZero reports whether s holds no state.
func (s State) IsZero() bool { return s.padded == "" }

// Layout returns the Go type of a state.
func (sys *System) Layout() reflect.Type { return sys.layout }

// Size returns the size of a state in bytes.
func (sys *System) Size() int { return int(sys.size) }

// Words returns the size of a padded state in 64-bit words.
func (sys *System) Words() int { return wordsFor(sys.size) }

// New allocates a mutable state whose bytes are all zero.
func (sys *System) New() Ptr { return PtrOf(&make([]uint64, sys.Words())[0]) }

// Clone returns a mutable copy of state s.
func (sys *System) Clone(s Ptr) Ptr {
	clone := sys.New()
	sys.Copy(clone, s)
	return clone
}

// State returns an immutable copy of state s.
func (sys *System) State(s Ptr) State { return newState(s, sys.size) }

// Bytes returns the memory of state s as bytes, without copying it.
func (sys *System) Bytes(s Ptr) []byte { return bytesAt(s, sys.size) }

// WordsOf returns the memory of state s as 64-bit words, without copying it. This package must have
// allocated s, so that the state is padded.
func (sys *System) WordsOf(s Ptr) []uint64 { return unsafe.Slice(As[uint64](s), sys.Words()) }

// Value returns state s as an addressable reflect.Value, whose type is that of [System.Layout].
func (sys *System) Value(s Ptr) reflect.Value {
	return reflect.NewAt(sys.layout, unsafe.Pointer(s)).Elem()
}

// Copy overwrites the state dst with the state src.
func (sys *System) Copy(dst, src Ptr) { copy(sys.Bytes(dst), sys.Bytes(src)) }

// Equal reports whether two states have the same bytes.
func (sys *System) Equal(a, b Ptr) bool { return string(sys.Bytes(a)) == string(sys.Bytes(b)) }

// Format returns state s as text for an error message. It calls the function Render, and prints the
// state's Go fields if Render is nil or panics.
func (sys *System) Format(s Ptr) (text string) {
	text = fmt.Sprintf("%+v", sys.Value(s))
	if sys.Render == nil {
		return text
	}
	defer func() { _ = recover() }()
	return sys.Render(s)
}

// Mask returns a state-sized bit mask of the bits that can be set in a reachable state. A search
// stores only those bits.
func (sys *System) Mask() []byte {
	if sys.Widest != nil {
		return slices.Clone(sys.Bytes(sys.Widest))
	}
	all := sys.New()
	model.SetAllBits(sys.Value(all))
	return sys.Bytes(all)
}
