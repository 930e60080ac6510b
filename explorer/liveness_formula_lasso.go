package explorer

// This file turns a fair cycle of the state graph into a behavior of the model.

import (
	"slices"

	"mc/explorer/internal/fair"
	"mc/explorer/internal/graph"
	"mc/model"
	"mc/model/transition"
)

// maxRounds limits how often a cycle of merged states is followed until a real state repeats.
const maxRounds = 64

// realize returns a behavior that follows a lasso of the problem's graph.
//
// If the search merges states, one round of the cycle may end in another real state than
// it began in. Further rounds follow until a real state repeats. If none does, as with a
// counter outside the VIEW, the result repeats only the VIEW, and repeats is false.
func (c *formulaCheck) realize(p *graph.Problem, found *fair.Lasso) (_ *transition.Lasso, repeats bool, _ error) {
	g := c.m.NewStepper(c.s.reduction())
	start, err := c.source.storedState(p.State(found.Stem[0]))
	if err != nil {
		return nil, false, err
	}
	path := &transition.Path{Start: start}
	if err := c.follow(g, path, p, found.Stem); err != nil {
		return nil, false, err
	}
	cycle := append([]uint32{found.Stem[len(found.Stem)-1]}, found.Loop...)
	starts := []int{len(path.Steps)} // the length of the path before each round
	lasso := func(from, to int) *transition.Lasso {
		return &transition.Lasso{Path: transition.Path{Start: path.Start, Steps: path.Steps[:max(from, to-1)]}, Loop: from}
	}
	for range maxRounds {
		if err := c.follow(g, path, p, cycle); err != nil {
			return nil, false, err
		}
		for _, start := range starts {
			if (transition.Path{Start: path.Start, Steps: path.Steps[:start]}).Last() == path.Last() {
				return lasso(start, len(path.Steps)), true, nil
			}
		}
		starts = append(starts, len(path.Steps))
	}
	if starts[1] == starts[0]+1 { // A cycle of one state would read as stuttering.
		return lasso(starts[0], starts[2]), false, nil
	}
	return lasso(starts[0], starts[1]), false, nil
}

// follow extends a path, which ends in the first of the nodes, through the others.
func (c *formulaCheck) follow(g *transition.Stepper, path *transition.Path, p *graph.Problem, nodes []uint32) error {
	for i, node := range nodes[1:] {
		from, to := p.State(nodes[i]), p.State(node)
		if from == to && !c.g.Merges() {
			continue // Only the tableau node changes.
		}
		if err := c.source.appendEdge(g, path, from, to); err != nil && (err != errNoStep || from != to) {
			return err
		}
	}
	c.m.Effects.Confirm(path, "")
	return nil
}

// appendStepLike extends a path by the first step that changes its last state to one with the key of target.
func (s *search) appendStepLike(g *transition.Stepper, path *transition.Path, target transition.Ptr) error {
	var key []uint64
	if err := g.Guard(func() { key = slices.Clone(g.Identity(target)) }); err != nil {
		return err
	}
	before := path.Last().Ptr()
	return s.appendStep(g, path, func(st *transition.Step) bool {
		return !s.m.Equal(st.State, before) && slices.Equal(g.Identity(st.State), key)
	})
}

// assess evaluates a property and the fairness of the specification on a lasso.
func (c *formulaCheck) assess(p *transition.Property, lasso *transition.Lasso) (got *model.LassoEvaluation, err error) {
	if failure := c.m.NewStepper(transition.Exact).Guard(func() { got, err = c.m.Assess(p, nil, lasso) }); failure != nil {
		return nil, failure
	}
	return got, err
}
