package eval

// This file compiles the part of the next-state relation whose steps pass through one Callee.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// A StepFinder looks for steps that pass through a Callee. It is not safe for concurrent use.
type StepFinder struct {
	graph   *CallGraph
	callee  *Callee
	reaches map[*ir.Expr]bool // the expressions with a path to a call of the callee

	unit      *unit
	optimized bool
	work      int64
}

// StepFinder returns a StepFinder for c.
func (g *CallGraph) StepFinder(c *Callee) *StepFinder {
	return &StepFinder{graph: g, callee: c, reaches: g.PathsTo(c.calls)}
}

// Fork returns a StepFinder for another goroutine, which starts with the code that f has compiled.
func (f *StepFinder) Fork() *StepFinder { return new(*f) }

// HasStep reports whether a step from s passes through the callee. It can fail where Machine.Next
// does not, because Next may skip a disjunct that follows a true one.
func (f *StepFinder) HasStep(m *Machine, s State) (found bool, err error) {
	// Most callees have a step in one of the first states, and optimizing them would take longer.
	const plainWork = 1 << 17
	p := f.graph.program
	if optimize := f.work > plainWork && !p.options.Unoptimized; f.unit == nil || optimize != f.optimized {
		if f.unit, err = p.compileFor(purpose{finder: f}, p.spec.Next.Expr, nextRole, nil, optimize); err != nil {
			return false, err
		}
		f.optimized = optimize
	}
	before := m.work
	m.yield = func(int, State) bool { return false }
	more, err := m.execute(f.unit, f.unit.test, s, nil)
	f.work += m.work - before
	return err == nil && !more, err
}

// Work returns the work of all calls of HasStep.
func (f *StepFinder) Work() int64 { return f.work }

// excludes reports whether no step of e passes through the callee. A nil StepFinder excludes nothing.
func (f *StepFinder) excludes(e *ir.Expr) bool { return f != nil && !f.reaches[e] }

// through lowers the steps of e that pass through the callee of l.finder. It mirrors CallGraph.operands.
func (l *lowerer) through(e *ir.Expr, s scope) *node {
	if l.finder.excludes(e) {
		return l.constant(s, value.False)
	}
	if l.finder.graph.calleeOf(e) == l.finder.callee {
		return l.lower(e, s)
	}
	l.descend(e)
	defer func() { l.nesting-- }()
	outer := s
	s.expr, s.use, s.entry = e, l.enter(s.use, e.Instance), nil
	switch e.Op {
	case ir.And:
		return l.throughConjuncts(e.Args, s)
	case ir.Or:
		return l.or(s, transform(e.Args, func(a *ir.Expr) *node { return l.through(a, s) })...)
	case ir.Exists:
		return l.throughInstance(e, s)
	case ir.Forall:
		return l.and(s, l.lower(e, outer), l.throughInstance(e, s))
	case ir.AngleAction:
		return l.and(s, l.through(e.Args[0], s), l.lower(e, outer))
	case ir.If, ir.Case, ir.Implies:
		return l.throughCases(e.Args, s)
	case ir.Call:
		return l.through(e.Def.Body, s.enter(e).withArguments(e.Def, l.arguments(e, s)))
	case ir.ParamRef:
		return l.throughArgument(e, s)
	case ir.Let:
		s = s.withDefinitions(e.Defs)
	case ir.InLambda:
		s.use = s.env.lookup(e.Param).scope.use
	}
	return l.through(e.Args[0], s)
}

func (l *lowerer) throughConjuncts(conjuncts []*ir.Expr, s scope) *node {
	var alternatives []*node
	for _, chosen := range conjuncts {
		if l.finder.excludes(chosen) {
			continue
		}
		alternatives = append(alternatives, l.and(s, transform(conjuncts, func(a *ir.Expr) *node {
			if a == chosen {
				return l.through(a, s)
			}
			return l.lower(a, s)
		})...))
	}
	return l.or(s, alternatives...)
}

// throughWrapper is throughConjuncts for a conjunction whose actions are in the conjunct main, which relation lowers.
func (l *lowerer) throughWrapper(e, main *ir.Expr, s scope, relation func() *node) *node {
	var alternatives []*node
	finder := l.finder
	for _, chosen := range slices.DeleteFunc(slices.Clone(e.Args), finder.excludes) {
		alternatives = append(alternatives, l.and(s, transform(e.Args, func(a *ir.Expr) *node {
			if a != chosen {
				l.finder = nil
				defer func() { l.finder = finder }()
			}
			switch a {
			case main:
				return relation()
			case chosen:
				return l.through(a, s)
			}
			return l.lower(a, s)
		})...))
	}
	return l.or(s, alternatives...)
}

// throughInstance lowers the steps of any one instance of a quantifier.
func (l *lowerer) throughInstance(quantifier *ir.Expr, s scope) *node {
	exists := *quantifier
	exists.Op = ir.Exists
	return l.binder(&exists, s, func(inner scope) *node { return l.through(exists.Args[0], inner) })
}

// throughCases is like cases, but the result is false if no arm applies.
func (l *lowerer) throughCases(arms []*ir.Expr, s scope) *node {
	switch len(arms) {
	case 0:
		return l.constant(s, value.False)
	case 1:
		return l.through(arms[0], s)
	}
	return l.conditional(s, l.lower(arms[0], s),
		func() *node { return l.through(arms[1], s) },
		func() *node { return l.throughCases(arms[2:], s) })
}

// throughArgument is like parameter and applyOperator.
func (l *lowerer) throughArgument(e *ir.Expr, s scope) *node {
	arg := s.env.lookup(e.Param)
	if arg == nil || arg.expr == nil {
		return l.constant(s, value.False)
	}
	inner := s
	inner.env, inner.use = arg.scope.env, arg.scope.use
	if arg.arity == 0 {
		return l.through(arg.expr, inner)
	}
	def := arg.expr.Def
	return l.through(def.Body, inner.withArguments(def, l.arguments(e, s)))
}
