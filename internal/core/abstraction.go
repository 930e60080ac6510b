package core

// This file derives a smaller model from a model that describes how to do so.

import (
	"slices"
	"unsafe"

	"mc/model"
)

// Abstraction describes an abstract model, which has fewer states than the original.
//
// For each trace of the original, the abstract model must have a trace that is no longer,
// and whose last state agrees with it on the Properties and Terms. An invariant that holds in
// the abstract model then holds in the original. If the actions of a shortest counterexample
// also violate the invariant in the original, they are a shortest counterexample there.
// Any other counterexample is spurious, and proves nothing.
type Abstraction struct {
	// Doc completes the sentence "states are counted".
	Doc string

	// Rule returns the abstract form of a rule, which has the same arguments.
	Rule func(name string, expand func(Ptr, *Steps)) func(Ptr, *Steps)
	// Erase removes details from each successor.
	Erase func(s Ptr)
	// Widest replaces the field of the model.
	Widest Ptr

	// Properties names the invariants and goals, and Terms the terms of predicates, that
	// read none of the erased details.
	Properties, Terms []string

	// Secured has a test for some invariants. The test is true only if the invariant holds
	// in every state that can follow s.
	Secured map[string]func(s Ptr) bool
}

// SetAbstraction attaches a to m, and to later copies of m. Nil removes the abstraction.
func SetAbstraction[S comparable](m *model.Model[S], a *Abstraction) {
	*untyped.Abstraction(unsafe.Pointer(m)) = a
}

// Abstraction returns the abstraction of the model, or nil.
func (sys *System) Abstraction() *Abstraction {
	a, _ := (*untyped.Abstraction(unsafe.Pointer(&sys.definition))).(*Abstraction)
	return a
}

// SetAbstraction replaces the abstraction of the model. Nil removes it.
func (sys *System) SetAbstraction(a *Abstraction) { SetAbstraction(asModel(sys), a) }

// Abstract returns the abstract model. It returns nil unless the model has an abstraction
// that preserves all the given properties.
func (sys *System) Abstract(properties []*Property) *System {
	a := sys.Abstraction()
	if a == nil || slices.ContainsFunc(properties, func(p *Property) bool { return !slices.Contains(a.Properties, p.Name) }) {
		return nil
	}
	abstract := *sys
	abstract.SetAbstraction(nil)
	abstract.abstract, abstract.Widest, abstract.Rules = a, a.Widest, slices.Clone(sys.Rules)
	for i, rule := range sys.Rules {
		abstract.Rules[i].Expand = a.Rule(rule.Name, rule.Expand)
	}
	return &abstract
}

// Secured returns the test that [Abstraction.Secured] has for p, if sys is an abstract model.
// A search for a violation of p alone can skip the successors of a state that passes the test.
func (sys *System) Secured(p *Property) func(s Ptr) bool {
	if sys.abstract == nil {
		return nil
	}
	return sys.abstract.Secured[p.Name]
}

// TypedSteps converts the argument of an untyped rule.
func TypedSteps[S comparable](out *Steps) *model.Steps[S] {
	return (*model.Steps[S])(unsafe.Pointer(out))
}
