package traces

// This file finds the run that a test of an implementation follows.

import (
	"fmt"
	"slices"

	"mc/model"
	"mc/model/transition"
)

// RerunSystem takes the actions of f on sys, which may have a fix that the trace's own model lacks.
// If an action has several outcomes, it chooses the one nearest to the recorded state, so that a
// fault does the same damage. mc uses the result to test an implementation against a
// counterexample.
func RerunSystem(sys *transition.System, f *File) (*transition.Rerun, error) {
	m := newExecutor(sys)
	return execute(m, func() (*transition.Rerun, error) {
		r := &follower{m: m, f: f, staysNear: true}
		if m.Source == nil {
			r.outcome, r.mayInsert = m.Profile().Outcome, newSteps(sys, f)
		}
		if err := r.run(); err != nil {
			return nil, err
		}
		run := r.attempts[0].history()
		out := &transition.Rerun{Start: run[0].step.After, Differences: run[0].distance, Decided: r.decided}
		if f.Property.Name == model.DeadlockName {
			out.Decided = len(m.successors(run[len(run)-1].step.After.Ptr())) == 0
		}
		number := 1
		for _, a := range run[1:] {
			step, err := rerunStep(m, f, a, number)
			if err != nil {
				return nil, err
			}
			out.Steps = append(out.Steps, step)
			if !a.inserted {
				number++
			}
		}
		return out, nil
	})
}

// rerunStep describes an attempt that belongs to the step of f with the given number.
func rerunStep(m *executor, f *File, a *attempt, number int) (transition.RerunStep, error) {
	step := transition.RerunStep{Transition: a.step, Number: number, Inserted: a.inserted, Disabled: a.skipped}
	recorded, err := recordedAt(m, f, number)
	if err != nil {
		return step, err
	}
	step.Differences = recorded.distance(step.After)
	e := &f.Steps[number-1]
	if m.Source == nil {
		if s, fits := inCurrentLayout(m, &e.Frame); fits {
			step.Recorded = new(m.State(s))
		}
	}
	if !step.Disabled {
		return step, nil
	}
	rule := m.Rule(e.Rule)
	exists := rule >= 0
	if m.Source != nil {
		step.Reason, exists = whyDisabled(m, step.After.Ptr(), e)
		exists = exists && (rule < 0 || !m.Rules[rule].Absent)
	} else if exists {
		step.Bounded = isBounded(m, step.After, rule, e)
	}
	if !exists {
		return step, fmt.Errorf("step %d is %s, which %s does not have; use the trace's model, changed only by the fix", number, e.Action, m.Name)
	}
	return step, nil
}

// isBounded reports whether a bound of a Go model stops the step of e in s.
func isBounded(m *executor, s transition.State, rule int, e *Event) bool {
	m.rules.NoteStops(true)
	defer m.rules.NoteStops(false)
	m.successors(s.Ptr())
	return m.Rules[rule].Spent || slices.ContainsFunc(m.rules.Stops(), func(stop model.BlockedStep) bool {
		return int(stop.Action.Rule) == rule && (stop.Any || m.hasLabel(stop.Action, e))
	})
}

// newSteps accepts the actions of a Go model that no recorded state enables, such as a request that only the fix sends.
// It returns nil if the states do not fit sys.
func newSteps(sys *transition.System, f *File) insertable {
	m := newExecutor(sys)
	isNew, err := execute(m, func() ([]bool, error) {
		var enabled []map[string][]model.Args
		for i := range f.States() {
			s, fits := inCurrentLayout(m, f.Frame(i))
			if !fits {
				return nil, nil
			}
			enabled = append(enabled, enabledAlong(m, &transition.Path{Start: m.State(s)})...)
		}
		return aidsOf(m, enabled), nil
	})
	if err != nil || isNew == nil {
		return nil
	}
	return func(_ int, a model.Action) bool { return isNew[a.Rule] && !m.Rules[a.Rule].Fault }
}
