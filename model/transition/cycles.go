package transition

// This file holds what a model declares about its cycles, so that a search for invariants
// can decide its liveness properties. docs/internals/liveness.md has the argument.

import (
	"slices"
	"unsafe"

	"mc/model"
)

// Cycles describes the steps that can lie on a cycle of a model. Package faircycle audits every
// declaration but Phase, on which no verdict depends.
type Cycles struct {
	// Rank is a bounded number that no step lowers. A step that raises it therefore lies on no cycle.
	Rank func(s Ptr) uint64

	// Persistent names rules. If a step of one raises the rank and serves a fairness condition, then until
	// the rank changes, that condition stays enabled and only steps that raise the rank serve it.
	Persistent []string

	// Phase summarizes the faults and the repairs that have led to a state. It reads no detail that an abstraction erases.
	Phase func(s Ptr) uint64

	// Lifted names a bound that the abstractions can lift. They then follow the runs that would wait for it.
	Lifted string

	// CatchUp names the rule by which a participant learns what it has missed.
	CatchUp string

	// Fit returns the abstractions that preserve a reading on fair cycles, the smallest first. Each has
	// Restore and Image. catchesUp says that CatchUp is fair for every participant in every state.
	Fit func(r Reading, catchesUp bool) []*Abstraction

	fairness [][]Condition // see CoverFairness
}

// CoverFairness declares that the cycles of a model hold for its current fairness assumptions, each of which
// treats all participants alike. It copies them, so the declaration does not cover a later addition or edit.
func CoverFairness[S comparable](m *model.Model[S]) {
	sys := Of(m)
	if c := sys.Cycles(); c != nil {
		for _, f := range sys.Fairness {
			conditions := slices.Clone(f.Conditions)
			for i := range conditions {
				conditions[i].Steps = slices.Clone(conditions[i].Steps)
			}
			c.fairness = append(c.fairness, conditions)
		}
	}
}

// Covers reports whether the declarations hold under a fairness assumption.
func (c *Cycles) Covers(f *Fairness) bool {
	return len(f.Conditions) == 0 || slices.ContainsFunc(c.fairness, func(declared []Condition) bool {
		return slices.EqualFunc(declared, f.Conditions, isSameCondition)
	})
}

func isSameCondition(a, b Condition) bool {
	hasSameGuards := closureOf(a.When) == closureOf(b.When) && closureOf(a.At) == closureOf(b.At)
	return hasSameGuards && a.Demand == b.Demand && slices.Equal(a.Steps, b.Steps)
}

// Cycles returns the declarations of the model, or nil.
func (sys *System) Cycles() *Cycles {
	if a := sys.attached(); a != nil {
		return a.Cycles
	}
	return nil
}

// CycleModels returns the abstract models of [Cycles.Fit]. A model with edited rules has none.
func (sys *System) CycleModels(r Reading, catchesUp bool) (models []*System) {
	a := sys.attached()
	if a == nil || a.Cycles == nil || r.Undeclared || !a.describes(sys) {
		return nil
	}
	for _, fitted := range a.Cycles.Fit(r, catchesUp) {
		models = append(models, sys.abstractedBy(fitted))
	}
	return models
}

// attached returns what SetAbstraction has attached, or nil.
func (sys *System) attached() *Abstraction {
	a, _ := (*untyped.Abstraction(unsafe.Pointer(&sys.definition))).(*Abstraction)
	return a
}
