package transition

// This file derives the models that can only show a pass; see [Abstraction.Coarser] and [Abstraction.Fit].

import (
	"errors"
	"slices"

	"mc/model"
)

// CoarseSearch is a value of explorer.Options.Search that searches the smaller model from
// [System.Coarse] in place of the original. Such a search can show that properties hold, but it
// yields no counterexample. If the coarse model has a violation, every property is inconclusive.
//
// An inconclusive result that names no limit says nothing about the original model. A result
// without states means that no coarse model applies. The search records a violation in the coarse
// model, or a failed audit, in its [ReductionFindings].
const CoarseSearch = "coarse search"

var errNotPreserved = errors.New("the coarse model does not preserve the invariant in this state")

// Coarse returns a much smaller model that can show that the given properties hold in sys, but
// yields no counterexample. That model comes from [Abstraction.Coarser], or from [Abstraction.Fit]
// if a property is a user's predicate.
//
// Coarse returns nil unless that model preserves all the properties, and is smaller than the model
// of the ordinary search. To check an action property in it, a search must also check the invariant
// that [StutteringName] names.
func (sys *System) Coarse(properties []*Property) *System {
	a := sys.smallestAbstraction(properties)
	if a == nil {
		return nil
	}
	coarse := sys.abstractedBy(a)
	coarse.Properties = slices.Clone(sys.Properties)
	for i, p := range sys.Properties {
		if p.State != nil {
			coarse.Properties[i].State = failingAt(a.exceptionOf(&p), p.State)
		}
	}
	for _, p := range properties {
		if p.Step != nil {
			stutter := func(s Ptr) error { return p.Step(s, model.Action{}, s) }
			coarse.Properties = append(coarse.Properties,
				Property{Name: StutteringName(p.Name), Kind: model.Always, State: failingAt(a.exceptionOf(p), stutter)})
		}
	}
	return coarse
}

// StutteringName returns the name of the invariant that [System.Coarse] adds for an action
// property. The invariant checks the property on a step that changes nothing. A search needs it
// because a reduction may omit or move a step that changes no primed term, and the property has the
// same value on all such steps from a state.
func StutteringName(property string) string { return property + " (stuttering)" }

// AbstractedBy returns the abstraction from which sys was derived, or nil if sys is not an abstract
// or a coarse model.
func (sys *System) AbstractedBy() *Abstraction { return sys.abstract }

// MergesActions reports whether a [CoarseSearch] for the named properties would use a coarse model,
// which merges some actions into others.
func (sys *System) MergesActions(names []string) bool {
	properties, err := sys.Select(names)
	return err == nil && sys.smallestAbstraction(properties).IsCoarse()
}

// IsCoarse reports whether a describes a coarse model, which merges some actions into others. It
// returns false if a is nil.
func (a *Abstraction) IsCoarse() bool { return a != nil && a.Preserves != nil }

// smallestAbstraction returns the abstraction of [System.Coarse], or nil.
func (sys *System) smallestAbstraction(properties []*Property) *Abstraction {
	a := sys.Abstraction()
	if a == nil {
		return nil
	}
	var all ReadSet
	coarser, hasPredicates := a.Coarser, false
	for _, p := range properties {
		switch r := markOf(p).reading; {
		case p.Kind != model.Always && p.Kind != model.Step:
			return nil
		case r != nil:
			all.Add(*r)
			hasPredicates = true
		case !IsReducible(p):
			return nil
		case coarser != nil:
			if _, preserved := coarser.Preserves[p.Name]; !preserved {
				coarser = nil
			}
		}
	}
	if !hasPredicates {
		return coarser
	}
	if all.Undeclared || a.Fit == nil {
		return nil
	}
	if fitted := a.Fit(all, coarser != nil); fitted.IsCoarse() || sys.Abstract(properties) == nil {
		return fitted
	}
	return nil
}

// exceptionOf returns a test for the states in which the model may not preserve p, or nil.
func (a *Abstraction) exceptionOf(p *Property) func(Ptr) bool {
	if r := markOf(p).reading; r != nil && a.Exception != nil {
		return a.Exception(*r)
	}
	return a.Preserves[p.Name]
}

// failingAt returns an invariant that also fails in each exceptional state. isException may be nil.
func failingAt(isException func(Ptr) bool, invariant func(Ptr) error) func(Ptr) error {
	if isException == nil {
		return invariant
	}
	return func(s Ptr) error {
		if isException(s) {
			return errNotPreserved
		}
		return invariant(s)
	}
}
