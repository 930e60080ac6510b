package eval

import (
	"slices"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/value"
)

// precondition returns the guards that the action n evaluates before its first
// assignment, as one predicate. It returns nil if some branch has no such guard.
// If the predicate is false or fails, so does n, before it generates anything.
func (g *generator) precondition(n *node) *node {
	if !n.isVolatile() {
		return g.lowerer.guard(n)
	}
	c := g.of(n)
	if c.preconditionKnown {
		return c.precondition
	}
	var args []*node
	switch n.op {
	case opStep:
		return g.precondition(n.args[0])
	case ir.And:
		for _, a := range n.conjuncts() {
			if guard := g.precondition(a); guard != nil {
				args = append(args, guard)
			}
			if a.isVolatile() {
				break
			}
		}
	case ir.Or:
		args = transform(n.args, g.precondition)
	case ir.Exists:
		args = slices.Clone(n.args)
		args[1] = g.precondition(args[1])
	}
	if len(args) > 0 && !slices.Contains(args, nil) {
		c.precondition = g.lowerer.substitute(n.scope, node{op: n.op, args: args, slots: n.slots})
		g.of(c.precondition).covered = n.op == ir.And
	}
	c.preconditionKnown = true
	return c.precondition
}

// precheck skips the code of the action n where a memo table shows that its
// precondition is false. A precondition usually reads much less than its action.
func (g *generator) precheck(n *node, p position, code testCode) testCode {
	if !g.usesPreconditions(p) {
		return code
	}
	condition := g.precondition(n)
	if condition == nil || condition.isVolatile() || !condition.isKey(n.scope.frame) ||
		condition.fullCost < 2*lookupCost(condition.dependencies) {
		return code
	}
	s, test := g.newMemo(g.newMemoIndex(), condition.dependencies, n.scope.frame), g.predicate(condition)
	s.cost = int64(condition.cost)
	return func(m *Machine) bool {
		t := &m.memos[s.index]
		if t.isBypassed() {
			return code(m)
		}
		var key memoKey
		entry, found := s.find(m, t, &key)
		if found && entry[len(entry)-1] == value.False {
			t.hits++
			return true
		}
		if found && entry[len(entry)-1] == value.True {
			return code(m)
		}
		before := m.work
		holds := test(m)
		s.record(m, t, entry, &key, value.Bool(holds), m.work-before)
		return !holds || code(m)
	}
}

func (g *generator) usesPreconditions(p position) bool {
	return g.caching == cacheAcrossStates && !p.enabled && !p.mayBeComplete()
}

// existential returns the code of the action n, an \E whose body has the given code.
func (g *generator) existential(n *node, p position, body testCode) testCode {
	l := g.loop(n, body, false)
	if g.usesPreconditions(p) {
		g.screened(l, g.precondition(n.args[1]), true)
	}
	return func(m *Machine) bool { return !l.run(m) }
}
