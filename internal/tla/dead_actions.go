package tla

// This file finds the inner actions that were never possible in a finished search. The search counts only the
// actions that name its steps, so this file looks for one step of each other action in the states of the search.

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math"
	"slices"
	"sync"

	"mc/internal/base/collect"
	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

// innerActions implements transition.Source.InnerActions.
func (w *worker) innerActions(search transition.FinishedSearch) transition.InnerActions {
	w.examineResumed(search)
	return w.takeCensus(search).result(search)
}

// takeCensus looks for one step of each inner action.
func (w *worker) takeCensus(search transition.FinishedSearch) *census {
	s := w.spec
	c := newCensus(s, search)
	switch effects, _, _ := s.program.Behavior()[1].Effects(); {
	case effects&^effect.Read != 0: // Another evaluation could have other steps, so no inner action is accused.
		for c.unknown() != nil {
			c.markPossible(c.unknown()[0])
		}
		return c
	case c.unknown() == nil:
		return c
	case search.States == nil:
		return w.censusOnWalks(search)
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
	return c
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

// censusOnWalks is takeCensus for a search that has not kept its states.
func (w *worker) censusOnWalks(search transition.FinishedSearch) *census {
	p := newProbe(w.spec, transition.Ending{Rules: search.Rules, Depth: 1, Context: context.Background()})
	if p == nil || len(p.states) == 0 {
		return newCensus(w.spec, search)
	}
	c := newCensus(p.spec, search)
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
	return c
}

// A census decides which inner actions are possible. It ignores those that only dead or disabled actions call.
type census struct {
	spec     *Spec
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

func newCensus(s *Spec, search transition.FinishedSearch) *census {
	graph := s.program.CallGraph(search.Fired)
	c := &census{spec: s, graph: graph, possible: map[*eval.Callee]bool{}, dead: map[*eval.Callee]bool{},
		workLeft: math.MaxInt64, abandoned: map[*eval.Callee]bool{}}
	for action, fired := range search.Fired {
		switch {
		case fired > 0:
			c.add(graph.CallsOfAction(action))
		case !search.Rules[action].Absent && graph.IsTaken(search.Rules[action].Name): // A name such as Next does not say which part is dead.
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

// result combines the census with the counts of the search.
func (c *census) result(search transition.FinishedSearch) transition.InnerActions {
	r := transition.InnerActions{Stopped: c.isStopped}
	switches := sync.OnceValue(c.spec.newSwitches)
	noteSwitch := func(name string, uses []*ir.Expr) {
		if switches().rulesOut(c.graph, uses) && !c.spec.isEditedAction(name) {
			r.SwitchedOff = append(r.SwitchedOff, name)
		}
	}
	calls := map[string][]*ir.Expr{}
	for _, callee := range c.called {
		calls[callee.Name] = callee.Uses()
		isRule := slices.ContainsFunc(search.Rules, func(rule transition.Rule) bool { return rule.Name == callee.Name })
		switch {
		case c.possible[callee]:
			r.Possible = append(r.Possible, callee.Name)
		case c.spec.isPlusCalTermination(callee.Uses()[0]):
		case !c.dead[callee]:
			r.Undecided = append(r.Undecided, callee.Name)
		case !isRule:
			r.Dead = append(r.Dead, callee.Name)
			noteSwitch(callee.Name, callee.Uses())
		}
	}
	for action, rule := range search.Rules {
		parts := slices.DeleteFunc(slices.Clone(c.graph.PartsOf(action)), c.spec.isPlusCalTermination)
		switch {
		case search.Fired[action] > 0 || rule.Absent:
		case len(parts) == 0 || c.graph.IsHidden(rule.Name):
			r.Exempt = append(r.Exempt, rule.Name)
		case c.graph.IsTaken(rule.Name):
			r.Exempt = append(r.Exempt, rule.Name)
			for _, part := range slices.DeleteFunc(parts, c.graph.HasCalls) {
				name := fmt.Sprintf("the disjunct of %s at %s", rule.Name, location(part.Span))
				r.Dead = collect.AppendNew(r.Dead, name)
				noteSwitch(name, []*ir.Expr{part})
			}
		case !slices.Contains(r.Possible, rule.Name):
			noteSwitch(rule.Name, slices.Concat(parts, calls[rule.Name]))
		}
	}
	return r
}
