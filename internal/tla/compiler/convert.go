package compiler

// This file converts states from one layout to another, with a lookup for every few fields.

import (
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// A Converter converts states to the layout of its Machine.
type Converter struct {
	machine *Machine
	from    *Layout
	lookups []lookup // each gives the new bits of some old fields
}

// A piece is a range of old fields that can be converted without the others.
type piece struct {
	from, to   *eval.Shape
	first, end int
}

func appendPieces(pieces []piece, from, to *eval.Shape) []piece {
	first, end := fieldsOf(from)
	switch {
	case from.Kind == eval.Function && to.Kind == eval.Function && from.Keys == to.Keys:
		for i, part := range from.Parts {
			pieces = appendPieces(pieces, part, to.Parts[i])
		}
	case from.Kind == eval.Subset && to.Kind == eval.Subset:
		for ; first < end; first += narrow {
			pieces = append(pieces, piece{from, to, first, min(end, first+narrow)})
		}
	default:
		pieces = append(pieces, piece{from, to, first, end})
	}
	return pieces
}

// NewConverter returns a Converter for states that have the given layout.
func (m *Machine) NewConverter(from *Layout) *Converter {
	var pieces []piece
	for i, shape := range from.variables {
		pieces = appendPieces(pieces, shape, m.program.layout.variables[i])
	}
	c := &Converter{machine: m, from: from}
	for len(pieces) > 0 {
		var reads region
		count := 0
		for _, p := range pieces {
			var own region
			for _, f := range from.fields[p.first:p.end] {
				own = own.with(currentBase+f.word, f.mask)
			}
			if count > 0 && from.weight(reads)+from.weight(own) > narrow {
				break
			}
			reads, count = reads.union(own), count+1
		}
		c.addLookup(reads, pieces[:count])
		pieces = pieces[count:]
	}
	m.addTables()
	return c
}

func (c *Converter) addLookup(reads region, pieces []piece) {
	to := c.machine.program.layout
	l := c.machine.program.newConversion(reads, to.Words, func(m *Machine, result []uint64) {
		for _, p := range pieces {
			m.heap.Reset()
			t := transfer{heap: m.heap, from: c.from, to: to, source: m.registers[currentBase:], target: result, first: p.first, end: p.end}
			if !t.copy(p.from, p.to) {
				result[0] |= misfit
			}
		}
	})
	l.cheap = c.from.hasHandle(reads)
	c.lookups = append(c.lookups, l)
}

// Convert sets state to the new encoding of old.
func (c *Converter) Convert(state, old []uint64) {
	m := c.machine
	if !Fits(old) {
		m.Encode(state, Misfit(m.heap, old[0]))
		return
	}
	m.begin()
	copy(m.registers[currentBase:], old)
	clear(state)
	for i := range c.lookups {
		for k, word := range c.lookups[i].words(m) {
			state[k] |= word
		}
	}
	if !Fits(state) {
		m.heap.Reset()
		m.encodeMisfit(state, transform(c.from.variables, func(shape *eval.Shape) value.Value { return c.from.build(m.heap, shape, old) }))
	}
}
