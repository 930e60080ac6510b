package explorer

// This file holds the workers of fifoLevels.

import (
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/graph"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// fifoWorker checks and expands portions of a level on behalf of one goroutine.
type fifoWorker struct {
	_       [16]uint64 // avoids false sharing between workers
	levels  *fifoLevels
	s       *search
	x       *expand.FIFOExpander
	writer  *store.RankedWriter
	failure error

	buf       []uint64      // holds a portion
	states    []uint64      // of the portion
	rest      store.Portion // the ranks of the portion that are still to be visited
	at        event         // the work in progress
	found     bool          // the portion has a find
	generated uint64        // added to Tally.Generated, this gives the successors of the portion

	steps graph.Steps // of the portion, if the search records them

	newFinds []int // the properties whose finds are still in the current encoding
	_        [16]uint64
}

func newFIFOWorker(f *fifoLevels) *fifoWorker {
	w := &fifoWorker{levels: f, s: f.s, writer: f.set.Writer(), buf: make([]uint64, maxPortion*f.packer.Words())}
	out := expand.Output{Writer: w.writer, Decided: w.decided, CheapKeys: f.restoring != nil && !f.s.opt.Symmetry}
	if f.record.Active() {
		out.Step = w.recordStep
	}
	w.x = expand.NewFIFO(f.s.expanderOptions(f.system), out)
	return w
}

// start adds the initial states and reports whether it added all of them.
func (w *fifoWorker) start() bool {
	w.x.Begin(w.s.open)
	w.at = event{expanding: true, rank: store.Root}
	w.writer.Start(store.Portion{})
	defer w.writer.Finish()
	err := w.x.Start()
	w.noteError(err)
	return err == nil
}

// run takes portions until none is left or the search pauses.
func (w *fifoWorker) run() {
	w.x.Begin(w.s.open)
	for w.failure == nil && !w.s.limits.Pause.Load() {
		portion, more := w.levels.work.take()
		if !more || !w.visitPortion(portion) {
			return
		}
	}
}

// visitPortion checks and expands the states of p. It reports whether later states matter.
func (w *fifoWorker) visitPortion(p store.Portion) bool {
	f := w.levels
	states, err := f.work.level.Read(p, w.buf)
	w.writer.Start(p)
	defer w.writer.Finish()
	w.rest, w.states, w.found, w.generated = p, states, false, -w.x.Tally.Generated
	w.steps = graph.Steps{From: p.From, Counts: w.steps.Counts[:0], Rules: w.steps.Rules[:0], Keys: w.steps.Keys[:0]}
	for ; w.rest.From < w.rest.To && err == nil; err = w.x.Err() {
		if f.first.precedes(event{rank: w.rest.From}) {
			return false
		}
		w.noteError(w.x.Guard(w.visitStates))
		if w.s.limits.Aborted.Load() {
			f.unchecked.Store(true)
			return false
		}
	}
	if err != nil {
		w.failure = err
		w.s.limits.Halt(limit.Reason{})
	}
	if f.record.Active() {
		f.record.Add(&w.steps)
	}
	w.s.progress.generated.Add(w.x.Tally.Generated + w.generated)
	return true
}

// visitStates visits the rest of the portion, up to a state that does not matter.
func (w *fifoWorker) visitStates() {
	f, limits, x, n := w.levels, &w.s.limits, w.x, w.levels.packer.Words()
	for x.Err() == nil && !limits.Aborted.Load() && (w.rest.From < w.rest.To || f.narrowLimit > 0 && w.extendPortion()) {
		rank := w.rest.From
		if f.first.precedes(event{rank: rank}) {
			return
		}
		x.Load(&w.states[len(w.states)-n*int(w.rest.To-rank)], rank)
		w.at.rank, w.at.expanding = rank, false
		w.rest.From++
		x.Check()
		w.at.expanding = true
		if !limits.CheckOnly.Load() && !f.first.precedes(event{rank: rank, expanding: true}) {
			if f.record != nil {
				w.steps.Counts, w.steps.Rules = append(w.steps.Counts, 0), append(w.steps.Rules, 0)
			}
			x.Expand()
		}
	}
}

// recordStep adds a step from the state being expanded.
func (w *fifoWorker) recordStep(key []uint64, rule uint16) {
	const mostWords = 1 << 22 // One state can have endless successors.
	if len(w.steps.Keys) > mostWords {
		w.steps.Incomplete = true
		return
	}
	last := len(w.steps.Counts) - 1
	if w.steps.Counts[last]++; w.steps.Counts[last] == 1 {
		w.steps.Rules[last] = rule
	}
	w.steps.Keys = append(w.steps.Keys, key...)
}

// decided ends the search at a violation, if the options ask for that.
func (w *fifoWorker) decided(i int, at expand.Where) {
	w.levels.noteFind(i, at)
	w.found = true
	if w.levels.restoring != nil && !slices.Contains(w.newFinds, i) {
		w.newFinds = append(w.newFinds, i)
	}
	if w.s.stopsAt(i) {
		w.endSearch(nil)
		w.x.Abandon()
	}
}

// noteError ends the search at an error of the model, unless the search caused the error.
func (w *fifoWorker) noteError(err error) {
	w.s.abortIfFull(err)
	if err != nil && err != core.ErrAbandoned && !w.s.limits.Aborted.Load() {
		w.endSearch(err)
	}
}

func (w *fifoWorker) endSearch(err error) {
	w.writer.Truncate()
	w.levels.first.offer(&event{w.at.expanding, w.at.rank, err})
}
