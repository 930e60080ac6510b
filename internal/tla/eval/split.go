package eval

import (
	"cmp"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// Action is a named part of the next-state relation: the innermost definition
// that is reached through disjunctions, existential quantifiers and calls.
type Action struct {
	Name string
	Span source.Span
	Body source.Span // the definition without its name and parameters
}

// naming is the name that applies to a part of the next-state relation.
type naming struct {
	Action
	nested bool // the name is not that of the whole relation
	final  bool // further calls are helpers of the action and do not rename it

	wrappers   Wrappers
	wrapped    bool // the part is inside a wrapper; see wrapper.go
	isRelation bool // the part is the call of a wrapped relation

	assigned variableSet // the variables that the wrappers may assign before the part

	subaction *subaction      // nil while TLC would split further; only lowering sets it
	place     place           // set only while inner actions are lowered
	shared    *[]*environment // likewise; see innerNaming
}

// subaction is the part of the next-state relation at which TLC stops splitting it.
type subaction struct {
	Action // the enclosing definition's name, with the span of the part
	params []*environment
}

func isVariable(e *ir.Expr) bool { return e != nil && e.Level > ir.ConstantLevel }

// endsSubaction reports whether TLC keeps e whole although split takes it apart.
func endsSubaction(e *ir.Expr) bool {
	return e.Op == ir.And || e.Op == ir.Call && slices.ContainsFunc(e.Args, isVariable) ||
		slices.ContainsFunc(e.Bounds, func(b ir.Bound) bool { return isVariable(b.Set) })
}

// split returns the parts of e that may be different actions, and their naming.
func (p *Program) split(e *ir.Expr, name naming) ([]*ir.Expr, naming) {
	// Once every variable has a value, TLC tests a choice as a predicate and stops at its first true alternative.
	if isChoice := e.Op == ir.Or || e.Op == ir.Exists; isChoice && name.assigned.isComplete() {
		return nil, name
	}
	switch e.Op {
	case ir.Or, ir.Let:
		return e.Args, name
	case ir.Exists:
		for _, b := range e.Bounds {
			name.final = name.final || name.nested && isVariable(b.Set)
		}
		return e.Args, name
	case ir.And:
		actions := slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return a.Level < ir.ActionLevel })
		if name.nested {
			break
		}
		if len(actions) == 1 {
			return actions, name
		}
		if effect := name.wrappers.wrapped(e); effect != nil {
			name.wrapped, name.isRelation = true, name.wrappers.callsRelation(effect)
			name.assigned = p.addAssigned(name.assigned, e.Args[:slices.Index(e.Args, effect)])
			return []*ir.Expr{effect}, name
		}
	case ir.Call:
		if def := e.Def; !name.final && !def.Recursive && !def.Library {
			return []*ir.Expr{def.Body}, naming{
				Action:   Action{def.Name, def.Span, def.Body.Span},
				wrappers: name.wrappers,
				assigned: name.assigned,
				nested:   e != p.spec.Next.Expr && !name.isRelation,
				wrapped:  name.wrapped,
				final:    slices.ContainsFunc(e.Args, isVariable),
			}
		}
	}
	return nil, name
}

func (p *Program) wholeRelation() naming {
	return naming{Action: Action{cmp.Or(p.spec.Next.Name, "Next"), p.spec.Next.Span, p.spec.Next.Expr.Span}, wrappers: p.options.Wrappers}
}

// Part is a part of the next-state relation.
type Part struct {
	Expr *ir.Expr
	name naming
}

// Relation returns the whole next-state relation.
func (p *Program) Relation() Part { return Part{p.spec.Next.Expr, p.wholeRelation()} }

// Split returns the operands of a part that may be different actions, or the body of the
// definition that it calls. If there are none, it returns the index of the part's action.
func (p *Program) Split(part Part) (parts []Part, action int) {
	operands, name := p.split(part.Expr, part.name)
	for _, e := range operands {
		parts = append(parts, Part{e, name})
	}
	return parts, p.actionIndex[name.Name]
}

// listActions finds the actions in the IR, so that the list includes those that
// the values of the constants disable.
func (p *Program) listActions() {
	type part struct {
		expr *ir.Expr
		name naming
	}
	seen := map[part]bool{}
	p.actions, p.actionIndex = nil, map[string]int{}
	_, whole := p.split(p.spec.Next.Expr, p.wholeRelation())
	var unwrapped []string
	isWrapped := map[string]bool{}
	var visit func(*ir.Expr, naming)
	visit = func(e *ir.Expr, name naming) {
		if seen[part{e, name}] {
			return
		}
		seen[part{e, name}] = true
		parts, name := p.split(e, name)
		for _, e := range parts {
			visit(e, name)
		}
		if parts == nil && name.wrapped {
			isWrapped[name.Name] = true
		} else if parts == nil && name.Name != whole.Name {
			unwrapped = append(unwrapped, name.Name)
		}
		if _, listed := p.actionIndex[name.Name]; parts == nil && !listed {
			p.actionIndex[name.Name] = len(p.actions)
			p.actions = append(p.actions, name.Action)
		}
	}
	visit(p.spec.Next.Expr, p.wholeRelation())

	// If a name occurred both inside and outside a wrapper, disabling one of those actions would disable both.
	if slices.ContainsFunc(unwrapped, func(name string) bool { return isWrapped[name] }) {
		p.options.Wrappers++
		p.listActions()
	}
}

// relation lowers a part of the next-state relation and wraps each action in an
// opStep. The arguments of a step are the parameters of the action, or the
// identifiers that its leading quantifiers bind if it has no parameters.
func (l *lowerer) relation(e *ir.Expr, s scope, name naming, params, bound []*environment) *node {
	l.descend(e)
	defer func() { l.nesting-- }()
	s.expr, s.use, s.entry = e, l.enter(s.use, e.Instance), nil
	if !l.single.isIn(l.program, Part{e, name}) || l.finder.excludes(e) {
		return l.constant(s, value.False)
	}
	outer := name
	parts, name := l.program.split(e, name)
	if name.subaction = outer.subaction; name.subaction == nil && (parts == nil || endsSubaction(e)) {
		name.subaction = &subaction{Action{outer.Name, e.Span, e.Span}, params}
		if parts != nil && e.Op == ir.Call { // TLC names the callee, but cannot show its arguments.
			name.subaction.Name, name.subaction.params = e.Def.Name, nil
		}
	}
	if l.inner != nil && parts != nil {
		name.place, name.shared = l.inner.within(e, outer.place), new(l.inner.share(e, parts[0], outer.sharedIdentifiers(), slices.Concat(params, bound)))
	}
	switch {
	case parts == nil && l.inner != nil:
		return l.outerStep(e, s, name, params, bound)
	case parts == nil && params == nil:
		return l.step(e, s, name, bound)
	case parts == nil:
		return l.step(e, s, name, params)
	case e.Op == ir.Let:
		return l.entering(s, func(s scope) *node { return l.relation(parts[0], s.withDefinitions(e.Defs), name, params, bound) })
	case e.Op == ir.Exists:
		govern := l.governing(e, s)
		return govern(l.binder(e, s, func(inner scope) *node {
			identifiers := inner.env.since(s.env)
			defer l.probes.quantify(identifiers)()
			return l.relation(parts[0], inner, name, params, slices.Concat(bound, identifiers))
		}))
	case e.Op == ir.Call:
		return l.entering(s, func(s scope) *node {
			outer := s.enter(e)
			inner := outer.withArguments(e.Def, l.arguments(e, s))
			return l.relation(parts[0], inner, name, inner.env.since(outer.env), nil)
		})
	}
	govern := l.governing(e, s)
	if e.Op == ir.And && l.finder != nil {
		return govern(l.throughWrapper(e, parts[0], s, func() *node { return l.relation(parts[0], s, name, params, bound) }))
	}
	return govern(l.junction(s, node{op: e.Op, args: transform(e.Args, func(a *ir.Expr) *node {
		if e.Op == ir.And && a != parts[0] {
			return l.conjunct(a, s)
		}
		return l.relation(a, s, name, params, bound)
	})}))
}

func (l *lowerer) step(e *ir.Expr, s scope, name naming, args []*environment) *node {
	lower := l.conjunct
	if l.finder != nil {
		lower = l.through
	}
	body := lower(e, s)
	if body.is(value.False) {
		return body
	}
	n := node{op: opStep, index: l.program.actionIndex[name.Name], args: []*node{body}}
	n.banks = 1 << 1 // A step is an action even if it has no primes.
	if l.probes != nil {
		l.probes.steps = append(l.probes.steps, site{n.index, args})
	}
	if !l.optimize {
		n.stepArgs, n.subaction = args, name.subaction
		for _, entry := range slices.Concat(args, name.subaction.params) {
			l.argumentNode(entry.arg, s.viewpoint)
		}
	}
	return l.create(s, n)
}
