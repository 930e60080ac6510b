package compiler

// This file finds the representative that TLC chooses for a state under a symmetry group.

import "mc/internal/tla/value"

// A stage minimizes some adjacent variables under the coset in the first bound register.
// Its result has a word for each register of the variables, and then the remaining coset above the misfit bit.
type stage struct {
	variables region
	lookup
}

// addStages gives each variable to a stage. Variables with few values share one.
func (p *Program) addStages() {
	const maxSharedWeight = 15 // Variables depend on each other, so they have far fewer values than that suggests.
	l := p.layout
	for rest := l.variables; len(rest) > 0; {
		own, n := l.region(rest[0], currentBase), 1
		for ; n < len(rest) && l.weight(own)+l.weight(l.region(rest[n], currentBase)) <= maxSharedWeight; n++ {
			own = own.union(l.region(rest[n], currentBase))
		}
		shapes := rest[:n]
		rest = rest[n:]
		p.stages = append(p.stages, stage{own, p.newConversion(own.union(region{{boundBase, 1<<handleBits - 1}}), len(own)+1, func(m *Machine, result []uint64) {
			var state [MaxWords]uint64
			coset := value.Coset(m.registers[boundBase])
			for _, shape := range shapes {
				m.heap.Reset()
				var least value.Value
				least, coset = m.permuter.Minimize(m.heap.Intern(l.build(m.heap, shape, m.registers[currentBase:])), coset)
				if !l.put(m.heap, shape, least, state[:]) {
					result[len(own)] = misfit
				}
			}
			copy(result[:len(own)], state[own[0].register:])
			result[len(own)] |= uint64(coset) << 1
		})})
	}
}

// Least sets least to the encoding of the result of value.Permuter.Least for Options.Symmetry.
// It reports false if the state or that result does not fit. The two states must not overlap.
func (m *Machine) Least(least, state []uint64) bool {
	m.begin()
	if m.load(state); m.failed() {
		return false
	}
	stages := m.program.stages
	if m.permuter.Trim() {
		for i := range stages {
			m.tables[stages[i].id].empty()
		}
	}
	copy(least, state)
	for i, coset := 0, value.WholeGroup; i < len(stages) && coset != value.IdentityOnly; i++ {
		s := &stages[i]
		m.registers[boundBase] = uint64(coset)
		words := s.words(m)
		for k, part := range s.variables {
			least[part.register] = least[part.register]&^part.mask | words[k]
		}
		last := words[len(s.variables)]
		if coset = value.Coset(last >> 1); last&misfit != 0 {
			return false
		}
	}
	return true
}
