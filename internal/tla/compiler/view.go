package compiler

// This file computes the components of a VIEW.

import (
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// A View selects the variables that identify a state.
type View struct {
	variables []int
	mask      []uint64
}

// NewView returns the View of some variables.
func (l *Layout) NewView(variables []int) *View {
	v := &View{variables, make([]uint64, l.Words)}
	for _, i := range variables {
		for _, part := range l.region(l.variables[i], currentBase) {
			v.mask[part.register] |= part.mask
		}
	}
	return v
}

// Mask is Machine.Key for a state that fits the layout. It reports whether the state does.
func (v *View) Mask(key, state []uint64) bool {
	for i, mask := range v.mask {
		key[i] = state[i] & mask
	}
	return Fits(state)
}

// Key sets key to words that are equal for two states exactly if the variables of the view are.
func (m *Machine) Key(key []uint64, v *View, state []uint64) {
	if v.Mask(key, state) {
		return
	}
	m.heap.Reset()
	m.begin()
	clear(key)
	all := Misfit(m.heap, state[0])
	for _, i := range v.variables {
		m.encode(key, i, all[i])
	}
	if !Fits(key) {
		m.encodeMisfit(key, transform(v.variables, func(i int) value.Value { return all[i] }))
	}
}

// function compiles a state function to one lookup, or returns nil.
func (p *Program) function(t *eval.Term) *lookup {
	if !t.HasCode() || t.IsPrimed() {
		return nil
	}
	e := p.evaluation(t, nil)
	return new(p.newLookup(p.reads(t, nil), 1, func(m *Machine, result []uint64) {
		m.evaluate(e, func(v value.Value) bool {
			result[0] = uint64(m.heap.Intern(v))
			return true
		})
	}))
}

// Component returns the canonical value of the state function with the given index in
// Options.Functions. It reports false if the Machine gives up.
func (m *Machine) Component(function int, state []uint64) (v value.Value, ok bool) {
	m.begin()
	l := m.program.functions[function]
	if m.load(state); m.failed() || l == nil {
		return value.None, false
	}
	v = value.Value(l.word(m))
	return v, !m.failed()
}
