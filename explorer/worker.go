package explorer

// This file holds the workers of breadthFirst.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/graph"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// worker checks and expands portions of a level on behalf of one goroutine.
type worker struct {
	_               [16]uint64 // avoids false sharing between workers
	*expand.Checker            // of x
	b               *breadthFirst
	s               *search
	x               expand.Visitor
	observer        *expand.FIFOExpander // x, if the model observes the search
	writer          *store.RankedWriter
	failure         error

	visit, flush func() // visitStates and x.Flush, which would otherwise be allocated for each portion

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

func newWorker(b *breadthFirst) *worker {
	w := &worker{b: b, s: b.s, writer: b.set.Writer(), buf: make([]uint64, maxPortion*b.packer.Words())}
	if !b.s.inFIFOOrder() {
		x := b.s.newExpander(b.packer, w, false)
		w.x, w.Checker, w.visit, w.flush = x, &x.Checker, w.visitStates, x.Flush
		return w
	}
	out := expand.Output{Writer: w.writer, Decided: w.Decided}
	if b.record.Active() {
		out.Step = w.recordStep
	}
	x := expand.NewFIFO(b.s.expanderOptions(b.system), out)
	w.x, w.Checker, w.visit, w.flush = x, &x.Checker, w.visitStates, x.Flush
	if b.s.observesLevels() {
		w.observer = x
	}
	return w
}

// start adds the initial states and reports whether it added all of them.
func (w *worker) start() bool {
	w.x.Begin(w.s.open)
	w.at = event{expanding: true, rank: store.Root}
	w.writer.Start(store.Portion{})
	defer w.writer.Finish()
	err := w.x.Start()
	w.noteError(err)
	return err == nil
}

// run takes portions until none is left or the search pauses.
func (w *worker) run() {
	w.x.Begin(w.s.open)
	for w.failure == nil && !w.s.limits.Pause.Load() && !w.b.headcount.isExcess.Load() {
		portion, more := w.b.work.take()
		if !more || !w.visitPortion(portion) {
			return
		}
	}
}

// visitPortion checks and expands the states of p. It reports whether later states matter.
func (w *worker) visitPortion(p store.Portion) bool {
	b := w.b
	states, err := b.work.level.Read(p, w.buf)
	w.writer.Start(p)
	defer w.writer.Finish()
	w.rest, w.states, w.found, w.generated = p, states, false, -w.Tally.Generated
	w.steps = graph.Steps{From: p.From, Counts: w.steps.Counts[:0], Rules: w.steps.Rules[:0], Keys: w.steps.Keys[:0]}
	for ; w.rest.From < w.rest.To && err == nil; err = cmp.Or(w.failure, w.x.Err()) {
		if b.first.precedes(event{rank: w.rest.From}) {
			return false
		}
		w.noteError(w.x.Guard(w.visit))
		if w.s.limits.Aborted.Load() {
			b.unchecked.Store(true)
			b.firstAborted.offer(&event{rank: max(p.From+1, w.rest.From) - 1})
			return false
		}
	}
	if err == nil {
		w.noteError(w.x.Guard(w.flush))
		err = w.x.Err()
	}
	if err != nil {
		w.fail(err)
	}
	if b.record.Active() {
		b.record.Add(&w.steps)
	}
	w.s.footprint.Measure(w.Model())
	w.s.progress.generated.Add(w.Tally.Generated + w.generated)
	return true
}

// visitStates visits the rest of the portion, up to a state that does not matter.
func (w *worker) visitStates() {
	b, limits, x, n := w.b, &w.s.limits, w.x, w.b.packer.Words()
	for x.Err() == nil && !limits.Aborted.Load() && (w.rest.From < w.rest.To || b.narrowLimit > 0 && w.extendPortion()) {
		rank := w.rest.From
		if b.first.precedes(event{rank: rank}) {
			return
		}
		x.Load(&w.states[len(w.states)-n*int(w.rest.To-rank)], rank)
		if w.observer != nil {
			w.observer.SetLevel(b.visitingDepth)
		}
		w.at.rank, w.at.expanding = rank, false
		w.rest.From++
		x.Check()
		w.at.expanding = true
		if !limits.CheckOnly.Load() && !b.first.precedes(event{rank: rank, expanding: true}) {
			if b.record != nil {
				w.steps.Counts, w.steps.Rules = append(w.steps.Counts, 0), append(w.steps.Rules, 0)
			}
			x.Expand()
		}
	}
}

// recordStep adds a step from the state being expanded.
func (w *worker) recordStep(key []uint64, rule uint16) {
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

// Add implements expand.Sink.
func (w *worker) Add(batch *store.Batch) { w.writer.AddBatch(batch) }

// Decided implements expand.Sink. It ends a search in FIFO order at a violation, if the options ask for that.
func (w *worker) Decided(i int, at expand.Where) {
	w.b.noteFind(i, at)
	w.found = true
	if w.b.restoring != nil && !slices.Contains(w.newFinds, i) {
		w.newFinds = append(w.newFinds, i)
	}
	if w.s.inFIFOOrder() && w.s.stopsAt(i) {
		w.endSearch(nil)
		w.x.Abandon()
	}
}

// noteError ends the search at an error of the model, unless the search caused the error.
func (w *worker) noteError(err error) {
	switch w.s.abortIfFull(err); {
	case err == nil || err == transition.ErrAbandoned || w.s.limits.Aborted.Load():
	case w.s.inFIFOOrder():
		w.endSearch(err)
	default:
		w.fail(err)
	}
}

// fail ends the search at once.
func (w *worker) fail(err error) {
	w.failure = cmp.Or(w.failure, err)
	w.s.limits.Halt(limit.Reason{})
}

func (w *worker) endSearch(err error) {
	w.writer.Truncate()
	w.b.first.offer(&event{w.at.expanding, w.at.rank, err})
}
