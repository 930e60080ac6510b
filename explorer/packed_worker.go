package explorer

// This file holds the workers of packedLevels.

import (
	"sync"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/store"
	"mc/internal/core"
)

// packedWorker checks and expands portions of a level on behalf of one goroutine.
type packedWorker struct {
	_       [16]uint64 // avoids false sharing between workers
	levels  *packedLevels
	s       *search
	out     store.Writer
	x       *expand.Expander
	buf     []uint64 // holds a portion
	left    []uint64 // the states of the portion that are still to be visited
	shown   uint64   // the value of out.Added that the progress counters include
	failure error
	lost    bool // a failed spill has left the writer without a set
	_       [16]uint64
}

func newPackedWorker(p *packedLevels) *packedWorker {
	w := &packedWorker{levels: p, s: p.s, out: p.set.Writer(len(p.s.m.Rules)), buf: make([]uint64, maxPortion*p.packer.Words())}
	w.x = p.s.newExpander(p.packer, w, false)
	return w
}

// run takes portions until none is left or the search pauses.
func (w *packedWorker) run() {
	defer w.levels.meeting.leave()
	w.x.Begin(w.s.open)
	err := w.x.Guard(w.visitPortions)
	for err == core.ErrAbandoned { // The remaining states must still be checked.
		w.showAdded()
		err = w.x.Guard(func() {
			w.visitStates()
			w.visitPortions()
		})
	}
	if err != nil {
		w.fail(err)
	}
	if !w.lost {
		w.out.Flush()
		w.checkWriter()
	}
}

func (w *packedWorker) visitPortions() {
	p, limits := w.levels, &w.s.limits
	for w.failure == nil && !limits.Pause.Load() {
		portion, more := p.work.take()
		if !more {
			break
		}
		states, err := p.work.level.Read(portion, w.buf)
		if err != nil {
			w.fail(err)
		}
		w.left, w.shown = states, w.out.Added()
		w.visitStates()

		w.checkWriter()
		p.haltIfTooMany(w.s.progress.states.Load())
		limits.HaltIfFull(p.set.Bytes(), p.memory)
		if p.spiller.Pressed() || p.dir.due() {
			limits.Pause.Store(true)
		}
	}
	w.x.Flush()
}

// visitStates visits the rest of the portion.
func (w *packedWorker) visitStates() {
	generated := w.x.Tally.Generated
	for n := w.levels.packer.Words(); len(w.left) > 0 && w.x.Err() == nil; {
		state := w.left[:n]
		w.left = w.left[n:]
		w.x.Load(state)
		w.x.Check()
		if !w.s.limits.CheckOnly.Load() {
			w.x.Expand(false)
		}
	}
	if err := w.x.Err(); err != nil {
		w.fail(err)
	}
	w.showAdded()
	w.s.progress.generated.Add(w.x.Tally.Generated - generated)
}

// Add implements expand.Sink. It also applies the limits, because one state can have
// millions of successors.
func (w *packedWorker) Add(b *store.Batch) {
	if w.lost {
		b.N = 0
		return
	}
	w.out.Insert(b)
	w.checkWriter()
	if w.levels.spiller.Overfull() {
		w.makeRoom()
	}
	if w.s.limits.MaxStates > 0 { // Otherwise the shared counter would cost a cache miss.
		w.levels.haltIfTooMany(w.s.progress.states.Load() + w.out.Added() - w.shown)
	}
}

// Decided implements expand.Sink.
func (w *packedWorker) Decided(i int, at expand.Where) { w.levels.noteFind(i, at) }

// makeRoom moves the states in memory to disk, once every worker is between two batches.
func (w *packedWorker) makeRoom() {
	w.out.Flush()
	w.showAdded()
	w.left = w.buf[:copy(w.buf, w.left)] // The portion may lie in memory that the spill frees.
	if err := w.levels.meeting.wait(w.levels.spill); err != nil {
		w.lost = true
		w.fail(err)
		w.s.limits.CheckOnly.Store(true)
	}
	w.shown = w.out.Added()
}

func (w *packedWorker) showAdded() {
	added := w.out.Added()
	w.s.progress.states.Add(added - w.shown)
	w.shown = added
}

// checkWriter halts the search if the set takes no more states.
func (w *packedWorker) checkWriter() {
	if err := w.out.Err(); err != nil && !w.levels.haltIfNoRoom(err) {
		w.fail(err)
	}
}

func (w *packedWorker) fail(err error) {
	if w.failure == nil {
		w.failure = err
	}
	w.s.limits.Halt(limit.Reason{})
}

// meeting is a barrier at which workers wait in the middle of a state, because one state
// can have more successors than memory has room for.
type meeting struct {
	mu      sync.Mutex
	changed sync.Cond
	running int // workers that have not left
	waiting int // of those
	round   int // the number of meetings so far
	err     error
}

func (m *meeting) begin(workers int) {
	m.changed.L = &m.mu
	m.running, m.waiting = workers, 0
}

// leave removes a worker that has returned.
func (m *meeting) leave() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.running--
	m.changed.Broadcast()
}

// wait blocks until every running worker waits, and one of them has called do. Each worker
// receives the error of that call.
func (m *meeting) wait(do func() error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.waiting++
	round := m.round
	for m.round == round && m.waiting < m.running {
		m.changed.Wait()
	}
	if m.round == round {
		m.err = do()
		m.round++
		m.waiting = 0
		m.changed.Broadcast()
	}
	return m.err
}
