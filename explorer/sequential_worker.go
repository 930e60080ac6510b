package explorer

import (
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// maxRankedPortion is the largest number of states that a rankedWorker takes at a time.
const maxRankedPortion = 1024

// rankedWorker is the part of a worker that visits states in sequential order.
type rankedWorker struct {
	_ [16]uint64 // avoids false sharing between workers
	*worker
	x         *expand.FIFOExpander
	writer    *store.RankedWriter
	at        event         // the work in progress
	rest      store.Portion // the states of the portion that are still to be visited
	found     bool          // the portion has a find
	generated uint64        // added to Tally.Generated, this gives the successors of the portion

	newFinds []int // the properties whose finds are still in the current encoding
	_        [16]uint64
}

func newRankedWorker(s *search) *worker {
	w := &worker{s: s, buf: make([]uint64, maxRankedPortion*s.packer.Words())}
	w.ranked = &rankedWorker{worker: w, writer: s.sequential.set.Writer()}
	o := s.expanderOptions(s.sequential.system)
	w.ranked.x = expand.NewFIFO(o, expand.Output{Writer: w.ranked.writer, Decided: w.ranked.Decided, CheapKeys: s.sequential.restore != nil && !s.opt.Symmetry})
	w.c = &w.ranked.x.Checker
	return w
}

// start adds the initial states and reports whether it added all of them.
func (w *rankedWorker) start() bool {
	w.x.Begin(w.s.open)
	w.at = event{expanding: true, rank: store.Root}
	w.writer.Start(store.Portion{})
	defer w.writer.Finish()
	err := w.x.Start()
	w.noteError(err)
	return err == nil
}

// visitPortions takes portions until none is left or the search pauses.
func (w *rankedWorker) visitPortions() {
	for w.failure == nil && !w.s.pass.pause.Load() {
		portion, more := w.s.work.take()
		if !more || !w.visitPortion(portion) {
			return
		}
	}
}

// visitPortion checks and expands the states of p. It reports whether later states matter.
func (w *rankedWorker) visitPortion(p store.Portion) bool {
	states, err := w.s.work.level.Read(p, w.buf)
	w.writer.Start(p)
	defer w.writer.Finish()
	q := w.s.sequential
	w.rest, w.left, w.found, w.generated = p, states, false, -w.x.Tally.Generated
	for ; w.rest.From < w.rest.To && err == nil; err = w.x.Err() {
		if q.endsBefore(event{rank: w.rest.From}) {
			return false
		}
		if w.noteError(w.x.Guard(w.visitStates)); w.s.pass.aborted.Load() {
			q.unchecked.Store(true)
			return false
		}
	}
	if err != nil {
		w.fail(err)
	}
	w.s.progress.generated.Add(w.x.Tally.Generated + w.generated)
	return true
}

// visitStates visits the rest of the portion, up to a state that does not matter.
func (w *rankedWorker) visitStates() {
	q, pass, x, n := w.s.sequential, &w.s.pass, w.x, w.s.packer.Words()
	for x.Err() == nil && !pass.aborted.Load() && (w.rest.From < w.rest.To || q.narrowLimit > 0 && w.extendPortion()) {
		rank := w.rest.From
		if q.endsBefore(event{rank: rank}) {
			return
		}
		x.Load(&w.left[len(w.left)-n*int(w.rest.To-rank)], rank)
		w.at.rank, w.at.expanding = rank, false
		w.rest.From++
		x.Check()
		if w.at.expanding = true; !pass.checkOnly.Load() && !q.endsBefore(event{rank: rank, expanding: true}) {
			x.Expand()
		}
	}
}

// Decided ends the search at a violation, if the options ask for that.
func (w *rankedWorker) Decided(i int, at expand.Where) {
	w.worker.Decided(i, at)
	w.found = true
	if w.s.sequential.restore != nil && !slices.Contains(w.newFinds, i) {
		w.newFinds = append(w.newFinds, i)
	}
	if w.s.opt.StopAtFirst && !w.s.decisions[i].Property.Kind.IsGoal() {
		w.endSearch(nil)
		w.x.Abandon()
	}
}

// noteError ends the search at an error of the model, unless the search caused the error.
func (w *rankedWorker) noteError(err error) {
	if w.s.abortIfFull(err); err != nil && err != core.ErrAbandoned && !w.s.pass.aborted.Load() {
		w.endSearch(err)
	}
}

func (w *rankedWorker) endSearch(err error) {
	w.writer.Truncate()
	w.s.sequential.record(&event{w.at.expanding, w.at.rank, err})
}
