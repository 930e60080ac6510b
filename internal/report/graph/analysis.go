package graph

import (
	"fmt"
	"slices"

	"mc/internal/base/digraph"
	"mc/internal/base/english"
)

// analysis holds the strongly connected components and shortest paths of a
// graph. Omitted states could join two components or shorten a path. They cannot
// change a terminal component, because no step leads from it to such a state.
type analysis struct {
	component []int  // by node
	terminal  []bool // by component
	paths     []shortestPath
}

// shortestPath leads from an initial state to a violation or a goal.
type shortestPath struct {
	Property string `json:"property"`
	Goal     bool   `json:"goal,omitempty"`
	States   []int  `json:"states"`
}

func (g *Graph) analyze() *analysis {
	successors := make([][]int, len(g.Nodes))
	for _, e := range g.Edges {
		successors[e.From] = append(successors[e.From], e.To)
	}
	directed, a := digraph.New(successors), &analysis{}
	a.component, a.terminal = directed.Components()
	var initial []int
	for i, n := range g.Nodes {
		if n.Beyond+n.Outside > 0 {
			a.terminal[a.component[i]] = false
		}
		if n.Initial {
			initial = append(initial, i)
		}
	}
	paths := directed.ShortestPaths(initial)
	for i, n := range g.Nodes {
		if path := paths.To(i); path != nil {
			a.keepShortest(n.Broken, false, path)
			a.keepShortest(n.Reached, true, path)
		}
	}
	for _, e := range g.Edges {
		if len(e.Broken) == 0 {
			continue
		}
		if path := paths.To(e.From); path != nil {
			a.keepShortest(e.Broken, false, append(path, e.To))
		}
	}
	return a
}

// keepShortest records a path for each of the properties that has no path or a
// longer one.
func (a *analysis) keepShortest(properties []string, goal bool, states []int) {
	for _, name := range properties {
		switch i := slices.IndexFunc(a.paths, func(p shortestPath) bool { return p.Property == name }); {
		case i < 0:
			a.paths = append(a.paths, shortestPath{name, goal, states})
		case len(states) < len(a.paths[i].States):
			a.paths[i].States = states
		}
	}
}

// notes summarizes the analysis for the heading of a picture.
func (a *analysis) notes() []string {
	terminal := 0
	for _, is := range a.terminal {
		if is {
			terminal++
		}
	}
	lines := []string{fmt.Sprintf("the drawn states form %s (%d terminal)", english.Count(len(a.terminal), "strongly connected component"), terminal)}
	for _, p := range a.paths {
		verb := "violates"
		if p.Goal {
			verb = "reaches"
		}
		lines = append(lines, fmt.Sprintf("the shortest drawn path that %s %s has %s", verb, oneLine(p.Property), english.Count(len(p.States)-1, "step")))
	}
	return lines
}
