package digraph

import (
	"slices"
	"testing"

	"gonum.org/v1/gonum/graph"
	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

const (
	size        = 8
	unreachable = 100
)

// random returns a graph, its edges, and its distances by Floyd-Warshall.
func random(t *rapid.T) (g *Graph, edges map[[2]int]bool, distance [size][size]int) {
	lists := rapid.SliceOfN(rapid.SliceOfN(rapid.IntRange(0, size-1), 0, 3), size, size).Draw(t, "successors")
	edges = map[[2]int]bool{}
	for u := range size {
		for v := range size {
			distance[u][v] = unreachable
		}
		for _, v := range lists[u] {
			edges[[2]int{u, v}], distance[u][v] = true, 1
		}
		distance[u][u] = 0
	}
	for k := range size {
		for u := range size {
			for v := range size {
				distance[u][v] = min(distance[u][v], distance[u][k]+distance[k][v])
			}
		}
	}
	return New(lists), edges, distance
}

func TestDirected(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		g, edges, _ := random(t)
		for u := int64(-1); u <= size; u++ {
			var from, to []graph.Node
			for v := int64(-1); v <= size; v++ {
				out, in := edges[[2]int{int(u), int(v)}], edges[[2]int{int(v), int(u)}]
				e := g.Edge(u, v)
				if (e != nil) != out || g.HasEdgeFromTo(u, v) != out || g.HasEdgeBetween(u, v) != (out || in) {
					t.Fatalf("wrong edge from %d to %d", u, v)
				}
				if out {
					from = append(from, e.ReversedEdge().From())
				}
				if in {
					to = append(to, g.Node(v))
				}
			}
			if !slices.Equal(graph.NodesOf(g.From(u)), from) || !slices.Equal(graph.NodesOf(g.To(u)), to) {
				t.Fatalf("node %d: want successors %v and predecessors %v", u, from, to)
			}
		}
		if g.Nodes().Len() != size || g.Node(-1) != nil || g.Node(size) != nil {
			t.Fatal("wrong set of nodes")
		}
	})
}

func TestComponents(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		g, _, distance := random(t)
		component, terminal := g.Components()
		for u := range size {
			returns := true
			for v := range size {
				there, back := distance[u][v] < unreachable, distance[v][u] < unreachable
				if (component[u] == component[v]) != (there && back) || there && component[v] < component[u] {
					t.Fatalf("nodes %d and %d are in the wrong components: %v", u, v, component)
				}
				returns = returns && (!there || back)
			}
			if terminal[component[u]] != returns {
				t.Fatalf("node %d: want terminal = %v", u, returns)
			}
		}
	})
}

func TestShortestPaths(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		g, edges, distance := random(t)
		paths := g.ShortestPaths([]int{0, 1})
		for v := range size {
			path, want := paths.To(v), min(distance[0][v], distance[1][v])
			if path == nil && want == unreachable {
				continue
			}
			if len(path) != want+1 || path[0] > 1 || path[want] != v {
				t.Fatalf("the path to %d is %v, want %d steps", v, path, want)
			}
			for i := range want {
				if !edges[[2]int(path[i:])] {
					t.Fatalf("%v is not a path", path)
				}
			}
		}
	})
}
