package testgen

// This file builds the state graph.
//
// A VIEW or Model.Forgets puts states into classes. The first state of each class is expanded.
// The others are nodes too, so a path never jumps between the states of a class.

import (
	"context"
	"encoding/binary"
	"errors"
	"math"

	"mc/model"
	"mc/model/transition"
)

// ErrMaxStates reports that Limits.MaxStates ended an exploration.
var ErrMaxStates = errors.New("the state limit was reached")

// Limits bound an exploration. Zero means no limit.
type Limits struct {
	MaxStates int // the number of states to expand
	Memory    uint64

	// Writer, if set, observes the graph as it grows, so that a time limit also covers that work.
	Writer *Writer
}

// Graph is the part of a state graph that an exploration found.
type Graph struct {
	// States counts the classes of states, and Explored those whose transitions are all known.
	States, Explored int

	// Stopped is nil if the graph is complete. Otherwise it is ErrMaxStates, transition.ErrMemory or the context's error.
	Stopped error

	model     *Model
	memory    uint64  // the limit
	nodes     []node  // in breadth-first order
	edges     []edge  // grouped by their source, and followed by the copies
	originals []int32 // for each copy that a Cover has made, the edge that it stands for
	numbers   map[transition.State]int32
	classes   map[string]int32 // the first node of each class; nil if every state is its own class
}

type node struct {
	state      transition.State
	first, end int32 // its edges
	via        int32 // the last edge of a shortest path, or -1 for an initial state
	depth      int32
	class      int32 // the first node of its class
}

type edge struct {
	action   model.Action
	from, to int32
}

// edgeBytes estimates the memory of an edge and of its place in a cover.
const edgeBytes = 64

// Explore builds the state graph of m. A limit is not an error; it sets Graph.Stopped.
func Explore(ctx context.Context, m *Model, limits Limits) (*Graph, error) {
	defer m.limitEvaluation(ctx, limits.Memory)()
	g := &Graph{model: m, memory: limits.Memory, numbers: map[transition.State]int32{}}
	if m.Key != nil || m.stepper.Reduces() {
		g.classes = map[string]int32{}
	}
	within := func(step *transition.Step) bool {
		if g.full() || ctx.Err() != nil {
			m.stepper.Abandon()
		}
		return step.Within()
	}
	err := m.stepper.Initial(func(step *transition.Step) {
		if within(step) {
			g.add(step.State, -1, 0)
		}
	})
	for n := int32(0); err == nil && int(n) < len(g.nodes); n++ {
		if g.nodes[n].class != n {
			continue
		}
		if g.Explored == limits.MaxStates && limits.MaxStates > 0 {
			g.Stopped = ErrMaxStates
			return g, nil
		}
		if err = g.expand(n, within); err == nil && limits.Writer != nil {
			err = limits.Writer.ObserveGraph(ctx, g)
		}
	}
	if g.Stopped = limitOf(ctx, err); g.Stopped != nil {
		return g, nil
	}
	if err == nil && len(g.nodes) == 0 {
		err = ErrNoInitialState
	}
	return g, err
}

// full reports whether the graph has reached its memory limit.
func (g *Graph) full() bool {
	return len(g.nodes)+len(g.edges) >= math.MaxInt32 || g.model.exceeds(len(g.nodes)*g.model.stateBytes()+len(g.edges)*edgeBytes, g.memory)
}

// expand adds the distinct edges from node n.
func (g *Graph) expand(n int32, within func(*transition.Step) bool) error {
	first, seen := int32(len(g.edges)), map[edge]bool{}
	err := g.model.stepper.Successors(g.nodes[n].state.Ptr(), func(step *transition.Step) {
		if !within(step) {
			return
		}
		if e := (edge{step.Action, n, g.add(step.State, int32(len(g.edges)), g.nodes[n].depth+1)}); !seen[e] {
			seen[e], g.edges = true, append(g.edges, e)
		}
	})
	g.nodes[n].first, g.nodes[n].end = first, int32(len(g.edges))
	if err == nil {
		g.Explored++
	}
	return err
}

// add returns the number of a state. It uses via and depth only if the state is new.
func (g *Graph) add(s transition.Ptr, via, depth int32) int32 {
	state := g.model.State(s)
	n, known := g.numbers[state]
	if known {
		return n
	}
	n = int32(len(g.nodes))
	class := n
	if g.classes != nil {
		key := g.key(s)
		if class, known = g.classes[key]; !known {
			class, g.classes[key] = n, n
		}
	}
	if !known {
		g.States++
	}
	g.numbers[state], g.nodes = n, append(g.nodes, node{state: state, via: via, depth: depth, class: class})
	return n
}

func (g *Graph) key(s transition.Ptr) string {
	var key []byte
	for _, word := range g.model.stepper.Identity(s) {
		key = binary.LittleEndian.AppendUint64(key, word)
	}
	return string(key)
}

// Class returns the state that stands for s in the graph, if there is one.
func (g *Graph) Class(s transition.State) (first transition.State, found bool, err error) {
	n, found := g.numbers[s]
	if g.classes != nil {
		err = g.model.stepper.Guard(func() { n, found = g.classes[g.key(s.Ptr())] })
	}
	if !found {
		return transition.State{}, false, err
	}
	return g.nodes[n].state, true, err
}

// Initial returns the initial states.
func (g *Graph) Initial() (states []transition.State) {
	for _, n := range g.nodes {
		if n.via < 0 {
			states = append(states, n.state)
		}
	}
	return states
}

// Reduced reports whether a class has several states.
func (g *Graph) Reduced() bool { return g.States < len(g.nodes) }

// Transitions returns the number of edges from the first states of the classes.
func (g *Graph) Transitions() int { return len(g.edges) - len(g.originals) }

// Actions returns the distinct actions of the edges.
func (g *Graph) Actions() (actions []model.Action) {
	seen := map[model.Action]bool{}
	for _, e := range g.edges {
		if !seen[e.action] {
			seen[e.action], actions = true, append(actions, e.action)
		}
	}
	return actions
}

// Edges visits the transitions, each with the first states of the classes that it connects.
func (g *Graph) Edges(visit func(from transition.State, a model.Action, to transition.State)) {
	for _, e := range g.edges[:g.Transitions()] {
		visit(g.nodes[e.from].state, e.action, g.nodes[g.nodes[e.to].class].state)
	}
}
