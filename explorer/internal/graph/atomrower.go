package graph

// This file labels the graph of a search in sequential order with the atoms of temporal formulas.
//
// Invariants:
//   - The number of a state is its rank, and class.met identifies its true state atoms.
//   - Atoms are evaluated on real steps. If the search merges states, two edges can
//     therefore have the same ends, and an edge can return to its own state.

import (
	"errors"
	"slices"

	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
)

// atomRower is the part of a rower that evaluates atoms.
type atomRower struct {
	*rower
	m      *transition.System
	merges bool
	rank   uint64 // of the state in progress

	guards     []int    // by step atom, the state atom that it needs, or -1
	guesses    []int    // by rule; see findEnabled
	possible   []int    // the step atoms that can be true for a step from the state
	successors []uint64 // the real successors; rower.found has their keys if the search merges states
	ends       []int    // for each state of a group, the number of successors up to its last
	stateSet   []uint64
	stepSet    []uint64
}

// Merges reports whether a state of the graph stands for several real states.
func (g *Graph) Merges() bool { return g.Model.Key != nil || g.Reduction != transition.Forget }

func newAtomRower(w *rower) *atomRower {
	g := w.g
	a := &atomRower{rower: w, m: g.Model.ForWorker(), merges: g.Merges(), stateSet: g.stateAtoms.newSet(), stepSet: g.stepAtoms.newSet()}
	if a.m.SetInterrupt != nil {
		a.m.SetInterrupt(func() bool { return w.first && g.giveUp() })
	}
	for _, atom := range g.q.Atoms.Steps {
		guard, known := g.q.Atoms.Enabled[atom]
		if !known {
			guard = -1
		}
		a.guards = append(a.guards, make([]int, atom+1-len(a.guards))...)
		a.guards[atom] = guard
	}
	a.guesses = make([]int, len(a.m.Rules))
	w.steps = a.m.NewBatchStepper(g.Reduction, 1, nil)
	w.steps.Receive(a.receive)
	w.in = w.steps.Current()
	return a
}

func (w *atomRower) portion(p store.Portion) {
	g, edges := w.g, 0
	w.resolve = false // findSuccessors finds the targets.
	clear(w.guesses)  // The atoms that are evaluated must not depend on the workers.
	generated := p.To
	if g.lazy != nil {
		generated = min(p.To, g.Eager)
	}
	s := p.From
	for s < generated {
		for i := range w.findSuccessors(s, generated) {
			w.labelRow(s, i)
			edges += w.finishRow(s)
			s++
		}
	}
	for ; s < p.To; s++ {
		w.labelRecorded(s)
		edges += w.finishRow(s)
	}
	g.edges.Add(uint64(edges))
}

// finishRow adds a labelled state to the graph, and returns the number of its edges.
func (w *atomRower) finishRow(s uint64) int {
	g := w.g
	if g.kind[s] = w.number(w.state) + 1; g.keeps {
		w.keep(s)
		copy(g.to[g.row[s]:], w.targets)
	} else {
		for _, set := range w.sets {
			w.label(set) // A Problem needs all labels in advance.
		}
	}
	return len(w.sets)
}

// expand sets the class of a state, and the targets and the sets of its edges.
func (w *atomRower) expand(rank uint64) {
	w.findSuccessors(rank, rank+1)
	w.labelRow(rank, 0)
}

func (w *atomRower) load(rank uint64) {
	w.rank = rank
	copy(w.m.WordsOf(w.in), w.g.States.State(rank))
}

// findSuccessors expands a group of states from the given rank on, and returns its size.
// Looking up their successors together overlaps the cache misses.
func (w *atomRower) findSuccessors(from, limit uint64) int {
	w.found, w.successors, w.ends = w.found[:0], w.successors[:0], w.ends[:0]
	for rank := from; rank < limit && len(w.successors) < store.BatchSize*w.m.Words(); rank++ {
		w.load(rank)
		w.steps.Next()
		w.ends = append(w.ends, len(w.successors)/w.m.Words())
	}
	keys := w.successors
	if w.merges {
		keys = w.found
	}
	w.numbers = w.g.States.Find(keys, w.numbers[:0])
	return len(w.ends)
}

// receive keeps a successor that the constraints allow. Without merging, the set of
// states has already applied the state constraint.
func (w *atomRower) receive(_ model.Action, s transition.Ptr) {
	if w.m.Equal(s, w.in) {
		return
	}
	n := len(w.successors)
	w.successors = append(w.successors, make([]uint64, w.m.Words())...)
	after := transition.PtrOf(&w.successors[n])
	switch w.m.Copy(after, s); {
	case w.merges && !w.steps.Within(after), !w.steps.Allows(after):
		w.successors = w.successors[:n]
	case w.merges:
		w.found = append(w.found, w.steps.Identity(after)...)
	}
}

// labelRow is expand for state i of the group.
func (w *atomRower) labelRow(rank uint64, i int) {
	w.load(rank)
	w.labelState(w.g.q.Atoms.States, w.g.q.Atoms.Steps)
	w.labelSteps(i)
}

// labelSteps sets the targets and the sets of the edges of state i of the group.
func (w *atomRower) labelSteps(i int) {
	w.sets, w.targets = w.sets[:0], w.targets[:0]
	k := 0
	if i > 0 {
		k = w.ends[i-1]
	}
	for ; k < w.ends[i]; k++ {
		if number := w.numbers[k]; number != store.Nobody && (w.merges || !slices.Contains(w.targets, uint32(number))) {
			w.targets = append(w.targets, uint32(number))
			w.sets = append(w.sets, w.labelStep(transition.PtrOf(&w.successors[k*w.m.Words()])))
		}
	}
}

// labelState evaluates the given state atoms, and finds those of the step atoms that can be true.
func (w *atomRower) labelState(states, steps []int) {
	clear(w.stateSet)
	for _, atom := range states {
		if w.m.Temporal.State(atom, w.in) {
			w.stateSet[atom/64] |= 1 << (atom % 64)
		}
	}
	w.state, w.possible = class{met: w.g.stateAtoms.id(w.stateSet)}, w.possible[:0]
	for _, atom := range steps {
		if guard := w.guards[atom]; guard < 0 || w.stateSet[guard/64]>>(guard%64)&1 == 1 {
			w.possible = append(w.possible, atom)
		}
	}
}

func (w *atomRower) labelStep(after transition.Ptr) uint64 {
	if len(w.possible) == 0 {
		return 0
	}
	clear(w.stepSet)
	w.steps.Select(after)
	for _, atom := range w.possible {
		if w.m.Temporal.Step(atom, w.in, after) {
			w.stepSet[atom/64] |= 1 << (atom % 64)
		}
	}
	w.steps.Select(nil)
	return w.g.stepAtoms.id(w.stepSet)
}

// AtomError reports that an atom cannot be evaluated in a state or for one of its steps.
type AtomError struct {
	Rank uint64
	Err  error
}

func (e *AtomError) Error() string { return e.Err.Error() }

// firstFailure returns the error in the state with the lowest rank, which does not
// depend on the number of workers.
func (g *Graph) firstFailure(workers []*rower, errs []error) error {
	var first *AtomError
	for i, err := range errs {
		if err != nil && !errors.Is(err, transition.ErrAbandoned) && (first == nil || workers[i].atoms.rank < first.Rank) {
			first = &AtomError{workers[i].atoms.rank, err}
		}
	}
	if first == nil || g.Stopped() {
		return nil
	}
	return first
}
