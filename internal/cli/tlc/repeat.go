package tlc

// This file repeats the evaluations around an error, on which TLC's exit code depends.

import (
	"errors"
	"slices"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// states returns the states of a trace, or nil if the trace cannot be evaluated again.
func (r *run) states(f *traces.File) []transition.State {
	replayed, err := traces.ReplaySystem(r.system, f)
	if err != nil {
		return nil
	}
	states := []transition.State{replayed.Path.Start}
	for _, t := range replayed.Path.Steps {
		states = append(states, t.After)
	}
	return states
}

// quietStepper returns a Stepper whose evaluations print nothing and have no effects.
func (r *run) quietStepper() (*transition.System, *transition.Stepper) {
	sys := r.system.Labelled()
	return sys, sys.NewStepper(transition.ReductionFor(r.spec.Symmetry == specfile.On))
}

// inInitialState reports whether an error arose before the search expanded a state.
func (r *run) inInitialState(e *registry.EvaluationError) bool {
	switch {
	case e.Trace == nil || len(e.Trace.Steps) > 0:
		return e.Trace == nil
	case e.Property != "":
		return e.Part != transition.ActionPart
	}
	_, g := r.quietStepper()
	return g.Initial(func(st *transition.Step) {
		if st.Within() && !r.simulate {
			g.Identity(st.State)
		}
	}) != nil
}

// codeAfterInvariantError returns the exit code for an invariant that cannot be evaluated in
// the last state of a trace. TLC checks the successors of the previous state again, except the
// state that it has just stored. If that fails too, the second error decides the code.
func (r *run) codeAfterInvariantError(f *traces.File) int {
	states := r.states(f)
	if len(states) < 2 {
		return int(judge.InvariantFault)
	}
	before, last := states[len(states)-2].Ptr(), states[len(states)-1].Ptr()
	sys, g := r.quietStepper()
	var stored []uint64
	err := g.Guard(func() { stored = slices.Clone(g.Identity(last)) })
	if err == nil {
		err = g.Successors(before, func(st *transition.Step) {
			seen := st.Within() && slices.Equal(g.Identity(st.State), stored)
			for i := range sys.Properties {
				violated := false
				if p := &sys.Properties[i]; p.Kind == model.Always && p.State != nil && !seen && sys.PartKind(p) != transition.InitialPart {
					violated, _ = g.DecidedIn(p, st.State)
				} else if p.Kind == model.Always && p.Step != nil {
					violated, _ = g.DecidedBy(p, before, st.Action, st.State)
				}
				if violated {
					g.Abandon()
				}
			}
		})
	}
	e, inModule := errors.AsType[*tla.Error](err)
	details, located := errors.AsType[*transition.SourceError](err)
	switch {
	case !inModule || !located || details.Cause == transition.IncompleteState:
		return int(judge.InvariantFault)
	case e.Kind == tla.AssertionFailed:
		return int(judge.Assertion)
	case details.Cause == transition.StandardOperator:
		return exitOther
	}
	return int(judge.Fault)
}
