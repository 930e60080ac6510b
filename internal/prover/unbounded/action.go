package unbounded

// This file runs an action or an initial predicate in TLC's order.

import (
	"slices"

	"mc/internal/tla/ir"
)

// maxOutcomes limits the ways through one instance of an action.
const maxOutcomes = 1024

// An outcome is a way to satisfy a formula, with the assignments so far.
// Its condition may depend on new unknowns, so it must not be negated.
type outcome struct {
	when *term
	*state
}

func (s *state) isComplete() bool { return !slices.Contains(s.variables, nil) }

func (s *state) with(v *ir.Variable, x *value) *state {
	s = &state{slices.Clone(s.variables)}
	s.variables[v.Index] = x
	return s
}

// An actor runs formulas that assign variables.
type actor struct {
	*translator
	before *state // nil for an initial predicate
}

// seeing returns the environment of a formula that has made the assignments of a state.
func (a actor) seeing(s *scope, assigned *state) environment {
	if a.before == nil {
		return inState(assigned).in(s)
	}
	return environment{s, frame{a.before, assigned}}
}

// then continues each outcome with a further conjunct.
func (a actor) then(outcomes []outcome, conjunct func(*state) []outcome) (all []outcome) {
	for _, o := range outcomes {
		a.under(o.when, func() {
			for _, next := range conjunct(o.state) {
				all = a.join(all, outcome{a.And(o.when, next.when), next.state})
			}
		})
	}
	return all
}

// join adds alternatives to a list. Outcomes with the same assignments become one.
func (a actor) join(all []outcome, others ...outcome) []outcome {
	for _, o := range others {
		if i := slices.IndexFunc(all, func(old outcome) bool { return old.state == o.state }); i >= 0 {
			all[i].when = a.Or(all[i].when, o.when)
		} else if o.when != a.False {
			all = append(all, o)
		}
	}
	if len(all) > maxOutcomes {
		a.refuse("an action with more than %d combinations of branches", maxOutcomes)
	}
	return all
}

// conjunct returns a function that runs x after the assignments of a state.
func (a actor) conjunct(x *ir.Expr, s *scope) func(*state) []outcome {
	return func(assigned *state) []outcome {
		outer := a.enter(x)
		outcomes := a.takeApart(x, s, assigned)
		a.leave(outer)
		return outcomes
	}
}

func (a actor) takeApart(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	e := a.seeing(s, assigned)
	if assigned.isComplete() { // TLC evaluates the rest as a predicate.
		return []outcome{{a.test(x, e), assigned}}
	}
	if inner, e := e.unfold(x); inner != nil {
		return a.conjunct(inner, e.scope)(assigned)
	}
	switch x.Op {
	case ir.And:
		outcomes = []outcome{{a.True, assigned}}
		for _, operand := range x.Args {
			outcomes = a.then(outcomes, a.conjunct(operand, s))
		}
		return outcomes
	case ir.Or:
		for _, operand := range x.Args {
			outcomes = a.join(outcomes, a.conjunct(operand, s)(assigned)...)
		}
		return outcomes
	case ir.Implies:
		condition := a.test(x.Args[0], e)
		return a.join(a.then([]outcome{{condition, assigned}}, a.conjunct(x.Args[1], s)), outcome{a.Not(condition), assigned})
	case ir.If, ir.Case:
		return a.branches(x.Args, s, assigned)
	case ir.Exists:
		when := a.True
		for i, set := range a.boundSets(x, e) {
			chosen := a.witness(x.Bounds[i], set)
			if when = a.And(when, chosen.when); when == a.False {
				return nil
			}
			a.under(when, func() { e = a.bind(x.Bounds[i], e, chosen.value) })
		}
		return a.then([]outcome{{when, assigned}}, a.conjunct(x.Args[0], e.scope))
	case ir.Eq, ir.In, ir.SubsetEq:
		if v := s.Target(x.Args[0], a.before == nil); v != nil && assigned.variables[v.Index] == nil {
			if x.Op == ir.Eq && a.before != nil && s.Target(x.Args[1], true) == v {
				return a.keep(x.Args[1], s, assigned)
			}
			chosen := a.assignable(x, e, supply{name: a.Fresh(v.Name)})
			return []outcome{{chosen.when, assigned.with(v, chosen.value)}}
		}
	case ir.Unchanged:
		return a.keep(x.Args[0], s, assigned)
	case ir.BoxAction:
		return a.join(a.conjunct(x.Args[0], s)(assigned), a.keep(x.Args[1], s, assigned)...)
	case ir.AngleAction:
		return a.then(a.conjunct(x.Args[0], s)(assigned), func(assigned *state) []outcome {
			return []outcome{{a.Not(a.unchanged(x.Args[1], a.seeing(s, assigned))), assigned}}
		})
	}
	return []outcome{{a.guard(x, e), assigned}}
}

func (t *translator) witness(b ir.Bound, s *set) option {
	return t.pick(s, supply{name: t.Fresh(b.Params[0].Name)})
}

// branches returns the outcomes of the first arm of an IF or CASE whose guard is true.
func (a actor) branches(arms []*ir.Expr, s *scope, assigned *state) []outcome {
	switch len(arms) {
	case 0:
		a.raise(a.True)
		return nil
	case 1:
		return a.conjunct(arms[0], s)(assigned)
	}
	guard := a.test(arms[0], a.seeing(s, assigned))
	rest := func(*state) []outcome { return a.branches(arms[2:], s, assigned) }
	return a.join(a.then([]outcome{{guard, assigned}}, a.conjunct(arms[1], s)), a.then([]outcome{{a.Not(guard), assigned}}, rest)...)
}

// guard is like test for a part of an action that assigns nothing. TLC evaluates every disjunct there.
func (t *translator) guard(x *ir.Expr, e environment) (holds *term) {
	outer := t.enter(x)
	switch inner, innerEnvironment := e.unfold(x); {
	case inner != nil:
		holds = t.guard(inner, innerEnvironment)
	case x.Op == ir.Or:
		holds = t.False
		for _, operand := range x.Args {
			holds = t.Or(holds, t.guard(operand, e))
		}
	case x.Op == ir.If || x.Op == ir.Case:
		holds = t.asBool(t.arms(x.Args, e, func(arm *ir.Expr, e environment) *value { return t.scalar(t.guard(arm, e)) }))
	case slices.Contains([]ir.Op{ir.And, ir.Implies, ir.Forall, ir.Exists, ir.BoxAction, ir.AngleAction}, x.Op):
		holds = t.formula(x, e, t.guard)
	default:
		holds = t.test(x, e)
	}
	t.leave(outer)
	return holds
}

// assignable returns a value that can be each one that x = e, x \in S or x \subseteq S allows.
func (t *translator) assignable(x *ir.Expr, e environment, from supply) option {
	right := t.eval(x.Args[1], e)
	switch x.Op {
	case ir.In:
		return t.pick(t.asSet(right), from)
	case ir.SubsetEq:
		return t.pick(t.powerSet(t.asSet(right)), from)
	}
	return t.always(right)
}

// keep returns the outcomes of UNCHANGED x.
func (a actor) keep(x *ir.Expr, s *scope, assigned *state) []outcome {
	e := a.seeing(s, assigned)
	switch inner, innerEnvironment := e.resolve(x); {
	case inner.Op == ir.Tuple:
		outcomes := []outcome{{a.True, assigned}}
		for _, component := range inner.Args {
			outcomes = a.then(outcomes, func(assigned *state) []outcome { return a.keep(component, innerEnvironment.scope, assigned) })
		}
		return outcomes
	case inner.Op == ir.Var && a.before != nil && assigned.variables[inner.Var.Index] == nil:
		return []outcome{{a.True, assigned.with(inner.Var, a.before.variables[inner.Var.Index])}}
	}
	return []outcome{{a.unchanged(x, e), assigned}}
}
