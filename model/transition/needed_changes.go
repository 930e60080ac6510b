package transition

// This file describes what a violated liveness property waits for.

import (
	"slices"

	"mc/model"
)

// NeededChange describes what a violated liveness property is waiting for. It is a change to the
// value of one term that would bring the property's false predicate closer to being true. mc uses
// it to explain a counterexample.
type NeededChange struct {
	// Term names the term that must change. It is empty if the property consists of one part for
	// each participant, and one of those parts is false.
	Term string
	// Args has the arguments of the term. Without a Term, it has the participant whose part is
	// false.
	Args []string
	// Rises is true if a number must grow, a condition must become true, or a collection must gain
	// Elements. Otherwise the opposite change is needed.
	Rises bool
	// Elements lists the elements to gain or lose. It is nil if any elements would do.
	Elements []string

	// UndoneIn is the number of the step in the cycle that makes the predicate false again, or 0 if
	// the predicate is false throughout the cycle. The step that closes the cycle follows the last
	// step of the counterexample.
	UndoneIn int `json:",omitempty"`
}

// SetNeededChanges attaches a function to the liveness property p. For a state in which the
// predicate of p is false, that function returns the changes that the predicate needs.
// [NeededChangesOf] calls it.
func SetNeededChanges(p *Property, wants func(Ptr) []NeededChange) {
	m := markOf(p)
	m.wants = wants
	setMark(p, m)
}

// NeededChangesOf returns the changes that the liveness property p is waiting for in the cycle of
// its counterexample lasso, or nil if they are unknown.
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
