package faircycle

// This file tests the assumptions on which a pass rests.
//
//	No step lowers the rank         every step of an exact search and of an inner search; the steps of sampled states
//	A persistent step stays owed    the steps of sampled states
//	The reductions keep each state  the audits of the abstraction, as for an invariant
//	The reductions keep each stall  the fair cycles of the walks, which also test the symmetry and the readings
//
// The sampled states are those of the walks, and a share of those that the search examines.

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"mc/internal/base/parallel"
	"mc/model"
	"mc/model/transition"
)

// sampleInterval is the number of examined states for each sampled one.
const sampleInterval = 128

var (
	errLowersRank = errors.New("the step undoes one that should lie on no cycle")
	errEndsDebt   = errors.New("the step disables or replaces one that fairness should force")
	errHidesStall = errors.New("the reduction hides a fair cycle")
	errMisreads   = errors.New("the reduction changes the value of the property on a fair cycle")
	errMissed     = errors.New("only the unreduced model violates the property")
)

// A cyclesError is a failed audit of the model's transition.Cycles, on which every level rests.
type cyclesError struct{ error }

func (e *cyclesError) Unwrap() error { return e.error }

// recordFailure adds a failed audit to the doubts of the check. It ignores nil.
func (c *check) recordFailure(err error) {
	if _, concernsCycles := errors.AsType[*cyclesError](err); concernsCycles {
		c.doubts.Cycles = err
	} else if err != nil {
		c.doubts.FailAudit(err)
	}
}

// auditEveryStep makes a search of m test that no step lowers the rank.
func auditEveryStep(m *transition.System, cycles *transition.Cycles, fail func(error)) {
	m.ActionConstraint = func(before, after transition.Ptr) bool {
		if cycles.Rank(after) < cycles.Rank(before) {
			fail(errLowersRank)
		}
		return true
	}
}

// auditSample calls auditSteps for a share of the states that it is called for.
func (g *graph) auditSample() {
	if g.sinceSample++; g.sinceSample%sampleInterval == 0 {
		g.auditSteps()
	}
}

// auditSteps tests the rank of each step from the current state, and that
// the steps that keep the rank neither serve nor end what persistent steps are owed.
func (g *graph) auditSteps() {
	s := g.steps.Current()
	state, owed, rank := slices.Clone(g.current), g.allOwed(), g.cycles.Rank(s)
	var kept []transition.Transition
	g.forEachStep(func(a model.Action, after transition.Ptr) {
		if !g.keepsRank(rank, a, after) || owed == 0 {
			return
		}
		if g.conditions.Served(s, a, after)&owed != 0 {
			g.fail(fmt.Errorf("%s: %w", g.m.Text(a), errEndsDebt))
		}
		kept = append(kept, transition.Transition{Action: a, After: g.m.State(after)})
	})
	for _, step := range kept {
		if copy(g.current, g.used(step.After.Ptr())); owed&^g.allOwed() != 0 {
			g.fail(fmt.Errorf("%s: %w", g.m.Text(step.Action), errEndsDebt))
		}
	}
	copy(g.current, state)
}

// audit tests a level whose search is complete, unless that search suspects every property.
func (c *check) audit(l level, r *searchResult) (err error) {
	passing := slices.DeleteFunc(slices.Clone(c.open), func(p *property) bool { return resultOf(r, l.fairName(p)).Path != nil })
	if len(passing) == 0 {
		return nil
	}
	defer func() {
		if problem := recover(); problem != nil { // The ordinary search reports it with a trace.
			err = &cyclesError{fmt.Errorf("an action or a property panics: %v", problem)}
		}
	}()
	a := l.abstraction()
	if a != nil && a.Audit != nil {
		if err := a.Audit(r.States.Distinct, r.Workers); err != nil {
			return err
		}
	}
	return c.auditWalks(l, passing, walkCount(r.States.Distinct), max(1, r.Workers))
}

// auditWalks divides the states of the walks among the workers, and returns the first failure.
func (c *check) auditWalks(l level, properties []*property, count, workers int) error {
	var states []transition.State
	for s := range walks(c.m, count) {
		states = append(states, c.m.State(s))
	}
	auditors := make([][]*auditor, workers) // by worker and property
	return parallel.Ranges(workers, uint64(len(states)), walkLength, func(worker int, from, to uint64) error {
		for _, p := range properties[len(auditors[worker]):] {
			auditors[worker] = append(auditors[worker], newAuditor(c.m, l, p))
		}
		for _, s := range states[from:to] {
			for _, u := range auditors[worker] {
				if u.check(s.Ptr()); u.failure != nil {
					return u.failure
				}
			}
		}
		return nil
	})
}

// An auditor compares the fair cycles of the model with those that a level sees.
type auditor struct {
	level
	real, abstract *graph
	checked        map[string]bool // the states on fair cycles
	failure        error
}

func newAuditor(m *transition.System, l level, p *property) *auditor {
	u := &auditor{level: l, checked: map[string]bool{}}
	fail := func(err error) { u.failure = &cyclesError{err} }
	u.real, u.abstract = newGraph(m, nil, p, fail), newGraph(m, l.abstraction(), p, fail)
	return u
}

// check tests the steps from a reachable state, and each state of the fair cycles that it reaches at its rank.
func (u *auditor) check(s transition.Ptr) {
	u.real.load(s)
	if u.real.auditSteps(); u.real.owed() != 0 {
		return
	}
	u.real.search()
	forEachComponent(slices.Clone(u.real.fresh), func(component []*node) {
		kind := fairnessOf(component)
		for _, n := range component {
			if kind != noStall && u.failure == nil && !u.checked[string(n.state)] {
				u.checked[string(n.state)] = true
				u.failure = u.qualify(u.checkCycle(n, kind))
			}
		}
	})
}

// qualify marks an error, which may be nil, with the levels that it refutes.
func (u *auditor) qualify(err error) error {
	switch a := u.abstraction(); {
	case err == nil:
		return u.failure
	case a == nil:
		return &cyclesError{err}
	case a.IsCoarse():
		return &transition.CoarseAuditError{Err: err}
	}
	return err
}

// checkCycle tests that the level sees a state on a cycle of the given kind as it is.
func (u *auditor) checkCycle(n *node, kind stall) error {
	g := u.abstract
	image := u.imageOf(n.state)
	if exception := u.exception(g.property); exception != nil && exception(image) {
		return nil // The search reports such a state.
	}
	g.load(image)
	if isFalse := g.falseIn(g.steps.Current()) != 0; isFalse != (n.falseIn != 0) {
		return errMisreads
	}
	if n.own == fairStall {
		return errMissed
	}
	if kind == blockedStall && u.waitsForLifted(n) {
		return nil
	}
	start := g.search()
	reached, want := reachedFrom(start), u.restoredForm(n.state)
	isWanted := func(other *node) bool { return other == start || bytes.Equal(u.restoredForm(other.state), want) }
	isSeen := false
	forEachComponent(reached, func(component []*node) {
		isSeen = isSeen || fairnessOf(component) >= kind && slices.ContainsFunc(component, isWanted)
	})
	if !isSeen {
		return errHidesStall
	}
	return nil
}

// waitsForLifted reports whether a step from n is blocked by the bound that the level can lift.
func (u *auditor) waitsForLifted(n *node) bool {
	i := slices.IndexFunc(u.real.m.Budgets, func(b model.Budget) bool { return b.Constant == u.real.cycles.Lifted })
	return u.abstraction() != nil && i >= 0 && n.blockedBy.Has(i)
}

// restoredForm returns bytes that are equal for the states of the model that the level cannot tell apart.
func (u *auditor) restoredForm(state []byte) []byte {
	g := u.abstract
	if g.load(u.imageOf(state)); u.isSymmetric {
		g.m.Canonical(g.steps.Current())
	}
	return slices.Clone(g.current)
}

// imageOf returns the state of the level that stands for a state of the model.
func (u *auditor) imageOf(state []byte) transition.Ptr {
	m := u.real.m
	image := m.New()
	copy(m.Bytes(image), state)
	if a := u.abstraction(); a != nil {
		a.Image(image)
	}
	if u.isSymmetric {
		m.Canonical(image)
	}
	return image
}
