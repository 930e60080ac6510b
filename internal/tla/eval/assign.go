package eval

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// assigns reports whether the left operand of n is a variable of the target.
func (t target) assigns(n *node) bool { return n.args[0].op == ir.Var && n.args[0].usesBank(t.bank) }

// copies reports whether n is x' = x for a variable that certainly has no value yet.
func (p position) copies(n *node) bool {
	return p.bank == 1 && n.isCopy(len(p.touched)) && !p.touched[n.args[1].index]
}

// isCopy reports whether n is x' = x for a variable of bank 0.
func (n *node) isCopy(width int) bool {
	if n.op != ir.Eq {
		return false
	}
	to, from := n.args[0], n.args[1]
	return to.op == ir.Var && from.op == ir.Var && from.index < width && to.index == from.index+width
}

func copyVariables(equations []*node, width int, next testCode) testCode {
	variables := transform(equations, func(n *node) int { return n.args[1].index })
	return func(m *Machine) bool {
		from, to := m.vars[:width], m.vars[width:][:width]
		for _, i := range variables {
			to[i] = from[i]
		}
		more := next(m)
		for _, i := range variables {
			to[i] = value.None
		}
		m.retract()
		return more
	}
}

// assignment generates x' = e, x' \in S or x' \subseteq S. Each is a test if x' has a value.
func (g *generator) assignment(n *node, p position, next testCode) testCode {
	index, width := n.args[0].index, len(p.touched)
	if !p.enabled && !n.isCopy(width) {
		next = writing(int64(n.cost), next)
	}
	if n.op == ir.Eq && !p.enabled {
		g.of(n.args[1]).assigned = true
	}
	right := g.value(n.args[1])
	var test testCode
	if p.touched[index%width] {
		test = g.test(n)
	}
	if n.op == ir.Eq {
		return func(m *Machine) bool {
			variable := &m.vars[index]
			if *variable != value.None {
				return !test(m) || next(m)
			}
			*variable = right(m)
			more := next(m)
			*variable = value.None
			m.retract()
			return more
		}
	}
	if n.op == ir.In {
		right = g.sized(n, right)
	}
	return func(m *Machine) bool {
		variable := &m.vars[index]
		if *variable != value.None {
			return !test(m) || next(m)
		}
		set := right(m)
		if n.op == ir.SubsetEq {
			set = m.heap.PowerSet(set)
		}
		if i := index - width; m.wanted != nil && !p.enabled && 0 <= i && i < len(m.next) {
			*variable = m.wanted.successor[i]
			more := !m.at(n).Member(*variable, set) || next(m)
			*variable = value.None
			m.retract()
			return more
		}
		it := m.at(n).Iter(set)
		r := m.beginRegion()
		for *variable = it.Next(); *variable != value.None && next(m); *variable = it.Next() {
			m.retract()
			m.spend(constructionCost)
			r.collect(m)
		}
		more := *variable == value.None
		*variable = value.None
		m.retract()
		r.end(m)
		return more
	}
}

// writing counts the work of an assignment.
func writing(cost int64, next testCode) testCode {
	return func(m *Machine) bool {
		m.work += cost
		return next(m)
	}
}

// emit is the final continuation of the initial predicate and the next-state relation.
func emit(m *Machine) bool {
	for i, v := range m.next {
		if v == value.None {
			m.failIncomplete()
		}
		if !v.Canonical() {
			m.work += internCost
			m.next[i] = m.at(m.step.node).Intern(v)
		}
	}
	copy(m.successor, m.next)
	m.inCallback, m.work = true, m.work+successorCost
	more := m.yield(m.step.action, m.successor)
	m.inCallback = false
	return more
}
