package compiler

// This file moves a Profile and its Layout to another table of values.

import (
	"maps"
	"math/bits"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// MoveTo makes p describe values in the table of h, which belongs to a copy of the model. It returns
// the equivalent of l, which may be nil, with empty dictionaries. The profile must have no symmetry.
// If the table is full, MoveTo panics like any operation, and p must not be used again.
func (p *Profile) MoveTo(h *value.Heap, l *Layout) *Layout {
	m := mover{from: p.heap.NewCodec(), intern: h.NewCodec().Decode}
	p.heap, p.hasMemory = h, nil
	for _, at := range p.variables {
		m.position(at)
	}
	if l == nil {
		return nil
	}
	return m.layout(l)
}

type mover struct {
	from   *value.Codec
	intern func(block []uint32, words []uint64) ([]uint64, error) // adds encoded values to the new table
}

func (m mover) value(v value.Value) value.Value {
	moved, err := m.intern(m.from.Append(nil, []uint64{uint64(v)}), nil)
	if err != nil {
		value.Fail("%v", err)
	}
	return value.Value(moved[0])
}

// position keeps only the number of the observed values, because they could fill the new table.
// Booleans and small integers need no table.
func (m mover) position(at *position) {
	count := at.count()
	for v := range at.values {
		if !v.IsSmallInt() && !v.IsBool() {
			delete(at.values, v)
			at.formerCount = count
		}
	}
	if at.elements != nil {
		elements := map[value.Value]int{}
		for _, x := range slices.Sorted(maps.Keys(at.elements)) { // A fixed order gives every run the same handles.
			elements[m.value(x)] = at.elements[x]
		}
		at.elements = elements
	}
	at.keys = m.value(at.keys)
	for _, part := range at.parts {
		m.position(part)
	}
	if at.item != nil {
		m.position(at.item)
	}
}

func (m mover) layout(l *Layout) *Layout {
	moved := *l
	moved.variables = m.shapes(l.variables)
	moved.dictionaries = map[*position]*dictionary{}
	successors := map[*dictionary]*dictionary{}
	for at, d := range l.dictionaries {
		at.demand = max(at.demand, d.demand())
		successors[d] = newDictionary(bits.Len(uint(len(d.values)-1)), l.faults)
		if d.optional {
			successors[d].reserveAbsent()
		}
		moved.dictionaries[at] = successors[d]
	}
	moved.fields = slices.Clone(l.fields)
	for i, f := range l.fields {
		moved.fields[i].dictionary = successors[f.dictionary]
	}
	return &moved
}

func (m mover) shapes(shapes []*eval.Shape) (moved []*eval.Shape) {
	for _, s := range shapes {
		moved = append(moved, &eval.Shape{Kind: s.Kind, Field: s.Field, Keys: m.value(s.Keys), Parts: m.shapes(s.Parts), Longest: s.Longest, Optional: s.Optional})
	}
	return moved
}
