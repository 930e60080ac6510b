package registry

// This file has the parts of a Session that only a TLA+ specification has.

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"mc/internal/base/budget"
	"mc/model/transition"
	"mc/model/view/stateview"
	"mc/traces"
)

// Between returns the part of the trace from state first to state last.
func (s *Session) Between(first, last int, meta traces.Meta) (_ *traces.File, err error) {
	defer s.entry.guard(&err)
	return traces.RecordSystem(s.m, &transition.Path{Start: prefix(s.path, first).Last(), Steps: s.path.Steps[first:last]}, meta)
}

// Watch evaluates a TLA+ expression after each step of the trace, starting at step from.
func (s *Session) Watch(ctx context.Context, text string, from int) stateview.Watch {
	if s.m.Source == nil {
		return stateview.Watch{Text: text, Error: "only a TLA+ module has expressions"}
	}
	e := stateview.New(s.m, false)
	e.States = stateview.StatesOf(s.path)
	watch, _ := e.Watch(ctx, text, from) // The Watch has the error.
	return watch
}

// disabled is Impossible for a TLA+ specification.
func (s *Session) disabled() (all []Impossible) {
	enabled := s.next()
	if s.tooWide[s.path.Last()] != nil {
		return nil
	}
	// Session.Err reports an error. The actions before the failing one still have their reasons.
	var list []transition.Disabled
	var omitted int
	var err error
	if stopped := s.m.Optionally(func() { list, omitted, err = s.m.Source.Disabled(s.path.Last().Ptr()) }); stopped != nil {
		return []Impossible{{Action: "all actions", Why: "the false conjuncts are omitted, because " + budget.Omission(stopped)}}
	}
	for i, rule := range s.m.Rules {
		if rule.Absent {
			continue
		}
		before := len(all)
		for _, d := range list {
			if d.Rule == rule.Name {
				all = append(all, Impossible{Action: d.Text, Rule: d.Rule, Why: fmt.Sprintf("%s (%s)", d.Reason, d.Location)})
			}
		}
		if len(all) == before && err == nil && !slices.ContainsFunc(enabled, func(t transition.Transition) bool { return int(t.Action.Rule) == i }) {
			all = append(all, Impossible{Action: rule.Name, Rule: rule.Name})
		}
	}
	if omitted > 0 {
		all = append(all, Impossible{Action: fmt.Sprint(omitted, " more"), Why: "the list omits the instances with the fewest true conjuncts"})
	}
	return all
}

// expand visits the successors of a state within the budget of an explanation.
// If they exceed it, expand returns a *transition.Failure, and does not try that state again.
func (s *Session) expand(state transition.State, visit func(*transition.Step)) (err error) {
	if err := s.tooWide[state]; err != nil {
		return err
	}
	if stopped := s.m.Optionally(func() { err = s.m.NewStepper(transition.Exact).Successors(state.Ptr(), visit) }); stopped != nil {
		err = &transition.Failure{Err: errors.New("the steps from this state are not listed, because " + budget.Omission(stopped) + "; use smaller constants")}
		s.tooWide = map[transition.State]error{state: err}
	}
	return err
}
