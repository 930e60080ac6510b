package transition

// This file describes what a violated liveness property waits for.

import "slices"

// A Want is a change of a term that would bring a false predicate closer to being true.
// A part of a property that is declared for each participant has no Term, and that participant as its argument.
type Want struct {
	Term     string
	Args     []string
	Rises    bool     // a number rises, a condition becomes true, or the value gains Elements; otherwise the opposite
	Elements []string // nil if any will do
}

// SetWants declares how to find the wants of a liveness property in a state in which its predicate is false.
func SetWants(p *Property, wants func(Ptr) []Want) {
	m := markOf(p)
	m.wants = wants
	setMark(p, m)
}

// WantsOf returns what a property waits for in the cycle of its counterexample, or nil if that is unknown.
func WantsOf(p *Property, lasso *Lasso) (wants []Want) {
	cycle := []State{Path{Start: lasso.Start, Steps: lasso.Steps[:lasso.Loop]}.Last()}
	for _, step := range lasso.Steps[lasso.Loop:] {
		cycle = append(cycle, step.After)
	}
	firstFalse := func(p *Property) int {
		return slices.IndexFunc(cycle, func(s State) bool { return p.To != nil && !p.To(s.Ptr()) })
	}
	if find := markOf(p).wants; find != nil {
		if i := firstFalse(p); i >= 0 {
			return find(cycle[i].Ptr())
		}
	}
	for i := range p.Each {
		if part := &p.Each[i]; firstFalse(part) >= 0 {
			wants = append(wants, Want{Args: []string{part.Name}})
		}
	}
	return wants
}
