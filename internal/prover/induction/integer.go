package induction

// This file compares integers. A term has one atom for each integer that it can be.

import (
	"slices"
	"sort"

	"mc/internal/tla/value"
)

// counter returns the integer that is at least low+k exactly if atLeast[k] is true.
// The first bit is true, and each bit implies the ones before it.
func (e *encoder) counter(low int, atLeast []bit) *term {
	t := new(term)
	var thresholds []bit
	for k, b := range atLeast {
		exactly := b
		if k+1 < len(atLeast) {
			exactly = e.and(b, atLeast[k+1].not())
		}
		if exactly != no {
			t.atoms, thresholds = append(t.atoms, option{exactly, e.integer(low + k)}), append(thresholds, b)
		}
	}
	t.atLeast = thresholds
	return e.normalize(t)
}

// integerPart returns a term that equals t wherever t is an integer.
func (e *encoder) integerPart(t *term) *term {
	if e.isOfKind(t, value.KindInt) == yes && len(t.classes) == 1 {
		return t
	}
	return e.normalize(&term{atoms: slices.DeleteFunc(slices.Clone(t.atoms), func(x option) bool { return e.heap.Kind(x.constant) != value.KindInt })})
}

// asInteger is like integerPart, and raises a doubt where t is not an integer.
func (e *encoder) asInteger(t *term) *term {
	e.raise(e.isOfKind(t, value.KindInt).not())
	return e.integerPart(t)
}

// atLeast returns t >= n for an integer t.
func (e *encoder) atLeast(t *term, n int) bit {
	i := sort.Search(len(t.atoms), func(i int) bool { return e.heap.AsInt(t.atoms[i].constant) >= n })
	switch i {
	case len(t.atoms):
		return no
	case 0:
		return yes
	}
	if t.atLeast == nil {
		t.atLeast = make([]bit, len(t.atoms))
		later := no
		for k, atom := range slices.Backward(t.atoms) {
			later = e.or(later, atom.when)
			t.atLeast[k] = later
		}
	}
	return t.atLeast[i]
}

// exceeds returns a >= b + gap.
func (e *encoder) exceeds(a, b *term, gap int) bit {
	a, b = e.asInteger(a), e.asInteger(b)
	result := yes
	for _, y := range b.atoms {
		n := e.heap.AsInt(y.constant)
		result = e.and(result, e.implies(e.atLeast(b, n), e.atLeast(a, n+gap)))
	}
	return result
}

// interval returns a..b.
func (e *encoder) interval(a, b *term) *term {
	a, b = e.asInteger(a), e.asInteger(b)
	if a == e.void || b == e.void {
		return e.void
	}
	low, high := e.heap.AsInt(a.atoms[0].constant), e.heap.AsInt(b.atoms[len(b.atoms)-1].constant)
	if high-low >= maxEager {
		all := e.setOf(rule{form: interval, low: low, high: high})
		if a.isConstant() && b.isConstant() {
			return all
		}
		return e.filtered(all, func(x *term) bit { return e.and(e.exceeds(x, a, 0), e.exceeds(b, x, 0)) })
	}
	var elements []option
	for n := low; n <= high; n++ {
		elements = append(elements, option{e.and(e.atLeast(a, n+1).not(), e.atLeast(b, n)), e.integer(n)})
	}
	return e.subsetOf(elements)
}
