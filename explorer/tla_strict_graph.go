package explorer

// This file supplies the state graph of a search in strict order. Such a search must not
// generate successors a second time, so it records its steps. The ordinary graph builder
// then reads the record through a model whose states are nodes.
//
// Invariant: the record has the same edges that a breadth-first search would label. If the
// search merges states, two edges can have the same ends, and an edge can return to its state.

import (
	"reflect"
	"slices"
	"unsafe"

	"mc/explorer/internal/graph"
	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// recordedGraph holds the steps of the expanded states. The methods that record accept a nil receiver.
type recordedGraph struct {
	q     *strictSearch
	rows  []row // by state, up to the last one that was expanded
	edges []edge
	ended int                // the number of edges in complete rows
	reals []transition.State // the successors that differ from the stored state with the same key

	// The atoms with effects are evaluated once, after each expansion, as in TLC.
	stateAtoms, stepAtoms   []int
	stateValues, stepValues []bool // for each state and each edge, the value of each of those atoms

	m *transition.System // repeats the steps of a counterexample, in the original encoding and without effects
}

type row struct {
	from, to int // the range of the state's edges
	expanded bool
}

type edge struct {
	to   node
	rule uint16
}

// A node is a real state. Its low half is the number of the stored state with the same key.
// Its high half is zero for that stored state, and otherwise an index in reals plus one.
type node uint64

func (n node) number() int { return int(uint32(n)) }

func nodeOf(s transition.Ptr) node { return *transition.As[node](s) }

func newRecordedGraph(q *strictSearch) *recordedGraph {
	g := &recordedGraph{q: q, m: q.s.newWorker(q.s.m)}
	if e := q.s.m.Effects; e != nil {
		g.stateAtoms, g.stepAtoms = e.StateAtoms, e.StepAtoms
	}
	return g
}

func (g *recordedGraph) recordBytes() uint64 {
	if g == nil {
		return 0
	}
	return uint64(cap(g.rows)*int(unsafe.Sizeof(row{})) + cap(g.edges)*int(unsafe.Sizeof(edge{})) +
		cap(g.reals)*(int(unsafe.Sizeof(transition.State{}))+g.q.m.Size()) + cap(g.stateValues) + cap(g.stepValues))
}

func (g *recordedGraph) state(n node) transition.Ptr {
	if real := n >> 32; real > 0 {
		return g.reals[real-1].Ptr()
	}
	return g.q.set.At(n.number())
}

// addEdge records a step from the current state, unless it stutters or repeats an earlier step.
func (g *recordedGraph) addEdge(target int, st *transition.Step) {
	if g == nil || g.q.m.Equal(st.State, g.q.set.At(g.q.current)) {
		return
	}
	if slices.ContainsFunc(g.edges[g.ended:], func(e edge) bool { return e.to.number() == target && g.q.m.Equal(st.State, g.state(e.to)) }) {
		return
	}
	to := node(target)
	if !g.q.m.Equal(st.State, g.q.set.At(target)) {
		g.reals = append(g.reals, g.q.m.State(st.State))
		to |= node(len(g.reals)) << 32
	}
	g.edges = append(g.edges, edge{to, st.Action.Rule})
}

// endRow completes the record of the current state.
func (g *recordedGraph) endRow() {
	if g == nil {
		return
	}
	live, n := g.q.m.Temporal, g.q.current
	if missing := n + 1 - len(g.rows); missing > 0 {
		g.rows = append(g.rows, make([]row, missing)...)
		g.stateValues = append(g.stateValues, make([]bool, missing*len(g.stateAtoms))...)
	}
	state := g.q.set.At(n)
	for i, atom := range g.stateAtoms {
		g.stateValues[n*len(g.stateAtoms)+i] = live.State(atom, state)
	}
	for _, e := range g.edges[g.ended:] {
		for _, atom := range g.stepAtoms {
			g.stepValues = append(g.stepValues, live.Step(atom, state, g.state(e.to)))
		}
	}
	g.rows[n], g.ended = row{g.ended, len(g.edges), true}, len(g.edges)
}

// findEdge returns the index of the first wanted edge from a state, or -1.
func (g *recordedGraph) findEdge(from int, wanted func(to node) bool) int {
	r := g.rows[from]
	if i := slices.IndexFunc(g.edges[r.from:r.to], func(e edge) bool { return wanted(e.to) }); i >= 0 {
		return r.from + i
	}
	return -1
}

func (g *recordedGraph) bytes() uint64 { return g.q.bytes() }

// expandedStates implements graphSource. It always returns all expanded states.
func (g *recordedGraph) expandedStates(_, _ uint64) (*expandedStates, error) {
	sys, rows := g.system(), &expandedRows{rows: g.rows}
	return &expandedStates{behaviors: g, Options: graph.Options{Model: sys, Packer: unpacked(sys), States: rows, Level: rows,
		Steps: uint64(len(g.edges)), Workers: 1, Reduction: transition.Forget}}, nil
}

// system returns the model whose states are nodes.
func (g *recordedGraph) system() *transition.System {
	sys, atoms := transition.NewSystem(reflect.TypeFor[node]()), g.q.m.Temporal
	sys.Name, sys.Rules = g.m.Name, g.m.Rules
	if g.q.s.reductions() != nil {
		sys.Key, sys.KeyWords = func(s transition.Ptr, key []uint64) { key[0] = uint64(nodeOf(s).number()) }, 1
	}
	to := new(uint64)
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		r := g.rows[nodeOf(s).number()]
		for _, e := range g.edges[r.from:r.to] {
			*to = uint64(e.to)
			emit(model.Action{Rule: e.rule}, transition.PtrOf(to))
		}
		return nil
	})
	sys.Temporal = &transition.Temporal{
		State: func(atom int, s transition.Ptr) bool {
			if i := slices.Index(g.stateAtoms, atom); i >= 0 {
				return g.stateValues[nodeOf(s).number()*len(g.stateAtoms)+i]
			}
			return atoms.State(atom, g.state(nodeOf(s)))
		},
		Step: func(atom int, before, after transition.Ptr) bool {
			if i := slices.Index(g.stepAtoms, atom); i >= 0 {
				k := g.findEdge(nodeOf(before).number(), func(to node) bool { return to == nodeOf(after) })
				return g.stepValues[k*len(g.stepAtoms)+i]
			}
			return atoms.Step(atom, g.state(nodeOf(before)), g.state(nodeOf(after)))
		}}
	return sys
}

// expandedRows presents the expanded states to package graph, as graph.States and as one level.
type expandedRows struct {
	rows []row
	word [1]uint64
}

func (x *expandedRows) Top() uint64  { return uint64(len(x.rows)) }
func (x *expandedRows) Size() uint64 { return uint64(len(x.rows)) }

func (x *expandedRows) State(number uint64) []uint64 {
	x.word[0] = number
	return x.word[:]
}

func (x *expandedRows) Find(keys, numbers []uint64) []uint64 {
	for _, n := range keys {
		if n >= x.Top() || !x.rows[n].expanded {
			n = store.Nobody
		}
		numbers = append(numbers, n)
	}
	return numbers
}

func (x *expandedRows) Cut(size uint64) (list []store.Portion) {
	for n := range x.Top() {
		switch last := len(list) - 1; {
		case !x.rows[n].expanded:
		case last >= 0 && list[last].To == n && n-list[last].From < size:
			list[last].To++
		default:
			list = append(list, store.Portion{From: n, To: n + 1})
		}
	}
	return list
}

func (x *expandedRows) Read(p store.Portion, buf []uint64) ([]uint64, error) {
	buf = buf[:0]
	for n := p.From; n < p.To; n++ {
		buf = append(buf, n)
	}
	return buf, nil
}

// The remaining methods implement behaviorSource. A repeated evaluation of a model with
// effects can give another result, so they pass the recorded results to transition.Effects.

func (g *recordedGraph) evaluator() *transition.System { return g.m }
func (g *recordedGraph) initialStates() uint64         { return g.q.sizes[0] }

func (g *recordedGraph) storedState(number uint32) (transition.State, error) {
	state := g.q.original(g.q.set.At(int(number)))
	g.confirmState(int(number), state)
	return state, nil
}

func (g *recordedGraph) confirmState(number int, state transition.State) {
	for i, atom := range g.stateAtoms {
		g.m.Effects.ConfirmAtom(atom, transition.State{}, state, g.stateValues[number*len(g.stateAtoms)+i])
	}
}

// appendEdge takes a recorded step if the path has reached the stored state.
func (g *recordedGraph) appendEdge(stepper *transition.Stepper, path *transition.Path, from, to uint32) error {
	before, k := path.Last(), g.findEdge(int(from), func(n node) bool { return n.number() == int(to) })
	source, target := g.q.original(g.q.set.At(int(from))), g.q.original(g.q.set.At(int(to)))
	switch {
	case k < 0:
		return errNoStep
	case before == source:
		path.Steps = append(path.Steps, transition.Transition{Action: model.Action{Rule: g.edges[k].rule}, After: g.q.original(g.state(g.edges[k].to))})
		for i, atom := range g.stepAtoms {
			g.m.Effects.ConfirmAtom(atom, before, path.Last(), g.stepValues[k*len(g.stepAtoms)+i])
		}
	default:
		if err := g.q.s.appendStepLike(stepper, path, target.Ptr()); err != nil {
			return err
		}
	}
	if path.Last() == target { // The record says nothing of other states with that key.
		g.confirmState(int(to), path.Last())
	}
	return nil
}

func (g *recordedGraph) traceFailure(err error, number uint64) error {
	failure, ok := err.(*transition.Failure)
	if !ok {
		return err
	}
	failure.Path, failure.Successor = g.q.path(int(number)), transition.State{}
	g.m.Effects.Confirm(failure.Path, "")
	return failure
}
