package store

// This file gives final numbers to the records of a Ranked set, portion by portion.
//
// A portion has the turn when all earlier portions have finished. From then on no
// candidate can supersede its records, so their number is known. Passing the turn only
// adds up such numbers. The records are then moved in parallel.
//
// Invariants:
//   - Workers start portions in rank order, and finish every portion that they start.
//   - A writer holds the read lock from before it numbers records until it has moved them.
//   - The read lock is taken before turns.mu.

import (
	"sync"
	"sync/atomic"
	"unsafe"
)

const (
	scratchRecords = 256     // in a block
	scratchWords   = 1 << 18 // per worker; a writer that needs more waits for its turn
)

// duplicate replaces the link of a record whose key occurs earlier.
const duplicate = ^uint64(0)

// scratchBlock is a range of scratch numbers. The first word of its first record counts
// how many of the other records were superseded.
type scratchBlock struct {
	first, end uint64 // end is first while the block is unused
	hashes     [scratchRecords]uint64
}

// scratchSpace holds the candidates of the portions that do not have the turn.
type scratchSpace struct {
	first    uint64 // the lowest scratch number
	reserved atomic.Uint64
	all      []*scratchBlock // guarded by turns.mu, like unused
	unused   []*scratchBlock
}

// portionState is what a portion has added.
type portionState struct {
	Portion
	blocks []*scratchBlock
	number uint64 // the final number of the first record in them
	last   bool   // the search ends with this portion
}

// turns orders the portions.
type turns struct {
	mu       sync.Mutex
	changed  sync.Cond
	next     uint64                   // the portion that starts at this rank has the turn
	finished map[uint64]*portionState // later portions, by their first rank
	closed   bool                     // the set discards the portions from next on
}

func (t *turns) init() { t.changed.L, t.finished = &t.mu, map[uint64]*portionState{} }

// SetWorkers declares how many writers may run at once from now on. No writer may run.
func (r *Ranked) SetWorkers(n int) { r.alone = n == 1 }

// Start begins the successors of p. The zero Portion stands for the initial states.
func (w *RankedWriter) Start(p Portion) {
	r, t := w.set, &w.set.turns
	w.portion.Portion, w.portion.last, w.block = p, false, nil
	if !r.alone {
		t.mu.Lock()
		defer t.mu.Unlock()
	}
	w.hasTurn, w.discards = t.next == p.From, t.closed
	w.next = r.buffer.arena.next.Load()
	w.reported = w.next
}

// Truncate makes the set discard the successors of all later portions. The writer
// must not add more states.
func (w *RankedWriter) Truncate() { w.portion.last = true }

// Flush inserts the pending states of a writer that is alone. It returns the number of
// ranked states, or 0 if the set cannot tell.
func (w *RankedWriter) Flush() uint64 {
	if w.flush(); w.discards || w.set.External() {
		return 0
	}
	return w.next
}

// Extend is Ranked.EndLevel for a writer that has just been flushed. It appends the new
// level to the writer's portion and returns the states of that level in buf.
func (w *RankedWriter) Extend(level Portion, created []int64, buf []uint64) []uint64 {
	r := w.set
	for rule, n := range w.created {
		created[rule], w.created[rule] = created[rule]+n, 0
	}
	w.portion.To = level.To
	r.levels++
	return r.readBuffered(level, buf)
}

// Finish ends the portion. When all writers have finished, every state has its rank.
func (w *RankedWriter) Finish() {
	r, t := w.set, &w.set.turns
	if w.flush(); r.alone {
		w.passTurn()
		w.due = w.due[:0]
		return
	}
	defer w.unlock()
	t.mu.Lock()
	if t.next == w.portion.From {
		w.passTurn()
		t.changed.Broadcast()
	} else {
		t.finished[w.portion.From], w.portion = w.portion, new(portionState)
	}
	t.mu.Unlock()
	w.moveDue()
}

// passTurn numbers the writer's portion and the finished portions that follow it.
func (w *RankedWriter) passTurn() {
	r, t := w.set, &w.set.turns
	wasClosed := t.closed
	for p := w.portion; ; {
		w.number(p)
		t.next, t.closed = p.To, t.closed || p.last
		if r.alone {
			break
		}
		if p = t.finished[t.next]; p == nil {
			break
		}
		delete(t.finished, t.next)
	}
	if !wasClosed {
		r.account()
		r.opt.Committed()
	}
}

// number assigns final numbers to the scratch records of a portion that has the turn.
func (w *RankedWriter) number(p *portionState) {
	r := w.set
	if r.turns.closed {
		p.blocks = nil // The table still refers to them.
	}
	if len(p.blocks) == 0 {
		return
	}
	var n uint64
	for _, b := range p.blocks {
		n += b.end - b.first - 1 - atomic.LoadUint64(r.superseded(b.first))
	}
	a := r.buffer.arena
	p.number = a.next.Load()
	if err := r.ensure(p.number, n+1); err != nil {
		r.err, r.turns.closed, p.blocks = err, true, nil
		return
	}
	a.next.Store(p.number + n)
	w.due = append(w.due, p)
}

// Fail closes the set with an error. The writer need not have the turn.
func (w *RankedWriter) Fail(err error) { w.report(err) }

// report calls Committed in the middle of a portion. An error closes the set.
func (w *RankedWriter) report(err error) {
	r, t := w.set, &w.set.turns
	t.mu.Lock()
	defer t.mu.Unlock()
	if w.reported = w.next; err != nil {
		r.err, t.closed, w.discards = err, true, true
		t.changed.Broadcast()
	}
	r.account()
	r.opt.Committed()
}

// moveDue moves the records that the writer has numbered to their final places.
func (w *RankedWriter) moveDue() {
	if len(w.due) == 0 {
		return
	}
	r, t := w.set, &w.set.turns
	for _, p := range w.due {
		for _, b := range p.blocks {
			p.number = w.move(b, p.number)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, p := range w.due {
		for _, b := range p.blocks {
			r.release(b)
		}
		p.blocks = p.blocks[:0]
	}
	w.due = w.due[:0]
	t.changed.Broadcast()
}

// move gives the records of a block the numbers from the given one on, and returns the next number.
func (w *RankedWriter) move(b *scratchBlock, number uint64) uint64 {
	const ahead = 16
	e, v, links := w.set.buffer, &w.set.view, &w.set.links
	hashes := b.hashes[1 : b.end-b.first]
	for _, h := range hashes[:min(ahead, len(hashes))] {
		prefetch(unsafe.Pointer(e.line(e.home(h))))
	}
	for i, h := range hashes {
		if i+ahead < len(hashes) {
			prefetch(unsafe.Pointer(e.line(e.home(hashes[i+ahead]))))
		}
		from := b.first + 1 + uint64(i)
		link := *links.at(from)
		if link == duplicate {
			continue
		}
		copyWords(v.at(number+1), v.at(from+1), w.stride-1)
		*links.at(number) = link
		if !w.set.opt.LeastRule {
			credit(w.created, link)
		}
		atomic.AddUint64(e.slotOf(h, from), number-from) // Another writer may be changing the slot's rule.
		number++
	}
	return number
}

// slotOf returns the slot that refers to the state with the given hash and number.
func (e *Exact) slotOf(hash, number uint64) *uint64 {
	for at := e.home(hash); ; at = e.after(at) {
		line := e.line(at)
		for k := range line {
			if atomic.LoadUint64(&line[k])&numberMask == number+1 {
				return &line[k]
			}
		}
	}
}

func (r *Ranked) superseded(number uint64) *uint64 {
	return (*uint64)(r.buffer.arena.at(number &^ (scratchRecords - 1)))
}

// supersede discards a scratch record, whose slot now refers to an earlier candidate.
func (r *Ranked) supersede(number uint64) {
	atomic.StoreUint64(r.links.at(number), duplicate)
	atomic.AddUint64(r.superseded(number), 1)
}

// takeBlockOrTurn gives the writer an empty scratch block or the turn, or sets w.discards.
// Only the writer that has the turn may fail or spill, so a writer without room waits.
func (w *RankedWriter) takeBlockOrTurn() {
	r, t := w.set, &w.set.turns
	for mayGrow := true; ; {
		t.mu.Lock()
		switch w.discards, w.hasTurn = t.closed, t.next == w.portion.From; {
		case w.discards:
			t.mu.Unlock()
			return
		case w.hasTurn:
			if w.number(w.portion); t.closed {
				r.opt.Committed() // Finish does not call it for a closed set.
			}
			w.discards, w.next = t.closed, r.buffer.arena.next.Load()
			w.reported = w.next
			t.mu.Unlock()
			w.moveDue()
			return
		case !r.crowded(scratchRecords + BatchSize):
			if b := r.takeBlock(); b != nil {
				w.block, w.next, w.portion.blocks = b, b.end, append(w.portion.blocks, b)
				t.mu.Unlock()
				return
			}
		case mayGrow:
			t.mu.Unlock()
			mayGrow = w.exclusively(func() error { return r.grow(scratchRecords + BatchSize) }) == nil
			continue
		}
		w.unlock()
		t.changed.Wait()
		t.mu.Unlock()
		w.lock()
	}
}

// takeBlock returns an empty scratch block, or nil if there is no memory for one.
func (r *Ranked) takeBlock() (b *scratchBlock) {
	s := &r.scratch
	if n := len(s.unused); n > 0 {
		b, s.unused = s.unused[n-1], s.unused[:n-1]
	} else {
		records, most := uint64(len(s.all))*scratchRecords, uint64(r.opt.Workers)*scratchWords
		if r.opt.Memory > 0 {
			most = min(most, r.opt.Memory/8/32)
		}
		if len(s.all) > 2*r.opt.Workers && records*uint64(r.stride) > most || r.ensure(s.first+records, scratchRecords) != nil {
			return nil
		}
		b = &scratchBlock{first: s.first + records}
		s.all = append(s.all, b)
	}
	b.end = b.first + 1
	atomic.StoreUint64(r.superseded(b.first), 0)
	s.reserved.Add(scratchRecords)
	return b
}

func (r *Ranked) release(b *scratchBlock) {
	b.end = b.first
	r.scratch.unused = append(r.scratch.unused, b)
	r.scratch.reserved.Add(^uint64(scratchRecords - 1))
}

// reenterScratch enters the scratch records into a new, empty table.
func (r *Ranked) reenterScratch() {
	for _, b := range r.scratch.all {
		for number := b.first + 1; number < b.end; number++ {
			if link := *r.links.at(number); link != duplicate {
				r.buffer.add(b.hashes[number-b.first], r.slotRule(link)|(number+1))
			}
		}
	}
}
