package traces

// This file takes the actions of a TLA+ trace on another specification.
//
// An action with fixed arguments can have several outcomes. Choosing one early could hide a
// violation that another leads to, so the search keeps them all. It skips a step only if no
// state that it has reached enables the step.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/model"
)

// Limits on the states that the search keeps: for all steps together, and at least for each step.
// The search also generates about maxFollowed states at most for one step.
const maxFollowed, minFollowed = 50_000, 16

// maxVisits limits the steps that are kept for the evaluation of other properties.
const maxVisits = 4 * maxFollowed

// attempt is one way to take the first steps of a trace.
type attempt struct {
	parent    *attempt // nil in an initial state
	step      core.Transition
	skipped   bool
	outcomes  int        // the states that the step, or the initial predicate, could have produced
	distance  int        // the differences from the recorded states, summed over the steps with a choice
	loopStart core.State // the state in which the trace's cycle starts, once it is reached
}

// history lists the attempt for each state of the trace so far.
func (a *attempt) history() (all []*attempt) {
	for ; a != nil; a = a.parent {
		all = append(all, a)
	}
	slices.Reverse(all)
	return all
}

// lasso returns the steps that were taken. Its Loop is the position of the trace's state loop.
func (a *attempt) lasso(loop int) *core.Lasso {
	all := a.history()
	out := &core.Lasso{Path: core.Path{Start: all[0].step.After}}
	for i, one := range all[1:] {
		if !one.skipped {
			out.Steps = append(out.Steps, one.step)
		}
		if i+1 == loop {
			out.Loop = len(out.Steps)
		}
	}
	return out
}

// observed returns the end of the attempt, as far back as a property of m can observe it.
func (a *attempt) observed(m *executor) *core.Path {
	switch {
	case m.Effects != nil:
		path := &a.lasso(0).Path
		m.Effects.Place(path)
		return path
	case a.parent != nil:
		return &core.Path{Start: a.parent.step.After, Steps: []core.Transition{a.step}}
	}
	return &core.Path{Start: a.step.After}
}

// follower searches for the run of m that takes the actions of f. It prefers a run that
// decides the property, and then the one whose states are nearest to the recorded ones.
type follower struct {
	m        *executor
	f        *File
	attempts []*attempt // the nearest first
	visits   []visit
	dropped  bool // visits is incomplete
	closed   bool // the first attempt closes the cycle of the trace

	decided bool
	witness string
	caveat  string // why a run that does not decide the property proves nothing
}

func (r *follower) run() error {
	for i := range r.f.States() {
		recorded, err := r.f.Variables(i)
		if err != nil {
			return err
		}
		if i == 0 {
			err = r.start(recorded)
		} else {
			err = r.step(i, recorded)
		}
		if err != nil {
			return err
		}
		r.narrow(i)
	}
	r.noteFinalError()
	return r.judgeCycle()
}

// noteFinalError looks for the error, such as a failed assertion, that ends a trace without a property.
func (r *follower) noteFinalError() {
	if r.f.Property.Name != "" {
		return
	}
	for _, a := range r.attempts {
		if err := r.m.eachSuccessor(a.step.After, func(core.Transition) bool { return true }); err != nil {
			cause, _, _ := strings.Cut(err.Error(), "\n")
			r.attempts, r.caveat = []*attempt{a}, "it ends in an error at "+cause
			return
		}
	}
}

func (r *follower) distance(s core.State, recorded map[string]string) (n int) {
	if r.m.overBudget() {
		return 0
	}
	for _, v := range r.m.Source.Variables(s.Ptr()) {
		if value, known := recorded[v.Name]; known {
			n += len(diffValues(stateLane, v.Name, value, v.Value))
		}
	}
	return n
}

// start keeps the initial states that agree with the recorded one. If there is none, it keeps all.
func (r *follower) start(recorded map[string]string) error {
	var agreeing []*attempt
	r.m.eachInitial(func(s core.State) bool {
		a := &attempt{step: core.Transition{After: s}, distance: r.distance(s, recorded)}
		if len(r.attempts) <= maxFollowed { // One state too many makes narrow report the limit.
			r.attempts = append(r.attempts, a)
		}
		if a.distance == 0 {
			agreeing = append(agreeing, a)
		}
		return len(agreeing) <= maxFollowed
	})
	if len(r.attempts) == 0 {
		return fmt.Errorf("traces: %s has no initial state", r.m.Name)
	}
	if agreeing != nil {
		r.attempts = agreeing
	}
	for _, a := range r.attempts {
		a.outcomes = len(r.attempts)
	}
	return nil
}

func (r *follower) step(i int, recorded map[string]string) (failure error) {
	var next []*attempt
	seen := map[core.State]bool{}
	// A liveness property, or one with effects, can tell apart two runs that reach the same state.
	keepAll := r.f.Loop != nil || r.m.Effects != nil
	for _, a := range r.attempts {
		if len(next) > maxFollowed { // narrow reports the limit.
			break
		}
		outcomes, err := r.outcomes(a.step.After, r.f.Steps[i-1].Action)
		if r.m.overBudget() {
			return r.m.err
		}
		failure = cmp.Or(failure, err)
		for _, t := range outcomes {
			one := &attempt{parent: a, step: t, outcomes: len(outcomes), distance: a.distance, loopStart: a.loopStart}
			if keepAll || !seen[t.After] {
				if len(r.attempts) > 1 || len(outcomes) > 1 { // Comparing large values is slow.
					one.distance += r.distance(t.After, recorded)
				}
				seen[t.After], next = true, append(next, one)
				continue
			}
			r.judge(one, i) // The state is not new, but the step may violate an action property.
			if r.decided && r.attempts[0] == one {
				return nil
			}
		}
	}
	switch {
	case failure != nil && next == nil:
		return failure
	case failure != nil:
		r.caveat = fmt.Sprintf("an evaluation error may hide outcomes of step %d", i)
	case next == nil:
		for _, a := range r.attempts {
			next = append(next, &attempt{parent: a, step: a.step, skipped: true, distance: a.distance, loopStart: a.loopStart})
		}
	}
	r.attempts = next
	return nil
}

// outcomes returns the steps of an action from s to distinct states. It stops once they exceed maxFollowed.
func (r *follower) outcomes(s core.State, action string) (steps []core.Transition, err error) {
	seen := map[core.State]bool{}
	err = r.m.eachSuccessor(s, func(t core.Transition) bool {
		if !seen[t.After] && r.m.Outcomes([]core.Transition{t}, action) != nil {
			seen[t.After], steps = true, append(steps, t)
		}
		return len(steps) <= maxFollowed
	})
	return steps, err
}

// narrow orders the attempts for state i, judges them, and drops those that exceed the limit.
func (r *follower) narrow(i int) {
	slices.SortStableFunc(r.attempts, func(a, b *attempt) int { return a.distance - b.distance })
	for _, a := range r.attempts {
		if r.f.Loop != nil && r.f.Loop.To == i {
			a.loopStart = a.step.After
		}
		r.judge(a, i)
	}
	if limit := max(minFollowed, maxFollowed/r.f.States()); len(r.attempts) > limit {
		r.attempts, r.caveat = r.attempts[:limit], fmt.Sprintf("it tried only %d of the states that are possible %s", limit, whichState(i))
	}
}

// judge makes a the only attempt if it is the first to decide a safety property or a goal.
func (r *follower) judge(a *attempt, i int) {
	if a.skipped {
		return
	}
	if len(r.visits) < maxVisits+i {
		r.visits = append(r.visits, visit{a, i})
	} else {
		r.dropped = true
	}
	if r.decided {
		return
	}
	path := a.observed(r.m)
	for _, p := range r.m.Parts(r.f.Property.Name) {
		if p.Kind.Temporal() {
			continue
		}
		if decided, why, _ := explained(r.m, p, path); decided {
			r.decided, r.witness, r.attempts = true, why.Text, []*attempt{a}
			if i < len(r.f.Steps) {
				r.witness = whichState(i) + ", " + r.witness
			}
			return
		}
	}
}

// judgeCycle evaluates a liveness property on the attempts whose cycle closes.
func (r *follower) judgeCycle() error {
	parts, loop := r.m.Parts(r.f.Property.Name), r.f.Loop
	if r.decided || len(parts) == 0 || !parts[len(parts)-1].Kind.Temporal() {
		return nil
	}
	if loop == nil {
		r.caveat = "a trace without a cycle cannot violate a liveness property"
		return nil
	}
	var closed []*attempt
	for _, a := range r.attempts {
		closesCycle := func(t core.Transition) bool { return r.m.Alike(t.After.Ptr(), a.loopStart.Ptr()) }
		if !loop.Stays() && !slices.ContainsFunc(r.m.Outcomes(r.m.successors(a.step.After.Ptr()), loop.Action), closesCycle) {
			continue
		}
		r.closed = true
		got, err := assess(r.m, parts[len(parts)-1], loop, a.lasso(loop.To))
		if err != nil {
			return err
		}
		if got.Broken {
			r.decided, r.witness, r.attempts = true, got.Why, []*attempt{a}
			return nil
		}
		closed, r.witness = append(closed, a), cmp.Or(r.witness, got.Why)
	}
	if closed == nil {
		r.caveat = fmt.Sprintf("the cycle does not close: %s does not return to the state %s", loop.Action, model.AfterStep(loop.To))
	} else {
		r.attempts = closed
	}
	return nil
}
