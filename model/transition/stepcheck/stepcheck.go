// Package stepcheck finds the steps of a TLA+ trace that another specification does not allow.
//
// The test starts from each recorded state, and asks whether the other specification's next-state
// relation can reach the next recorded state. It therefore does not depend on the names of actions,
// and one difference does not hide a later one. It ignores the variables and record fields that
// the other specification lacks. No verdict depends on this package.
package stepcheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/internal/base/tlatext"
	"mc/model/transition"
)

// Trace is a recorded counterexample.
type Trace struct {
	// States returns the variables after step i in TLA+ syntax. The initial state is 0.
	States func(i int) (map[string]string, error)
	Steps  []Action // including the one that closes a cycle

	Property  string
	Loop      int  // the state at which the cycle starts, or -1
	Closes    bool // the last step closes the cycle
	OwnsStart bool // the first state need not be an initial state
}

// Action is an instance of an action.
type Action struct {
	Rule string
	Args []string
	Text string // "Fetch(b1, 2)"
}

// Result says how another specification treats a trace.
type Result struct {
	// Untested is a clause that says why the test has no result. If it is set, only Release has a value.
	Untested string
	Release  string // of the original of a copy, unless that is the current one

	Disallowed []Difference // in the order of the trace
	Ignored    []string     // the variables and record fields that the other specification lacks

	// Equivalent has, by step, the action of the other specification that takes the step under another label.
	Equivalent map[int]Action

	// Violates means that the recorded states also violate the other specification's form of the property,
	// under its own fairness. Redefined has the changed definitions that the property or the fairness uses.
	Violates  bool
	Redefined []transition.ChangedDefinition

	// Lacking has steps from the end of the trace that only the other specification allows.
	// It is set only if such steps can matter, which is after a deadlock and in a cycle.
	Lacking []Difference
}

// Difference is a step that one specification allows and the other does not.
type Difference struct {
	Step   int    // 0 for the initial state; in Result.Lacking, the state that the step leaves
	Action string // in the specification that allows the step

	// At most one of Guard, Values and Disabled says why the other specification does not allow it.
	Guard    *transition.Disabled // without this false guard, it would
	Values   []tlatext.Change     // from the state after the step to the nearest outcome of the same action
	Disabled string               // a clause on why the action has no step
	IsAbsent bool                 // the specification has no such action

	Changed []transition.ChangedDefinition // that the action uses; nil if the recording specification is unavailable
}

// Has reports whether the other specification does not allow a step. The receiver may be nil.
func (r *Result) Has(step int) bool {
	return r != nil && slices.ContainsFunc(r.Disallowed, func(d Difference) bool { return d.Step == step })
}

// IsOneStepApart reports whether a single step is all that separates the trace from a counterexample of the other specification.
// If the test has ignored a part of the state, the step may only pass on a wrong value that an earlier step has stored there.
func (r *Result) IsOneStepApart() bool {
	return len(r.Disallowed) == 1 && r.Violates && r.Redefined == nil && r.Ignored == nil
}

// OnOriginal tests a trace of own on the built-in module of which own is an edited copy.
// It returns nil for any other specification.
func OnOriginal(t Trace, own *transition.System) *Result {
	original := own.Source.Versions.Original()
	switch {
	case original == nil:
		return nil
	case original.Err != nil:
		return &Result{Untested: original.Err.Error(), Release: original.Release}
	}
	original.System.Budget = own.Budget
	r := On(t, own, original.System)
	r.Release = original.Release
	return r
}

// On tests a trace on another specification. The one that recorded the trace is own, which may be nil.
func On(t Trace, own, other *transition.System) *Result {
	if other.Effects != nil || other.Source.Draws {
		return &Result{Untested: "its steps depend on the search or on random choices"}
	}
	x := &tester{trace: t, other: newSide(other), result: &Result{Equivalent: map[int]Action{}}}
	if own != nil {
		x.own = newSide(own)
	}
	if err := x.other.guarded(x.testSteps); err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		return &Result{Untested: cause}
	}
	if t.Property == "" {
		return x.result
	}
	// The remaining facts are optional, and an error only leaves them out.
	_ = x.other.guarded(x.testProperty)
	if x.own != nil && !x.result.Violates && own.Effects == nil && !own.Source.Draws {
		_ = x.own.guarded(func() error { return x.other.guarded(x.findLacking) })
	}
	return x.result
}

// tester holds the state of one test.
type tester struct {
	trace      Trace
	own, other *side              // own may be nil
	states     []transition.State // the recorded states, as other has them
	result     *Result
}

func (x *tester) testSteps() error {
	for i := range len(x.trace.Steps) + 1 {
		values, err := x.trace.States(i)
		if err != nil {
			return err
		}
		s, ignored, err := x.other.Source.Versions.Import(values)
		if err != nil {
			return err
		}
		x.states = append(x.states, s)
		x.result.Ignored = slices.Compact(slices.Sorted(slices.Values(append(x.result.Ignored, ignored...))))
		if err := x.testStep(i); err != nil {
			return err
		}
	}
	return nil
}

// testStep tests the step to state i.
func (x *tester) testStep(i int) error {
	var d *Difference
	var part transition.Part
	var err error
	if i == 0 && !x.trace.OwnsStart {
		d, err = x.other.refuseStart(x.states[0])
	} else if i > 0 {
		recorded := x.trace.Steps[i-1]
		var taken Action
		if taken, d, err = x.other.refuseStep(x.states[i-1], x.states[i], recorded); taken.Text != "" && taken.Text != recorded.Text {
			x.result.Equivalent[i] = taken
		}
		part.Action = recorded.Rule
	}
	switch {
	case errors.As(err, new(missingField)):
		return err
	case err != nil && i == 0:
		return fmt.Errorf("its initial predicate ends in an error at %w", err)
	case err != nil:
		return fmt.Errorf("step %d ends in an error at %w", i, err)
	case d != nil:
		d.Step, d.Changed = i, x.changes(part)
		x.result.Disallowed = append(x.result.Disallowed, *d)
	}
	return nil
}

func (x *tester) changes(part transition.Part) []transition.ChangedDefinition {
	if x.own == nil {
		return nil
	}
	return x.own.Source.Versions.Changes(x.other.Source.Versions, part)
}

// side evaluates one specification.
type side struct {
	*transition.System
	rules *transition.Stepper
}

func newSide(sys *transition.System) *side {
	sys = sys.ForWorker().Labelled()
	return &side{sys, sys.NewStepper(transition.Exact)}
}

// guarded calls test within the budget of an explanation, and returns any error of the specification.
func (s *side) guarded(test func() error) (err error) {
	var panicked error
	if stopped := s.Optionally(func() { panicked = s.NewStepper(transition.Exact).Guard(func() { err = test() }) }); stopped != nil {
		return errors.New(budget.Omission(stopped))
	}
	return errors.Join(panicked, err)
}
