package tla

// This file runs compiled code and the evaluator on the same states, and compares their results,
// their counted work and their time.

import (
	"slices"
	"time"

	"mc/internal/tla/eval"
	"mc/model/transition"
)

const batchStates, comparedStates = 8, 64

// A trial compares a compilation with the original System.
type trial struct {
	sampler            *sampler
	worker             *flatWorker
	original, compiled *visitor

	differs      bool
	states, work int64 // of the evaluator alone

	// These describe the batches whose successors all fit the layout.
	batches       int
	slowerBatches int   // for which the compiled code took longer
	residue       int64 // the work that is counted under the compiled code
}

// wasSlower reports whether the compiled code lost most batches. Unlike a sum of the times,
// that count hardly changes if another process or the garbage collector delays some batches.
func (t *trial) wasSlower() bool { return 2*t.slowerBatches > t.batches }

// try visits about the given number of recent states with a candidate and with the original
// System. The search holds its states in the encoding of c, which may be nil.
func (s *sampler) try(p transition.Progress, c, candidate *compilation, states int64) *trial {
	// The copy keeps the trial out of the candidate's counts.
	var unseen int64
	w := (&compilation{spec: candidate.spec, reduction: candidate.reduction, view: candidate.view, program: candidate.program}).newWorker(s.evaluator)
	if busy := candidate.busy.Load(); busy != nil { // Its tables are filled, and no worker runs.
		w.machine, unseen = busy.machine, s.recoder.warmUpStates()-busy.expanded
		w.machine.Interrupt(w.poll)
		defer func(before, weighted int64) { // The search did not do this work.
			busy.reported += w.machine.Work() - before
			busy.charged += w.machine.WeightedWork() - weighted
			w.machine.Interrupt(busy.poll)
		}(w.machine.Work(), w.machine.WeightedWork())
	}
	t := &trial{sampler: s, worker: w, original: s.newVisitor(s.evaluator), compiled: s.newVisitor(w.system())}
	t.original.walks, t.compiled.walks = p.Planned > 0, p.Planned > 0
	read := s.reader(p, c)
	// An error ends the trial. The search reports that error if it reaches it.
	if unseen > 0 && p.Planned == 0 {
		_ = eval.Catch(func() { t.warmUp(p, read, uint64(unseen)) })
	}
	_ = eval.Catch(func() { t.run(p, read, states) })
	return t
}

// firstTrialRank returns the rank of the first state that a trial compares.
func firstTrialRank(p transition.Progress) uint64 {
	const minSpan = 512
	return p.States - min(p.States, max((p.Frontier+1)/2, minSpan))
}

// warmUp fills the tables of the compiled code from the states that precede those of the comparison.
// The worker that lends its tables has seen only its own share of the search.
func (t *trial) warmUp(p transition.Progress, read func(rank uint64) eval.State, states uint64) {
	w, end := t.worker, firstTrialRank(p)
	hasMemory, words := w.spec.program.Table().Allowance(), make([]uint64, w.words)
	// An evaluation beyond the first violation may never end.
	work := func() int64 { return w.machine.Work() + t.sampler.rival.work() }
	limit := work() + 2*int64(states)*t.sampler.recoder.perState + minBudget
	t.compiled.system.SetInterrupt(func() bool { return work() > limit || p.IsHalted() })
	for rank := end - min(end, states); rank < end && hasMemory() && !p.IsHalted(); rank++ {
		if w.machine.Encode(words, read(rank)); !t.compiled.visitAll([]transition.Ptr{transition.PtrOf(&words[0])}) {
			return
		}
	}
}

// run visits adjacent states of the frontier, as the search is about to do. It visits at least two batches.
func (t *trial) run(p transition.Progress, read func(rank uint64) eval.State, states int64) {
	hasMemory := t.worker.spec.program.Table().Allowance()
	rank := firstTrialRank(p)
	// The side that goes first also creates the new values, so the sides alternate.
	for first := 0; rank < p.States && hasMemory() && t.states < max(states, 2*batchStates); first = 1 - first {
		var batch []eval.State
		for end := min(rank+batchStates, p.States); rank < end; rank++ {
			batch = append(batch, read(rank))
		}
		if !t.turns(p, batch, first) {
			return
		}
	}
}

// turns lets both sides visit a batch. The evaluator is side 0.
// It reports whether all evaluations succeeded with equal results.
func (t *trial) turns(p transition.Progress, batch []eval.State, first int) bool {
	s, w := t.sampler, t.worker
	var states [2][]transition.Ptr
	words := make([]uint64, len(batch)*w.words)
	for i, state := range batch {
		packed := transition.PtrOf(&words[i*w.words])
		w.machine.Encode(w.packed(packed), state)
		states[0], states[1] = append(states[0], pointerTo(state)), append(states[1], packed)
	}
	// An evaluation beyond the first violation may never end.
	work := func() int64 { return w.machine.Work() + s.rival.work() }
	limit := work() + 8*int64(len(batch))*s.recoder.perState + minBudget
	t.compiled.system.SetInterrupt(func() bool { return work() > limit || p.IsHalted() })
	misfits := w.misfits.Load()
	visitors := [2]*visitor{t.original, t.compiled}
	var spent [2]int64
	var took [2]time.Duration
	for _, side := range [2]int{first, 1 - first} {
		before, began := work(), s.recoder.clocks.wall()
		if !visitors[side].visitAll(states[side]) {
			return false
		}
		spent[side], took[side] = work()-before, s.recoder.clocks.wall().Sub(began)
	}
	t.states, t.work = t.states+int64(len(batch)), t.work+spent[0]
	if w.misfits.Load() == misfits { // Otherwise the batch would judge a layout that the search can widen.
		t.residue, t.batches = t.residue+spent[1], t.batches+1
		if took[1] > took[0] {
			t.slowerBatches++
		}
	}
	// Decoding is slow, so only the successors of the first states are compared.
	t.differs = !slices.Equal(t.compiled.verdicts, t.original.verdicts) ||
		t.states <= comparedStates && !w.areEqual(t.compiled.successors, t.original.successors)
	return !t.differs
}

// areEqual reports whether adjacent packed states are the given states of the original System.
func (w *flatWorker) areEqual(packed, original []uint64) bool {
	n := w.base.Words()
	if len(packed)/w.words != len(original)/n {
		return false
	}
	for i := range len(packed) / w.words {
		if w.machine.Decode(w.decoded[0], packed[i*w.words:][:w.words]); !slices.Equal(w.decoded[0], w.spec.state(transition.PtrOf(&original[i*n]))) {
			return false
		}
	}
	return true
}

// A visitor does with one state what a search does, apart from storing the successors.
type visitor struct {
	system       *transition.System
	stepper      *transition.Stepper
	states, step int  // the numbers of temporal atoms
	walks        bool // see visitAll

	successors []uint64
	verdicts   []bool
	within     []int // where successors has those of the last state that satisfy the constraints
}

func (s *sampler) newVisitor(sys *transition.System) *visitor {
	v := &visitor{system: sys, stepper: sys.NewStepper(s.recoder.reduction)}
	if l := s.recoder.spec.liveness; l != nil {
		v.states, v.step = len(l.states), len(l.steps)
	}
	return v
}

// visitAll reports whether every evaluation succeeded. A simulation has only states that it has
// already visited, and that are therefore in the caches. In their place, v walks on from the first.
func (v *visitor) visitAll(states []transition.Ptr) bool {
	const walkLength = 32
	v.successors, v.verdicts = v.successors[:0], v.verdicts[:0]
	for i, state := range states {
		if v.walks && i%walkLength > 0 && len(v.within) > 0 {
			state = transition.PtrOf(&v.successors[v.within[len(v.verdicts)%len(v.within)]])
		}
		if !v.visit(state) {
			return false
		}
	}
	return true
}

func (v *visitor) visit(state transition.Ptr) bool {
	sys := v.system
	v.within = v.within[:0]
	note := func(holds bool) { v.verdicts = append(v.verdicts, holds) }
	return v.stepper.Guard(func() {
		for _, p := range sys.Properties {
			note(p.State == nil || p.State(state) == nil)
		}
		for atom := range v.states {
			note(sys.Temporal.State(atom, state))
		}
	}) == nil && v.stepper.Successors(state, func(st *transition.Step) {
		v.successors = append(v.successors, sys.WordsOf(st.State)...)
		for i := range sys.Properties {
			if p := &sys.Properties[i]; p.Step != nil {
				note(p.Step(state, st.Action, st.State) == nil)
			}
		}
		within := v.stepper.Within(st.State) && v.stepper.Allows(st.State)
		if note(within); within {
			v.stepper.Identity(st.State)
			v.within = append(v.within, len(v.successors)-sys.Words())
		}
		for atom := 0; atom < v.step && within && !sys.Equal(state, st.State); atom++ {
			note(sys.Temporal.Step(atom, state, st.State))
		}
	}) == nil
}
