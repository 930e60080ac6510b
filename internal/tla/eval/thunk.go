package eval

import (
	"slices"

	"mc/internal/tla/ir"
)

// A thunk is the code of an argument of a procedure. It runs in the caller's activation.
type thunk struct {
	value valueCode
	slots []int // the parameters of an operator
	// actions has the code for each target that the argument may assign. It ends with resume.
	actions map[target]testCode
}

// thunks generates the arguments of the opCall n, whose body runs for the given targets.
func (g *generator) thunks(n *node, targets ...target) []thunk {
	for bank := 1; bank < bankCount && n.proc.enables; bank++ {
		targets = append(targets, target{bank, true})
	}
	return transform(n.args, func(a *node) thunk {
		t := thunk{actions: map[target]testCode{}}
		if a.op == opLambda {
			t.slots, a = transform(a.slots, func(s *node) int { return s.index }), a.args[0]
		}
		t.value = g.value(a)
		for _, to := range targets {
			if to.takesApart(a) && a.mayAssign() {
				t.actions[to] = g.action(a, g.anywhere(to), keepingSlots(t.slots))
			}
		}
		return t
	})
}

// mayAssign reports whether the operation of n can be part of an action that assigns variables.
func (n *node) mayAssign() bool {
	return n.isBoolean() || slices.Contains([]ir.Op{ir.If, ir.Apply, opShared, opOuter, opCall, opParam, opApplyParam}, n.op)
}

func keepingSlots(slots []int) testCode {
	code := resume
	for _, slot := range slots {
		code = keeping(slot, code)
	}
	return code
}

// throughParameter returns code that calls run in the activation that wrote the argument
// for n, an opParam or opApplyParam. The parameters of an operator then have their values.
func throughParameter[T any](g *generator, n *node, run func(m *Machine, t *thunk) T) func(*Machine) T {
	param, hops := n, 0
	var operands []valueCode
	if n.op == opApplyParam {
		param, hops, operands = n.args[0], n.hops(), transform(n.args[1:], g.value)
	}
	return func(m *Machine) T {
		base := m.heap.Begin()
		for _, operand := range operands {
			m.heap.Push(operand(m))
		}
		current := m.activation
		callee := current.ancestor(hops)
		t := &callee.args[param.index]
		m.switchTo(callee.caller)
		for i, v := range m.heap.Pushed(base) {
			m.bind(t.slots[i], v)
		}
		m.heap.Drop(base)
		m.spend(callCost)
		result := run(m, t)
		m.switchTo(current)
		return result
	}
}

// parameterAction generates an opParam or opApplyParam as a part of an action.
func (g *generator) parameterAction(n *node, p position, next testCode) testCode {
	code := throughParameter(g, n, func(m *Machine, t *thunk) bool {
		if action := t.actions[p.target]; action != nil {
			return action(m)
		}
		v := t.value(m)
		return !m.at(n).AsBool(v) || resume(m)
	})
	return func(m *Machine) bool { return m.within(continuation{activation: m.activation, next: next}, code) }
}
