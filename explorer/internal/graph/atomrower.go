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
	"mc/internal/core"
	"mc/model"
)

// atomRower is the part of a rower that evaluates atoms.
type atomRower struct {
	*rower
	m      *core.System
	merges bool
	rank   uint64 // of the state in progress

	guards     []int    // for each step atom, the state atom that it needs, or -1
	possible   []int    // the step atoms that can be true for a step from the state
	successors []uint64 // the real successors, in the order of the keys in rower.found
	stateSet   []uint64
	stepSet    []uint64
}

// Merges reports whether a state of the graph stands for several real states.
func (g *Graph) Merges() bool { return g.Model.Key != nil || g.Reduction != core.Forget }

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
		a.guards = append(a.guards, guard)
	}
	w.steps = a.m.NewBatchStepper(g.Reduction, store.BatchSize, a.gathered)
	w.in = w.steps.Current()
	return a
}

func (w *atomRower) portion(p store.Portion) {
	g, edges := w.g, 0
	w.resolve = false // expand finds the targets.
	for s := p.From; s < p.To; s++ {
		w.expand(s)
		if g.kind[s] = w.number(w.state) + 1; g.keeps {
			w.keep(s)
			copy(g.to[g.row[s]:], w.targets)
		} else {
			for _, set := range w.sets {
				w.label(set) // A Problem needs all labels in advance.
			}
		}
		edges += len(w.sets)
	}
	g.edges.Add(uint64(edges))
}

// expand sets the class of a state, and the targets and the sets of its edges.
func (w *atomRower) expand(rank uint64) {
	w.rank = rank
	copy(w.m.WordsOf(w.in), w.g.States.State(rank))
	w.labelState()
	w.found, w.successors, w.sets, w.targets = w.found[:0], w.successors[:0], w.sets[:0], w.targets[:0]
	w.steps.Gather()
	w.steps.Flush()
	w.numbers = w.g.States.Find(w.found, w.numbers[:0])
	for i, number := range w.numbers {
		if number == store.Nobody || !w.merges && slices.Contains(w.targets, uint32(number)) {
			continue
		}
		w.targets = append(w.targets, uint32(number))
		w.sets = append(w.sets, w.labelStep(core.PtrOf(&w.successors[i*w.m.Words()])))
	}
}

// gathered keeps the successors that the constraints allow. Without merging, the set of
// states has already applied the state constraint.
func (w *atomRower) gathered(actions []model.Action) {
	for i := range actions {
		after := w.steps.At(i)
		if !w.m.Equal(after, w.in) && (!w.merges || w.steps.Within(after)) && w.steps.Allows(after) {
			w.found = append(w.found, w.steps.Identity(after)...)
			w.successors = append(w.successors, w.m.WordsOf(after)...)
		}
	}
}

func (w *atomRower) labelState() {
	clear(w.stateSet)
	for _, atom := range w.g.q.Atoms.States {
		if w.m.Temporal.State(atom, w.in) {
			w.stateSet[atom/64] |= 1 << (atom % 64)
		}
	}
	w.state, w.possible = class{met: w.g.stateAtoms.id(w.stateSet)}, w.possible[:0]
	for i, guard := range w.guards {
		if guard < 0 || w.stateSet[guard/64]>>(guard%64)&1 == 1 {
			w.possible = append(w.possible, w.g.q.Atoms.Steps[i])
		}
	}
}

func (w *atomRower) labelStep(after core.Ptr) uint64 {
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
		if err != nil && !errors.Is(err, core.ErrAbandoned) && (first == nil || workers[i].atoms.rank < first.Rank) {
			first = &AtomError{workers[i].atoms.rank, err}
		}
	}
	if first == nil || g.Stopped() {
		return nil
	}
	return first
}
