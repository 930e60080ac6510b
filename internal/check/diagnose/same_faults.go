package diagnose

// This file searches the runs of a changed model that have only the events of a trace, in their order.
//
// A run may omit any event, so a state that has used a shorter prefix of the events can do everything
// that the same state can do later. The search therefore expands each state once, at its shortest prefix.

import (
	"cmp"
	"context"
	"slices"

	"mc/internal/base/budget"
	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/profile"
	"mc/model/transition"
	"mc/traces"
)

// event is an action with its leading arguments.
type event struct {
	rule string
	args []string
}

// schedule is the sequence of events that a run may have.
type schedule struct {
	sys       *transition.System
	isEvent   []bool // by rule
	events    []event
	outcome   string // the parameter that the protocol decides
	positions map[model.Action][]int
	visited   int // the states of all searches

	observe func(before, after transition.Ptr) // if set, receives the step to each new state
}

// newSchedule returns the events among some steps, in the terms of sys. It returns nil if sys has no events,
// or if a step has a former name, which does not say whether the step is an event.
func newSchedule(sys *transition.System, env *profile.Environment, steps []traces.Event) *schedule {
	s := &schedule{sys: sys, outcome: sys.Profile().Outcome, positions: map[model.Action][]int{}}
	for _, rule := range sys.Rules {
		s.isEvent = append(s.isEvent, rule.Fault || slices.Contains(env.Events, rule.Name))
	}
	if !slices.Contains(s.isEvent, true) {
		return nil
	}
	for _, step := range steps {
		if slices.ContainsFunc(sys.ActionsNamed(step.Rule), func(name string) bool { return name != step.Rule }) {
			return nil
		}
		s.events = append(s.events, event{step.Rule, step.Args})
		if i := sys.Rule(step.Rule); i >= 0 && !sys.Rules[i].Absent {
			continue
		}
		for _, substitute := range env.Instead[step.Rule] {
			e := event{rule: substitute.Action}
			for _, i := range substitute.Args {
				e.args = append(e.args, step.Args[i])
			}
			s.events = append(s.events, e)
		}
	}
	return s
}

// after returns the length of the used prefix after an action, and whether the schedule allows the action.
func (s *schedule) after(used int, a model.Action) (int, bool) {
	if !s.isEvent[a.Rule] {
		return used, true
	}
	positions, known := s.positions[a]
	if !known {
		for i, e := range s.events {
			if s.repeats(a, e) {
				positions = append(positions, i)
			}
		}
		s.positions[a] = positions
	}
	if i, _ := slices.BinarySearch(positions, used); i < len(positions) {
		return positions[i] + 1, true
	}
	return 0, false
}

func (s *schedule) repeats(a model.Action, e event) bool {
	if rule := &s.sys.Rules[a.Rule]; e.rule != rule.Name && e.rule != rule.Counterpart {
		return false
	}
	for i, arg := range s.sys.Arguments(a) {
		if i < len(e.args) && arg.Name != s.outcome && !tlatext.Equal(arg.Value, e.args[i]) {
			return false
		}
	}
	return true
}

// runs is the result of a search under a schedule.
type runs struct {
	states   int
	complete bool
	violated string           // a property, or ""
	path     *transition.Path // to the violation

	taken   map[string]bool // the actions that occur
	applies bool            // a state satisfies the premise of the first property
	waived  string          // why the first property does not apply in some state
}

// search visits up to limit states of sys, which is the model of the schedule or an abstraction of it.
func (s *schedule) search(ctx context.Context, sys *transition.System, properties []*transition.Property, limit int) (r runs, err error) {
	states, stepper := newVisitedStates(sys), sys.NewStepper(transition.Exact)
	seen, current := states.set, sys.New() // current is the state that the search is expanding
	var rejected error
	queues := make([][]int, len(s.events)+1) // the states to expand, by their prefix
	var prefixes []int                       // by state
	taken := make([]bool, len(sys.Rules))

	visit := func(parent, used int, step *transition.Step) {
		n, isNew := -1, true
		if step.Within() {
			var err error
			if n, isNew, err = states.add(step.State, parent, step.Action); err != nil {
				rejected = err
				return
			} else if isNew {
				prefixes = append(prefixes, len(queues))
			}
			if used < prefixes[n] {
				prefixes[n], queues[used] = used, append(queues[used], n)
				seen.SetParent(n, parent, step.Action)
			}
		}
		if p := properties[0]; isNew {
			r.applies = r.applies || stepper.Premise(p, step.State)
			if s.observe != nil && parent >= 0 {
				s.observe(current, step.State)
			}
			if p.Waived != nil && r.waived == "" {
				r.waived = stepper.Waived(p, step.State)
			}
		}
		for _, p := range properties {
			violated := false
			if ofStates := p.Kind.Subject() == model.OfStates; ofStates && isNew {
				violated, _ = stepper.DecidedIn(p, step.State)
			} else if !ofStates && parent >= 0 {
				violated, _ = stepper.DecidedBy(p, current, step.Action, step.State)
			}
			if violated && r.path == nil {
				r.violated, r.path = sys.WholeName(p), &transition.Path{Start: sys.State(step.State)}
				if parent >= 0 {
					r.path = states.path(parent)
					r.path.Steps = append(r.path.Steps, transition.Transition{Action: step.Action, After: sys.State(step.State)})
				}
			}
		}
	}

	err = stepper.Initial(func(step *transition.Step) { visit(-1, 0, step) })
	err = cmp.Or(err, rejected)
	for used := range queues {
		for i := 0; i < len(queues[used]) && err == nil && r.path == nil && seen.Len() <= limit; i++ {
			if n := queues[used][i]; prefixes[n] == used {
				states.load(current, n)
				err = stepper.Successors(current, func(step *transition.Step) {
					if next, allowed := s.after(used, step.Action); allowed {
						taken[step.Action.Rule] = true
						visit(n, next, step)
					}
				})
				err = cmp.Or(budget.Err(ctx), err, rejected)
			}
		}
	}
	s.visited += seen.Len()
	r.states, r.complete, r.taken = seen.Len(), err == nil && r.path == nil && seen.Len() <= limit, map[string]bool{}
	for i, rule := range sys.Rules {
		r.taken[rule.Name] = r.taken[rule.Name] || taken[i]
		r.taken[rule.Counterpart] = r.taken[rule.Counterpart] || taken[i]
	}
	return r, err
}

// unreducedStates is the size of a search below which the audit of a reduction costs more than the reduction saves.
const unreducedStates = 20_000

// searchReduced is search, with the model's abstraction if the runs are many. Only the
// model itself supplies counterexamples, because those of an abstraction can be spurious.
func (s *schedule) searchReduced(ctx context.Context, properties []*transition.Property, limit int) (runs, error) {
	if abstract := s.sys.Abstract(properties); abstract != nil && limit > unreducedStates {
		r, err := s.search(ctx, s.sys, properties, unreducedStates)
		if err != nil || r.complete || r.path != nil {
			return r, err
		}
		r, err = s.search(ctx, abstract, properties, limit)
		if audit := s.sys.Abstraction().Audit; err != nil || r.path == nil && (audit == nil || audit(uint64(r.states)) == nil) {
			return r, err
		}
	}
	return s.search(ctx, s.sys, properties, limit)
}
