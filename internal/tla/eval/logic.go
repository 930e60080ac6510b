package eval

import (
	"fmt"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// predicate returns uncached code for a Boolean operation or an If.
func (g *generator) predicate(n *node) testCode {
	switch n.op {
	case ir.Not:
		operand := g.test(n.args[0])
		return func(m *Machine) bool { return !operand(m) }
	case ir.And, ir.Or:
		return g.junction(n)
	case ir.If:
		return branch(n, g.test(n.args[0]), g.test(n.args[1]), g.test(n.args[2]))
	case ir.Equiv:
		left, right := g.test(n.args[0]), g.test(n.args[1])
		return func(m *Machine) bool { return left(m) == right(m) }
	case ir.Eq:
		return g.equality(n)
	case ir.In:
		return g.membership(n)
	case ir.SubsetEq:
		return g.inclusion(n)
	case ir.Forall, ir.Exists:
		return g.quantifier(n)
	case ir.Enabled:
		return g.enabled(n)
	case ir.Compose:
		return g.composed(n)
	case opIsTuple, opHasLength:
		operand := g.value(n.args[0])
		return func(m *Machine) bool {
			v := operand(m)
			isTuple := m.heap.Kind(v) == value.KindTuple
			fits := isTuple && len(m.heap.Items(v)) == n.index
			if !isTuple || !fits && n.op == opIsTuple {
				m.at(n).Mismatch(fmt.Sprintf("a tuple of length %d", n.index), v)
			}
			return fits
		}
	}
	return g.comparison(n)
}

func (g *generator) junction(n *node) testCode {
	type operand struct {
		test testCode
		work int64 // the cost of the operands up to this one, except the first
	}
	total := -int64(n.args[0].cost)
	operands := transform(n.args, func(a *node) operand {
		total += int64(a.cost)
		return operand{g.test(a), total}
	})
	if n.asAction {
		return func(m *Machine) bool {
			found := false
			for _, o := range operands {
				found = o.test(m) || found
			}
			m.work += total
			return found
		}
	}
	decisive := n.op == ir.Or
	if len(operands) == 2 {
		first, second := operands[0].test, operands[1].test
		return func(m *Machine) bool {
			if first(m) == decisive {
				return decisive
			}
			m.work += total
			return second(m)
		}
	}
	return func(m *Machine) bool {
		for i := range operands {
			if operands[i].test(m) == decisive {
				m.work += operands[i].work
				return decisive
			}
		}
		m.work += total
		return !decisive
	}
}

func (g *generator) equality(n *node) testCode {
	left := g.value(n.args[0])
	if n.args[1].op == opConst {
		b := n.args[1].val
		return func(m *Machine) bool {
			a := left(m)
			return a == b || !value.Distinct(a, b) && m.at(n).Equal(a, b)
		}
	}
	right := g.value(n.args[1])
	return func(m *Machine) bool {
		a, b := left(m), right(m)
		return a == b || !value.Distinct(a, b) && m.at(n).Equal(a, b)
	}
}

func (g *generator) quantifier(n *node) testCode {
	body, exists := g.test(n.args[1]), n.op == ir.Exists
	l := g.loop(n, body, exists)
	switch {
	case n.asAction && exists:
		found := l.slot + 1
		l.body = func(m *Machine) bool {
			if body(m) {
				m.cells[found].val = value.True
			}
			return false
		}
		return func(m *Machine) bool {
			m.cells[found].val = value.False
			l.run(m)
			return m.cells[found].val == value.True
		}
	case n.asAction:
		return func(m *Machine) bool {
			elements := l.elements(m)
			r := m.beginRegion()
			holds := true
			for i := 0; holds && i < len(elements); i++ {
				m.bind(l.slot, elements[conjunctOrder(i, len(elements))])
				m.spend(l.cost)
				holds = body(m)
				r.collect(m)
			}
			r.end(m)
			return holds
		}
	}
	return func(m *Machine) bool { return l.over(m, l.set(m)) == exists }
}

func (g *generator) choose(n *node) valueCode {
	l := g.loop(n, g.test(n.args[1]), true)
	return func(m *Machine) value.Value {
		if set := l.set(m); !l.over(m, set) {
			panic(m.errorAt(n, source.Evaluation, "no element of %s satisfies the condition of CHOOSE", m.heap.Brief(set)))
		}
		return m.cells[l.slot].val
	}
}
