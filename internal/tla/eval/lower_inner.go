package eval

// This file lowers an Action so that each step also reports its inner action.

import (
	"slices"

	"mc/internal/tla/ir"
)

// innerNaming is the name and the arguments that apply to a part of an Action.
type innerNaming struct {
	Action
	place
	outer     int // the index of the Action
	outerArgs []*environment

	params, bound []*environment
	shared        []*environment // the identifiers that the effects beside the inner action read
}

// arguments follows the rule of lowerer.relation, and adds the shared identifiers.
func (name innerNaming) arguments() []*environment {
	args := slices.Clone(name.params)
	if len(args) == 0 {
		args = slices.Clone(name.bound)
	}
	for _, entry := range name.shared {
		if !slices.ContainsFunc(args, func(a *environment) bool { return a.param.Name == entry.param.Name }) {
			args = append(args, entry)
		}
	}
	return args
}

// outerStep lowers a part that split keeps whole. Its own opStep names a step whose
// variables all have values before an inner action is reached.
func (l *lowerer) outerStep(e *ir.Expr, s scope, outer naming, params, bound []*environment) *node {
	name := innerNaming{Action: outer.Action, place: outer.place, outer: l.program.actionIndex[outer.Name], params: params, bound: bound}
	name.outerArgs = name.arguments()
	name.shared = outer.sharedIdentifiers()
	return l.innerStep(s, name, l.innerRelation(e, s, name))
}

func (l *lowerer) innerStep(s scope, name innerNaming, body *node) *node {
	n := node{op: opStep, index: name.outer, args: []*node{body}, stepArgs: name.outerArgs, subaction: &subaction{name.Action, name.arguments()}}
	n.banks = 1 << 1
	for _, entry := range slices.Concat(n.stepArgs, n.subaction.params) {
		l.argumentNode(entry.arg, s.viewpoint)
	}
	return l.create(s, n)
}

func (l *lowerer) innerRelation(e *ir.Expr, s scope, name innerNaming) *node {
	l.descend(e)
	defer func() { l.nesting-- }()
	s.expr, s.use, s.entry = e, l.enter(s.use, e.Instance), nil
	in, at := l.inner, name.place
	if !in.splits(e, at) {
		if names := &in.names[name.outer]; !slices.Contains(*names, name.Name) {
			*names = append(*names, name.Name)
		}
		return l.innerStep(s, name, l.lower(e, s))
	}
	name.place = in.within(e, at)
	switch e.Op {
	case ir.Let:
		return l.innerRelation(e.Args[0], s.withDefinitions(e.Defs), name)
	case ir.Exists:
		return l.binder(e, s, func(inner scope) *node {
			name := name
			name.bound = slices.Concat(name.bound, inner.env.since(s.env))
			return l.innerRelation(e.Args[0], inner, name)
		})
	case ir.If, ir.Case:
		return l.innerCases(e.Args, s, name)
	case ir.Call:
		// In Next /\ UNCHANGED h, Next is still the whole relation.
		name.nested = at.nested || at.alternative || len(e.Args) > 0 || !in.choiceOf(e).several
		outer := s.enter(e)
		inner := outer.withArguments(e.Def, l.arguments(e, s))
		name.Action, name.params, name.bound = Action{e.Def.Name, e.Def.Span, e.Def.Body.Span}, inner.env.since(outer.env), nil
		name.shared = in.share(e, nil, name.shared, nil)
		return l.innerRelation(e.Def.Body, inner, name)
	}
	isBeside := func(a *ir.Expr) bool { return e.Op == ir.And && a != in.choiceOf(e).parts[0] }
	name.shared = in.share(e, in.choiceOf(e).parts[0], name.shared, slices.Concat(name.params, name.bound))
	return l.junction(s, node{op: e.Op, args: transform(e.Args, func(a *ir.Expr) *node {
		if isBeside(a) {
			return l.lower(a, s)
		}
		return l.innerRelation(a, s, name)
	})})
}

// share returns the shared identifiers for the part main of e. A conjunction adds the visible identifiers
// that its other effects read, and a call removes those that it passes as arguments.
func (in *innerActions) share(e, main *ir.Expr, shared, visible []*environment) []*environment {
	switch e.Op {
	case ir.Call:
		return slices.DeleteFunc(slices.Clone(shared), func(entry *environment) bool {
			return slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return a.Op == ir.ParamRef && a.Param == entry.param })
		})
	case ir.And:
		for _, entry := range visible {
			if slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return a != main && in.hasEffect(a) && readsParam(a, entry.param) }) {
				shared = append(slices.Clip(shared), entry)
			}
		}
	}
	return shared
}

func (name naming) sharedIdentifiers() []*environment {
	if name.shared == nil {
		return nil
	}
	return *name.shared
}

// innerCases is like cases.
func (l *lowerer) innerCases(arms []*ir.Expr, s scope, name innerNaming) *node {
	switch len(arms) {
	case 0:
		return l.cases(nil, s)
	case 1:
		return l.innerRelation(arms[0], s, name)
	}
	return l.conditional(s, l.lower(arms[0], s),
		func() *node { return l.innerRelation(arms[1], s, name) },
		func() *node { return l.innerCases(arms[2:], s, name) })
}

func readsParam(e *ir.Expr, p *ir.Param) (found bool) {
	ir.Walk(e, func(e *ir.Expr) bool {
		found = found || e.Op == ir.ParamRef && e.Param == p
		return !found
	})
	return found
}

// nestedStep is the code of an opStep that may be inside another.
func nestedStep(step *stepCode, body testCode) testCode {
	return func(m *Machine) bool {
		outer := m.step
		m.step = step
		more := m.skips(step.action) || body(m)
		m.step = outer
		return more
	}
}
