package compiler

// This file describes a Layout, so that another process with the same table of values can decode its states.

import (
	"encoding/json"
	"errors"
	"math/bits"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// layoutFormat is the version of a savedLayout. Version 1 has no split sequences, and is otherwise the same.
const layoutFormat = 2

type savedLayout struct {
	Format, Words int
	Variables     []*eval.Shape
	Fields        []savedField
	Dictionaries  [][]value.Value
}

type savedField struct {
	Word       uint8
	Mask       uint64
	IsBit      bool
	Dictionary int // an index plus one, or 0 if there is none
}

// Describe returns the argument of NewDecoder for the states that have been encoded so far.
func (l *Layout) Describe() []byte {
	saved, numbers := savedLayout{Format: layoutFormat, Words: l.Words, Variables: l.variables}, map[*dictionary]int{}
	for _, f := range l.fields {
		if d := f.dictionary; d != nil && numbers[d] == 0 {
			d.mu.Lock()
			values := make([]value.Value, d.size)
			for code := range values {
				values[code] = value.Value(d.values[code].Load())
			}
			d.mu.Unlock()
			saved.Dictionaries = append(saved.Dictionaries, values)
			numbers[d] = len(saved.Dictionaries)
		}
		saved.Fields = append(saved.Fields, savedField{f.word, f.mask, f.isBit, numbers[f.dictionary]})
	}
	description, _ := json.Marshal(saved) // These types always have an encoding.
	return description
}

// A Decoder decodes the states of a described Layout, on behalf of one goroutine.
type Decoder struct {
	layout  *Layout
	heap    *value.Heap
	regions []region // by variable

	// Adjacent states share most of their variables.
	last      []uint64
	variables eval.State
}

// NewDecoder returns a Decoder for states with the given numbers of words and variables.
func NewDecoder(h *value.Heap, description []byte, words, variables int) (*Decoder, error) {
	var saved savedLayout
	if json.Unmarshal(description, &saved) != nil || saved.Format < 1 || saved.Format > layoutFormat || saved.Words != words || len(saved.Variables) != variables ||
		slices.ContainsFunc(saved.Fields, func(f savedField) bool { return uint(f.Dictionary) > uint(len(saved.Dictionaries)) }) {
		return nil, errors.New("the layout of its states is malformed")
	}
	dictionaries := []*dictionary{nil}
	for _, values := range saved.Dictionaries {
		d := newDictionary(bits.Len(uint(len(values))), Faults{})
		for _, v := range values {
			if v == value.None {
				d.reserveAbsent()
			} else {
				d.code(v)
			}
		}
		dictionaries = append(dictionaries, d)
	}
	d := &Decoder{layout: &Layout{Words: words, variables: saved.Variables}, heap: h, variables: make(eval.State, variables)}
	for _, f := range saved.Fields {
		d.layout.fields = append(d.layout.fields,
			field{word: f.Word, shift: uint8(bits.TrailingZeros64(f.Mask)), mask: f.Mask, isBit: f.IsBit, dictionary: dictionaries[f.Dictionary]})
	}
	for _, shape := range saved.Variables {
		d.regions = append(d.regions, d.layout.region(shape, 0))
	}
	return d, nil
}

// Decode is Machine.Decode.
func (d *Decoder) Decode(variables eval.State, state []uint64) {
	if !Fits(state) {
		copy(variables, Misfit(d.heap, state[0]))
		return
	}
	last := d.last
	d.last = nil // A full table can interrupt the loop.
	for i, shape := range d.layout.variables {
		if last == nil || slices.ContainsFunc(d.regions[i], func(part bitMask) bool { return (state[part.register]^last[part.register])&part.mask != 0 }) {
			d.heap.Reset()
			d.variables[i] = d.heap.Intern(d.layout.build(d.heap, shape, state))
		}
	}
	d.last = append(last[:0], state...)
	copy(variables, d.variables)
}
