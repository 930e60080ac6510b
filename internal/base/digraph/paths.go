package digraph

import (
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/traverse"
)

// Paths holds a shortest path to each node that is reachable from some sources.
type Paths struct {
	parent map[int]int // root for a source
}

// root is the ID of an extra node that has an edge to each source.
const root = -1

// rooted is a graph together with root.
type rooted struct {
	graph   *Graph
	sources []int
}

func (r rooted) From(id int64) graph.Nodes {
	if id == root {
		return iterate(r.sources)
	}
	return r.graph.From(id)
}

// Edge is only called for a node v that From(u) has returned.
func (r rooted) Edge(u, v int64) graph.Edge { return edge{node(u), node(v)} }

// ShortestPaths searches the graph breadth first from all sources at once.
func (g *Graph) ShortestPaths(sources []int) Paths {
	parent := map[int]int{}
	search := traverse.BreadthFirst{Traverse: func(e graph.Edge) bool {
		to := int(e.To().ID())
		_, reached := parent[to]
		if !reached {
			parent[to] = int(e.From().ID())
		}
		return !reached
	}}
	search.Walk(rooted{g, sources}, node(root), nil)
	return Paths{parent}
}

// To returns the nodes of a shortest path from a source to n, or nil if n is
// unreachable.
func (p Paths) To(n int) (path []int) {
	if _, reached := p.parent[n]; !reached {
		return nil
	}
	for ; n != root; n = p.parent[n] {
		path = append(path, n)
	}
	slices.Reverse(path)
	return path
}
