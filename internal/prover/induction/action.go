package induction

// This file runs an action or an initial predicate in TLC's order.

import (
	"slices"

	"mc/internal/tla/ir"
)

// maxUnrolled is the size up to which an action repeats the body of \E instead of picking an element.
const maxUnrolled = 5

// A state has a term for each variable, with the condition that the variable has been assigned.
// It never changes.
type state struct{ variables []option }

func (e *encoder) emptyState() *state {
	return &state{slices.Repeat([]option{{no, e.void}}, len(e.spec.Variables))}
}

func (s *state) isComplete() bool {
	return !slices.ContainsFunc(s.variables, func(x option) bool { return x.when != yes })
}

// A mode is the purpose for which a formula assigns variables.
type mode uint8

const (
	stepping     mode = iota // an action assigns the primed variables
	initializing             // a state predicate assigns the variables
	generating               // like initializing, but the result may also have states that violate the predicate
	enumerating              // like stepping, but without inputs; this is the mode within ENABLED
)

// An outcome is a way to satisfy a formula, with the assignments so far. Its condition may
// depend on new inputs, so it must not be negated. Unless the mode is enumerating, those
// inputs select among the ways, and a formula has at most one outcome.
type outcome struct {
	when bit
	*state
}

func only(when bit, s *state) []outcome {
	if when == no {
		return nil
	}
	return []outcome{{when, s}}
}

// then continues each outcome with a further conjunct.
func (e *encoder) then(outcomes []outcome, conjunct func(*state) []outcome) (all []outcome) {
	for _, o := range outcomes {
		e.under(o.when, func() { all = append(all, e.restrict(o.when, conjunct(o.state))...) })
	}
	return all
}

func (e *encoder) restrict(when bit, outcomes []outcome) (kept []outcome) {
	for _, o := range outcomes {
		kept = append(kept, only(e.and(when, o.when), o.state)...)
	}
	return kept
}

// join combines alternative outcomes. If conditions is not nil, it has a bit for each
// outcome that the outcome implies, and at most one of those bits is true.
func (e *encoder) join(outcomes []outcome, conditions []bit) []outcome {
	var distinct []outcome
	var selectors []bit
	for k, o := range outcomes {
		i := slices.IndexFunc(distinct, func(d outcome) bool { return d.state == o.state })
		if i < 0 {
			i, distinct, selectors = len(distinct), append(distinct, outcome{no, o.state}), append(selectors, no)
		}
		distinct[i].when = e.or(distinct[i].when, o.when)
		if conditions != nil {
			selectors[i] = e.or(selectors[i], conditions[k])
		}
	}
	if len(distinct) < 2 || e.mode == enumerating {
		return distinct
	}
	if conditions == nil {
		selectors = e.selectors(len(distinct))
	}
	joined := outcome{no, e.emptyState()}
	for i, o := range distinct {
		joined.when = e.or(joined.when, e.and(selectors[i], o.when))
	}
	for v := range joined.variables {
		values, assigned := make([]option, len(distinct)), yes
		for i, o := range distinct {
			values[i], assigned = option{selectors[i], o.variables[v].term}, e.and(assigned, e.implies(selectors[i], o.variables[v].when))
		}
		if merged := e.merge(values); merged != e.void {
			joined.variables[v] = option{assigned, merged}
		}
	}
	return []outcome{joined}
}

// seeing runs f in the frame of a formula that has made the assignments of a state.
func (e *encoder) seeing(assigned *state, f func()) {
	if e.mode == initializing || e.mode == generating {
		e.within(assigned, nil, f)
		return
	}
	used := e.within(e.current, assigned, f)
	e.readsCurrent = e.readsCurrent || used.readsCurrent
}

// act returns the outcomes of x after the assignments of a state.
func (e *encoder) act(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	outer := e.enter(x)
	e.seeing(assigned, func() {
		switch {
		case e.mode == generating:
			outcomes = e.generate(x, s, assigned)
		case e.mode != enumerating && assigned.isComplete(): // TLC evaluates the rest as a predicate.
			outcomes = only(e.test(x, s), assigned)
		default:
			outcomes = e.takeApart(x, s, assigned)
		}
	})
	e.at = outer
	return outcomes
}

func (e *encoder) takeApart(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	if inner, innerScope := e.unfold(x, s); inner != nil {
		if x.Op != ir.Call || !x.Def.Recursive {
			return e.act(inner, innerScope, assigned)
		}
		e.recurse(func() { outcomes = e.act(inner, innerScope, assigned) })
		return outcomes
	}
	switch x.Op {
	case ir.And:
		defer e.requiring(x, s)()
		outcomes = only(yes, assigned)
		for _, conjunct := range x.Args {
			outcomes = e.then(outcomes, func(assigned *state) []outcome { return e.act(conjunct, s, assigned) })
		}
		return outcomes
	case ir.Or:
		for _, disjunct := range x.Args {
			outcomes = append(outcomes, e.act(disjunct, s, assigned)...)
		}
		return e.join(outcomes, nil)
	case ir.Implies:
		return e.onlyIf(e.test(x.Args[0], s), assigned, func() []outcome { return e.act(x.Args[1], s, assigned) })
	case ir.If, ir.Case:
		var conditions []bit
		e.eachArm(x, s, func(when bit, arm *ir.Expr) {
			for _, o := range e.restrict(when, e.act(arm, s, assigned)) {
				outcomes, conditions = append(outcomes, o), append(conditions, when)
			}
		})
		return e.join(outcomes, conditions)
	case ir.Exists:
		return e.exists(x, s, assigned)
	case ir.Forall:
		return e.forall(x, s, assigned)
	case ir.Eq, ir.In, ir.SubsetEq:
		if e.skips != nil && e.mode != enumerating && x.Op != ir.Eq && e.skips(x.Args[1]) {
			return only(yes, assigned)
		}
		if v := s.Target(x.Args[0], e.mode == initializing || e.mode == generating); v != nil {
			if right, _ := e.resolved(x.Args[1], s); x.Op == ir.Eq && e.mode == stepping && right.Op == ir.Var && right.Var == v {
				return e.keep(x.Args[1], s, assigned)
			}
			return e.assign(v, assigned, func() bit { return e.test(x, s) }, func() []option { return e.assignable(v, x, s) })
		}
	case ir.Unchanged:
		return e.keep(x.Args[0], s, assigned)
	case ir.BoxAction:
		return e.join(append(e.act(x.Args[0], s, assigned), e.keep(x.Args[1], s, assigned)...), nil)
	case ir.AngleAction:
		return e.then(e.act(x.Args[0], s, assigned), func(assigned *state) (changed []outcome) {
			e.seeing(assigned, func() { changed = only(e.unchanged(x.Args[1], s).not(), assigned) })
			return changed
		})
	}
	return only(e.test(x, s), assigned)
}

// onlyIf returns the outcomes of an implication.
func (e *encoder) onlyIf(condition bit, assigned *state, consequence func() []outcome) []outcome {
	outcomes := e.then(only(condition, assigned), func(*state) []outcome { return consequence() })
	conditions := append(slices.Repeat([]bit{condition}, len(outcomes)), condition.not())
	return e.join(append(outcomes, only(condition.not(), assigned)...), conditions)
}

// assignable returns the values that x' = e, x' \in S or x' \subseteq S allows.
func (e *encoder) assignable(v *ir.Variable, x *ir.Expr, s *scope) []option {
	var right *term
	if x.Op == ir.Eq {
		right = e.settle(e.eval(x.Args[1], s))
	} else {
		right = e.allowedBy(x, s)
	}
	switch {
	case e.mode == generating && e.readsUnassigned:
		e.dependent[v] = true
		return nil
	case x.Op == ir.Eq:
		return []option{{yes, right}}
	case e.mode == enumerating:
		return e.list(right, false)
	case e.mode == generating && needsCut(right) && !e.permits(v, x, s):
		return nil
	}
	return []option{e.pickAt(cut{site: x.Args[1], op: x.Op, name: v.Name}, right, v)}
}

// allowedBy returns the set of the values of v that satisfy v \in S or v \subseteq S.
func (e *encoder) allowedBy(x *ir.Expr, s *scope) *term {
	set := e.eval(x.Args[1], s)
	if x.Op == ir.SubsetEq {
		return e.setOf(rule{form: subsets, base: set})
	}
	return set
}

// assign gives a variable each of the values. Where the variable has a value, it applies the test instead.
func (e *encoder) assign(v *ir.Variable, assigned *state, test func() bit, values func() []option) (outcomes []outcome) {
	old := assigned.variables[v.Index]
	passed := old.when
	if old.when == yes || e.mode != generating { // The test would read a variable that may have no value.
		passed = e.both(old.when, test)
	}
	if old.when == yes {
		return only(passed, assigned)
	}
	var options []option
	e.under(old.when.not(), func() { options = values() })
	if len(options) == 0 {
		options = []option{{no, e.void}}
	}
	for _, x := range options {
		next := &state{slices.Clone(assigned.variables)}
		next.variables[v.Index] = option{yes, e.either(old.when, old.term, x.term)}
		outcomes = append(outcomes, only(e.or(passed, e.and(old.when.not(), x.when)), next)...)
	}
	return outcomes
}

// keep returns the outcomes of UNCHANGED x.
func (e *encoder) keep(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	test := func() bit { return e.unchanged(x, s) }
	e.seeing(assigned, func() {
		switch inner, innerScope := e.resolved(x, s); inner.Op {
		case ir.Tuple:
			outcomes = only(yes, assigned)
			for _, component := range inner.Args {
				outcomes = e.then(outcomes, func(assigned *state) []outcome { return e.keep(component, innerScope, assigned) })
			}
		case ir.Var:
			outcomes = e.assign(inner.Var, assigned, test, func() []option { return []option{{yes, e.unread(inner.Var)}} })
		default:
			outcomes = only(test(), assigned)
		}
	})
	return outcomes
}

// witnesses returns terms that together can be each element of the set of a bound of \E.
func (e *encoder) witnesses(b ir.Bound, set *term, unrolled int) []option {
	if e.mode == enumerating || set.rule == nil && len(set.elements) <= unrolled {
		return e.list(set, false)
	}
	chosen := e.pickAt(cut{site: b.Set, op: ir.Exists, name: b.Params[0].Name}, set, nil)
	if set.rule != nil { // The evaluator sorts the elements, so any two must be comparable.
		other := e.pick(set)
		e.under(e.and(chosen.when, other.when), func() { e.equal(chosen.term, other.term) })
	}
	return []option{chosen}
}

func (e *encoder) exists(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	unrolled := maxUnrolled
	if x.Level < ir.ActionLevel && e.mode == stepping {
		unrolled = maxListed
	}
	var lists [][]option
	for i, set := range e.choiceSets(x, s) {
		lists = append(lists, e.witnesses(x.Bounds[i], set, unrolled))
	}
	e.eachCombination(lists, func(when bit, values []*term) {
		outcomes = append(outcomes, e.then(only(when, assigned), func(*state) []outcome {
			return e.act(x.Args[0], e.bind(x.Bounds, s, values), assigned)
		})...)
	})
	return e.join(outcomes, nil)
}

// forall runs the instances of \A one after another. Their order in TLC depends on the
// assignments so far, so the errors of all instances count.
func (e *encoder) forall(x *ir.Expr, s *scope, assigned *state) []outcome {
	lists, ordered := e.boundElements(x, s)
	for i, elements := range lists {
		ordered = ordered && !slices.ContainsFunc(elements, func(o option) bool { return o.when != yes })
		if lists[i] = slices.Clone(elements); len(elements) > 0 {
			slices.Reverse(lists[i][1:]) // TLC takes the first, and then the others from last to second.
		}
	}
	outcomes := []outcome{{yes, assigned}}
	e.eachCombination(lists, func(when bit, values []*term) {
		var all []outcome
		for _, before := range outcomes {
			after := e.onlyIf(when, before.state, func() []outcome { return e.act(x.Args[0], e.bind(x.Bounds, s, values), before.state) })
			for _, o := range after {
				if o.state != before.state && !ordered && e.mode != generating {
					e.raiseFor(when, `an assignment within \A over this set`)
				}
				all = append(all, outcome{e.and(before.when, o.when), o.state})
			}
			if after == nil {
				all = append(all, outcome{no, before.state})
			}
		}
		outcomes = all
	})
	return e.restrict(yes, outcomes)
}

// enabled returns ENABLED x.
func (e *encoder) enabled(x *ir.Expr, s *scope) (found bit) {
	if e.hasAbstractVariable(x, s) {
		e.unsupported("ENABLED with a variable that an instance replaces by an expression")
		return no
	}
	outer, unassigned := e.mode, e.readsUnassigned
	e.mode = enumerating
	for _, o := range e.act(x, s, e.emptyState()) {
		found = e.or(found, o.when)
	}
	e.mode, e.readsUnassigned = outer, unassigned || e.current == nil || !e.current.isComplete()
	return found
}

// hasAbstractVariable reports whether an action may use a variable of an instance that ENABLED
// does not replace by its expression.
func (e *encoder) hasAbstractVariable(x *ir.Expr, s *scope) (found bool) {
	ir.Walk(x, func(x *ir.Expr) bool {
		found = found || x.Op == ir.Substituted
		return !found
	})
	// An argument may bring in such a variable.
	for ; s != nil && !found; s = s.Outer {
		found = s.Expr != nil && s.Def == nil && e.hasAbstractVariable(s.Expr, s.Home)
	}
	return found
}
