package store

// This file inserts successors into a Ranked set. All writers insert at once, and the
// slot of a key always refers to the earliest candidate that has been offered for it.
//
// Invariants:
//   - The writer that has the turn (see turns) gives its records their final numbers.
//     The other writers use scratch numbers, which are higher than all final ones.
//   - A final record precedes every candidate. Of two candidates, the one with the
//     lower parent is earlier, because one writer sees all successors of a parent.
//   - A writer holds the buffer's read lock from its first batch to the end of its
//     portion, except while it waits. A writer that is alone takes no locks.

import (
	"math/bits"
	"sync/atomic"
	"unsafe"
)

// commitEvery is the number of states that a long portion adds between calls of Committed.
const commitEvery = 4096

// rankedBatch is a batch of candidates. The states of its stage are their keys.
type rankedBatch struct {
	stage
	epoch    uint64 // of the set, when the batch was located
	parent   uint64 // AddBatch sets this link and the rules, and leaves the links zero
	links    [BatchSize]uint64
	payloads []uint64 // the states, unless they are the keys
}

func (c *rankedBatch) link(i int) uint64 { return c.links[i] | c.parent | uint64(c.rules[i]) }

// RankedWriter adds successors on behalf of one goroutine.
type RankedWriter struct {
	_   [16]uint64 // avoids false sharing between workers
	set *Ranked
	recordLayout

	// A batch is filled, then its lines are fetched, and then the records in them.
	filling, hashed, located *rankedBatch

	portion  *portionState
	hasTurn  bool
	held     bool   // the read lock
	discards bool   // the set is closed
	next     uint64 // the number of the next record
	reported uint64 // next at the last call of Committed
	block    *scratchBlock
	due      []*portionState // scratch space
	created  []int64         // by rule
	parts    partWriter      // of Ranked.interned
	_        [16]uint64
}

// Writer returns a new writer. No other writer may run.
func (r *Ranked) Writer() *RankedWriter {
	batch := func() *rankedBatch {
		c := &rankedBatch{stage: stage{states: make([]uint64, BatchSize*r.keyWords)}}
		if r.stateAt > 0 {
			c.payloads = make([]uint64, BatchSize*r.words)
		}
		return c
	}
	w := &RankedWriter{set: r, recordLayout: r.recordLayout, filling: batch(), hashed: batch(), located: batch(),
		portion: new(portionState), created: apart(len(r.created))}
	if r.interned != nil {
		w.parts.e = r.interned.Exact
	}
	r.writers = append(r.writers, w)
	return w
}

// apart returns n counters that share no cache line with others.
func apart(n int) []int64 { return make([]int64, n+32)[16 : n+16] }

// Link identifies the step by which a rule produces a successor of the state with rank
// parent. The parent of an initial state is Root.
func Link(parent uint64, rule uint16) uint64 { return (parent+1)<<linkRuleBits | uint64(rule) }

// Add offers a state. If the state is its own key, the set ignores the second argument.
func (w *RankedWriter) Add(key, state unsafe.Pointer, link uint64) {
	c := w.filling
	n := uint(c.n) % BatchSize
	copyWords(wordAt(c.states, int(n)*w.keyWords), key, w.keyWords)
	if w.stateAt > 0 {
		copyWords(wordAt(c.payloads, int(n)*w.words), state, w.words)
	}
	c.links[n] = link
	if c.n++; c.n == BatchSize {
		w.advance()
	}
}

// AddBatch offers states that are their own keys, and empties b. Their links name the first state
// of the portion in place of their parents, or Root if they are initial states.
func (w *RankedWriter) AddBatch(b *Batch) {
	c := w.filling
	c.n, c.rules, c.parent, b.N = b.N, b.Rules, Link(w.portion.From, 0), 0
	if w.portion.To == 0 {
		c.parent = Link(Root, 0)
	}
	if w.parts.e == nil {
		c.states, b.States = b.States, c.states
	} else if err := w.parts.encode(c.states[:c.n], b.States[:c.n*b.Words]); err != nil {
		c.n = 0
		w.Fail(err)
	}
	w.advance()
}

// AddSuccessors offers adjacent states that are their own keys, with the rules that produced them
// from parent. It drops those that equal parent, which must be in the set. The link has no rule.
func (w *RankedWriter) AddSuccessors(parent unsafe.Pointer, states []uint64, rules []uint16, link uint64) {
	for {
		c := w.filling
		n := min(len(rules), BatchSize-c.n)
		switch w.words {
		case 1:
			c.fill1(*(*uint64)(parent), states, rules[:n], link)
		case 2:
			c.fill2(*(*[2]uint64)(parent), states, rules[:n], link)
		default:
			c.fill(unsafe.Slice((*uint64)(parent), w.words), states, rules[:n], link)
		}
		if c.n == BatchSize {
			w.advance()
		}
		if n == len(rules) {
			return
		}
		states, rules = states[n*w.words:], rules[n:]
	}
}

// fill is AddSuccessors for states that fit. Whether a state equals parent cannot be predicted,
// so fill copies each state, and then keeps or drops it without a branch.
func (c *rankedBatch) fill(parent, states []uint64, rules []uint16, link uint64) {
	for i, rule := range rules {
		c.links[c.n%BatchSize] = link | uint64(rule)
		c.n += isNonzero(copyChanges(wordAt(c.states, c.n*len(parent)), wordAt(states, i*len(parent)), parent))
	}
}

// copyChanges copies as many words as old has, and returns the bits in which any of them differs from old.
//
//go:noinline
func copyChanges(to, from unsafe.Pointer, old []uint64) (changes uint64) {
	for i, was := range old {
		word := *(*uint64)(unsafe.Add(from, 8*i))
		*(*uint64)(unsafe.Add(to, 8*i)), changes = word, changes|(word^was)
	}
	return changes
}

// fill1 is fill for states of one word.
func (c *rankedBatch) fill1(parent uint64, states []uint64, rules []uint16, link uint64) {
	n, to := c.n, (*[BatchSize]uint64)(c.states)
	for i, state := range states[:len(rules)] {
		k := uint(n) % BatchSize
		to[k], c.links[k] = state, link|uint64(rules[i])
		n += isNonzero(state ^ parent)
	}
	c.n = n
}

// fill2 is fill for states of two words.
func (c *rankedBatch) fill2(parent [2]uint64, states []uint64, rules []uint16, link uint64) {
	n, to := c.n, (*[2 * BatchSize]uint64)(c.states)
	for i, rule := range rules {
		k, state := uint(n)%BatchSize, (*[2]uint64)(wordAt(states, 2*i))
		low, high := state[0], state[1]
		to[2*k], to[2*k+1], c.links[k] = low, high, link|uint64(rule)
		n += isNonzero((low ^ parent[0]) | (high ^ parent[1]))
	}
	c.n = n
}

func isNonzero(word uint64) int { return int((word | -word) >> 63) }

func wordAt(words []uint64, i int) unsafe.Pointer {
	return unsafe.Add(unsafe.Pointer(unsafe.SliceData(words)), 8*i)
}

// copyWords is faster than copy for a few words.
func copyWords(to, from unsafe.Pointer, n int) {
	for i := range n {
		*(*uint64)(unsafe.Add(to, 8*i)) = *(*uint64)(unsafe.Add(from, 8*i))
	}
}

// advance moves each batch to the next step of the pipeline.
func (w *RankedWriter) advance() {
	w.lock()
	w.insertAll(w.located)
	w.locate(w.hashed)
	w.hash(w.filling)
	w.filling, w.hashed, w.located = w.located, w.filling, w.hashed
}

// flush empties the pipeline.
func (w *RankedWriter) flush() {
	w.lock()
	w.hash(w.filling)
	w.locate(w.hashed)
	w.insertAll(w.located)
	w.locate(w.filling)
	w.insertAll(w.hashed)
	w.insertAll(w.filling)
}

// lock takes the read lock, after any goroutine that waits for the write lock.
func (w *RankedWriter) lock() {
	if e := w.set.buffer; !w.set.alone && (!w.held || e.growing.Load() > 0) {
		w.unlock()
		e.resize.RLock()
		w.held = true
	}
}

func (w *RankedWriter) unlock() {
	if w.held {
		w.set.buffer.resize.RUnlock()
		w.held = false
	}
}

// exclusively runs do while no other writer uses the buffer.
func (w *RankedWriter) exclusively(do func() error) error {
	e := w.set.buffer
	w.unlock()
	defer w.lock()
	e.growing.Add(1)
	e.resize.Lock()
	defer e.resize.Unlock()
	e.growing.Add(-1)
	return do()
}

func (w *RankedWriter) hash(c *rankedBatch) {
	if c.n > 0 {
		hashStage(&w.set.view, &c.stage)
		c.lines = w.set.view.lines
	}
}

func (w *RankedWriter) locate(c *rankedBatch) {
	if c.n > 0 {
		w.set.buffer.follow(&c.stage)
		look(&w.set.view, &c.stage)
		c.epoch = w.set.epoch
	}
}

// insertAll adds the new states of a located batch to the set, and empties the batch.
// It drops the duplicates: repeats finds most of them at once, and insert handles the hard cases.
func (w *RankedWriter) insertAll(c *rankedBatch) {
	if c.n == 0 {
		return
	}
	r := w.set
	if w.makeRoom(); w.discards {
		c.n = 0
		return
	}
	if c.epoch != r.epoch {
		w.locate(c)
	}
	v := &r.view
	for rest := ^uint64(0) >> (64 - c.n) &^ w.repeats(v, &c.stage); rest != 0; rest &= rest - 1 {
		i := bits.TrailingZeros64(rest)
		if c.found[i] < elsewhere {
			p := c.slot(v, i)
			switch slot := atomic.LoadUint64(p); {
			case slot == 0 && w.claim(p, 0, tagOf(c.hashes[i])<<tagShift, c, i):
				continue
			case slot&numberMask-1 < r.scratch.first && sameWords(v.at(slot), wordAt(c.states, i*w.keyWords), w.keyWords):
				w.lowerRule(p, c.rules[i]) // A batch often has a new state twice.
				continue
			}
		}
		w.insert(c, i)
	}
	if c.n = 0; w.hasTurn {
		r.buffer.arena.next.Store(w.next)
	} else {
		w.block.end = w.next
	}
}

// repeats returns a bit for each candidate that is known to repeat a final record, and credits those records.
// A processor cannot predict whether a candidate is new or has a lower rule, so no branch depends on either.
func (w *RankedWriter) repeats(v *view, s *stage) uint64 {
	var slots [BatchSize]uint64
	var final, lower uint64
	for i, scratch := s.n-1, w.set.scratch.first; i >= 0; i-- {
		k := i & (BatchSize - 1)
		slots[k] = atomic.LoadUint64(s.slot(v, k))
		final = 2*final + isLess(slots[k]&numberMask-1, scratch)&isLess(uint64(s.found[k]), elsewhere)
	}
	for rest, opened := final, w.set.opened; rest != 0; rest &= rest - 1 {
		k := bits.TrailingZeros64(rest) & (BatchSize - 1)
		slot := slots[k]
		lower |= isLess(uint64(s.rules[k]), uint64(ruleOf(slot))) & isLess(opened, slot&numberMask) << k
		if !sameWords(v.at(slot), wordAt(s.states, k*int(v.words)), int(v.words)) {
			final &^= 1 << k
		}
	}
	for lower &= final; lower != 0; lower &= lower - 1 {
		k := bits.TrailingZeros64(lower)
		w.lowerRule(s.slot(v, k), s.rules[k])
	}
	return final
}

// isLess returns 1 if a < b, and otherwise 0. It compiles to no branch.
func isLess(a, b uint64) uint64 {
	if a < b {
		return 1
	}
	return 0
}

func sameWords(a, b unsafe.Pointer, n int) bool {
	for i := range n {
		if *(*uint64)(unsafe.Add(a, 8*i)) != *(*uint64)(unsafe.Add(b, 8*i)) {
			return false
		}
	}
	return true
}

// insert adds candidate i of c, unless an earlier one has its key.
func (w *RankedWriter) insert(c *rankedBatch, i int) {
	r, e := w.set, w.set.buffer
	key, tag := c.states[i*w.keyWords:][:w.keyWords], tagOf(c.hashes[i])
	at, detour, k := c.homes[i], uint64(0), int(c.found[i]) // The slots before k have other tags.
	for ; ; at, detour, k = e.after(at), detour+1, 0 {
		for line := e.line(at); k < lineSlots; {
			p := &line[k]
			switch slot := atomic.LoadUint64(p); {
			case slot == 0:
				if w.claim(p, 0, tag<<tagShift|min(detour, far)<<detourShift, c, i) {
					return
				}
			case slot>>tagShift != tag:
				k++
			case slot&numberMask <= r.scratch.first:
				if same(r.view.at(slot), key) {
					w.lowerRule(p, c.rules[i])
					return
				}
				k++
			default:
				// The record may be moved and overwritten meanwhile, but then its slot changes.
				link, equal := readScratch(r.view.at(slot), r.links.at(slot&numberMask-1), key)
				switch {
				case atomic.LoadUint64(p) != slot:
				case !equal:
					k++
				case link>>linkRuleBits <= c.link(i)>>linkRuleBits:
					w.lowerRule(p, c.rules[i])
					return
				case w.claim(p, slot, slot&^numberMask, c, i):
					r.supersede(slot&numberMask - 1)
					w.lowerRule(p, c.rules[i])
					return
				}
			}
		}
	}
}

// lowerRule credits the state of a slot to a rule, if the state is in the open level and has a higher one.
func (w *RankedWriter) lowerRule(p *uint64, rule uint8) {
	for slot := atomic.LoadUint64(p); ruleOf(slot) > rule && slot&numberMask > w.set.opened; slot = atomic.LoadUint64(p) {
		if w.replace(p, slot, slot&^(ruleMask<<numberBits)|uint64(rule)<<numberBits) {
			w.created[ruleOf(slot)]--
			w.created[rule]++
		}
	}
}

// replace writes a slot, unless another writer has changed it.
func (w *RankedWriter) replace(p *uint64, old, slot uint64) bool {
	if !w.set.alone {
		return atomic.CompareAndSwapUint64(p, old, slot)
	}
	*p = slot
	return true
}

// readScratch reports whether a record has the given key, and returns its link if so.
func readScratch(record unsafe.Pointer, link *uint64, key []uint64) (_ uint64, equal bool) {
	for i, word := range key {
		if atomic.LoadUint64((*uint64)(unsafe.Add(record, 8*i))) != word {
			return 0, false
		}
	}
	return atomic.LoadUint64(link), true
}

// claim writes candidate i of c under the next number, and puts that number with the
// given bits into a slot. It fails if the slot no longer has its old value.
func (w *RankedWriter) claim(p *uint64, old, bits uint64, c *rankedBatch, i int) bool {
	record, link := w.set.view.at(w.next+1), c.link(i)
	copyWords(record, wordAt(c.states, i*w.keyWords), w.keyWords)
	*w.set.links.at(w.next) = link
	if w.stateAt > 0 {
		copyWords(unsafe.Add(record, 8*w.keyWords), wordAt(c.payloads, i*w.words), w.words)
	}
	if old == 0 {
		bits |= uint64(c.rules[i]) << numberBits
	}
	if !w.replace(p, old, bits|(w.next+1)) {
		return false
	}
	if least := w.set.opt.LeastRule; least && old == 0 || !least && w.hasTurn { // Otherwise see lowerRule and move.
		credit(w.created, link)
	}
	if !w.hasTurn {
		w.block.hashes[w.next%scratchRecords] = c.hashes[i]
	}
	w.next++
	return true
}

// makeRoom prepares the writer for one batch, or sets w.discards.
func (w *RankedWriter) makeRoom() {
	r := w.set
	if !w.hasTurn && !w.discards && (w.block == nil || w.next+BatchSize > w.block.first+scratchRecords) {
		w.takeBlockOrTurn()
	}
	if !w.hasTurn || w.discards {
		return
	}
	if w.next-w.reported >= commitEvery {
		w.report(nil)
	}
	var err error
	if r.crowded(BatchSize) || r.mustSpill() {
		err = w.exclusively(r.growOrSpill)
		w.next = r.buffer.arena.next.Load()
		w.reported = w.next
	}
	if err == nil {
		err = r.ensure(w.next, BatchSize)
	}
	if err != nil {
		w.report(err)
	}
}
