package tla

// This file finds the inner actions that were never possible in a finished search. The search counts only the
// actions that name its steps, so this file looks for one step of each other action in the states of the search.

import (
	"context"
	"errors"
	"iter"
	"slices"

	"mc/internal/core"
	"mc/model/tla/internal/effect"
	"mc/model/tla/internal/eval"
)

// innerActions implements core.Source.InnerActions.
func (w *worker) innerActions(search core.FinishedSearch) core.InnerActions {
	s := w.spec
	if effects, _, _ := s.program.Behavior()[1].Effects(); effects&^effect.Read != 0 { // Another evaluation could have other steps.
		return core.InnerActions{}
	}
	c := newCensus(s.program.CallGraph(), search)
	if c.unknown() == nil {
		return c.result()
	}
	if search.States == nil {
		return s.innerActionsOnWalks(search)
	}
	quiet := &worker{spec: s, stop: search.Stop, skipped: w.skipped, muted: true, silent: true}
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

// errWalksEnded ends the states of random walks, which can only show that an action is possible.
var errWalksEnded = errors.New("random walks do not visit every state")

// innerActionsOnWalks is innerActions for a search that has not kept its states.
func (s *Spec) innerActionsOnWalks(search core.FinishedSearch) core.InnerActions {
	p := newProbe(s, core.Ending{Rules: search.Rules, Depth: 1, Context: context.Background()})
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
}

func newCensus(graph *eval.CallGraph, search core.FinishedSearch) *census {
	c := &census{graph: graph, possible: map[*eval.Callee]bool{}, dead: map[*eval.Callee]bool{}}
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
		if !slices.Contains(c.called, callee) {
			c.called = append(c.called, callee)
		}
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

// unknown returns the callees that are known neither to be possible nor to be dead.
func (c *census) unknown() (callees []*eval.Callee) {
	for _, callee := range c.called {
		if !c.possible[callee] && !c.dead[callee] {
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
			return
		}
		for _, callee := range callees {
			if c.possible[callee] {
				continue
			}
			if finders[callee] == nil {
				finders[callee] = c.graph.StepFinder(callee)
			}
			found, err := finders[callee].HasStep(m, state)
			if errors.Is(err, eval.ErrCancelled) || errors.Is(publicError(err), core.ErrMemory) {
				return
			}
			if found || err != nil { // Only an action that is false in every state is accused.
				c.markPossible(callee)
			}
		}
		if callees = slices.DeleteFunc(callees, func(callee *eval.Callee) bool { return c.possible[callee] }); len(callees) == 0 {
			return
		}
	}
	for _, callee := range callees {
		c.dead[callee] = true
	}
}

func (c *census) result() (r core.InnerActions) {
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
