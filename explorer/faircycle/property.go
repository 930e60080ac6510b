package faircycle

// This file turns a liveness property into invariants.

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
)

// A stall is the worst kind of cycle on which a property is false.
type stall uint8

const (
	noStall      stall = iota
	blockedStall       // the cycle is unfair only because a bound blocks a step
	fairStall
)

// A property is a liveness property with its fairness assumption.
type property struct {
	*transition.Property
	instances []transition.Property // one for each participant, or the property alone
	reading   transition.ReadSet

	fairness   *transition.Fairness
	conditions *transition.Obligations
}

// newProperty returns nil if this package cannot decide p. The search ignores p.Given, which only excludes cycles.
func newProperty(m *transition.System, p *transition.Property, fairnessName string) *property {
	kinds := []model.Kind{model.EventuallyAlways, model.AlwaysEventually, model.EventuallyNeverHas}
	reading := transition.ReadSetOf(p)
	if reading == nil || !slices.Contains(kinds, p.Kind) {
		return nil
	}
	fairness := declaredFairness(m, p, fairnessName)
	if fairness == nil || slices.ContainsFunc(fairness.Conditions, func(c transition.Condition) bool { return c.Demand != model.WeakCondition }) {
		return nil
	}
	conditions, err := m.Obligations(fairness.Conditions)
	if err != nil {
		return nil // The ordinary search reports the error.
	}
	return &property{Property: p, instances: p.Instances(), reading: *reading, fairness: fairness, conditions: conditions}
}

// declaredFairness returns the named assumption, or else that of p. It returns nil unless the model and
// that assumption are the shipped ones, because a user's conditions may favor one participant or need an erased detail.
func declaredFairness(m *transition.System, p *transition.Property, name string) *transition.Fairness {
	isOfProperty := name == "" && p.Fair != nil
	if isOfProperty {
		name = p.Fair.Name
	}
	fairness, known := m.FairnessNamed(name)
	isDeclared := known && m.IsShipped(fairness)
	if !isDeclared || isOfProperty && !p.Fair.Says(fairness) {
		return nil
	}
	return fairness
}

// falseIn returns the set of the instances whose predicate is false in s.
func (p *property) falseIn(s transition.Ptr) (set uint64) {
	for i := range p.instances {
		if holds := p.instances[i].To; holds != nil && !holds(s) {
			set |= 1 << i
		}
	}
	return set
}

// concernsSteps reports whether the property says that some steps must cease.
func (p *property) concernsSteps() bool { return p.Kind == model.EventuallyNeverHas }

// forbids reports whether the property says that a step must cease.
func (p *property) forbids(before transition.Ptr, a model.Action, after transition.Ptr) bool {
	if !p.concernsSteps() {
		return false
	}
	for i := range p.instances {
		if p.instances[i].Taken(before, a, after) {
			return true
		}
	}
	return false
}

// isAlwaysFair reports whether a rule, whose only parameter is a participant, is fair for each one in every state.
func (p *property) isAlwaysFair(m *transition.System, rule string) bool {
	participant := m.Rules[m.Rule(rule)].Params[0]
	for _, value := range participant.Values {
		action := rule + " " + participant.Text(value)
		obliges := func(c transition.Condition) bool { return c.When == nil && slices.Equal(c.Steps, []string{action}) }
		if !slices.ContainsFunc(p.fairness.Conditions, obliges) {
			return false
		}
	}
	return len(participant.Values) > 0
}

var errStall = errors.New("the state lies on a cycle that violates the property")

// An examiner finds the stalls of a property in the states of one search. It is safe for concurrent use.
type examiner struct {
	graphs   sync.Pool
	hasFound atomic.Bool
}

// newExaminer returns an examiner whose graphs, which have the arguments of newGraph, share their cleared states.
func newExaminer(ctx context.Context, m *transition.System, a *transition.Abstraction, p *property, isSymmetric bool, fail func(error)) *examiner {
	e, cleared := new(examiner), newClearedSet(withWidestOf(m, a), isSymmetric)
	e.graphs.New = func() any {
		g := newGraph(m, a, p, fail)
		g.cleared, g.work, g.hasFound = cleared, budget.WorkOf(ctx), &e.hasFound
		return g
	}
	return e
}

// invariant returns the invariant that no state has a stall of at least the given kind.
func (e *examiner) invariant(name string, least stall) transition.Property {
	return transition.Property{Name: name, Kind: model.Always, State: func(s transition.Ptr) error {
		g := e.graphs.Get().(*graph)
		found := g.examine(s)
		e.graphs.Put(g)
		if found < least {
			return nil
		}
		e.hasFound.Store(true)
		return errStall
	}}
}

// invariantName names an invariant after its property. A saved run is recognized by these names.
func invariantName(property string, qualifiers ...string) string {
	return property + " (" + strings.Join(qualifiers, ", ") + ")"
}
