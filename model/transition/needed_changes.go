package transition

// This file describes what a violated liveness property waits for.

import (
	"slices"

	"mc/model"
)

// A Want is a change of a term that would bring a false predicate closer to being true.
// A part of a property that is declared for each participant has no Term, and that participant as its argument.
type NeededChange struct {
	Term     string
	Args     []string
	Rises    bool     // a number rises, a condition becomes true, or the value gains Elements; otherwise the opposite
	Elements []string // nil if any will do

	// UndoneIn is the step of the cycle that makes the predicate false again, or 0 if it is false throughout.
	// The step that closes the cycle follows the last step of the counterexample.
	UndoneIn int `json:",omitempty"`
}

// SetWants declares how to find the wants of a liveness property in a state in which its predicate is false.
func SetNeededChanges(p *Property, wants func(Ptr) []NeededChange) {
	m := markOf(p)
	m.wants = wants
	setMark(p, m)
}

// WantsOf returns what a property waits for in the cycle of its counterexample, or nil if that is unknown.
func NeededChangesOf(p *Property, lasso *Lasso) (wants []NeededChange) {
	cycle := []State{Path{Start: lasso.Start, Steps: lasso.Steps[:lasso.Loop]}.Last()}
	for _, step := range lasso.Steps[lasso.Loop:] {
		cycle = append(cycle, step.After)
	}
	if find := markOf(p).wants; find != nil {
		if i, step := firstFalse(p, cycle, lasso.Loop); i >= 0 {
			wants = find(cycle[i].Ptr())
			for k := range wants {
				wants[k].UndoneIn = step
			}
			return wants
		}
	}
	for k := range p.Each {
		if i, step := firstFalse(&p.Each[k], cycle, lasso.Loop); i >= 0 {
			wants = append(wants, NeededChange{Args: []string{p.Each[k].Name}, UndoneIn: step})
		}
	}
	return wants
}

// firstFalse returns the index of a state of a cycle in which a violated property's predicate is false, or -1. It prefers a
// state that follows one in which the predicate is true, and then also returns that step. The cycle starts after step loop.
func firstFalse(p *Property, cycle []State, loop int) (index, step int) {
	if p.To == nil {
		return -1, 0
	}
	for i, s := range cycle {
		if next := (i + 1) % len(cycle); p.To(s.Ptr()) && !p.To(cycle[next].Ptr()) {
			if p.Kind != model.EventuallyAlways {
				return -1, 0 // The other kinds only need the predicate to be true again and again.
			}
			return next, loop + i + 1
		}
	}
	return slices.IndexFunc(cycle, func(s State) bool { return !p.To(s.Ptr()) }), 0
}
