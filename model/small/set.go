package small

import (
	"fmt"
	"math/bits"
	"strings"
)

// Word is the type constraint for the integer that stores a [Set]. Its number of bits is the set's
// capacity.
type Word interface {
	uint8 | uint16 | uint32 | uint64
}

// Set is a set of small numbers of the type E, such as node IDs. It stores one bit for each
// possible member in an integer of the type W. The zero value is the empty set, and two sets with
// the same members are equal. Declare a set as a [Set8], [Set16], [Set32] or [Set64].
type Set[E ~uint8, W Word] struct{ bits W }

// These types are sets with a fixed range of members.
type (
	// Set8 is a [Set] of the numbers 0 to 7. It takes one byte.
	Set8[E ~uint8] = Set[E, uint8]

	// Set16 is a [Set] of the numbers 0 to 15.
	Set16[E ~uint8] = Set[E, uint16]

	// Set32 is a [Set] of the numbers 0 to 31.
	Set32[E ~uint8] = Set[E, uint32]

	// Set64 is a [Set] of the numbers 0 to 63.
	Set64[E ~uint8] = Set[E, uint64]
)

// FromBits returns the set that contains e if bit e of bits is 1. It is the inverse of [Set.Bits].
func FromBits[E ~uint8, W Word](bits W) Set[E, W] { return Set[E, W]{bits} }

// Bits returns the set as a bit mask, in which bit e stands for the member e. To pass the bits of a
// Set8 as an action's argument, declare the parameter with [SetParam].
func (s Set[E, W]) Bits() W { return s.bits }

// Has reports whether e is a member.
func (s Set[E, W]) Has(e E) bool { return s.bits>>e&1 != 0 }

// With returns s with e added. It panics if e is outside the set's range, so that no member is lost
// silently.
func (s Set[E, W]) With(e E) Set[E, W] {
	bit := W(1) << e
	if bit == 0 {
		most := bits.Len64(uint64(^W(0))) - 1
		panic(fmt.Sprintf("small: %v (%d) is outside the set's range, 0 to %d", e, uint8(e), most))
	}
	return Set[E, W]{s.bits | bit}
}

// Without returns s with e removed.
func (s Set[E, W]) Without(e E) Set[E, W] { return Set[E, W]{s.bits &^ (W(1) << e)} }

// Or returns the union of s and t.
func (s Set[E, W]) Or(t Set[E, W]) Set[E, W] { return Set[E, W]{s.bits | t.bits} }

// And returns the intersection of s and t.
func (s Set[E, W]) And(t Set[E, W]) Set[E, W] { return Set[E, W]{s.bits & t.bits} }

// Minus returns the members of s that are not in t.
func (s Set[E, W]) Minus(t Set[E, W]) Set[E, W] { return Set[E, W]{s.bits &^ t.bits} }

// In reports whether s is a subset of t.
func (s Set[E, W]) In(t Set[E, W]) bool { return s.bits&^t.bits == 0 }

// Empty reports whether the set has no members.
func (s Set[E, W]) Empty() bool { return s.bits == 0 }

// Len returns the number of members.
func (s Set[E, W]) Len() int { return bits.OnesCount64(uint64(s.bits)) }

// All iterates over the members in ascending order. Write "for e := range s.All". The method is the
// iterator itself, so the loop allocates nothing.
func (s Set[E, W]) All(yield func(E) bool) {
	for rest := s.bits; rest != 0; rest &= rest - 1 {
		if !yield(E(bits.TrailingZeros64(uint64(rest)))) {
			return
		}
	}
}

// Map returns the set of the results of f for the members of s.
func (s Set[E, W]) Map(f func(E) E) (out Set[E, W]) {
	for e := range s.All {
		out = out.With(f(e))
	}
	return out
}

// Swap returns s with e and f exchanged. If s contains exactly one of them, the result contains the
// other instead.
func (s Set[E, W]) Swap(e, f E) Set[E, W] {
	if s.Has(e) == s.Has(f) {
		return s
	}
	if s.Has(e) {
		return s.Without(e).With(f)
	}
	return s.Without(f).With(e)
}

// String lists the members as E prints them, as in "{rm1, rm3}".
func (s Set[E, W]) String() string {
	var names []string
	for e := range s.All {
		names = append(names, fmt.Sprint(e))
	}
	return "{" + strings.Join(names, ", ") + "}"
}

// Of returns the set of the given members. W selects the size: Of[uint8](a, b) is a [Set8].
func Of[W Word, E ~uint8](members ...E) (s Set[E, W]) {
	for _, e := range members {
		s = s.With(e)
	}
	return s
}

// Below returns the set of the numbers 0 to n-1, such as all nodes: Below[uint8, Node](3).
func Below[W Word, E ~uint8](n int) (s Set[E, W]) {
	for e := range n {
		s = s.With(E(e))
	}
	return s
}

// Subsets iterates over all subsets of s, from the empty set to s itself. Write "for subset :=
// range s.Subsets".
func (s Set[E, W]) Subsets(yield func(Set[E, W]) bool) {
	for some := W(0); yield(Set[E, W]{some}) && some != s.bits; {
		some = (some - s.bits) & s.bits
	}
}
