package eval

// This file optimizes models that validate a log, mainly by moving conjuncts out of existential
// quantifiers. Their states grow with the log, and a quantifier over positions would otherwise
// test each position for an action that a single comparison rules out.

import (
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// hoisting says which conjuncts of a quantifier's body may be tested before the quantifier.
type hoisting uint8

const (
	hoistNothing hoisting = iota
	// hoistLeading takes the guards at the start of the body. It changes no result and no error.
	hoistLeading
	// hoistAll takes every conjunct. It can skip an error, or cause one that plain code does not have.
	hoistAll
)

// StepTest is like Formula for a test of a given step, in which the order of evaluation need
// not be TLC's. The test may therefore succeed where TLC fails to evaluate another disjunct.
func (p *Program) StepTest(e *ir.Expr, bound ...Binding) (*Formula, error) {
	return p.formula(e, stepTestRole, slices.Clone(bound))
}

func (p *Program) hoistingFor(e *ir.Expr, r role) hoisting {
	switch {
	case !p.validatesLog:
		return hoistNothing
	case r == stepTestRole && !p.isImpure(p.usageOf(e).repeated):
		return hoistAll
	}
	return hoistLeading
}

// hoist returns the Exists n after those conjuncts of its body that do not use its identifier.
func (l *lowerer) hoist(s scope, n *node) *node {
	if l.hoisting == hoistNothing || n.op != ir.Exists {
		return n
	}
	all, slot := l.hoisting == hoistAll && s.compositions == 0, n.slots[0]
	var guards []*node
	var collect func(part *node) bool
	collect = func(part *node) (more bool) {
		l.descend(s.expr)
		defer func() { l.nesting-- }()
		switch {
		case !part.prints && !slices.Contains(part.free, slot) && (all || !part.isVolatile()):
			guards = append(guards, part)
			return true
		case part.op == ir.And && !part.unrolled || part.op == opStep:
			return !slices.ContainsFunc(part.args, func(a *node) bool { return !collect(a) })
		}
		return all
	}
	if collect(n.args[1]); guards == nil || n.args[0].prints {
		return n
	}
	if !all { // An empty set must keep the guards from being evaluated.
		other := l.slot(s)
		nonempty := node{op: ir.Exists, slots: []*node{other}, args: append([]*node{n.args[0], l.constant(s, value.True)}, n.args[2:]...)}
		guards = slices.Insert(guards, 0, l.add(s, nonempty))
	}
	return l.and(s, append(guards, n)...)
}

// foldOverLog gives a constant definition a second chance to be folded. The work to derive a
// set from a log grows with the log, and each test for membership would otherwise repeat it.
func (l *lowerer) foldOverLog(def *ir.Def, n *node) *node {
	p := l.program
	if !p.validatesLog || n.op == opConst || n.prints || n.infiniteSet || !n.isConstant() ||
		p.usageOfCall(def).all&effect.Read == 0 || slices.Contains(p.unfolded, def) {
		return n
	}
	m, code := l.folderFor(n)
	defer func() { m.heap.Poll = nil }()
	if v := m.try(code, 1000*foldingWork); v != value.None {
		return l.constant(n.scope, v)
	}
	p.unfolded = append(p.unfolded, def)
	return n
}
