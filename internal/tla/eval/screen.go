package eval

// This file lets a loop skip the elements that the first guards of its body reject. A history or
// a bag differs in almost every state, so a memo table for the whole loop seldom has the answer.
// Its items recur, however, and a guard such as log[i].type = "write" depends only on one item.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

const (
	screenBits = 8
	// maxScreenCost limits a guard of a screen, and thereby the time of its analysis.
	maxScreenCost = 1 << 10
)

// A screen caches the leading guards of a loop that read only the bound identifier x and
// the item f[x] of one function f.
type screen struct {
	index    int         // in Machine.memos
	function *path       // f, or nil
	mask     value.Value // has all bits if the guards read x itself, and otherwise none
	// admits is false only if the body does nothing. If it fails, so does the body.
	admits testCode
}

// A screenEntry is a result of screen.admits. The parts of the key that the guards do not read are None.
type screenEntry struct {
	element, item value.Value
	admitted      bool
}

// screened gives l a screen, if the condition starts with suitable guards. The body of l must
// evaluate the condition first, and must do nothing unless the result is as wanted.
func (g *generator) screened(l *loop, condition *node, wanted bool) *loop {
	if g.caching != cacheAcrossStates || l.node.prints || l.node.isEffectful() {
		return l
	}
	b := screenBuilder{generator: g, slot: l.node.slots[0]}
	admits := b.mayBe(condition, wanted)
	if admits == nil || b.screenInputs == (screenInputs{}) {
		return l
	}
	l.screen = &screen{index: g.newMemoIndex(), admits: admits}
	if b.readsSlot {
		l.screen.mask = ^value.None
	}
	if b.function != nil {
		p, _ := pathOf(b.function)
		l.screen.function = &p
	}
	return l
}

// A screenBuilder collects the guards of a screen.
type screenBuilder struct {
	generator *generator
	slot      *node
	visited   int
	screenInputs
}

// screenInputs is what the guards of a screen read.
type screenInputs struct {
	readsSlot bool
	function  *node
}

// takes reports whether all of n can be a guard, and then adds its inputs to those of b.
func (b *screenBuilder) takes(n *node) bool {
	inputs := b.screenInputs
	if n.fullCost > maxScreenCost || n.isVolatile() || n.enables || !inputs.add(n, b.slot) {
		return false
	}
	b.screenInputs = inputs
	return true
}

// add extends the inputs, and reports whether they determine the value of n.
func (in *screenInputs) add(n, slot *node) bool {
	switch {
	case n.isConstant():
		return true
	case n == slot:
		in.readsSlot = true
		return true
	case len(n.slots) > 0: // In v[j][x], the function v[j] changes with an identifier that n binds.
		return false
	case n.pathLength > 1 && n.args[1] == slot:
		if f := n.args[0]; in.function == nil && !slices.Contains(f.free, slot) {
			in.function = f
		}
		return in.function == n.args[0]
	}
	return len(n.args) > 0 && n.isSelfContained() && !slices.ContainsFunc(n.args, func(a *node) bool { return !in.add(a, slot) })
}

// mayBe returns code that is false only if n has the Boolean value that is not wanted. The code
// performs a prefix of the evaluation of n. The result is nil if n does not start with a guard.
func (b *screenBuilder) mayBe(n *node, wanted bool) testCode {
	switch b.visited++; {
	case b.visited > maxScreenCost:
		return nil
	case b.takes(n):
		test := b.generator.test(n)
		return func(m *Machine) bool { return test(m) == wanted }
	case n.op == ir.Not:
		return b.mayBe(n.args[0], !wanted)
	case n.op == ir.If && n.args[2].is(value.Bool(!wanted)):
		return b.mayBe(n.args[0], true)
	case n.op == ir.And && wanted, n.op == ir.Or && !wanted && !n.asAction:
		return b.allMayBe(n.args, wanted)
	case n.op == ir.And && !wanted, n.op == ir.Or && wanted:
		return b.anyMayBe(n.args, wanted)
	}
	return nil
}

// allMayBe is mayBe for operands that must all be as wanted.
func (b *screenBuilder) allMayBe(operands []*node, wanted bool) testCode {
	var tests []testCode
	for _, a := range operands {
		whole, test := b.takes(a), b.mayBe(a, wanted)
		if test != nil {
			tests = append(tests, test)
		}
		if test == nil || !whole {
			break
		}
	}
	if tests == nil {
		return nil
	}
	return func(m *Machine) bool {
		return !slices.ContainsFunc(tests, func(test testCode) bool { return !test(m) })
	}
}

// anyMayBe is mayBe for operands of which one must be as wanted.
func (b *screenBuilder) anyMayBe(operands []*node, wanted bool) testCode {
	before, tests := b.screenInputs, make([]testCode, len(operands))
	for i, a := range operands {
		if tests[i] = b.mayBe(a, wanted); tests[i] == nil {
			b.screenInputs = before
			return nil
		}
	}
	return func(m *Machine) bool {
		return slices.ContainsFunc(tests, func(test testCode) bool { return test(m) })
	}
}

// overScreened is loop.over for a nonempty list of elements.
func (l *loop) overScreened(m *Machine, elements []value.Value) (stopped bool) {
	s, f := l.screen, value.None
	t := &m.memos[s.index]
	if t.screened == nil {
		t.screened = new([1 << screenBits]screenEntry)
	}
	if s.function != nil {
		f = s.function.read(m)
	}
	sequence, r := m.heap.TupleItems(f), m.beginRegion()
	for _, x := range elements {
		element, item := x&s.mask, value.None
		if i := uint(x.SmallInt() - 1); i < uint(len(sequence)) {
			item = sequence[i]
		} else if s.function != nil {
			item = m.heap.Find(f, x)
		}
		if item != value.None || s.function == nil {
			e := &t.screened[(element*0x85ebca6b+item)*0x9e3779b1>>(32-screenBits)]
			if e.element == element && e.item == item {
				if !e.admitted {
					t.hits++
					continue
				}
			} else if max(element, item).Stable() {
				m.bind(l.slot, x)
				*e = screenEntry{element, item, s.admits(m)}
				t.countScreenMiss()
			}
		}
		m.bind(l.slot, x)
		m.work += l.cost
		if stopped = l.body(m) == l.stop; stopped {
			break
		}
		r.collect(m)
	}
	m.spend(int64(len(elements)))
	r.end(m)
	return stopped
}

// countScreenMiss suspends a screen that skips fewer elements than it has to test.
func (t *memoTable) countScreenMiss() {
	if t.misses++; t.misses >= reviewMisses {
		t.suspendUnless(t.hits > 2*reviewMisses)
		t.hits, t.misses = 0, 0
	}
}
