package stepcheck

// This file tests whether the end of a trace is a violation in the other specification too.

import (
	"slices"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
)

// Limits on the search for the steps that the recording specification lacks.
const (
	maxLacking     = 3  // actions
	maxCycleStates = 50 // from which it looks
)

// testProperty sets Violates and Redefined.
func (x *tester) testProperty() error {
	t, r, other := x.trace, x.result, x.other
	r.Redefined = x.changes(transition.Part{Property: t.Property, Fairness: t.Loop >= 0})
	path := x.path()
	if t.Property == model.DeadlockName {
		steps, err := other.successors(path.Last())
		r.Violates = err == nil && steps == nil
		return err
	}
	for _, p := range other.Parts(t.Property) {
		if !p.Kind.Temporal() {
			violated, _ := other.DecidedAt(p, path)
			r.Violates = r.Violates || violated
		} else if t.Loop >= 0 {
			got, err := other.Assess(p, nil, &transition.Lasso{Path: path, Loop: t.Loop})
			if err != nil {
				return err
			}
			r.Violates = r.Violates || got.Broken
		}
	}
	return nil
}

// path returns the recorded states, without the step that closes a cycle.
func (x *tester) path() transition.Path {
	path := transition.Path{Start: x.states[0]}
	for _, s := range x.states[1:] {
		path.Steps = append(path.Steps, transition.Transition{After: s})
	}
	if x.trace.Closes {
		path.Steps = path.Steps[:len(path.Steps)-1]
	}
	return path
}

// findLacking sets Lacking. An edit that removes steps can stall a behavior although the other specification allows all of it.
func (x *tester) findLacking() error {
	t, last := x.trace, len(x.path().Steps)
	first := t.Loop
	if t.Property == model.DeadlockName {
		first = last
	}
	var rules []string
	for i := first; i >= 0 && i <= min(last, first+maxCycleStates); i++ {
		values, err := t.States(i)
		if err != nil {
			return err
		}
		from, _, err := x.own.Source.Versions.Import(values)
		if err != nil {
			return err
		}
		own, err := x.own.successors(from)
		if err != nil {
			return err
		}
		theirs, err := x.other.successors(x.states[i])
		if err != nil {
			return err
		}
		reached := map[transition.State]bool{x.states[i]: t.Loop >= 0} // Stuttering ends a deadlock, but not a cycle.
		for _, step := range own {
			reached[x.convert(step.After)] = true
		}
		for _, step := range theirs {
			a := x.other.action(step.Action)
			isAlternative := x.result.Has(i+1) && t.Steps[i].Text == a.Text // The disallowed step has already said it.
			if reached[step.After] || isAlternative || slices.Contains(rules, a.Rule) || len(rules) == maxLacking {
				continue
			}
			d := x.own.explain(from, a, own, func(after transition.State) []tlatext.Change {
				return x.other.differences(step.After, x.convert(after))
			})
			if d.Guard != nil && d.Guard.Rule != a.Rule && x.other.Rule(d.Guard.Rule) >= 0 { // The action is gone, and not renamed.
				d.Guard, d.IsAbsent = nil, true
			}
			d.Step, d.Changed = i, x.changes(transition.Part{Action: a.Rule})
			rules, x.result.Lacking = append(rules, a.Rule), append(x.result.Lacking, *d)
		}
	}
	return nil
}

// convert returns a state of the recording specification as the other one has it.
func (x *tester) convert(s transition.State) transition.State {
	values := map[string]string{}
	for _, v := range x.own.Source.Variables(s.Ptr()) {
		values[v.Name] = v.Value
	}
	converted, _, err := x.other.Source.Versions.Import(values)
	if err != nil {
		transition.Fail(err)
	}
	return converted
}
