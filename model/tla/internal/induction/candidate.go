package induction

// This file builds a state that can be each state of the inductive invariant.

import (
	"slices"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/source"
)

// candidate runs the inductive invariant like an initial predicate. The outcome can be each
// state within the bounds that satisfies the invariant, and maybe others. The conjuncts that
// assign variables may come in any order, so it repeats the run while that assigns more.
//
// A variable that the invariant does not assign is free. It gets a placeholder, which stands
// for every value as long as no formula reads the variable.
func (e *encoder) candidate(invariant *ir.Expr) outcome {
	e.mode = generating
	o := outcome{yes, e.emptyState()}
	for range len(e.spec.Variables) {
		outcomes := e.then(only(o.when, o.state), func(assigned *state) []outcome { return e.act(invariant, nil, assigned) })
		if outcomes == nil {
			return outcome{no, o.state}
		}
		if outcomes[0].state == o.state {
			break
		}
		o = outcomes[0]
	}
	o.state = &state{slices.Clone(o.variables)}
	for _, v := range e.spec.Declared {
		if o.variables[v.Index].when == no && e.doubt == no {
			e.free[v], o.variables[v.Index] = true, option{yes, e.constant(e.heap.String("any value"))}
		}
	}
	return o
}

// refuseFree stops the job if a variable is free. The evaluator cannot decide a state then,
// because it might read the placeholder.
func (e *encoder) refuseFree() {
	for _, v := range e.spec.Declared {
		switch {
		case !e.free[v]:
		case len(e.classes) > 0:
			panic(stop{errAsymmetric})
		default:
			panic(stop{unrestricted(v)})
		}
	}
}

func unrestricted(v *ir.Variable) error {
	return source.Errorf(source.Unsupported, v.Span, "the inductive invariant does not give the possible values of the variable %s", v.Name).
		WithRemedy(`add a conjunct of the form %s \in S or %[1]s \subseteq S, as in a type invariant`, v.Name)
}

// generate is act for a part of the inductive invariant. It may ignore any part that assigns
// nothing, because the hypothesis of each obligation has the whole invariant.
func (e *encoder) generate(x *ir.Expr, s *scope, assigned *state) (outcomes []outcome) {
	if assigned.isComplete() {
		return only(yes, assigned)
	}
	// The frame is new, so readsUnassigned is false.
	doubt := e.capture(func() { outcomes = e.takeApart(x, s, assigned) })
	early := e.readsUnassigned
	e.readsUnassigned = false
	switch {
	case early:
		return only(yes, assigned)
	case len(outcomes) == 1 && outcomes[0].state == assigned:
		return only(e.or(outcomes[0].when, doubt), assigned)
	}
	e.doubt = e.or(e.doubt, doubt)
	return outcomes
}
