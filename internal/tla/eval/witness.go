package eval

// This file evaluates the guards within ENABLED. TLC takes them apart like those of an action, but
// stops at the first step that it finds. It therefore reaches the disjuncts after a true one
// only if the rest of the action fails.

import (
	"slices"

	"mc/internal/tla/ir"
)

// enabledGuard generates a conjunct of the operand of ENABLED that has no primes.
func (g *generator) enabledGuard(n *node, next testCode) testCode {
	if !n.hasChoice {
		return guarded(n, g.test(g.lowerer.guard(n)), next)
	}
	exhaust := g.test(g.lowerer.guard(n))
	return guarded(n, g.test(g.lowerer.witness(n)), func(m *Machine) bool {
		if !next(m) {
			return false
		}
		exhaust(m)
		return true
	})
}

// witness returns a predicate that has the value of n, and raises the errors
// that TLC raises until it has found the first way to satisfy n.
func (l *lowerer) witness(n *node) *node {
	if !n.hasChoice || n.shared != nil || l.splitting != nil { // Specialized code may fail more often.
		return l.guard(n)
	}
	if known := l.witnesses[n]; known != nil {
		return known
	}
	var result *node
	switch n.op {
	case opProbe:
		result = l.witness(n.args[0])
	case opCall:
		result = l.callAs(n, true)
	case ir.And:
		result = l.witnessOfAll(n.scope, n.conjuncts())
	default:
		first := node{op: n.op, args: slices.Clone(n.args), slots: n.slots, asAction: n.op == ir.Forall, uses: n.uses, hoisted: n.hoisted}
		for operands, i := first.guardOperands(), 0; i < len(operands); i++ {
			operands[i] = l.witness(operands[i])
		}
		if result = l.substitute(n.scope, first); n.op == ir.Forall { // A false instance exhausts the earlier ones.
			result = l.create(n.scope, node{op: ir.Or, args: []*node{result, l.guard(n)}})
		}
	}
	l.witnesses[n] = result
	return result
}

// witnessOfAll is witness for a conjunction.
func (l *lowerer) witnessOfAll(s scope, conjuncts []*node) *node {
	var args []*node
	for i, a := range conjuncts {
		if args = append(args, l.witness(a)); a.hasChoice && i+1 < len(conjuncts) {
			exhausted := l.create(s, node{op: ir.Not, args: []*node{l.guard(a)}}) // It is false, because a is true.
			args = append(args, l.create(s, node{op: ir.Or, args: []*node{l.witnessOfAll(s, conjuncts[i+1:]), exhausted}}))
			break
		}
	}
	return l.create(s, node{op: ir.And, args: args})
}

// maxChoiceBits limits the logarithm of the size of a set that lowerer.searches considers small.
const maxChoiceBits = 10

// Searches reports whether the Guard of t may take far longer than finding the first way to satisfy t.
func (sp *Specializer) Searches(t *Term) bool { return sp.l.searches((*node)(t), 1) }

// searches reports whether an action that assigns a bank has a guard with a choice
// within a recursion, or with an \E over a set that may be huge.
func (l *lowerer) searches(action *node, bank int) bool {
	seen := map[*node]bool{}
	var searches func(*node) bool
	searches = func(n *node) bool {
		if seen[n] || n.shared != nil {
			return false
		}
		seen[n] = true
		if n.op == opCalled || n.op == opRepeated {
			return searches(n.args[0])
		}
		unbounded := n.op == opCall && n.hasChoice || n.op == ir.Exists && l.mayBeHuge(n.args[0])
		return unbounded && !n.usesBank(bank) || slices.ContainsFunc(n.guardOperands(), searches)
	}
	return searches(action)
}

// mayBeHuge reports whether a set is a large constant, or has a size that is exponential in the state.
func (l *lowerer) mayBeHuge(set *node) bool {
	switch set.op {
	case opConst:
		return l.heap.Size(set.val) > 1<<maxChoiceBits
	case ir.PowerSet:
		return set.args[0].op != opMembers || len(set.args[0].args) > maxChoiceBits
	case ir.Difference:
		return l.mayBeHuge(set.args[0])
	}
	return set.op == ir.FunctionSet
}
