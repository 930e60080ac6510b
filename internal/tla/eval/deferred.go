package eval

// This file decides when an argument or LET definition with effects is evaluated again. As in
// TLC, it is evaluated on first use, and its value is then kept with these exceptions:
//   - A LET that is part of an action in which some variable has no value yet keeps nothing.
//   - A primed use neither keeps a value nor uses a kept one.
//   - A value expires when a variable that had a value at its evaluation has another one,
//     and when an ENABLED starts or ends.
//   - A use as a part of an action can use a kept value, but keeps none.
//   - The same holds for the application of a function constructor, which evaluates only one key.

import "mc/internal/tla/value"

// The kinds of opShared, which are its index.
const (
	sharedOperand    = iota // an operand that the lowerer uses twice, and that is evaluated once
	sharedArgument          // an argument of an operator
	sharedDefinition        // a LET definition without parameters
)

// inAction is the value of the slot of a scope whose LET definitions keep nothing; see lowerer.entering.
const inAction = value.True

// deferred is like shared for an argument or LET definition.
func (l *lowerer) deferred(s scope, entry, n *node, kind int) *node {
	if s.compositions == 0 && s.bank > l.unprimedBank {
		return n
	}
	result := l.shared(s, entry, n)
	if result != n {
		result.index = kind
	}
	return result
}

// A keptValue locates the value of an argument or LET definition, and the conditions of its evaluation.
type keptValue struct {
	owner     int   // the slot of the scope
	first     int   // the cell of the value; the nesting of ENABLED and the variables follow
	variables []int // positions in Machine.vars
}

func (g *generator) kept(n *node) *keptValue {
	c, width := g.of(n), g.lowerer.program.width
	if c.kept == nil {
		c.kept = &keptValue{owner: n.owner()}
		for _, bank := range []int{n.scope.bank, n.scope.nextBank()} {
			for i := 0; i < width && bank > 0; i++ {
				c.kept.variables = append(c.kept.variables, bank*width+i)
			}
		}
		c.kept.first = n.scope.frame.reserve(2 + len(c.kept.variables))
	}
	return c.kept
}

func (k *keptValue) isValid(m *Machine) bool {
	cells := m.cells[k.first:]
	if cells[0].stamp != m.cells[k.owner].stamp || cells[1].val != value.Value(len(m.savedVars)) {
		return false
	}
	for i, at := range k.variables {
		then, now := cells[2+i].val, m.vars[at]
		same := then == value.None || then == now
		if !same && now != value.None {
			_ = value.Catch(func() { same = m.heap.Equal(then, now) }) // Incomparable values differ.
		}
		if !same {
			return false
		}
	}
	return true
}

func (k *keptValue) store(m *Machine, v value.Value) {
	cells, stamp := m.cells[k.first:], m.cells[k.owner].stamp
	m.store(&cells[0], v, stamp)
	cells[1] = cell{value.Value(len(m.savedVars)), stamp}
	for i, at := range k.variables {
		m.store(&cells[2+i], m.vars[at], stamp)
	}
}

// keep returns code that runs compute whenever the argument or definition n has no valid value.
func (g *generator) keep(n *node, compute valueCode) valueCode {
	k := g.kept(n)
	return func(m *Machine) value.Value {
		if n.index == sharedDefinition && m.cells[k.owner].val == inAction {
			return compute(m)
		}
		if !k.isValid(m) {
			k.store(m, compute(m))
		}
		return m.cells[k.first].val
	}
}

// deferredAction generates an opShared as a part of an action.
func (g *generator) deferredAction(n *node, p position, next testCode) testCode {
	body := g.action(n.args[0], p, next)
	if p.enabled || n.index == sharedOperand || !g.isCached(n) {
		return body
	}
	k, asValue, mayBeComplete := g.kept(n), guarded(n, g.test(n), next), p.mayBeComplete()
	return func(m *Machine) bool {
		if k.isValid(m) || mayBeComplete && m.isComplete() {
			return asValue(m)
		}
		return body(m)
	}
}

// appliedAction generates [x \in S |-> A][k] as a part of an action. That is also the form of a scope with effects.
func (g *generator) appliedAction(n *node, p position, next testCode) testCode {
	slot := n.args[0].slots[0]
	bindKey, body := g.keyBinding(n), g.action(n.args[0].args[1], p, keeping(slot.index, next))
	marks, mayBeComplete := slot.isEntry && !p.enabled, p.mayBeComplete()
	return func(m *Machine) bool {
		if bindKey(m); marks && !(mayBeComplete && m.isComplete()) {
			m.cells[slot.index].val = inAction
		}
		return body(m)
	}
}
