package small

import (
	"bytes"
	"fmt"
	"unsafe"
)

// Widest is the largest number of elements that a [Perm] can permute.
const Widest = 8

// Perm is a permutation of the numbers 0 to 7. Use it to renumber nodes for symmetry reduction. The
// zero value is the identity.
type Perm[E ~uint8] struct {
	by [Widest]E // what is to be added to each number, modulo 8
}

// Perms returns all permutations of the numbers 0 to n-1, starting with the identity. They leave
// the numbers n to 7 unchanged. Pass the result to [Least]. Perms panics if n exceeds [Widest].
func Perms[E ~uint8](n int) (all []Perm[E]) {
	if n > Widest {
		panic(fmt.Sprintf("small: a permutation moves %d numbers at most, not %d", Widest, n))
	}
	var fill func(place int, p Perm[E], left Set8[E])
	fill = func(place int, p Perm[E], left Set8[E]) {
		if place == n {
			all = append(all, p)
			return
		}
		for e := range left.All {
			p.by[place] = (e - E(place)) % Widest
			fill(place+1, p, left.Without(e))
		}
	}
	fill(0, Perm[E]{}, Below[uint8, E](n))
	return all
}

// Of returns the number to which p maps e. It panics if e is greater than 7.
func (p Perm[E]) Of(e E) E { return (e + p.by[e]) % Widest }

// Inverse returns the permutation that undoes p.
func (p Perm[E]) Inverse() (back Perm[E]) {
	for e := range E(Widest) {
		to := p.Of(e)
		back.by[to] = (e - to) % Widest
	}
	return back
}

// Then returns the permutation that applies p first and then q.
func (p Perm[E]) Then(q Perm[E]) (both Perm[E]) {
	for e := range E(Widest) {
		both.by[e] = (q.Of(p.Of(e)) - e) % Widest
	}
	return both
}

// String lists the numbers that p moves, as in "0→2, 2→0". For the identity, it returns "none
// moves".
func (p Perm[E]) String() string {
	text := ""
	for e := range E(Widest) {
		if to := p.Of(e); to != e {
			text += fmt.Sprintf(", %v→%v", e, to)
		}
	}
	if text == "" {
		return "none moves"
	}
	return text[2:]
}

// Least returns a function for Model.Canonical, which implements symmetry reduction. That function
// applies rename to the state with each of the renamings, and keeps the result whose bytes are
// least. The renamings must form a group, as the result of [Perms] does: the list must contain each
// inverse and each composition.
//
// The function merges all symmetric states, at the cost of one call of rename for each renaming. If
// each node has its own part of the state and the state stores no node IDs, sorting those parts is
// equally exact and faster.
func Least[S comparable, P any](renamings []P, rename func(s *S, by P) S) func(s *S) {
	return func(s *S) {
		least := *s
		for _, by := range renamings {
			if other := rename(s, by); bytes.Compare(bytesOf(&other), bytesOf(&least)) < 0 {
				least = other
			}
		}
		*s = least
	}
}

func bytesOf[S any](s *S) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(s)), unsafe.Sizeof(*s)) }
