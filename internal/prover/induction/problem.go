package induction

// This file builds the circuit of all obligations.

import (
	"slices"
	"strings"

	"mc/internal/tla/analysis"
	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A goal has a predicate for each conjunct of a claim in one state. A predicate has a meaning
// only if the earlier conjuncts of its claim hold.
type goal []predicate

// An obligation says that some claims hold in the state of an outcome.
type obligation struct {
	instance
	goals []goal
	// ready has a bit for each goal that tells whether an error in it counts. The error of a
	// lemma does not count after an earlier lemma is false, because it may rely on that one.
	ready []bit
	notes int // the number of notes that existed after the obligation was encoded
	cuts  []cut
}

// A problem is a circuit with its obligations. It does not change while they are solved in parallel.
type problem struct {
	*encoder
	generation  obligation // its outcome is the candidate state; it has no goals
	definedness obligation // the lemmas in the candidate state
	hypothesis  bit        // the candidate state satisfies the lemmas
	initiation  obligation
	initially   obligation // the invariants in an initial state that satisfies the lemmas
	implication obligation
	steps       []obligation
	stepCuts    map[int][]cut // by action
	inputs      []bit         // in the order in which an example is minimized
}

func (p *prover) encode(symmetric bool) *problem {
	e := newEncoder(p.ctx, p.spec, p.program)
	e.maxInt, e.maxLength = p.options.MaxInt, p.options.MaxLength
	if symmetric {
		inSteps := []*ir.Expr{p.invariant, p.spec.Next.Expr}
		if analysis.MayBeInfinite(p.invariant) { // See checkBounds.
			for _, c := range p.invariants {
				inSteps = append(inSteps, c.Expr)
			}
		}
		e.classes, e.symmetric = analysis.FindSymmetry(e.heap, p.spec.ModelValues, nil, inSteps...), map[value.Value]int{}
		for i, class := range e.classes {
			for _, v := range class {
				e.symmetric[v] = i
			}
		}
	}
	c := &problem{encoder: e, stepCuts: map[int][]cut{}}
	var before instance
	before.doubt = e.capture(func() { before.outcome = e.candidate(p.invariant) })
	c.generation = e.obligation(before, nil, false)
	c.inputs = slices.Concat(e.sizes, e.selections)
	e.sizes, e.selections = nil, nil

	before = instance{outcome: outcome{before.when, assumeAssigned(before.state)}}
	c.definedness = e.obligation(before, p.lemmas, true)
	c.hypothesis = e.satisfied(c.definedness)
	c.implication = e.obligation(before, p.invariants, false)

	e.mode, e.cuts = initializing, nil
	start := prefix{outcome: outcome{yes, e.emptyState()}}
	e.conjoin(&start, func(assigned *state) []outcome { return e.act(p.spec.Init.Expr, nil, assigned) })
	e.complete(&start)
	c.initiation = e.obligation(instance{outcome: start.outcome, doubt: start.doubt}, p.lemmas, true)
	c.initially = e.obligation(instance{outcome: outcome{e.satisfied(c.initiation), start.state}, doubt: start.doubt}, p.invariants, false)

	e.mode, e.current = stepping, before.state
	e.split(p.program.Relation(), nil, prefix{outcome: outcome{yes, e.emptyState()}, instances: 1}, func(i instance) {
		o := e.obligation(i, p.lemmas, true)
		c.steps, c.stepCuts[i.action] = append(c.steps, o), append(c.stepCuts[i.action], o.cuts...)
	})
	c.inputs = slices.Concat(c.inputs, e.sizes, e.selections)
	return c
}

// obligation encodes claims in the state of an instance. If they are ordered, they form one conjunction.
func (e *encoder) obligation(i instance, claims []claim, ordered bool) obligation {
	o, ready, outer := obligation{instance: i, cuts: e.cuts}, yes, e.path
	e.cuts = nil
	for _, c := range claims {
		var g goal
		e.path = i.when
		for _, conjunct := range c.conjuncts {
			p := predicate{holds: yes}
			if e.path != no {
				p.doubt = e.capture(func() { e.within(i.state, nil, func() { p.holds = e.test(conjunct, nil) }) })
			}
			g, e.path = append(g, p), e.and(e.path, p.holds)
		}
		o.goals, o.ready = append(o.goals, g), append(o.ready, ready)
		for k := 0; ordered && k < len(g); k++ {
			ready = e.and(ready, e.and(g[k].holds, g[k].doubt.not()))
		}
	}
	e.path, o.notes = outer, len(e.notes)
	return o
}

// satisfied returns the condition that the outcome of o exists and that its claims hold without a doubt.
func (e *encoder) satisfied(o obligation) bit {
	all := o.when
	for _, p := range slices.Concat(o.goals...) {
		all = e.and(all, e.and(p.holds, p.doubt.not()))
	}
	return all
}

// refuseEffects returns an error for an operator whose result does not follow from the state.
func refuseEffects(formulas []*ir.Expr) (err error) {
	for _, f := range formulas {
		ir.Walk(f, func(x *ir.Expr) bool {
			if op, ok := effect.Lookup(x.Text); ok && x.Op == ir.Builtin && op.Effects&^(effect.Read|effect.Environ) != 0 && err == nil {
				_, name, _ := strings.Cut(x.Text, "!")
				err = source.Errorf(source.Unsupported, x.Span, "a proof cannot use the operator %s, which depends on more than the state or has an effect", name).
					WithRemedy("replace the definition that uses it in the configuration")
			}
			return err == nil
		})
	}
	return err
}
