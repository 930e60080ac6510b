package induction

// This file splits the next-state relation into the instances of its actions. Each instance
// has its own obligations, in which a lemma that the instance does not affect costs nothing.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// maxInstances limits the instances into which the quantifiers around one action are split.
const maxInstances = 256

// An instance is an action with constants for some of its arguments.
type instance struct {
	action int // the index in eval.Program.Actions
	outcome
	doubt bit
}

// A prefix is what lies around a part of the next-state relation.
type prefix struct {
	outcome
	doubt     bit
	after     []func(*state) []outcome // the conjuncts that follow the part
	arguments []*term                  // the constants that the quantifiers have bound
	instances int                      // the product of the numbers of their choices
	cuts      []cut                    // the choices from infinite sets so far
}

// advance runs f under the condition of p, and adds its doubt to p.
func (e *encoder) advance(p *prefix, f func()) {
	e.cuts = slices.Clip(p.cuts)
	p.doubt = e.or(p.doubt, e.capture(func() { e.under(p.when, func() { e.seeing(p.state, f) }) }))
	p.cuts = e.cuts
}

// conjoin continues p with a conjunct.
func (e *encoder) conjoin(p *prefix, conjunct func(*state) []outcome) {
	var outcomes []outcome
	e.advance(p, func() { outcomes = e.restrict(p.when, conjunct(p.state)) })
	p.when = no
	if outcomes != nil {
		p.outcome = outcomes[0]
	}
}

// complete ends a run of an action or initial predicate, which must assign every variable.
func (e *encoder) complete(p *prefix) {
	e.advance(p, func() {
		for _, x := range p.variables {
			e.raise(x.when.not())
		}
	})
	p.state = assumeAssigned(p.state)
}

func assumeAssigned(s *state) *state {
	s = &state{slices.Clone(s.variables)}
	for i := range s.variables {
		s.variables[i].when = yes
	}
	return s
}

// split visits the instances of a part of the next-state relation.
func (e *encoder) split(part eval.Part, s *scope, p prefix, visit func(instance)) {
	x := part.Expr
	parts, action := e.program.Split(part)
	conjunct := func(x *ir.Expr) func(*state) []outcome {
		return func(assigned *state) []outcome { return e.act(x, s, assigned) }
	}
	outer := e.enter(x)
	defer func() { e.at = outer }()
	switch {
	case parts == nil:
		for _, next := range slices.Insert(slices.Clone(p.after), 0, conjunct(x)) {
			e.conjoin(&p, next)
		}
		e.complete(&p)
		visit(instance{action, p.outcome, p.doubt})
	case x.Op == ir.Or:
		for _, disjunct := range parts {
			e.split(disjunct, s, p, visit)
		}
	case x.Op == ir.And:
		defer e.requiring(x, s)()
		i := slices.Index(x.Args, parts[0].Expr)
		for _, guard := range x.Args[:i] {
			e.conjoin(&p, conjunct(guard))
		}
		for _, guard := range slices.Backward(x.Args[i+1:]) {
			p.after = slices.Insert(slices.Clone(p.after), 0, conjunct(guard))
		}
		e.split(parts[0], s, p, visit)
	case x.Op == ir.Exists:
		sets := slices.Repeat([]*term{e.void}, len(x.Bounds))
		e.advance(&p, func() { sets = e.choiceSets(x, s) })
		e.splitBounds(x.Bounds, sets, s, p, func(s *scope, p prefix) { e.split(parts[0], s, p, visit) })
	default:
		_, s = e.unfold(x, s)
		e.split(parts[0], s, p, visit)
	}
}

// splitBounds binds each identifier of \E to each of a few constants, or else picks an element.
func (e *encoder) splitBounds(bounds []ir.Bound, sets []*term, s *scope, p prefix, visit func(*scope, prefix)) {
	if len(bounds) == 0 {
		visit(s, p)
		return
	}
	set, options := sets[0], []option{{no, e.void}}
	distinct := e.representatives(p.arguments, set.elements)
	isSplit := set.isConstant() && len(distinct) > 0 && p.instances*len(distinct) <= maxInstances
	if isSplit {
		options, p.instances = distinct, p.instances*len(distinct)
	} else {
		e.advance(&p, func() {
			if picked := e.witnesses(bounds[0], set, 0); len(picked) > 0 {
				options = picked
			}
		})
	}
	for _, o := range options {
		inner, innerScope := p, s
		if isSplit {
			inner.arguments = append(slices.Clip(p.arguments), o.term)
		}
		inner.when = e.and(p.when, o.when)
		doubt := e.capture(func() { innerScope = e.bind(bounds[:1], s, []*term{o.term}) })
		inner.doubt = e.or(inner.doubt, e.and(inner.when, doubt))
		e.splitBounds(bounds[1:], sets[1:], innerScope, inner, visit)
	}
}

// onlyAction returns a part of the next-state relation without the steps of the other
// actions, or nil if the part does not contain the action.
func onlyAction(program *eval.Program, part eval.Part, action int) *ir.Expr {
	parts, index := program.Split(part)
	if parts == nil && index == action {
		return part.Expr
	}
	var kept []*ir.Expr
	for _, inner := range parts {
		if x := onlyAction(program, inner, action); x != nil {
			kept = append(kept, x)
		}
	}
	x := *part.Expr
	switch {
	case kept == nil:
		return nil
	case x.Op == ir.And:
		x.Args = slices.Clone(x.Args)
		x.Args[slices.Index(x.Args, parts[0].Expr)] = kept[0]
	case x.Op == ir.Call:
		def := *x.Def
		def.Body, x.Def = kept[0], &def
		if def.Local {
			return &ir.Expr{Op: ir.Let, Level: x.Level, Span: x.Span, Instance: x.Instance, Defs: []*ir.Def{&def}, Args: []*ir.Expr{&x}}
		}
	default:
		x.Args = kept
	}
	return &x
}
