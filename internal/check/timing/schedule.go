// Package timing searches the runs of a model that have only some given events, in their order.
//
// An event is a write, a fault or a request; see [profile.Environment]. Every other action is a step
// of the protocol, and may occur at any time. The diagnosis of a counterexample, the check
// of a script with any timing, and the replay of an incident on a module all use this one search.
package timing

import (
	"slices"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/profile"
	"mc/model/transition"
	"mc/traces"
)

// Event is an action with its leading arguments.
type Event struct {
	Rule string
	Args []string

	// Alternative names another action that may stand for the event.
	Alternative string

	// Required says that a run cannot omit the event and continue. It can still end before the event.
	Required bool
}

// String returns the action and its arguments, as a script writes them after do.
func (e Event) String() string { return strings.Join(append([]string{e.Rule}, e.Args...), " ") }

// Schedule is the sequence of events that a run may have.
type Schedule struct {
	Events []Event

	// Declared names the actions that are events, in addition to those that the model marks as faults.
	Declared []string

	// Start, if set, is a TLA+ predicate that selects the initial states.
	Start string
}

// StepsOf returns the actions of some steps of a trace.
func StepsOf(steps []traces.Event) (actions []Event) {
	for _, step := range steps {
		actions = append(actions, Event{Rule: step.Rule, Args: step.Args})
	}
	return actions
}

// Of returns the events among some steps, in the terms of sys. It returns nil if sys has no events,
// or if a step has a former name, which does not say whether the step is an event.
func Of(sys *transition.System, env *profile.Environment, steps []Event) *Schedule {
	s := &Schedule{Declared: env.Events}
	if !slices.Contains(s.eventRules(sys), true) {
		return nil
	}
	for _, step := range steps {
		if slices.ContainsFunc(sys.ActionsNamed(step.Rule), func(name string) bool { return name != step.Rule }) {
			return nil
		}
		step.Alternative = env.Alternatives[step.Rule]
		s.add(sys, step)
		if i := sys.Rule(step.Rule); i >= 0 && !sys.Rules[i].Absent {
			continue
		}
		for _, substitute := range env.Instead[step.Rule] {
			e := Event{Rule: substitute.Action}
			for _, i := range substitute.Args {
				e.Args = append(e.Args, step.Args[i])
			}
			s.add(sys, e)
		}
	}
	return s
}

// add appends an action if it is an event of sys. It drops the argument that the protocol decides, which is the last one.
func (s *Schedule) add(sys *transition.System, e Event) {
	for i := range sys.Rules {
		rule := &sys.Rules[i]
		if !s.IsEvent(rule) || !e.isOf(rule) {
			continue
		}
		isOutcome := func(p model.Param) bool { return p.Name == sys.Profile().Outcome }
		if n := slices.IndexFunc(rule.Params, isOutcome); n >= 0 {
			e.Args = e.Args[:min(n, len(e.Args))]
		}
		s.Events = append(s.Events, e)
		return
	}
}

// Requiring returns a copy of s in which exactly the events of the named actions are required.
func (s Schedule) Requiring(actions []string) *Schedule {
	s.Events = slices.Clone(s.Events)
	for i, e := range s.Events {
		s.Events[i].Required = slices.Contains(actions, e.Rule)
	}
	return &s
}

// OmittedBy returns the events that some steps lack. A required event counts only after the last event
// of the steps, because one that has no effect is no step.
func (s *Schedule) OmittedBy(steps []Event) (omitted []string) {
	rest := s.Events
	for _, step := range steps {
		i := slices.IndexFunc(rest, step.repeats)
		if i < 0 {
			continue
		}
		for _, e := range rest[:i] {
			if !e.Required {
				omitted = append(omitted, e.String())
			}
		}
		rest = rest[i+1:]
	}
	for _, e := range rest {
		omitted = append(omitted, e.String())
	}
	return omitted
}

// Position returns the position of the first event after a prefix of the schedule that a step repeats, or -1.
func (s *Schedule) Position(used int, step Event) int {
	if i := slices.IndexFunc(s.Events[used:], step.repeats); i >= 0 {
		return used + i
	}
	return -1
}

// repeats reports whether a step has the action and the arguments of an event.
func (e Event) repeats(event Event) bool {
	n := len(event.Args)
	isSameAction := e.Rule == event.Rule || e.Rule == event.Alternative
	return isSameAction && len(e.Args) >= n && slices.EqualFunc(e.Args[:n], event.Args, tlatext.Equal)
}

// IsEvent reports whether an action is a write, a fault or a request.
func (s *Schedule) IsEvent(rule *transition.Rule) bool {
	return rule.Fault || slices.Contains(s.Declared, rule.Name)
}

// eventRules reports for each rule of sys whether it is an event.
func (s *Schedule) eventRules(sys *transition.System) (isEvent []bool) {
	for i := range sys.Rules {
		isEvent = append(isEvent, s.IsEvent(&sys.Rules[i]))
	}
	return isEvent
}

func (e Event) isOf(rule *transition.Rule) bool {
	return e.Rule == rule.Name || e.Rule == rule.Counterpart || e.Alternative == rule.Name
}

// matcher finds the actions of a model in a schedule.
type matcher struct {
	*Schedule
	sys       *transition.System
	isEvent   []bool // by rule
	ends      []int  // for each length of a used prefix, the position of the next required event, or the number of events
	positions map[model.Action][]int
}

func newMatcher(s *Schedule, sys *transition.System) *matcher {
	n := len(s.Events)
	m := &matcher{Schedule: s, sys: sys, isEvent: s.eventRules(sys), ends: make([]int, n+1), positions: map[model.Action][]int{}}
	m.ends[n] = n
	for i, e := range slices.Backward(s.Events) {
		if m.ends[i] = m.ends[i+1]; e.Required {
			m.ends[i] = i
		}
	}
	return m
}

// candidates returns the positions of the events that an action can be, once a run has used a prefix of the schedule.
func (m *matcher) candidates(used int, a model.Action) []int {
	positions, known := m.positions[a]
	if !known {
		for i, e := range m.Events {
			if m.repeats(a, e) {
				positions = append(positions, i)
			}
		}
		m.positions[a] = positions
	}
	first, _ := slices.BinarySearch(positions, used)
	end, _ := slices.BinarySearch(positions, m.ends[used]+1)
	return positions[first:end]
}

func (m *matcher) repeats(a model.Action, e Event) bool {
	if !e.isOf(&m.sys.Rules[a.Rule]) {
		return false
	}
	for i, arg := range m.sys.Arguments(a) {
		if i < len(e.Args) && !tlatext.Equal(arg.Value, e.Args[i]) {
			return false
		}
	}
	return true
}

// mayAllow reports whether the schedule may allow a step that a bound has blocked.
func (m *matcher) mayAllow(used int, stop model.BlockedStep) bool {
	switch {
	case !m.isEvent[stop.Action.Rule]:
		return true
	case !stop.Any:
		return len(m.candidates(used, stop.Action)) > 0
	}
	return m.isNext(used, int(stop.Action.Rule))
}

// isNext reports whether an event of a rule can follow a prefix of the schedule.
func (m *matcher) isNext(used, rule int) bool {
	next := m.Events[used:min(m.ends[used]+1, len(m.Events))]
	return slices.ContainsFunc(next, func(e Event) bool { return e.isOf(&m.sys.Rules[rule]) })
}
