package compiler

import (
	"math/bits"
	"slices"
)

// The registers of a Machine.
const (
	currentBase = 0
	nextBase    = MaxWords
	scratchBase = 2 * MaxWords
	boundBase   = 3 * MaxWords
	registers   = 256
)

// A region is a set of bits of the registers. It is sorted by register and never modified in place.
type region []bitMask

type bitMask struct {
	register uint8
	mask     uint64
}

// with adds bits to a region that the caller owns.
func (r region) with(register uint8, mask uint64) region {
	i := len(r)
	for i > 0 && r[i-1].register > register {
		i--
	}
	if i > 0 && r[i-1].register == register {
		r[i-1].mask |= mask
		return r
	}
	return slices.Insert(r, i, bitMask{register, mask})
}

func (r region) union(other region) region {
	r = slices.Clone(r)
	for _, part := range other {
		r = r.with(part.register, part.mask)
	}
	return r
}

func (r region) overlaps(other region) bool {
	return slices.ContainsFunc(r, func(a bitMask) bool {
		return slices.ContainsFunc(other, func(b bitMask) bool { return a.register == b.register && a.mask&b.mask != 0 })
	})
}

// hasNextState reports whether r has a bit of the next state.
func (r region) hasNextState() bool {
	return slices.ContainsFunc(r, func(part bitMask) bool { return nextBase <= part.register && part.register < scratchBase })
}

const (
	// narrow is the greatest weight of a key whose table is expected to have almost every answer.
	narrow = 12
	// boundWeight is the weight of a bound identifier.
	boundWeight = 5
)

// weight estimates the binary logarithm of the number of values that a region can have.
func (l *Layout) weight(r region) (weight float32) {
	for _, part := range r {
		if part.register >= boundBase {
			weight += boundWeight
			continue
		}
		for rest := part.mask; rest != 0; {
			f := &l.fields[l.owners[part.register%MaxWords][bits.TrailingZeros64(rest)]]
			weight, rest = weight+f.weight, rest&^f.mask
		}
	}
	return weight
}

// hasHandle reports whether a region has a field with too many values for a dictionary.
func (l *Layout) hasHandle(r region) bool { return r.overlaps(l.handles) }

// isField reports whether a region is one field.
func (l *Layout) isField(r region) bool {
	return len(r) == 1 && r[0].register < boundBase && l.fields[l.owners[r[0].register%MaxWords][bits.TrailingZeros64(r[0].mask)]].mask == r[0].mask
}
