package explorer_test

// This file generates the models of TestModes, and computes their results by a simple search.

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// testGraph is a model whose states are the nodes of a graph, with a bit that every step flips.
// No property and no guard reads the bit, so a view can soundly omit it.
type testGraph struct {
	initial  []int
	edges    [][2]int
	excluded int    // the node that the constraint excludes
	bad      int    // the node that violates the invariant
	goal     int    // also the node that the liveness property waits for
	badStep  [2]int // the step that violates the action property
}

// longWayFirst is a graph in which a depth-first search reaches node 5 on the longer path first.
var longWayFirst = testGraph{initial: []int{0}, edges: [][2]int{{0, 1}, {0, 2}, {1, 5}, {2, 3}, {3, 4}, {4, 5}, {5, 6}, {6, 7}},
	excluded: 99, bad: 7, goal: 6, badStep: [2]int{6, 7}}

// excludedStart is a graph whose only violation is an initial state outside the constraint.
var excludedStart = testGraph{initial: []int{0, 1}, edges: [][2]int{{0, 0}}, excluded: 1, bad: 1, goal: 99, badStep: [2]int{1, 1}}

func randomTestGraph(seed uint64) testGraph {
	random := rand.New(rand.NewPCG(seed, 1))
	nodes := 4 + random.IntN(28)
	g := testGraph{initial: []int{0, 1}[:1+random.IntN(2)], excluded: 2 + random.IntN(nodes), bad: random.IntN(nodes + 4), goal: random.IntN(nodes + 2)}
	for from := range nodes {
		for range []int{0, 1, 1, 2, 2, 2, 2, 3, 3, 3}[random.IntN(10)] {
			to := from + 1 + random.IntN(4)
			if random.IntN(6) == 0 {
				to = random.IntN(nodes)
			}
			if e := [2]int{from, min(to, nodes-1)}; !slices.Contains(g.edges, e) {
				g.edges = append(g.edges, e)
			}
		}
	}
	g.edges = append(g.edges, [2]int{nodes, nodes}) // The set of edges is never empty.
	g.badStep = g.edges[random.IntN(len(g.edges))]
	return g
}

// A keying says which states of a testGraph a search tells apart.
type keying int

const (
	noKey       keying = iota
	identityKey        // a VIEW that merges nothing
	nodeKey            // a VIEW or a symmetry that ignores the bit
)

type nodeState struct{ Node, Bit uint8 }

func (g testGraph) goModel() *transition.System {
	failIf := func(bad bool) error { return map[bool]error{true: errors.New("bad")}[bad] }
	return transition.Of(&model.Model[nodeState]{
		Name: "graph",
		Init: func(add func(nodeState)) {
			for _, n := range g.initial {
				add(nodeState{Node: uint8(n)})
			}
		},
		Rules: []model.Rule[nodeState]{{Name: "Next", Params: []model.Param{{Name: "to"}}, Expand: func(s *nodeState, out *model.Steps[nodeState]) {
			for _, e := range g.edges {
				if e[0] == int(s.Node) {
					*out.Step(uint8(e[1])) = nodeState{uint8(e[1]), 1 - s.Bit}
				}
			}
		}}},
		Within:    func(s *nodeState) bool { return int(s.Node) != g.excluded },
		Canonical: func(s *nodeState) { s.Bit = 0 },
		Properties: []model.Property[nodeState]{
			model.Invariant("Inv", "", func(s *nodeState) error { return failIf(int(s.Node) == g.bad) }),
			model.Goal("Goal", "", func(s *nodeState) bool { return int(s.Node) == g.goal }),
			model.ActionProperty("Step", "", func(from *nodeState, _ model.Action, to *nodeState) error {
				return failIf([2]int{int(from.Node), int(to.Node)} == g.badStep)
			}),
		},
	})
}

// tlaModel returns the testGraph as a TLA+ specification, with two more properties. Live is a liveness
// property, and Defined cannot be evaluated in the states that violate Inv.
func (g testGraph) tlaModel(t *testing.T, key keying, effect bool) *transition.System {
	set := func(elements any) string {
		return strings.NewReplacer("[[", "{<<", "]]", ">>}", "] [", ">>, <<", "[", "{", "]", "}", " ", ", ").Replace(fmt.Sprint(elements))
	}
	constraint := fmt.Sprint("x # ", g.excluded)
	if effect {
		constraint += ` /\ TLCSet(1, x)`
	}
	body := fmt.Sprintf(`VARIABLES x, bit
vars == <<x, bit>>
Next == \E e \in %s : x = e[1] /\ x' = e[2] /\ bit' = 1 - bit
Spec == x \in %s /\ bit = 0 /\ [][Next]_vars /\ WF_vars(Next)
Con == %s
Inv == x # %d
Step == [][x # %d \/ x' # %d]_vars
Live == <>(x = %d)
Defined == x = %[4]d => <<>>[1]
View == x`, set(g.edges), set(g.initial), constraint, g.bad, g.badStep[0], g.badStep[1], g.goal)
	config := "SPECIFICATION Spec CONSTRAINT Con INVARIANTS Inv Defined PROPERTIES Step Live " + [...]string{"", "VIEW vars", "VIEW View"}[key]
	return loadModule(t, body, config, tla.Predicate{Name: "Goal", Goal: true, Text: fmt.Sprint("x = ", g.goal)}).System()
}

// simpleResult is the result of a breadth-first search with a map and a queue.
type simpleResult struct {
	states   uint64
	depth    int
	complete bool
	excluded bool
	lengths  map[string]int // of the shortest trace that decides each property, in states
}

func (g testGraph) simpleSearch(key keying, maxDepth int) simpleResult {
	r := simpleResult{complete: true, lengths: map[string]int{}}
	found := func(property string, is bool, length int) {
		if known := r.lengths[property]; is && (known == 0 || length < known) {
			r.lengths[property] = length
		}
	}
	var queue [][2]int
	depths := map[[2]int]int{}
	discover := func(node, bit, depth int) {
		if key == nodeKey {
			bit = 0
		}
		found("Inv", node == g.bad, depth)
		found("Goal", node == g.goal, depth)
		if s := [2]int{node, bit}; node == g.excluded {
			r.excluded = true
		} else if depths[s] == 0 {
			depths[s], queue, r.depth = depth, append(queue, s), depth
		}
	}
	for _, n := range g.initial {
		discover(n, 0, 1)
	}
	for ; len(queue) > 0; queue = queue[1:] {
		s := queue[0]
		if maxDepth > 0 && depths[s] >= maxDepth {
			r.complete = false
			continue
		}
		found(model.DeadlockName, !slices.ContainsFunc(g.edges, func(e [2]int) bool { return e[0] == s[0] }), depths[s])
		for _, e := range g.edges {
			if e[0] == s[0] {
				found("Step", e == g.badStep, depths[s]+1)
				discover(e[1], 1-s[1], depths[s]+1)
			}
		}
	}
	r.states = uint64(len(depths))
	return r
}

// avoidsGoal reports whether a fair behavior within the constraint never reaches the goal.
// Every step changes the bit, so such a behavior ends in a deadlock or has a cycle.
func (g testGraph) avoidsGoal() bool {
	var avoids func(path []int) bool
	safe := map[int]bool{g.goal: true, g.excluded: true}
	avoids = func(path []int) bool {
		node, deadlock := path[len(path)-1], true
		if safe[node] {
			return false
		}
		for _, e := range g.edges {
			if e[0] != node {
				continue
			}
			if deadlock = false; slices.Contains(path, e[1]) || avoids(append(path, e[1])) {
				return true
			}
		}
		safe[node] = true
		return deadlock
	}
	return slices.ContainsFunc(g.initial, func(n int) bool { return avoids([]int{n}) })
}
