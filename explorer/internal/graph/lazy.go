package graph

// This file labels states from a Record, and evaluates Questions.Fairness only where it can matter.
//
// A behavior ends in a cycle or stutters forever, and fairness is a condition on that part alone:
//   - A step between two strongly connected components is in no cycle. Whether it takes
//     a fair action does not matter.
//   - In a state that is in no cycle, a behavior can only stutter. One enabled fair action
//     forbids that, so the other actions do not matter.
//
// An atom that is not evaluated counts as false.

import (
	"slices"

	"mc/explorer/internal/fair"
	"mc/model/transition"
)

// laziness is what the rowers of a graph share.
type laziness struct {
	components *fair.Cores
	states     []int // the state atoms that every state needs
	steps      []int // the step atoms that every step needs
}

// newLaziness returns nil if the graph must generate its steps.
func (g *Graph) newLaziness() *laziness {
	top, q := g.States.Top(), g.q
	if q.Atoms == nil || !g.keeps || top <= g.Eager || !g.Record.covers(top) {
		return nil
	}
	l := &laziness{components: g.Record.components(top)}
	enabled, taken := map[int]bool{}, map[int]bool{}
	for _, f := range q.Fairness {
		enabled[f.Enabled], taken[f.Taken] = true, true
	}
	l.states = slices.DeleteFunc(slices.Clone(q.Atoms.States), func(atom int) bool { return enabled[atom] })
	l.steps = slices.DeleteFunc(slices.Clone(q.Atoms.Steps), func(atom int) bool { return taken[atom] })
	return l
}

// SkippedFairness reports whether Label has left out an atom that it would evaluate without the Record.
func (g *Graph) SkippedFairness() bool { return g.skipped.Load() }

func (g *Graph) noteSkipped() {
	if !g.skipped.Load() { // The workers must not all write to one cache line.
		g.skipped.Store(true)
	}
}

func (l *laziness) together(s, t uint32) bool {
	a, _ := l.components.Of(s)
	b, _ := l.components.Of(t)
	return a == b
}

// labelRecorded is expand for a state of the Record.
func (w *atomRower) labelRecorded(rank uint64) {
	g, l := w.g, w.g.lazy
	w.targets, w.sets = w.targets[:0], w.sets[:0]
	inCycle := false
	for _, t := range g.Record.row(rank) {
		if uint64(t) < g.States.Top() && (w.merges || !slices.Contains(w.targets, t)) {
			w.targets, inCycle = append(w.targets, t), inCycle || l.together(uint32(rank), t)
		}
	}
	if w.load(rank); inCycle {
		w.labelState(g.q.Atoms.States, g.q.Atoms.Steps)
	} else {
		w.labelState(l.states, l.steps)
		w.findEnabled(g.Record.rules[rank])
	}
	if w.merges && len(w.possible) > 0 { // The real successors can differ from the stored states.
		w.findSuccessors(rank, rank+1)
		w.labelSteps(0)
		return
	}
	for _, t := range w.targets {
		set := uint64(0)
		if len(w.possible) > 0 && (len(l.steps) > 0 || l.together(uint32(rank), t)) {
			w.successors = append(w.successors[:0], g.States.State(uint64(t))...)
			set = w.labelStep(transition.PtrOf(&w.successors[0]))
		} else if len(w.possible) > 0 {
			g.noteSkipped()
		}
		w.sets = append(w.sets, set)
	}
}

// findEnabled adds one enabled fair action to the class of the state, if there is one. It starts
// with the action that was last enabled in a state whose first step had the same rule.
func (w *atomRower) findEnabled(rule uint16) {
	fairness := w.g.q.Fairness
	for k := range fairness {
		i := (w.guesses[rule] + k) % len(fairness)
		if atom := fairness[i].Enabled; w.m.Temporal.State(atom, w.in) {
			w.stateSet[atom/64] |= 1 << (atom % 64)
			w.state.met, w.guesses[rule] = w.g.stateAtoms.id(w.stateSet), i
			if k < len(fairness)-1 || len(w.targets) > 0 { // No step is tested for the action.
				w.g.noteSkipped()
			}
			return
		}
	}
}
