package transition

// This file decides whether a model is still the one for which its declarations were made.

import (
	"slices"
	"unsafe"

	"mc/model"
)

// A snapshot has the parts of a model on which its declarations rely.
type snapshot struct {
	model    *System
	fairness [][]Condition // see CoverFairness
}

func snapshotOf(sys *System) snapshot {
	m := new(*sys)
	m.Rules = slices.Clone(sys.Rules)
	return snapshot{model: m}
}

// CoverFairness declares that the model's abstractions and [Cycles] are also valid under its
// current fairness assumptions. Each assumption must treat all participants alike. Call it after
// [SetAbstraction]. CoverFairness copies the assumptions, so the declaration does not cover one
// that is added or edited later.
func CoverFairness[S comparable](m *model.Model[S]) {
	sys := Of(m)
	shipped := &sys.attached().shipped
	for _, f := range sys.Fairness {
		conditions := slices.Clone(f.Conditions)
		for i := range conditions {
			conditions[i].Steps = slices.Clone(conditions[i].Steps)
		}
		shipped.fairness = append(shipped.fairness, conditions)
	}
}

// IsShipped reports whether sys still behaves as it did when its author called [SetAbstraction].
// The model must have the same actions, state constraint and initial states, and no other symmetry.
// [CoverFairness] must also have covered the given assumptions. The result is false if
// SetAbstraction was never called.
//
// A user can edit a built-in model, so mc relies on a declaration about the model only if this test
// passes. That applies to the abstractions, the [Cycles], any use of symmetry that the user has not
// requested, and the theorems about the model's TLA+ counterpart.
func (sys *System) IsShipped(assumptions ...*Fairness) bool {
	a := sys.attached()
	if a == nil {
		return false
	}
	shipped := a.shipped.model
	hasSameSteps := slices.EqualFunc(sys.Rules, shipped.Rules, isSameRule) && closureOf(sys.Within) == closureOf(shipped.Within)
	hasOtherSymmetry := sys.Canonical != nil && closureOf(sys.Canonical) != closureOf(shipped.Canonical)
	if !hasSameSteps || hasOtherSymmetry || slices.ContainsFunc(assumptions, a.shipped.lacks) {
		return false
	}
	initialStates := func(m *System) (states []byte) {
		m.Init(func(s Ptr) { states = append(states, shipped.Bytes(s)...) })
		return states
	}
	return sys.Init != nil && slices.Equal(initialStates(sys), initialStates(shipped))
}

// lacks reports whether f has conditions, and they are not those of a covered assumption.
func (s snapshot) lacks(f *Fairness) bool {
	return len(f.Conditions) > 0 && !slices.ContainsFunc(s.fairness, func(covered []Condition) bool {
		return slices.EqualFunc(covered, f.Conditions, isSameCondition)
	})
}

func isSameRule(a, b Rule) bool {
	return a.Name == b.Name && a.Absent == b.Absent && a.Spent == b.Spent && closureOf(a.Expand) == closureOf(b.Expand)
}

func isSameCondition(a, b Condition) bool {
	hasSameGuards := closureOf(a.When) == closureOf(b.When) && closureOf(a.At) == closureOf(b.At)
	return hasSameGuards && a.Demand == b.Demand && slices.Equal(a.Steps, b.Steps)
}

// declarations returns what SetAbstraction has attached, or nil unless the model is the shipped one.
func (sys *System) declarations() *Abstraction {
	if !sys.IsShipped() {
		return nil
	}
	return sys.attached()
}

func (sys *System) attached() *Abstraction {
	a, _ := (*untyped.Abstraction(unsafe.Pointer(&sys.definition))).(*Abstraction)
	return a
}
