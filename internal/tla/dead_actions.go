package tla

// This file finds the inner actions that were never possible in a finished search. The search counts only the
// actions that name its steps, so this file looks for one step of each other action in the states of the search.

import (
	"context"
	"errors"
	"iter"
	"math"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/model/transition"
)

// innerActions implements transition.Source.InnerActions.
func (w *worker) innerActions(search transition.FinishedSearch) transition.InnerActions {
	s := w.spec
	w.examineResumed(search)
	if effects, _, _ := s.program.Behavior()[1].Effects(); effects&^effect.Read != 0 { // Another evaluation could have other steps.
		return transition.InnerActions{}
	}
	c := newCensus(s.program.CallGraph(), search)
	if c.unknown() == nil {
		return c.result()
	}
	if search.States == nil {
		return s.innerActionsOnWalks(search)
	}
	c.workLeft = w.censusWork(search)
	quiet := &worker{spec: s, skipped: w.skipped, muted: true, silent: true}
	quiet.setInterrupt(func() bool { return quiet.work() > c.abandonAt || search.Stop() })
	c.run(quiet.machine(0), func(yield func(eval.State, error) bool) {
		for state, err := range search.States {
			if err != nil {
				yield(nil, err)
			}
			if err != nil || !yield(s.state(state), nil) {
				return
			}
		}
	})
	return c.result()
}

// censusWork limits the work of a census. The search may have used a compiled model, which is
// much faster than a StepFinder, and may have skipped a disjunct whose evaluation never ends.
func (w *worker) censusWork(search transition.FinishedSearch) int64 {
	var searched int64
	if w.meter != nil {
		searched = w.meter.Load()
	}
	for _, steps := range search.Fired {
		searched += storingWork * int64(steps)
	}
	const least, factor = 1 << 28, 3
	return least + factor*searched
}

// errWalksEnded ends the states of random walks, which can only show that an action is possible.
var errWalksEnded = errors.New("random walks do not visit every state")

// innerActionsOnWalks is innerActions for a search that has not kept its states.
func (s *Spec) innerActionsOnWalks(search transition.FinishedSearch) transition.InnerActions {
	p := newProbe(s, transition.Ending{Rules: search.Rules, Depth: 1, Context: context.Background()})
	if p == nil || len(p.states) == 0 {
		return newCensus(s.program.CallGraph(), search).result()
	}
	c := newCensus(p.spec.program.CallGraph(), search)
	c.run(p.machine(2), func(yield func(eval.State, error) bool) {
		isOver := p.beginPhase(phaseWork)
		for walk := 0; !isOver() && !search.Stop(); walk++ {
			state := p.states[walk%len(p.states)]
			for steps := 0; steps < 4*search.Depth && state != nil && !isOver(); steps++ {
				if !yield(state, nil) {
					return
				}
				state = p.step(state, func(eval.State) bool { return false })
			}
		}
		yield(nil, errWalksEnded)
	})
	return c.result()
}

// A census decides which inner actions are possible. It ignores those that only dead or disabled actions call.
type census struct {
	graph    *eval.CallGraph
	called   []*eval.Callee // by a possible action
	possible map[*eval.Callee]bool
	dead     map[*eval.Callee]bool

	// A callee stays undecided once it has taken more work than is left, so that the cheaper ones are still decided.
	workLeft  int64
	abandonAt int64 // the work of the Machine at which that happens to the current callee
	abandoned map[*eval.Callee]bool

	isStopped bool // see transition.InnerActions.Stopped
}

func newCensus(graph *eval.CallGraph, search transition.FinishedSearch) *census {
	c := &census{graph: graph, possible: map[*eval.Callee]bool{}, dead: map[*eval.Callee]bool{},
		workLeft: math.MaxInt64, abandoned: map[*eval.Callee]bool{}}
	for action, fired := range search.Fired {
		switch {
		case fired > 0:
			c.add(graph.CallsOfAction(action))
		case !search.Rules[action].Absent && graph.IsWholeRelation(action): // The name Next does not say which part is dead.
			c.add(eval.Calls{All: graph.CallsOfAction(action).All})
		}
	}
	return c
}

// add records the calls in a possible action.
func (c *census) add(calls eval.Calls) {
	for _, callee := range calls.All {
		c.called = collect.AppendNew(c.called, callee)
	}
	for _, callee := range calls.Always {
		c.markPossible(callee)
	}
}

func (c *census) markPossible(callee *eval.Callee) {
	if !c.possible[callee] {
		c.possible[callee] = true
		c.add(c.graph.CallsOf(callee))
	}
}

// isSettled reports whether the examination of a callee has ended.
func (c *census) isSettled(callee *eval.Callee) bool {
	return c.possible[callee] || c.dead[callee] || c.abandoned[callee]
}

// unknown returns the callees that are not settled.
func (c *census) unknown() (callees []*eval.Callee) {
	for _, callee := range c.called {
		if !c.isSettled(callee) {
			callees = append(callees, callee)
		}
	}
	return callees
}

// run visits the states once for each level of calls. It stops after a level for which no visit was of use.
func (c *census) run(m *eval.Machine, states iter.Seq2[eval.State, error]) {
	for before := -1; len(c.possible) > before && c.unknown() != nil; {
		before = len(c.possible)
		c.visit(m, states, c.unknown())
	}
}

// visit looks for a step of each callee. It marks the others as dead if it has seen every state.
func (c *census) visit(m *eval.Machine, states iter.Seq2[eval.State, error], callees []*eval.Callee) {
	finders := map[*eval.Callee]*eval.StepFinder{}
	for state, err := range states {
		if err != nil {
			c.isStopped = true
			return
		}
		for _, callee := range callees {
			if c.possible[callee] {
				continue
			}
			if finders[callee] == nil {
				finders[callee] = c.graph.StepFinder(callee)
			}
			finder, before := finders[callee], m.Work()
			c.abandonAt = before + (c.workLeft-finder.Work())/2
			found, err := finder.HasStep(m, state)
			c.workLeft -= m.Work() - before
			switch {
			case !found && m.Work() > c.abandonAt:
				c.abandoned[callee] = true
			case errors.Is(err, eval.ErrCancelled), errors.Is(publicError(err), transition.ErrMemory):
				c.isStopped = true
				return
			case found, err != nil: // Only an action that is false in every state is accused.
				c.markPossible(callee)
			}
		}
		if callees = slices.DeleteFunc(callees, c.isSettled); len(callees) == 0 {
			return
		}
	}
	for _, callee := range callees {
		c.dead[callee] = true
	}
}

func (c *census) result() (r transition.InnerActions) {
	r.Stopped = c.isStopped
	for _, callee := range c.called {
		switch {
		case c.possible[callee]:
			r.Possible = append(r.Possible, callee.Name)
		case c.dead[callee]:
			r.Dead = append(r.Dead, callee.Name)
		default:
			r.Undecided = append(r.Undecided, callee.Name)
		}
	}
	return r
}
