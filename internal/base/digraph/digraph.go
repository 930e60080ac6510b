// Package digraph presents a graph of numbered states to gonum's algorithms.
//
// The nodes are 0 to n-1. There is at most one edge from one node to another,
// and a node may have an edge to itself. Every iterator returns nodes in
// ascending order, so results do not vary between runs.
//
// The package avoids gonum's graph/simple and graph/path. The former rejects
// self-loops, and both would add BLAS and LAPACK to the build.
package digraph

import (
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/iterator"
)

// Graph is an immutable directed graph.
type Graph struct {
	successors, predecessors [][]int // by node, sorted
}

var _ graph.Directed = (*Graph)(nil)

// New returns the graph with an edge from each node u to every node in
// successors[u]. The graph takes ownership of the lists.
func New(successors [][]int) *Graph {
	g := &Graph{successors, make([][]int, len(successors))}
	for u := range successors {
		slices.Sort(successors[u])
		successors[u] = slices.Compact(successors[u])
		for _, v := range successors[u] {
			g.predecessors[v] = append(g.predecessors[v], u)
		}
	}
	return g
}

type node int64

func (n node) ID() int64 { return int64(n) }

type edge struct{ from, to node }

func (e edge) From() graph.Node         { return e.from }
func (e edge) To() graph.Node           { return e.to }
func (e edge) ReversedEdge() graph.Edge { return edge{e.to, e.from} }

func (g *Graph) has(id int64) bool { return id >= 0 && id < int64(len(g.successors)) }

// Node returns the node with the given ID, or nil.
func (g *Graph) Node(id int64) graph.Node {
	if !g.has(id) {
		return nil
	}
	return node(id)
}

// Nodes returns all nodes.
func (g *Graph) Nodes() graph.Nodes {
	all := make([]int, len(g.successors))
	for i := range all {
		all[i] = i
	}
	return iterate(all)
}

// From returns the successors of a node.
func (g *Graph) From(id int64) graph.Nodes {
	if !g.has(id) {
		return graph.Empty
	}
	return iterate(g.successors[id])
}

// To returns the predecessors of a node.
func (g *Graph) To(id int64) graph.Nodes {
	if !g.has(id) {
		return graph.Empty
	}
	return iterate(g.predecessors[id])
}

func iterate(ids []int) graph.Nodes {
	if len(ids) == 0 {
		return graph.Empty
	}
	nodes := make([]graph.Node, len(ids))
	for i, id := range ids {
		nodes[i] = node(id)
	}
	return iterator.NewOrderedNodes(nodes)
}

// HasEdgeFromTo reports whether there is an edge from u to v.
func (g *Graph) HasEdgeFromTo(u, v int64) bool {
	if !g.has(u) || !g.has(v) {
		return false
	}
	_, found := slices.BinarySearch(g.successors[u], int(v))
	return found
}

// HasEdgeBetween reports whether an edge joins x and y in either direction.
func (g *Graph) HasEdgeBetween(x, y int64) bool {
	return g.HasEdgeFromTo(x, y) || g.HasEdgeFromTo(y, x)
}

// Edge returns the edge from u to v, or nil.
func (g *Graph) Edge(u, v int64) graph.Edge {
	if !g.HasEdgeFromTo(u, v) {
		return nil
	}
	return edge{node(u), node(v)}
}
