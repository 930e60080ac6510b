package compiler

// This file lets tests make a Program give up where it need not. The faults are built into
// lookups and dictionaries when those are created, so a Program without faults pays nothing.

import (
	"math"

	"mc/internal/tla/value"
)

// Faults describes injected faults. The zero value injects none.
type Faults struct {
	Seed uint64
	// Lookups is the probability that a lookup or a write gives up instead of computing a result.
	Lookups float64
	// Values is the share of values for which a dictionary has no room.
	Values float64
}

// strikes makes a pseudorandom decision for an event.
func (f Faults) strikes(probability float64, event uint64) bool {
	x := (event*golden ^ f.Seed) * golden
	x = (x ^ x>>31) * golden
	return float64((x^x>>29)*golden) < probability*math.MaxUint64
}

// refuses reports whether a dictionary must refuse v. The answer never changes, so every
// state still has exactly one encoding.
func (f Faults) refuses(v value.Value) bool { return f.strikes(f.Values, uint64(v)) }

// inject returns l with faults. A table would hide most of them, so every other lookup loses its table.
func (f Faults) inject(l lookup) lookup {
	if f.strikes(0.5, uint64(l.id)) {
		l = lookup{id: l.id, stride: l.stride - l.keySize, fill: l.fill, reads: l.reads}
	}
	fill := l.fill
	l.fill = func(m *Machine, result []uint64) {
		m.fills++
		if m.require(!f.strikes(f.Lookups, m.fills)); !m.failed() {
			fill(m, result)
		}
	}
	return l
}
