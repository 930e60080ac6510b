package compiler

// This file converts between packed states and the states of package eval. Its methods
// panic with a *value.Error if the table of values is full.

import (
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

func (p *Program) addCodecs() {
	l := p.layout
	for _, shape := range l.variables {
		own := l.region(shape, currentBase)
		p.decoders = append(p.decoders, p.newConversion(own, 1, func(m *Machine, result []uint64) {
			result[0] = uint64(m.heap.Intern(l.build(m.heap, shape, m.registers[currentBase:])))
		}))
		// The result has a word for each register of the variable, and then one for a misfit.
		encoder := write{target: own}
		encoder.lookup = p.newConversion(region{{boundBase, 1<<handleBits - 1}}, len(own)+1, func(m *Machine, result []uint64) {
			var state [MaxWords]uint64
			if !l.put(m.heap, shape, value.Value(m.registers[boundBase]), state[:]) {
				result[len(own)] = misfit
			}
			copy(result[:len(own)], state[own[0].register:])
		})
		encoder.cheap = true
		p.encoders = append(p.encoders, encoder)
	}
}

// Decode sets the variables to those of a packed state.
func (m *Machine) Decode(variables eval.State, state []uint64) { m.DecodeSome(variables, state, nil) }

// DecodeSome is Decode, but it may skip each variable that is marked as unused.
func (m *Machine) DecodeSome(variables eval.State, state []uint64, unused []bool) {
	m.begin()
	if m.load(state); m.failed() {
		copy(variables, Misfit(m.heap, state[0]))
		return
	}
	m.heap.Reset()
	for i, shape := range m.program.layout.variables {
		if shape.Kind == eval.Leaf {
			variables[i] = m.program.layout.fields[shape.Field].get(state)
		} else if unused == nil || !unused[i] {
			variables[i] = value.Value(m.program.decoders[i].word(m))
		}
	}
}

// Encode sets state to the encoding of the variables.
func (m *Machine) Encode(state []uint64, variables eval.State) {
	m.heap.Reset()
	m.begin()
	clear(state)
	for i, v := range variables {
		m.encode(state, i, v)
	}
	if !Fits(state) {
		m.encodeMisfit(state, variables)
	}
}

// encode adds the bits of one variable to a state, or marks the state as a misfit.
func (m *Machine) encode(state []uint64, variable int, v value.Value) {
	m.registers[boundBase] = uint64(v)
	e := &m.program.encoders[variable]
	words := e.words(m)
	for i, to := range e.target {
		state[to.register] |= words[i]
	}
	state[0] |= words[len(e.target)]
}

func (m *Machine) encodeMisfit(state []uint64, variables []value.Value) {
	clear(state)
	state[0] = uint64(m.heap.Intern(m.heap.Tuple(variables...)))<<1 | misfit
}
