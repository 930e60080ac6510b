package faircycle

// This file finds the fair cycles of an inner search.

import (
	"slices"

	"mc/model"
)

// A visit holds the marks of Tarjan's algorithm.
type visit struct {
	isMember, isOnStack bool
	index, low          int32 // index 0 is unvisited
}

// forEachComponent visits the strongly connected components of the subgraph with the
// given nodes. It visits each component after those that it reaches.
func forEachComponent(nodes []*node, visitComponent func(component []*node)) {
	for _, n := range nodes {
		n.visit = visit{isMember: true}
	}
	t := tarjan{order: make([]*node, 0, len(nodes))}
	for _, n := range nodes {
		if n.visit.index == 0 {
			t.search(n)
		}
	}
	for _, n := range nodes { // The caller may now search a part of a component.
		n.visit = visit{}
	}
	start := 0
	for _, end := range t.ends {
		visitComponent(t.order[start:end])
		start = end
	}
}

type tarjan struct {
	count        int32
	stack, order []*node
	ends         []int // of the components in order
}

func (t *tarjan) search(n *node) {
	t.count++
	n.visit.index, n.visit.low, n.visit.isOnStack = t.count, t.count, true
	first := len(t.stack)
	t.stack = append(t.stack, n)
	for _, e := range n.edges {
		if e.to.visit.isMember && e.to.visit.index == 0 {
			t.search(e.to)
		}
		if e.to.visit.isOnStack {
			n.visit.low = min(n.visit.low, e.to.visit.low)
		}
	}
	if n.visit.low < n.visit.index {
		return
	}
	for _, member := range t.stack[first:] {
		member.visit.isOnStack = false
	}
	t.order, t.stack = append(t.order, t.stack[first:]...), t.stack[:first]
	t.ends = append(t.ends, len(t.order))
}

// fairnessOf returns the kind of the cycle that takes every step within a component, or that stays in its only
// state. Under weak fairness, that cycle is fair if it serves each condition that is enabled in all of its
// states, and no other cycle of the component is fair unless that one is.
func fairnessOf(component []*node) stall {
	enabled, enabledOrBlocked, served := ^uint64(0), ^uint64(0), uint64(0)
	for _, n := range component {
		enabled, enabledOrBlocked = enabled&n.enabled, enabledOrBlocked&(n.enabled|n.blocked)
	}
	forEachEdgeWithin(component, func(e edge) { served |= e.served })
	switch {
	case enabledOrBlocked&^served == 0:
		return fairStall
	case enabled&^served == 0:
		return blockedStall
	}
	return noStall
}

func forEachEdgeWithin(component []*node, visitEdge func(edge)) {
	for _, n := range component {
		n.visit.isMember = true
	}
	for _, n := range component {
		for _, e := range n.edges {
			if e.to.visit.isMember {
				visitEdge(e)
			}
		}
	}
	for _, n := range component {
		n.visit.isMember = false
	}
}

// classify sets the stalls of the nodes of a component. Those of the components that it reaches must be known.
func (g *graph) classify(component []*node) {
	if kind := fairnessOf(component); kind != noStall {
		g.markViolations(component, kind)
	}
	worst := noStall
	for _, n := range component {
		worst = max(worst, n.own)
		for _, e := range n.edges {
			worst = max(worst, e.to.reached)
		}
	}
	for _, n := range component {
		n.reached = worst
	}
}

// markViolations marks the nodes of a component in which one of its cycles violates the property.
func (g *graph) markViolations(component []*node, kind stall) {
	switch g.Kind {
	case model.EventuallyAlways:
		for _, n := range component {
			if n.falseIn != 0 {
				n.own = kind
			}
		}
	case model.AlwaysEventually:
		for i := range g.instances {
			without := slices.DeleteFunc(slices.Clone(component), func(n *node) bool { return n.falseIn&(1<<i) == 0 })
			forEachComponent(without, func(part []*node) { mark(part, fairnessOf(part)) })
		}
	default:
		isViolated := false
		forEachEdgeWithin(component, func(e edge) { isViolated = isViolated || e.forbidden })
		if isViolated {
			mark(component, kind)
		}
	}
}

func mark(nodes []*node, kind stall) {
	for _, n := range nodes {
		n.own = max(n.own, kind)
	}
}

// reachedFrom returns a node and all that it reaches.
func reachedFrom(start *node) []*node {
	nodes, seen := []*node{start}, map[*node]bool{start: true}
	for i := 0; i < len(nodes); i++ {
		for _, e := range nodes[i].edges {
			if !seen[e.to] {
				seen[e.to], nodes = true, append(nodes, e.to)
			}
		}
	}
	return nodes
}
