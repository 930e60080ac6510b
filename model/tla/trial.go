package tla

// This file runs compiled code and the evaluator on the same states, and compares their results
// and their times. The two take turns, so the speed and the load of the machine affect both alike.

import (
	"math"
	"slices"
	"time"

	"mc/internal/core"
	"mc/model/tla/internal/eval"
)

const (
	// A trial doubles the states of a turn, up to maxTurn, until both sides together take turnTime.
	maxTurn  = 512
	turnTime = time.Millisecond
	// maxTrialTime limits a trial, during which the search cannot stop.
	maxTrialTime = 400 * time.Millisecond
	// minRounds is the number of rounds that a timing needs.
	minRounds      = 4
	comparedStates = 64
)

// A stopwatch returns the time of one turn of a trial. Tests replace it.
type stopwatch func(compiled bool, turn func()) time.Duration

func wallTime(_ bool, turn func()) time.Duration {
	start := time.Now()
	turn()
	return time.Since(start)
}

// A trial compares a compilation with the original System.
type trial struct {
	sampler            *sampler
	worker             *flatWorker
	original, compiled *visitor

	differs      bool
	ratios       []float64 // for each round, the time of the compiled code over that of the evaluator
	elapsed      time.Duration
	states, work int64 // of the evaluator
}

// relativeTime returns the time of the compiled code over that of the evaluator, or 0 if the trial
// was too short. The first half of the rounds fills the caches, and the median ignores interruptions.
func (t *trial) relativeTime() float64 {
	if len(t.ratios) < minRounds {
		return 0
	}
	later := slices.Sorted(slices.Values(t.ratios[len(t.ratios)/2:]))
	return later[(len(later)-1)/2]
}

// isClear reports whether a trial can end after the given share of its states. A closer result needs more of them.
func (t *trial) isClear(share float64) bool {
	const minShare, evidence = 0.125, 0.07
	ratio := t.relativeTime()
	return ratio > 0 && share > min(minShare, ratio/4) && share*math.Abs(math.Log(ratio)) > evidence
}

// try visits about the given number of recent states with a candidate and with the original
// System. The search holds its states in the encoding of c, which may be nil.
func (s *sampler) try(p core.Progress, c, candidate *compilation, states int64) *trial {
	// The copy keeps the trial out of the candidate's counts.
	w := (&compilation{spec: candidate.spec, reduction: candidate.reduction, view: candidate.view, program: candidate.program}).newWorker(s.evaluator)
	if busy := candidate.busy.Load(); busy != nil { // Its tables are filled, and no worker runs.
		w.machine = busy.machine
		w.machine.Interrupt(w.poll)
		defer func(before int64) {
			busy.reported += w.machine.Work() - before // The search did not do this work.
			w.machine.Interrupt(busy.poll)
		}(w.machine.Work())
	}
	t := &trial{sampler: s, worker: w, original: s.newVisitor(s.evaluator), compiled: s.newVisitor(w.system())}
	t.original.walks, t.compiled.walks = p.Planned > 0, p.Planned > 0
	// An error ends the trial. The search reports that error if it reaches it.
	_ = eval.Catch(func() { t.run(p, s.reader(p, c), states) })
	return t
}

// run visits adjacent states of the frontier, as the search is about to do.
func (t *trial) run(p core.Progress, read func(rank uint64) eval.State, states int64) {
	const minSpan = 512
	hasMemory := t.worker.spec.program.Table().Allowance()
	rank := p.States - min(p.States, max((p.Frontier+1)/2, min(p.Frontier, uint64(states)), minSpan))
	for size := firstTurn(states); rank < p.States && hasMemory(); {
		var times [2]time.Duration
		// The side that goes first also creates the new values, so each does that once in a round.
		for first := range 2 {
			var batch []eval.State
			for end := min(rank+size, p.States); rank < end; rank++ {
				batch = append(batch, read(rank))
			}
			if len(batch) == 0 || !t.turns(batch, first, &times) {
				return
			}
		}
		if times[0] > 0 {
			t.ratios = append(t.ratios, float64(times[1])/float64(times[0]))
		}
		if t.elapsed += times[0] + times[1]; times[0]+times[1] < 2*turnTime && size < maxTurn && int64(size)*8*minRounds < states {
			size *= 2
		}
		if t.states >= states || t.elapsed > maxTrialTime || t.isClear(float64(t.states)/float64(states)) {
			return
		}
	}
}

// firstTurn returns the states of the first turn. A trial of no states has one round, which only compares results.
func firstTurn(states int64) uint64 {
	if states == 0 {
		return 8
	}
	return 1
}

// turns lets both sides visit a batch, and adds their times: the evaluator's at index 0.
// It reports whether all evaluations succeeded with equal results.
func (t *trial) turns(batch []eval.State, first int, times *[2]time.Duration) bool {
	s, w := t.sampler, t.worker
	var states [2][]core.Ptr
	words := make([]uint64, len(batch)*w.words)
	for i, state := range batch {
		packed := core.PtrOf(&words[i*w.words])
		w.machine.Encode(w.packed(packed), state)
		states[0], states[1] = append(states[0], pointerTo(state)), append(states[1], packed)
	}
	// An evaluation beyond the first violation may never end.
	work := func() int64 { return w.machine.Work() + s.rival.work() }
	limit := work() + 8*int64(len(batch))*s.recoder.perState + minBudget
	t.compiled.system.SetInterrupt(func() bool { return work() > limit })
	for _, side := range [2]int{first, 1 - first} {
		v, before, ok := [2]*visitor{t.original, t.compiled}[side], s.rival.work(), false
		if times[side] += s.recoder.stopwatch(side == 1, func() { ok = v.visitAll(states[side]) }); !ok {
			return false
		}
		if side == 0 {
			t.states, t.work = t.states+int64(len(batch)), t.work+s.rival.work()-before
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
		if w.machine.Decode(w.decoded[0], packed[i*w.words:][:w.words]); !slices.Equal(w.decoded[0], w.spec.state(core.PtrOf(&original[i*n]))) {
			return false
		}
	}
	return true
}

// A visitor does with one state what a search does, apart from storing the successors.
type visitor struct {
	system       *core.System
	stepper      *core.Stepper
	states, step int  // the numbers of temporal atoms
	walks        bool // see visitAll

	successors []uint64
	verdicts   []bool
	within     []int // where successors has those of the last state that satisfy the constraints
}

func (s *sampler) newVisitor(sys *core.System) *visitor {
	v := &visitor{system: sys, stepper: sys.NewStepper(s.recoder.reduction)}
	if l := s.recoder.spec.liveness; l != nil {
		v.states, v.step = len(l.states), len(l.steps)
	}
	return v
}

// visitAll reports whether every evaluation succeeded. A simulation has only states that it has
// already visited, and that are therefore in the caches. In their place, v walks on from the first.
func (v *visitor) visitAll(states []core.Ptr) bool {
	const walkLength = 32
	v.successors, v.verdicts = v.successors[:0], v.verdicts[:0]
	for i, state := range states {
		if v.walks && i%walkLength > 0 && len(v.within) > 0 {
			state = core.PtrOf(&v.successors[v.within[len(v.verdicts)%len(v.within)]])
		}
		if !v.visit(state) {
			return false
		}
	}
	return true
}

func (v *visitor) visit(state core.Ptr) bool {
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
	}) == nil && v.stepper.Successors(state, func(st *core.Step) {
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
