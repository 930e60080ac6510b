package testgen

// This file chooses behaviors that take every edge of a Graph.

import (
	"cmp"
	"context"
	"slices"

	"mc/model/transition"
)

// Cover is a list of behaviors that together take every edge of a Graph and start in every initial state.
type Cover struct {
	graph *Graph
	plans []plan // shortest first
}

// plan is a behavior: a shortest path to a node, and then some edges that no other plan has in its tail.
type plan struct {
	node   int32
	length int32
	tail   []int32
}

// Cover plans the behaviors. Each follows a shortest path to an edge that is not yet taken, and continues
// along such edges until it has depth steps. Cover may add nodes to the classes of g. If a limit
// prevents that, the behaviors are shorter but still take every edge. No behavior is a prefix of
// another, except that depth 0 gives a shortest behavior for each edge.
func (g *Graph) Cover(ctx context.Context, depth int) *Cover {
	defer g.model.limitEvaluation(ctx, g.memory)()
	c := &Cover{graph: g}
	used := make([]int32, len(g.nodes)) // how many of each node's edges are in a tail
	open := func(n int32) bool { return g.nodes[n].first+used[n] < g.nodes[n].end }
	tails := make([]int32, 0, g.Transitions())
	for n := range int32(len(g.nodes)) {
		if g.nodes[n].via < 0 && !open(n) {
			c.plans = append(c.plans, plan{node: n})
		}
		for open(n) {
			start, length := len(tails), g.nodes[n].depth
			for at := n; len(tails) == start || int(length) < depth; length++ {
				class := g.nodes[at].class
				if !open(class) {
					break
				}
				e, possible := g.edgeLike(ctx, g.nodes[class].first+used[class], at)
				if !possible {
					break
				}
				used[class]++
				tails, at = append(tails, e), g.edges[e].to
			}
			c.plans = append(c.plans, plan{n, length, tails[start:]})
		}
	}
	if depth > 0 {
		c.dropPrefixes()
	}
	slices.SortStableFunc(c.plans, func(a, b plan) int { return cmp.Compare(a.length, b.length) })
	return c
}

// dropPrefixes removes each plan that another one continues. Two plans share only edges of
// the tree of shortest paths, so a prefix lies within that tree.
func (c *Cover) dropPrefixes() {
	g := c.graph
	continued := make([]bool, len(g.nodes)) // a plan follows the tree to this node, and has a further step
	follow := func(p plan) (end int32, inTree bool) {
		end = p.node
		for _, e := range p.tail {
			continued[end] = true
			if end = g.edges[e].to; g.nodes[end].via != e {
				return end, false
			}
		}
		return end, true
	}
	for _, p := range c.plans {
		follow(p)
	}
	for n, node := range slices.Backward(g.nodes) {
		if continued[n] && node.via >= 0 {
			continued[g.edges[node.via].from] = true
		}
	}
	c.plans = slices.DeleteFunc(c.plans, func(p plan) bool {
		end, inTree := follow(p)
		return inTree && continued[end]
	})
}

// edgeLike returns an edge from a node that has the action and the two classes of edge e.
// It asks the model, because the states of a class need not have the same steps.
func (g *Graph) edgeLike(ctx context.Context, e, from int32) (like int32, found bool) {
	original, stepper := g.edges[e], g.model.stepper
	if original.from == from {
		return e, true
	}
	if ctx.Err() != nil || g.full() {
		return 0, false
	}
	// After an error, the behavior ends here, and another one takes the original edge.
	_ = stepper.RuleSuccessors(int(original.action.Rule), g.nodes[from].state.Ptr(), func(step *transition.Step) {
		if found || step.Action != original.action || !step.Within() {
			return
		}
		if class, known := g.classes[g.key(step.State)]; known && class == g.nodes[original.to].class {
			like, found = int32(len(g.edges)), true
			g.edges = append(g.edges, edge{step.Action, from, g.add(step.State, like, g.nodes[from].depth+1)})
			g.originals = append(g.originals, e)
		}
	})
	return like, found
}

// Visit visits the behaviors until visit refuses one. It returns the number of the graph's
// transitions that the accepted ones take.
func (c *Cover) Visit(visit func(*Behavior) (accepted bool)) (taken int) {
	g := c.graph
	var path Behavior
	var edges []int32
	counted := make([]bool, g.Transitions())
	for _, p := range c.plans {
		root := p.node
		for edges = edges[:0]; g.nodes[root].via >= 0; root = g.edges[g.nodes[root].via].from {
			edges = append(edges, g.nodes[root].via)
		}
		slices.Reverse(edges)
		edges = append(edges, p.tail...)
		path.Start, path.Steps, path.nodes = g.nodes[root].state, path.Steps[:0], append(path.nodes[:0], root)
		for _, e := range edges {
			path.Steps = append(path.Steps, transition.Transition{Action: g.edges[e].action, After: g.nodes[g.edges[e].to].state})
			path.nodes = append(path.nodes, g.edges[e].to)
		}
		if !visit(&path) {
			break
		}
		for _, e := range edges {
			if copied := int(e) - len(counted); copied >= 0 {
				e = g.originals[copied]
			}
			if !counted[e] {
				counted[e] = true
				taken++
			}
		}
	}
	return taken
}
