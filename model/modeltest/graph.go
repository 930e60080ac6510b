package modeltest

import "mc/model"

// Graph is the state graph of a model: its reachable states and the steps between them. A state is
// identified by its index in States. [GraphOf] builds the graph.
type Graph[S comparable] struct {
	States []S     // the states, in breadth-first order
	Starts []int   // the initial states
	Edges  [][]int // the successors of each state, in the model's order and with duplicates
}

// GraphOf returns the graph of all reachable states of m that satisfy its state constraint. It
// normalizes each state with m.Forgets. It keeps the whole graph in memory, so use it only in tests
// with small models.
func GraphOf[S comparable](m *model.Model[S]) *Graph[S] {
	g, number := &Graph[S]{}, map[S]int{}
	add := func(s S) int {
		if m.Forgets != nil {
			m.Forgets.Apply(&s)
		}
		if i, known := number[s]; known {
			return i
		}
		if m.Within != nil && !m.Within(&s) {
			return -1
		}
		number[s] = len(g.States)
		g.States = append(g.States, s)
		return len(g.States) - 1
	}
	m.Init(func(s S) {
		if i := add(s); i >= 0 {
			g.Starts = append(g.Starts, i)
		}
	})
	for i := 0; i < len(g.States); i++ {
		var to []int
		from := g.States[i]
		m.Expand(&from, model.NewSteps(func(_ model.Action, after *S) {
			if j := add(*after); j >= 0 {
				to = append(to, j)
			}
		}))
		g.Edges = append(g.Edges, to)
	}
	return g
}

// Components returns the strongly connected components of the graph. Each component lists its
// states in ascending order, and the components are sorted by their first state. The method
// computes reachability for every pair of states, so it suits only small graphs.
func (g *Graph[S]) Components() (all [][]int) {
	reach := make([][]bool, len(g.States))
	for i := range reach {
		reach[i] = g.reachable(i)
	}
	done := make([]bool, len(g.States))
	for i := range g.States {
		if done[i] {
			continue
		}
		var members []int
		for j := i; j < len(g.States); j++ {
			if j == i || reach[i][j] && reach[j][i] {
				members, done[j] = append(members, j), true
			}
		}
		all = append(all, members)
	}
	return all
}

// reachable are the states that steps lead to from one.
func (g *Graph[S]) reachable(from int) []bool {
	seen, todo := make([]bool, len(g.States)), []int{from}
	for len(todo) > 0 {
		i := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		for _, j := range g.Edges[i] {
			if !seen[j] {
				seen[j] = true
				todo = append(todo, j)
			}
		}
	}
	return seen
}
