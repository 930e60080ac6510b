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
	case search.NewReader == nil:
		return w.censusOnWalks(search)
	}
	c.run(w.newStoredCensus(c, search).decide)
	return c
}

// errWalksEnded ends the states of random walks, which can only show that an action is possible.
var errWalksEnded = errors.New("random walks do not visit every state")

// censusOnWalks is takeCensus for a search that has not kept its states.
func (w *worker) censusOnWalks(search transition.FinishedSearch) *census {
	p := newProbe(w.spec, transition.SearchEnd{Rules: search.Rules, Depth: 1, Context: context.Background()})
	if p == nil || len(p.states) == 0 {
		return newCensus(w.spec, search)
	}
	c := newCensus(p.spec, search)
	walks := func(yield func(eval.State, error) bool) {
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
	}
	c.run(func(callees []*eval.Callee) { c.visit(p.machine(2), walks, callees) })
	return c
}

// A census decides which inner actions are possible. It ignores those that only dead or disabled actions call.
type census struct {
	spec     *Spec
	graph    *eval.CallGraph
	called   []*eval.Callee // by a possible action
	possible map[*eval.Callee]bool
	dead     map[*eval.Callee]bool
	finders  map[*eval.Callee]*eval.StepFinder

	// A callee stays undecided once it has taken more work than is left, so that the cheaper ones are still decided.
	workLeft  int64
	moreWork  func() int64 // computes a further allowance when it is first needed; may be nil
	abandonAt int64        // the work of the Machine at which that happens to the current callee
	abandoned map[*eval.Callee]bool

	isStopped bool // see transition.InnerActions.Stopped
}

func newCensus(s *Spec, search transition.FinishedSearch) *census {
	graph := s.program.CallGraph(search.Fired)
	c := &census{spec: s, graph: graph, possible: map[*eval.Callee]bool{}, dead: map[*eval.Callee]bool{},
		finders: map[*eval.Callee]*eval.StepFinder{}, workLeft: math.MaxInt64, abandoned: map[*eval.Callee]bool{}}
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

// run examines the callees of each level of calls. It stops after a level in which none is possible.
func (c *census) run(examine func([]*eval.Callee)) {
	for before := -1; len(c.possible) > before && c.unknown() != nil; {
		before = len(c.possible)
		examine(c.unknown())
	}
}

// visit looks for a step of each callee. It returns those that have none in any of the states.
func (c *census) visit(m *eval.Machine, states iter.Seq2[eval.State, error], callees []*eval.Callee) []*eval.Callee {
	if len(callees) == 0 {
		return nil
	}
	for state, err := range states {
		if err != nil {
			c.isStopped = true
			return nil
		}
		for _, callee := range callees {
			if c.possible[callee] {
				continue
			}
			result := c.look(m, callee, state)
			if c.record(callee, result); result == lookStopped {
				return nil
			}
		}
		if callees = slices.DeleteFunc(callees, c.isSettled); len(callees) == 0 {
			break
		}
	}
	return callees
}

// look looks for a step of a callee from one state, and charges the work.
func (c *census) look(m *eval.Machine, callee *eval.Callee, state eval.State) lookResult {
	if c.finders[callee] == nil {
		c.finders[callee] = c.graph.StepFinder(callee)
	}
	finder, before := c.finders[callee], m.Work()
	c.abandonAt = before + (c.workLeft-finder.Work())/2
	result := lookForStep(finder, m, state, c.abandonAt)
	if c.workLeft -= m.Work() - before; result == lookTooCostly && c.raiseLimit() {
		return c.look(m, callee, state)
	}
	return result
}

// raiseLimit adds the further allowance, and reports whether there was one.
func (c *census) raiseLimit() bool {
	if c.moreWork == nil {
		return false
	}
	c.workLeft, c.moreWork = c.workLeft+c.moreWork(), nil
	return true
}

func (c *census) record(callee *eval.Callee, result lookResult) {
	switch result {
	case lookFoundStep:
		c.markPossible(callee)
	case lookTooCostly:
		c.abandoned[callee] = true
	case lookStopped:
		c.isStopped = true
	case lookFoundNothing:
	}
}

// A lookResult is the outcome of looking for a step of a callee.
type lookResult int

const (
	lookFoundNothing lookResult = iota
	lookFoundStep
	lookTooCostly
	lookStopped
)

// lookForStep evaluates a callee in one state. The interrupt of m must fire once its work exceeds abandonAt.
func lookForStep(finder *eval.StepFinder, m *eval.Machine, state eval.State, abandonAt int64) lookResult {
	switch found, err := finder.HasStep(m, state); {
	case found:
		return lookFoundStep
	case m.Work() > abandonAt:
		return lookTooCostly
	case err == nil:
		return lookFoundNothing
	case errors.Is(err, eval.ErrCancelled), errors.Is(publicError(err), transition.ErrMemory):
		return lookStopped
	}
	return lookFoundStep // Only an action that is false in every state is accused.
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
