package eval

import (
	"fmt"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// set returns uncached code for an operation that constructs a set.
func (g *generator) set(n *node) valueCode {
	switch n.op {
	case ir.Union:
		return g.binary(n, (*value.Heap).Union)
	case ir.Intersect:
		return g.restriction(n, (*value.Heap).Intersect)
	case ir.Difference:
		return g.restriction(n, (*value.Heap).Difference)
	case ir.FunctionSet:
		return g.binary(n, (*value.Heap).FuncSet)
	case ir.PowerSet:
		return g.unary(n, (*value.Heap).PowerSet)
	case ir.BigUnion:
		return g.unary(n, (*value.Heap).BigUnion)
	case ir.SetFilter:
		return g.filter(n)
	case ir.SetMap:
		return g.image(n)
	case ir.SetEnum:
		elements := transform(n.args, g.value)
		return func(m *Machine) value.Value {
			base := m.heap.Begin()
			for _, element := range elements {
				m.heap.Push(element(m))
			}
			return m.at(n).EndSet(base)
		}
	case ir.Product, ir.RecordSet:
		factors := g.aggregate(n)
		return func(m *Machine) value.Value { return m.heap.RecordSet(factors(m)) }
	}
	panic(fmt.Sprintf("eval: no code for operation %d", uint8(n.op)))
}

// restriction generates an intersection or difference, which does not need to
// list the elements of a lazy operand.
func (g *generator) restriction(n *node, op func(h *value.Heap, a, b value.Value) value.Value) valueCode {
	listed, tested, wanted := n.args[0], n.args[1], n.op == ir.Intersect
	if wanted && (!g.isLazy(tested) || g.isLazy(listed) && listed.infiniteSet && !tested.infiniteSet) {
		listed, tested = tested, listed
	}
	general := g.binary(n, op)
	if !g.isLazy(tested) {
		return general
	}
	isEager, candidates, contains := g.isEager(n), g.value(listed), g.member(tested)
	return func(m *Machine) value.Value {
		if isEager(m) {
			return general(m)
		}
		set := candidates(m)
		if m.heap.Size(set) > value.MaxElements {
			return general(m)
		}
		base := m.heap.Begin()
		for _, x := range m.at(n).Elements(set) {
			if contains(m, x) == wanted {
				m.heap.Push(x)
			}
		}
		return m.heap.EndSortedSet(base)
	}
}

func (g *generator) filter(n *node) valueCode {
	condition, slot := g.test(n.args[1]), n.slots[0].index
	l := g.loop(n, func(m *Machine) bool {
		if condition(m) {
			x := m.cells[slot].val
			m.pin(x, m.cells[slot+1].stamp)
			m.at(n).Push(x)
		}
		return false
	}, true)
	return func(m *Machine) value.Value {
		set, base := l.set(m), m.heap.Begin()
		m.bind(slot+1, set)
		l.over(m, set)
		if _, explicit := m.heap.Explicit(set); explicit {
			return m.heap.EndSortedSet(base)
		}
		return m.at(n).EndSet(base)
	}
}

// image generates {e : x \in S}. With several bounds, the body is a set of results.
func (g *generator) image(n *node) valueCode {
	body, owner, nested := g.value(n.args[1]), n.slots[0].index+1, len(n.args) > 2
	l := g.loop(n, func(m *Machine) bool {
		v := body(m)
		m.pin(v, m.cells[owner].stamp)
		if nested {
			m.at(n).PushAll(m.heap.Items(v))
		} else {
			m.at(n).Push(v)
		}
		return false
	}, true)
	return func(m *Machine) value.Value {
		set, base := l.set(m), m.heap.Begin()
		m.bind(owner, set)
		l.over(m, set)
		return m.at(n).EndSet(base)
	}
}
