package expand

// This file evaluates the safety properties and the goals. Every search and every
// simulation checks its states and steps here.

import (
	"errors"

	"mc/model"
	"mc/model/transition"
)

// Keep selects the find that a Checker keeps for each property.
type Keep uint8

const (
	// KeepLeast keeps the nearest find with the least state, which does not depend on the
	// order of the checks.
	KeepLeast Keep = iota
	// KeepFirst keeps the first find, and then stops evaluating the property.
	KeepFirst
	// KeepEarliest keeps the first of the nearest finds. It evaluates every open property
	// in every state, because evaluation errors would otherwise depend on the workers.
	KeepEarliest
)

// Checker evaluates properties on behalf of one goroutine. The caller must run its checks
// inside the Guard of the Stepper.
type Checker struct {
	Tally Tally
	Finds []Find // by property
	// Why is the model's explanation of the latest find. It may be nil.
	Why error
	// Again says that the current state was expanded before, so its steps are not counted.
	Again bool

	m          *transition.System
	stepper    *transition.Stepper
	keep       Keep
	decided    func(property int, at Where)
	properties []*transition.Property // of m, by decision
	roster     *Roster
	checks     []stateCheck // one for each entry of roster.states
	checksAll  bool         // a property is evaluated even where it cannot give a better find
	rank       uint64       // see Find.Rank
}

// stateCheck holds what checkState needs to evaluate one property.
type stateCheck struct {
	test     func(transition.Ptr) error // returns an error if the state decides the property
	property *transition.Property
	find     *Find
	decision int
}

// NewChecker returns a Checker that evaluates the properties of the worker m with one of its
// Steppers. It calls decided after it has recorded a find. Call Begin before the first check.
func NewChecker(m *transition.System, stepper *transition.Stepper, decisions []*Decision, counts Counts, keep Keep, decided func(property int, at Where)) *Checker {
	c := new(Checker)
	c.init(m, stepper, decisions, counts, keep, decided)
	return c
}

func (c *Checker) init(m *transition.System, stepper *transition.Stepper, decisions []*Decision, counts Counts, keep Keep, decided func(int, Where)) {
	*c = Checker{m: m, stepper: stepper, keep: keep, decided: decided, Finds: make([]Find, len(decisions))}
	for _, d := range decisions {
		p := d.Property
		if m.NewWorker != nil || m.Sequential() { // The decision may belong to another worker or encoding.
			p, _ = m.Property(p.Name)
		}
		c.properties = append(c.properties, p)
	}
	c.Tally.Init(len(m.Rules), len(m.Budgets), len(decisions), counts)
}

// Model returns the worker whose properties c evaluates.
func (c *Checker) Model() *transition.System { return c.m }

// Begin sets the properties to check from now on, and reports whether they have changed.
func (c *Checker) Begin(open *Roster) (changed bool) {
	if open == nil {
		panic("expand: the search has not listed its open properties")
	}
	if c.roster == open {
		return false
	}
	c.roster, c.checksAll = open, open.counts.Breaks || c.keep == KeepEarliest
	c.checks = make([]stateCheck, len(open.states)) // checkState may still be reading the old slice.
	for k, decision := range open.states {
		c.checks[k] = c.newStateCheck(decision)
	}
	return true
}

var errGoalReached = errors.New("expand: the state satisfies the goal")

func (c *Checker) newStateCheck(decision int) stateCheck {
	p := c.properties[decision]
	check := stateCheck{test: p.State, property: p, find: &c.Finds[decision], decision: decision}
	if p.Kind.IsGoal() {
		check.test = func(s transition.Ptr) error {
			if p.Goal(s) {
				return errGoalReached
			}
			return nil
		}
	}
	return check
}

// CheckState checks an initial state or a successor that satisfies the constraints.
func (c *Checker) CheckState(state transition.Ptr) {
	r := c.roster
	for _, i := range r.premises {
		d := r.decisions[i]
		if known := d.Premise.Load(); known && !r.counts.Coverage || !c.stepper.Premise(c.properties[i], state) {
			continue
		} else if !known {
			d.Premise.Store(true)
		}
		if r.counts.Coverage {
			c.Tally.Premises[i]++
		}
	}
	c.checkState(AtState, state)
}

// CheckExcluded counts and checks an initial state or a successor that a constraint excludes.
func (c *Checker) CheckExcluded(state transition.Ptr) {
	if !c.Again {
		c.Tally.Outside++
	}
	c.checkState(Outside, state)
}

func (c *Checker) checkState(at Where, state transition.Ptr) {
	for _, i := range c.roster.waivers {
		c.roster.decisions[i].Waive(c.stepper.Waived(c.properties[i], state))
	}
	checks := c.checks
	for k := range checks {
		check := &checks[k]
		if check.find.At != Nowhere && !c.checksAll && !c.wants(check.find, at, state) {
			continue
		}
		c.stepper.Evaluating(check.property, state)
		if why := check.test(state); why != nil {
			if why == errGoalReached {
				why = nil
			}
			c.record(check.decision, at, state, why)
		}
	}
	c.stepper.Evaluated()
}

// CheckStep checks the action properties on a step, whether or not the constraints allow it.
func (c *Checker) CheckStep(before transition.Ptr, a model.Action, after transition.Ptr) {
	for _, i := range c.roster.steps {
		if !c.checksAll && !c.wants(&c.Finds[i], AtStep, before) {
			continue
		}
		if decided, why := c.stepper.DecidedBy(c.properties[i], before, a, after); decided {
			c.record(i, AtStep, before, why)
		}
	}
}

// CheckExpanded counts the successors of a state, including those that a constraint
// excludes, and checks the state for deadlock.
func (c *Checker) CheckExpanded(state transition.Ptr, successors int) {
	if !c.Again {
		c.Tally.expanded(successors)
	}
	if successors == 0 {
		c.deadlock(state)
	}
}

func (c *Checker) deadlock(state transition.Ptr) {
	for _, i := range c.roster.successors {
		c.offer(i, AtState, state, nil)
	}
}

// record counts a state or a step that decides property i, and offers it as the find.
func (c *Checker) record(i int, at Where, state transition.Ptr, why error) {
	switch {
	case !c.roster.counts.Breaks, c.Again && at != AtState:
	case at == Outside:
		c.Tally.Astray[i]++
	default:
		c.Tally.Breaks[i]++
	}
	c.offer(i, at, state, why)
}

func (c *Checker) offer(i int, at Where, state transition.Ptr, why error) {
	if f := &c.Finds[i]; c.roster.open(i) && c.wants(f, at, state) {
		f.Set(at, c.m.WordsOf(state))
		f.Rank, c.Why = c.rank, why
		c.decided(i, at)
	}
}

// wants reports whether a state would be a better find than f.
func (c *Checker) wants(f *Find, at Where, state transition.Ptr) bool {
	switch {
	case f.At == Nowhere:
		return true
	case c.keep == KeepLeast:
		return f.Yields(at, c.m.WordsOf(state))
	}
	return c.keep == KeepEarliest && at < f.At
}
