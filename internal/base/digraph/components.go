package digraph

import "gonum.org/v1/gonum/graph/topo"

// Components finds the strongly connected components. It returns the component
// of each node, and for each component whether it is terminal, which means that
// no edge leaves it. No edge leads to a component with a lower number.
func (g *Graph) Components() (component []int, terminal []bool) {
	found := topo.TarjanSCC(g) // in reverse topological order
	component, terminal = make([]int, len(g.successors)), make([]bool, len(found))
	for i, members := range found {
		terminal[i] = true
		for _, n := range members {
			component[n.ID()] = len(found) - 1 - i
		}
	}
	for u, successors := range g.successors {
		for _, v := range successors {
			if component[u] != component[v] {
				terminal[component[u]] = false
			}
		}
	}
	return component, terminal
}
