package stepcheck

// This file decides whether a specification allows one step, and why not.

import (
	"fmt"
	"slices"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
)

// maxOutcomes limits the initial states, or the steps from one state, that the test lists.
const maxOutcomes = 200_000

// missingField is a record field that the specification has and the trace lacks. Like a missing variable, it ends the test.
type missingField string

func (f missingField) Error() string { return "the trace has no field " + string(f) }

// refuseStart returns nil if a state is an initial state.
func (s *side) refuseStart(recorded transition.State) (*Difference, error) {
	starts, err := s.list(s.rules.Initial, func(t transition.Transition) bool { return t.After == recorded })
	if n := len(starts); n > 0 && starts[n-1].After == recorded {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	d := &Difference{Values: nearest(starts, func(t transition.Transition) []tlatext.Change { return s.differences(recorded, t.After) })}
	return d, checkFields(d.Values)
}

// refuseStep returns no Difference if an action leads from one state to another, or if the states are equal.
// It returns the action that takes the step, or that would take it without a false guard.
func (s *side) refuseStep(from, to transition.State, recorded Action) (taken Action, _ *Difference, _ error) {
	for rule := range s.Rules {
		s.Source.StepsTo(from.Ptr(), rule, to.Ptr(), func(a model.Action) bool {
			if taken.Text == "" || s.takes(a, recorded) {
				taken = s.action(a)
			}
			return s.takes(a, recorded)
		})
	}
	if taken.Text != "" || from == to {
		return taken, nil, nil
	}
	steps, err := s.successors(from)
	if err != nil {
		return taken, nil, err
	}
	if i := slices.IndexFunc(steps, func(t transition.Transition) bool { return t.After == to }); i >= 0 {
		return s.action(steps[i].Action), nil, nil
	}
	d := s.explain(from, recorded, steps, func(after transition.State) []tlatext.Change { return s.differences(to, after) })
	if d.Guard != nil {
		taken = actionOf(d.Guard.Rule, d.Guard.Label)
	}
	return taken, d, checkFields(d.Values)
}

// explain says why none of the steps from a state is the wanted step of an action.
// The function differences compares the wanted state with a successor.
func (s *side) explain(from transition.State, a Action, steps []transition.Transition, differences func(transition.State) []tlatext.Change) *Difference {
	d := &Difference{Action: a.Text}
	d.Guard = s.Source.Versions.BlockingGuard(from.Ptr(), a.Rule, func(next transition.Ptr) bool { return differences(s.State(next)) == nil })
	outcomes := slices.DeleteFunc(slices.Clone(steps), func(t transition.Transition) bool { return !s.takes(t.Action, a) })
	switch {
	case d.Guard != nil:
	case len(outcomes) > 0:
		d.Values = nearest(outcomes, func(t transition.Transition) []tlatext.Change { return differences(t.After) })
	case s.Rule(a.Rule) < 0:
		d.IsAbsent = true
	default:
		d.Disabled, _ = s.Source.WhyDisabled(from.Ptr(), a.Rule, a.Args)
	}
	return d
}

// nearest returns the shortest list of differences.
func nearest(steps []transition.Transition, differences func(transition.Transition) []tlatext.Change) (least []tlatext.Change) {
	for _, t := range steps {
		if changes := differences(t); least == nil || len(changes) < len(least) {
			least = changes
		}
	}
	return least
}

func (s *side) differences(a, b transition.State) (changes []tlatext.Change) {
	if a == b {
		return nil
	}
	others := s.Source.Variables(b.Ptr())
	for i, v := range s.Source.Variables(a.Ptr()) {
		changes = append(changes, tlatext.Diff(v.Name, v.Value, others[i].Value)...)
	}
	if changes == nil { // The abbreviated values look the same.
		return []tlatext.Change{}
	}
	return changes
}

// checkFields fails if a record of the specification has all fields of the recorded one, and another.
func checkFields(changes []tlatext.Change) error {
	for _, c := range changes {
		recorded, own := tlatext.Parse(c.Before, 0), tlatext.Parse(c.After, 0)
		added := slices.DeleteFunc(slices.Clone(own.Keys), func(key string) bool { return slices.Contains(recorded.Keys, key) })
		if recorded.Kind == tlatext.Record && own.Kind == tlatext.Record && len(added) > 0 && len(own.Keys) == len(recorded.Keys)+len(added) {
			return missingField(c.Path + "." + added[0])
		}
	}
	return nil
}

func (s *side) successors(from transition.State) ([]transition.Transition, error) {
	generate := func(visit func(*transition.Step)) error { return s.rules.Successors(from.Ptr(), visit) }
	return s.list(generate, func(transition.Transition) bool { return false })
}

// list returns the generated steps, up to the first for which isLast returns true.
func (s *side) list(generate func(func(*transition.Step)) error, isLast func(transition.Transition) bool) (steps []transition.Transition, err error) {
	err = generate(func(step *transition.Step) {
		steps = append(steps, transition.Transition{Action: step.Action, After: s.State(step.State)})
		if isLast(steps[len(steps)-1]) || len(steps) > maxOutcomes {
			s.rules.Abandon()
		}
	})
	if len(steps) > maxOutcomes {
		return nil, fmt.Errorf("the limit of %d outcomes", maxOutcomes)
	} else if err == transition.ErrAbandoned {
		err = nil
	}
	return steps, err
}

// takes reports whether a has the name and the arguments of a recorded action.
func (s *side) takes(a model.Action, recorded Action) bool {
	own := s.action(a)
	return own.Rule == recorded.Rule && slices.EqualFunc(own.Args, recorded.Args, tlatext.Equal)
}

func (s *side) action(a model.Action) Action {
	return actionOf(s.Rules[a.Rule].Name, s.Source.Label(a))
}

func actionOf(rule string, label transition.Label) Action {
	a := Action{Rule: rule, Text: label.Text}
	for _, arg := range label.Args {
		a.Args = append(a.Args, arg.Value)
	}
	return a
}
