package builtin

import (
	"slices"

	"mc/internal/tla/value"
)

// direction tells how to read the edges of a record [node |-> N, edge |-> E].
type direction int

const (
	forward    direction = iota // <<a, b>> leads from a to b
	backward                    // <<a, b>> leads from b to a
	undirected                  // {a, b} leads both ways
)

// graph identifies each node by its index in the sorted nodes.
type graph struct {
	nodes      []val
	successors [][]int
}

// read ignores edges that do not connect two nodes of the graph, as TLC does.
func (d direction) read(h *heap, record val) graph {
	g := graph{nodes: h.Elements(h.Apply(record, h.String("node")))}
	g.successors = make([][]int, len(g.nodes))
	for _, edge := range h.Elements(h.Apply(record, h.String("edge"))) {
		ends := d.ends(h, edge)
		if len(ends) == 0 {
			continue
		}
		if a, b, ok := g.findPair(h, ends[0], ends[len(ends)-1]); ok {
			if d != backward {
				g.successors[a] = append(g.successors[a], b)
			}
			if d != forward {
				g.successors[b] = append(g.successors[b], a)
			}
		}
	}
	return g
}

func (d direction) ends(h *heap, edge val) []val {
	switch {
	case d == undirected && h.Enumerable(edge) && h.Cardinality(edge) <= 2:
		return h.Elements(edge)
	case d != undirected && h.Kind(edge) == value.KindTuple && len(h.Items(edge)) == 2:
		return h.Items(edge)
	}
	return nil
}

func (g graph) findPair(h *heap, x, y val) (a, b int, ok bool) {
	if a, ok = slices.BinarySearchFunc(g.nodes, x, h.Compare); ok {
		b, ok = slices.BinarySearchFunc(g.nodes, y, h.Compare)
	}
	return a, b, ok
}

// visit marks and returns the unmarked nodes that are reachable from start.
func (g graph) visit(start int, marked []bool) []int {
	marked[start] = true
	queue := []int{start}
	for i := 0; i < len(queue); i++ {
		for _, next := range g.successors[queue[i]] {
			if !marked[next] {
				marked[next] = true
				queue = append(queue, next)
			}
		}
	}
	return queue
}

func (g graph) reachable(start int) []int { return g.visit(start, make([]bool, len(g.nodes))) }

func (d direction) areConnected(h *heap, x, y, record val, _ Operator) val {
	g := d.read(h, record)
	a, b, ok := g.findPair(h, x, y)
	return value.Bool(ok && slices.Contains(g.reachable(a), b))
}

func isStronglyConnected(h *heap, record val) val {
	for _, d := range []direction{forward, backward} {
		if g := d.read(h, record); len(g.nodes) > 0 && len(g.reachable(0)) < len(g.nodes) {
			return value.False
		}
	}
	return value.True
}

func connectedComponents(h *heap, record val) val {
	g := undirected.read(h, record)
	marked := make([]bool, len(g.nodes))
	base := h.Begin()
	for start := range g.nodes {
		if !marked[start] {
			component := h.Begin()
			for _, i := range g.visit(start, marked) {
				h.Push(g.nodes[i])
			}
			h.Push(h.EndSet(component))
		}
	}
	return h.EndSet(base)
}

func (d direction) simplePaths(h *heap, record val) val {
	g := d.read(h, record)
	onPath := make([]bool, len(g.nodes))
	var extend func(path val, node int)
	extend = func(path val, node int) {
		path = appendItem(h, path, g.nodes[node])
		h.Push(path)
		onPath[node] = true
		for _, next := range g.successors[node] {
			if !onPath[next] {
				extend(path, next)
			}
		}
		onPath[node] = false
	}
	base := h.Begin()
	for start := range g.nodes {
		extend(value.EmptyTuple, start)
	}
	return h.EndSet(base)
}
