package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

func (g *generator) membership(n *node) testCode {
	element, set := g.value(n.args[0]), n.args[1]
	switch {
	case g.isLazy(set):
		contains := g.member(set)
		return func(m *Machine) bool { return contains(m, element(m)) }
	case set.op == opConst:
		s := set.val
		return func(m *Machine) bool {
			x := element(m)
			return m.at(n).Member(x, s)
		}
	}
	code := g.value(set)
	return func(m *Machine) bool {
		x, s := element(m), code(m)
		return m.at(n).Member(x, s)
	}
}

func (g *generator) inclusion(n *node) testCode {
	left, right := g.value(n.args[0]), g.value(n.args[1])
	if g.isLazy(n.args[1]) {
		isEager, contains := g.isEager(n.args[1]), g.member(n.args[1])
		return func(m *Machine) bool {
			a := left(m)
			if elements := m.at(n).Elements(a); len(elements) == 0 || !isEager(m) {
				return contains.all(m, elements)
			}
			b := right(m)
			return m.at(n).Subset(a, b)
		}
	}
	return func(m *Machine) bool {
		a, b := left(m), right(m)
		return m.at(n).Subset(a, b)
	}
}

func (contains memberCode) all(m *Machine, elements []value.Value) bool {
	for _, x := range elements {
		if !contains(m, x) {
			return false
		}
	}
	return true
}

// isLazy reports whether the set n involves a filter over a set that may be
// symbolic. Membership in such a set is tested without computing its value.
func (g *generator) isLazy(n *node) bool {
	c := g.of(n)
	if c.lazyKnown {
		return c.lazy
	}
	var operands []*node
	switch n.op {
	case ir.SetFilter:
		base := n.args[0]
		c.lazy = !base.isPartOfState() && !g.lowerer.isExplicit(base)
	case ir.Union, ir.Intersect, ir.Difference, ir.PowerSet, ir.Product, ir.RecordSet, opOuter:
		operands = n.args
	case ir.If, ir.FunctionSet:
		operands = n.args[1:]
	case ir.Builtin:
		if n.text == nativeSeq {
			operands = n.args
		}
	case ir.BigUnion:
		if sets := n.args[0]; sets.op == ir.SetEnum {
			operands = sets.args
		} else if sets.op == ir.SetMap && len(sets.args) == 2 {
			operands = sets.args[1:]
		}
	}
	c.lazy, c.lazyKnown = c.lazy || slices.ContainsFunc(operands, g.isLazy), true
	return c.lazy
}

// isEager returns the code that reports whether the set n is explicit, and filters only explicit sets.
// TLC computes such a set at once, so it has the errors of its value and not those of a lazy test.
func (g *generator) isEager(n *node) testCode {
	c := g.of(n)
	if c.eager == nil {
		tests := g.eagerTests(n, map[*node]bool{})
		c.eager = func(m *Machine) bool {
			return !slices.ContainsFunc(tests, func(passes testCode) bool { return !passes(m) })
		}
	}
	return c.eager
}

// eagerTests returns the conjuncts of isEager. A set that n uses several times has only one.
func (g *generator) eagerTests(n *node, seen map[*node]bool) (tests []testCode) {
	if seen[n] {
		return nil
	}
	switch seen[n] = true; {
	case !g.isLazy(n):
		set := g.value(n)
		return []testCode{func(m *Machine) bool { return m.heap.Kind(set(m)) == value.KindSet }}
	case n.op == ir.SetFilter:
		return g.eagerTests(n.args[0], seen)
	case n.op == ir.If:
		condition, then, otherwise := g.test(n.args[0]), g.isEager(n.args[1]), g.isEager(n.args[2])
		return []testCode{func(m *Machine) bool {
			if condition(m) {
				return then(m)
			}
			return otherwise(m)
		}}
	case n.op == ir.Union, n.op == ir.Intersect, n.op == ir.Difference:
		for i, a := range n.args { // An operand that only removes elements may be symbolic.
			if g.isLazy(a) || n.op == ir.Union || n.op == ir.Difference && i == 0 {
				tests = append(tests, g.eagerTests(a, seen)...)
			}
		}
		return tests
	}
	return []testCode{func(*Machine) bool { return false }}
}

// member returns the code that tests membership in the set n.
func (g *generator) member(n *node) memberCode {
	c := g.of(n)
	switch {
	case c.member != nil:
	case g.isLazy(n):
		c.member = selected(g.isEager(n), g.valueMember(n), g.lazyMember(n))
	default:
		c.member = g.valueMember(n)
	}
	return c.member
}

func (g *generator) valueMember(n *node) memberCode {
	set := g.value(n)
	return func(m *Machine, x value.Value) bool {
		s := set(m)
		return m.at(n).Member(x, s)
	}
}

func (g *generator) lazyMember(n *node) memberCode {
	switch n.op {
	case ir.SetFilter:
		return g.filterMember(n)
	case opOuter:
		return inOuterFrame(n, g.member(n.args[0]))
	case ir.If:
		return selected(g.test(n.args[0]), g.member(n.args[1]), g.member(n.args[2]))
	case ir.Union:
		return g.unionMember(n.args)
	case ir.BigUnion:
		return g.bigUnionMember(n)
	case ir.Intersect, ir.Difference:
		left, right, wanted := g.member(n.args[0]), g.member(n.args[1]), n.op == ir.Intersect
		return func(m *Machine, x value.Value) bool { return left(m, x) && right(m, x) == wanted }
	case ir.PowerSet:
		base := g.member(n.args[0])
		return func(m *Machine, x value.Value) bool { return base.all(m, m.at(n).Elements(x)) }
	case ir.FunctionSet:
		domain, target := g.value(n.args[0]), g.member(n.args[1])
		return func(m *Machine, x value.Value) bool {
			shape := m.heap.FuncSet(domain(m), value.Any)
			return m.at(n).Member(x, shape) && target.all(m, m.heap.Items(x))
		}
	case ir.Builtin:
		base := g.member(n.args[0])
		return func(m *Machine, x value.Value) bool {
			return m.at(n).Member(x, m.heap.SeqSet(value.Any)) && base.all(m, m.heap.Items(x))
		}
	}
	return g.productMember(n)
}

func (g *generator) filterMember(n *node) memberCode {
	inBase, condition := g.member(n.args[0]), g.test(n.args[1])
	slot, cost := n.slots[0].index, int64(n.args[1].cost)
	return func(m *Machine, x value.Value) bool {
		if !inBase(m, x) {
			return false
		}
		m.bind(slot, x)
		m.spend(cost)
		return condition(m)
	}
}

func (g *generator) unionMember(sets []*node) memberCode {
	parts := transform(sets, g.member)
	return func(m *Machine, x value.Value) bool {
		return slices.ContainsFunc(parts, func(contains memberCode) bool { return contains(m, x) })
	}
}

// bigUnionMember tests the operands of UNION one by one. TLC first sorts them, so an
// infinite filter is an error unless it is the only operand.
func (g *generator) bigUnionMember(n *node) memberCode {
	sets := n.args[0]
	if sets.op == ir.SetEnum {
		if len(sets.args) > 1 {
			return g.valueMember(n)
		}
		return g.member(sets.args[0])
	}
	contains, element := g.member(sets.args[1]), sets.slots[0].index+1
	l := g.loop(sets, func(m *Machine) bool { return contains(m, m.cells[element].val) }, true)
	lazy := func(m *Machine, x value.Value) bool {
		m.bind(element, x)
		return l.run(m)
	}
	if !sets.args[1].infiniteSet {
		return lazy
	}
	return selected(func(m *Machine) bool { return m.heap.Size(l.set(m)) > 1 }, g.valueMember(n), lazy)
}

func (g *generator) productMember(n *node) memberCode {
	factors := transform(n.args, g.member)
	return func(m *Machine, x value.Value) bool {
		shape, items := newAggregate(m.heap, n.val, len(factors))
		for i := range items {
			items[i] = value.Any
		}
		if !m.at(n).Member(x, m.heap.RecordSet(shape)) {
			return false
		}
		for i, component := range m.heap.Items(x) {
			if !factors[i](m, component) {
				return false
			}
		}
		return true
	}
}

// selected returns the memberCode or applyCode of a conditional.
func selected[T any, Code ~func(*Machine, value.Value) T](condition testCode, then, otherwise Code) Code {
	return func(m *Machine, x value.Value) T {
		if condition(m) {
			return then(m, x)
		}
		return otherwise(m, x)
	}
}

// inOuterFrame returns the memberCode or applyCode of the opOuter n.
func inOuterFrame[T any, Code ~func(*Machine, value.Value) T](n *node, code Code) Code {
	hops := n.hops()
	return func(m *Machine, x value.Value) T {
		current := m.ascend(hops)
		result := code(m, x)
		m.switchTo(current)
		return result
	}
}
