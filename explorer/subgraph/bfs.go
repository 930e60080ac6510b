package subgraph

// This file collects a region in two passes. A breadth-first search numbers the
// states. A second pass records the edges and evaluates the properties.
//
// Invariants:
//   - States with the same normal form are one node, as in an exhaustive search
//     without symmetry.
//   - A state has the same number in collector.seen and in Region.States.
//   - Each step from a node is on an edge, or is counted as Beyond or Outside.

import (
	"context"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/transition"
)

type collector struct {
	sys     *transition.System
	stepper *transition.Stepper
	options Options[transition.Raw]
	out     Region[transition.State]

	seen, beyond *transition.Set // normal forms inside the region, and one step outside it

	// Around a run, nodes keep the numbers that the run uses. Otherwise a node holds
	// the normal form.
	aroundRun bool
	distance  []int // by state: steps from an initial state or from the run
}

func newCollector(ctx context.Context, sys *transition.System, o Options[transition.Raw]) *collector {
	sys.StopWith(ctx)
	return &collector{sys: sys, stepper: sys.NewStepper(transition.Forget), options: o, seen: sys.NewSet(), beyond: sys.NewSet()}
}

// ExploreSystem collects the first states of m.
func ExploreSystem(ctx context.Context, sys *transition.System, o Options[transition.Raw]) (*Region[transition.State], error) {
	c := newCollector(ctx, sys, o)
	err := c.stepper.Initial(func(st *transition.Step) {
		if st.Within() {
			c.add(st.State, st.Normal(), -1, 0)
		}
	})
	if err != nil {
		return nil, fmt.Errorf("region: %w", err)
	}
	return c.collect(ctx)
}

// AroundSystem collects the states of a run of m, in its order, and then those that
// are at most so many steps from one of them, the nearest first.
func AroundSystem(ctx context.Context, sys *transition.System, run *transition.Lasso, o Options[transition.Raw]) (*Region[transition.State], error) {
	o.MaxStates = max(o.MaxStates, run.States())
	c := newCollector(ctx, sys, o)
	c.aroundRun = true
	var numbers []int
	if err := c.stepper.Guard(func() { numbers = c.addRun(run) }); err != nil {
		return nil, fmt.Errorf("region: %w", err)
	}
	r, err := c.collect(ctx)
	if err != nil {
		return nil, err
	}
	taken := map[[2]int]bool{}
	for i := 1; i < len(numbers); i++ {
		taken[[2]int{numbers[i-1], numbers[i]}] = true
	}
	for i := range r.Edges {
		e := &r.Edges[i]
		e.OnRun = taken[[2]int{e.From, e.To}]
	}
	return r, nil
}

// addRun adds the states of a run and returns their numbers. If the run has a
// cycle, the list ends with the state at which the cycle begins.
func (c *collector) addRun(run *transition.Lasso) (numbers []int) {
	n := -1
	for level, t := range append([]transition.Transition{{After: run.Start}}, run.Steps...) {
		normal := c.sys.Clone(t.After.Ptr())
		c.stepper.Normalize(normal)
		n = c.add(t.After.Ptr(), normal, n, level)
		c.out.States[n].OnRun, c.distance[n] = true, 0
		numbers = append(numbers, n)
	}
	if run.Loop < len(run.Steps) {
		numbers = append(numbers, numbers[run.Loop])
	}
	return numbers
}

// add returns the number of a state, or -1 if the state is new and the region is full.
func (c *collector) add(s, normal transition.Ptr, parent, level int) int {
	if n, known := c.seen.Find(normal); known {
		return n
	}
	if c.seen.Len() >= max(c.options.MaxStates, 1) {
		c.out.Cut = true
		return -1
	}
	if !c.aroundRun {
		s = normal
	}
	distance := 0
	if parent >= 0 {
		distance = c.distance[parent] + 1
	}
	c.distance = append(c.distance, distance)
	c.out.States = append(c.out.States, State[transition.State]{State: c.sys.State(s), Level: level, Parent: parent})
	n, _ := c.seen.Add(normal, parent, model.Action{})
	return n
}

// collect runs both passes from the states that were added so far.
func (c *collector) collect(ctx context.Context) (*Region[transition.State], error) {
	for _, pass := range []func(n int) error{c.expand, c.describe} {
		for n := 0; n < c.seen.Len(); n++ {
			if err := pass(n); err != nil {
				return nil, fmt.Errorf("region: %w", err)
			}
			if err := ctx.Err(); err != nil {
				return nil, err
			}
		}
	}
	err := c.stepper.Initial(func(st *transition.Step) {
		if n, known := c.seen.Find(st.Normal()); known && st.Within() {
			c.out.States[n].Initial = true
		}
	})
	if err != nil {
		return nil, fmt.Errorf("region: %w", err)
	}
	c.out.Beyond = c.beyond.Len()
	return &c.out, nil
}

// expand adds the successors of state n, unless they are too far from the run.
func (c *collector) expand(n int) error {
	if c.aroundRun && c.distance[n] >= c.options.Steps {
		return nil
	}
	return c.stepper.Successors(c.out.States[n].State.Ptr(), func(st *transition.Step) {
		if st.Within() {
			c.add(st.State, st.Normal(), n, c.out.States[n].Level+1)
		}
	})
}

// describe records the steps from state n and the properties that it decides.
func (c *collector) describe(n int) error {
	s := &c.out.States[n]
	s.Deadlock = true
	edgeTo := map[int]int{}
	err := c.stepper.Successors(s.State.Ptr(), func(st *transition.Step) {
		s.Deadlock = false
		if !st.Within() {
			s.Outside++
			return
		}
		to, known := c.seen.Find(st.Normal())
		if !known {
			s.Beyond++
			c.beyond.Add(st.Normal(), -1, st.Action)
			return
		}
		if _, exists := edgeTo[to]; !exists {
			edgeTo[to] = len(c.out.Edges)
			c.out.Edges = append(c.out.Edges, Edge{From: n, To: to})
		}
		c.addStep(&c.out.Edges[edgeTo[to]], s.State.Ptr(), st)
	})
	if err != nil {
		return err
	}
	return c.stepper.Guard(func() {
		for _, p := range c.options.Check {
			if decided, _ := c.stepper.DecidedIn(p, s.State.Ptr()); decided {
				s.Decided = append(s.Decided, p.Name)
			}
		}
	})
}

// addStep adds a step to an edge, with the properties that the step decides.
func (c *collector) addStep(e *Edge, before transition.Ptr, st *transition.Step) {
	if !slices.Contains(e.Actions, st.Action) {
		e.Actions = append(e.Actions, st.Action)
	}
	for _, p := range c.options.Check {
		if decided, _ := c.stepper.DecidedBy(p, before, st.Action, st.State); decided && !slices.Contains(e.Decided, p.Name) {
			e.Decided = append(e.Decided, p.Name)
		}
	}
}
