package eval

// This file compiles A \cdot B. The intermediate state has a bank of its own, which holds
// the primed variables of A and the unprimed variables of B.

import (
	"fmt"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// compose returns a node whose index is the intermediate bank. Its args are A, B and the
// unprimed forms of the variables that they use in that bank.
func (l *lowerer) compose(e *ir.Expr, s scope) *node {
	middle, first, second := bankCount+s.compositions, s, s
	if middle >= l.program.banks {
		return l.failure(s, source.Limit, fmt.Sprintf("action composition is nested more than %d deep", l.program.banks-bankCount))
	}
	first.next, first.compositions = middle, s.compositions+1
	second.bank, second.next, second.compositions = middle, s.nextBank(), s.compositions+1
	args, width := []*node{l.lower(e.Args[0], first), l.lower(e.Args[1], second)}, l.program.width
	for _, read := range slices.Concat(args[0].paths, args[1].paths) {
		index := s.bank*width + read.variable()%width
		if read.usesBank(middle) && !slices.ContainsFunc(args[2:], func(v *node) bool { return v.index == index }) {
			args = append(args, l.add(s, node{op: ir.Var, index: index}))
		}
	}
	return l.add(s, node{op: ir.Compose, index: middle, args: args})
}

// intermediate returns code that calls next for each intermediate state of the Compose n.
// The function prepare may give values to variables of that state.
func (g *generator) intermediate(n *node, prepare func(m *Machine, bank State), next testCode) testCode {
	search, width := g.action(n.args[0], g.anywhere(target{n.index, true}), next), g.lowerer.program.width
	return func(m *Machine) bool {
		bank, base := m.vars[n.index*width:][:width], len(m.savedVars)
		m.savedVars = append(m.savedVars, bank...)
		clear(bank)
		prepare(m, bank)
		m.retract()
		more := search(m)
		copy(bank, m.savedVars[base:])
		m.savedVars = m.savedVars[:base]
		m.retract()
		return more
	}
}

// composition generates a Compose as an action. As in TLC, a variable whose next value
// precedes the composition keeps its current value in the intermediate state.
func (g *generator) composition(n *node, p position, next testCode) testCode {
	width := g.lowerer.program.width
	keep := func(m *Machine, bank State) {
		for _, v := range n.args[2:] {
			if i := v.index % width; m.vars[p.bank*width+i] != value.None {
				bank[i] = m.vars[v.index]
			}
		}
	}
	return g.unlessComplete(n, p, g.intermediate(n, keep, g.action(n.args[1], p, next)), next)
}

// composed generates a Compose as a predicate.
func (g *generator) composed(n *node) testCode {
	second := g.test(n.args[1])
	search := g.intermediate(n, func(*Machine, State) {}, func(m *Machine) bool { return !second(m) })
	return func(m *Machine) bool { return !search(m) }
}
