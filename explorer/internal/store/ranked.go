package store

// This file holds a set that stores states in the order in which a single-threaded
// breadth-first search finds them. The position of a state in that order is its rank.
//
// Invariants:
//   - Of the states with one key, the set keeps the first. Without a key function,
//     a state is its own key.
//   - A record of the log is a key, a link to the parent and, if it differs from the key, the
//     state. A record of the buffer lacks the link, which is in a linkTable.
//   - Until the set spills, record n of the buffer has rank n. Afterward, the log
//     holds all ranked states, and the buffer holds candidates that the log may repeat.
//   - With LeastRule, the slot of a record has the rule that its state is credited to, and an
//     exact set never spills. Otherwise the link has that rule.

import (
	"cmp"
	"slices"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/mem"
	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// A link holds the rule that produced a state, and above it the parent's rank plus one.
const linkRuleBits = 16

// MaxRankedRules is the number of rules that a Ranked set can tell apart.
const MaxRankedRules = 1 << linkRuleBits

// RankedOptions configure a Ranked set. Without a Dir, the set stays in memory.
type RankedOptions struct {
	Disk    runs.Disk
	Dir     string
	Run     [16]byte // the digest that identifies the files of the run
	Memory  uint64   // bytes; 0 means no limit
	Workers int
	Seed    uint64 // of the hashes, which no file holds

	Words    int
	KeyWords int // 0 if a state is its own key
	Rules    int
	Side     transition.SideData // may be nil

	// LeastRule credits a state to the least rule that reaches it in its level, and not to the
	// first. Writers must then use AddBatch, and the caller must watch Outgrown.
	LeastRule bool
	// LeastBuffer is the number of states that are too few to move to disk; 0 means 4096.
	LeastBuffer uint64

	// Beside returns further memory that counts against the limit. It may be nil, and may be called at any time.
	Beside func() uint64
	// Committed is called whenever the set may have grown, by one goroutine at a time.
	Committed func()
	// Decoder returns the conversion from the encoding of a checkpoint to that of the set. It may be nil.
	Decoder func(*SavedEncoding) (Converter, error)
}

// recordLayout gives the sizes and offsets in a record of the log, in words.
type recordLayout struct {
	words    int // of a state
	keyWords int // also the offset of the link
	stateAt  int // 0 if the state is the key
	stride   int
}

func layoutOf(words, keyWords int) recordLayout {
	if keyWords == 0 {
		return recordLayout{words, words, 0, words + 1}
	}
	return recordLayout{words, keyWords, keyWords + 1, keyWords + 1 + words}
}

// bufferedAt returns the offset of the state in a record of the buffer.
func (l recordLayout) bufferedAt() int { return max(0, l.stateAt-1) }

// Ranked is the visited set and the queue of a search in sequential order.
type Ranked struct {
	opt RankedOptions
	recordLayout

	buffer   *Exact
	view     view   // of the buffer
	epoch    uint64 // counts the buffer's tables
	scratch  scratchSpace
	external atomic.Bool
	links    linkTable // of the buffer
	log      stateLog
	saved    *recordLog    // the log or its source, unless the set has fingerprints
	retired  []*parts.Part // replaced files, until the next checkpoint
	describe func() []byte // see Repack
	side     sideFiles
	files    parts.Folder

	savedLevels uint64 // with LeastRule, the records of the log whose rules are final

	prints       *printTable // nil unless the set has fingerprints
	temporaryDir string
	interned     *partTable // nil unless the buffer holds codes in place of states

	writers []*RankedWriter
	alone   bool    // only one writer runs
	created []int64 // states of the open level, by rule, without those that the writers hold
	levels  int     // complete ones
	opened  uint64  // the number of the first record of the open level
	err     error

	_                  [8]uint64 // separates what changes with each portion
	turns              turns
	count, bufferBytes atomic.Uint64
}

// NewRanked returns an empty set.
func NewRanked(o RankedOptions) (*Ranked, error) {
	r := &Ranked{opt: o, recordLayout: layoutOf(o.Words, o.KeyWords), alone: true,
		created: make([]int64, o.Rules)}
	r.files = parts.Folder{Disk: o.Disk, Dir: o.Dir, Run: o.Run, Words: r.stride}
	r.links, r.side.files, r.side.data = newLinkTable(), &r.files, o.Side
	r.log, _ = r.newLog() // Only a temporary file can fail.
	r.turns.init()
	if err := r.newBuffer(); err != nil {
		return nil, err
	}
	return r, nil
}

// newBuffer creates an empty buffer for the current layout.
func (r *Ranked) newBuffer() error {
	e, err := newExact(r.keyWords, r.stride-1-r.keyWords, r.opt.Seed)
	if err != nil {
		return err
	}
	e.limitMemory(&budget{most: r.opt.Memory, used: func() uint64 { return r.ownBytes() + r.otherBytes() }})
	numbers := min(1<<numberBits, uint64(maxChunks)<<e.arena.shift)
	r.buffer, r.scratch = e, scratchSpace{first: numbers - numbers/64}
	r.tableChanged()
	return nil
}

// emptyTable replaces the buffer's table by an empty one.
func (r *Ranked) emptyTable(slots uint64) error {
	old := r.buffer.table
	if err := r.buffer.setTable(slots); err != nil {
		return err
	}
	mem.Free(old)
	r.tableChanged()
	return nil
}

func (r *Ranked) tableChanged() {
	r.view, r.epoch = r.buffer.view(), r.epoch+1
	r.bufferBytes.Store(r.ownBytes())
}

// ownBytes returns the memory of the set without the side data.
func (r *Ranked) ownBytes() uint64 {
	return r.buffer.Bytes() + r.links.bytes(r.top()) + r.prints.bytes() + r.interned.bytes()
}

// ensure provides memory for the n numbers from first on.
func (r *Ranked) ensure(first, n uint64) error {
	return cmp.Or(r.buffer.arena.ensure(first, n), r.links.open.ensure(first, n))
}

// spills reports whether the states can move to the log.
func (r *Ranked) spills() bool { return r.opt.Dir != "" && !r.opt.LeastRule || r.prints != nil }

// top returns the number of final records in the buffer.
func (r *Ranked) top() uint64 { return r.buffer.arena.next.Load() }

// crowded reports whether the table lacks room for more records.
func (r *Ranked) crowded(more uint64) bool {
	return r.top()+r.scratch.reserved.Load()+more > r.buffer.limit
}

// grow makes room in the table for more records. No other goroutine may use the buffer.
func (r *Ranked) grow(more uint64) error {
	for ; r.crowded(more); r.tableChanged() {
		if err := r.buffer.grow(max(1, r.opt.Workers)); err != nil {
			return err
		}
	}
	return nil
}

// Reserve grows the table if it lacks room for the states that are expected next. A small table also grows
// for those that are expected later. Early growth moves fewer states, and lookups are faster in a table that
// is not nearly full. The estimates may be too high, so a large table waits if memory is short. No writer may run.
func (r *Ranked) Reserve(next, later uint64) {
	e := r.buffer
	due := e.size < smallTable && r.crowded(next+later) || !e.spend.short() && r.crowded(next)
	if due && !r.spills() && e.grow(max(1, r.opt.Workers)) == nil {
		r.tableChanged() // After a failure, a writer tries again when it needs the room.
	}
}

// mustSpill reports whether the buffer exceeds the memory limit and can move to disk.
func (r *Ranked) mustSpill() bool {
	if r.prints != nil {
		return r.top()*uint64(8*r.stride) > r.spillBytes() && r.top() >= BatchSize
	}
	return r.spills() && r.pressed()
}

func (r *Ranked) pressed() bool { return r.overLimit() && r.top() >= cmp.Or(r.opt.LeastBuffer, 4096) }

// Outgrown reports whether the states of an exact set do not fit in memory.
func (r *Ranked) Outgrown() bool { return r.External() || !r.spills() && r.pressed() }

// growOrSpill makes room for a batch. No other goroutine may use the buffer.
func (r *Ranked) growOrSpill() error {
	if err := r.grow(BatchSize); !r.spills() || err == nil && !r.mustSpill() {
		return err
	}
	return r.spill()
}

// Len returns the number of ranked states.
func (r *Ranked) Len() uint64 { return r.count.Load() }

// Exceeds reports whether the set has more than n states. If so, Len counts all of them. No writer may run.
func (r *Ranked) Exceeds(n uint64) (_ bool, err error) {
	if r.External() && r.Len()+r.top() > n {
		err = r.spill()
	}
	return r.Len() > n, err
}

// RankPending gives ranks to the new states of the open level, and leaves that level open. After an
// error, the states that already have ranks can still be read. No writer may run.
func (r *Ranked) RankPending() error {
	if r.External() && r.top() > 0 && r.err == nil {
		return r.spill()
	}
	r.account()
	return nil
}

// Bytes returns the memory in use, including otherBytes.
func (r *Ranked) Bytes() uint64 { return r.bufferBytes.Load() + r.otherBytes() }

// otherBytes returns the memory of the side data, and that of RankedOptions.Beside.
func (r *Ranked) otherBytes() uint64 {
	if r.opt.Beside == nil {
		return r.side.bytes()
	}
	return r.side.bytes() + r.opt.Beside()
}

// Full reports whether the set has reached its memory limit and spilling cannot help.
// Side data cannot spill, and must leave an eighth of the memory to the buffer.
func (r *Ranked) Full() bool {
	return r.overLimit() && (r.opt.Dir == "" || r.side.bytes() > r.opt.Memory-r.opt.Memory/8)
}

func (r *Ranked) overLimit() bool { return r.opt.Memory > 0 && r.Bytes() > r.opt.Memory }

// Err returns the error that made the set discard states. Call it only from
// Committed, or while no writer runs.
func (r *Ranked) Err() error { return r.err }

// Omission returns the probability that two keys had the same fingerprint.
func (r *Ranked) Omission() float64 {
	if r.prints == nil {
		return 0
	}
	return omission(r.Len(), 64*r.prints.words)
}

// Free releases the memory and closes the files.
func (r *Ranked) Free() {
	r.buffer.Free()
	r.links.open.free()
	r.log.close()
	parts.Close(r.allParts())
	if r.prints != nil {
		mem.Free(r.prints.table)
	}
	if r.interned != nil {
		r.interned.Free()
	}
}

func (r *Ranked) buffered(number uint64) []uint64 {
	return unsafe.Slice((*uint64)(r.buffer.arena.at(number)), r.stride-1)
}

// logged copies a record of the buffer to memory for a record of the log.
func (r *Ranked) logged(number uint64, record []uint64) []uint64 {
	from := r.buffered(number)
	copyWords(wordAt(record, 0), wordAt(from, 0), r.keyWords)
	if record[r.keyWords] = r.links.get(number); r.stateAt > 0 {
		copyWords(wordAt(record, r.stateAt), wordAt(from, r.keyWords), r.words)
	}
	return record
}

// credit counts a new state for the rule that produced it, unless the state is initial.
func credit(created []int64, link uint64) {
	if link>>linkRuleBits != 0 {
		created[uint16(link)]++
	}
}

// linkRules copies the rules in the slots to the links of the open level. No other goroutine may use the buffer.
func (r *Ranked) linkRules() {
	if !r.opt.LeastRule {
		return
	}
	inPieces(r.opt.Workers, r.buffer.table, func(_ int, slots []uint64) {
		for _, slot := range slots {
			if number := slot & numberMask; number > r.opened {
				link := r.links.at(number - 1)
				*link = *link>>linkRuleBits<<linkRuleBits | uint64(ruleOf(slot))
			}
		}
	})
}

// slotRule returns the bits that a slot has for the rule of a link.
func (r *Ranked) slotRule(link uint64) uint64 {
	if !r.opt.LeastRule {
		return 0
	}
	return link & ruleMask << numberBits
}

// gatherCredits takes the writers' counts. They are ignored if the log may repeat their states.
func (r *Ranked) gatherCredits() {
	external := r.External()
	for _, w := range r.writers {
		for rule, n := range w.created {
			if w.created[rule] = 0; !external {
				r.created[rule] += n
			}
		}
	}
}

// account publishes the size of the set.
func (r *Ranked) account() {
	r.bufferBytes.Store(r.ownBytes())
	if r.External() {
		r.count.Store(r.log.len())
	} else {
		r.count.Store(r.top())
	}
}

// EndLevel completes the open level, and adds its states to the counts of the rules that produced them.
func (r *Ranked) EndLevel(created []int64) error {
	if r.External() {
		if err := r.spill(); err != nil {
			return err
		}
	} else {
		r.links.pack(r.top(), r.buffer.spend.short())
		r.account()
	}
	r.gatherCredits()
	for rule, n := range r.created {
		created[rule], r.created[rule] = created[rule]+n, 0
	}
	if r.levels, r.opened = r.levels+1, r.top(); r.prints != nil && r.opt.LeastRule {
		r.prints.age(uint64(r.opt.Rules))
	}
	return nil
}

// visit passes the records with the ranks of p to do.
func (r *Ranked) visit(p Portion, do func(record []uint64)) error {
	r.buffer.resize.RLock()
	defer r.buffer.resize.RUnlock()
	switch {
	case p.From >= p.To || p.To > r.Len():
		return r.inconsistent()
	case r.External():
		return r.log.visit(p, do)
	}
	record := make([]uint64, r.stride)
	for rank := p.From; rank < p.To; rank++ {
		do(r.logged(rank, record))
	}
	return nil
}

// State returns a copy of the state with the given rank, and the rank of its parent.
// The parent of an initial state is Root.
func (r *Ranked) State(rank uint64) (state []uint64, parent uint64, err error) {
	err = r.visit(Portion{rank, rank + 1}, func(record []uint64) {
		state, parent = slices.Clone(record[r.stateAt:][:r.words]), record[r.keyWords]>>linkRuleBits-1
	})
	if err == nil && parent != Root && parent >= rank {
		err = r.inconsistent()
	}
	return state, parent, err
}

// Path returns the states from an initial state to the given rank, or none for Root.
func (r *Ranked) Path(rank uint64) (states [][]uint64, err error) {
	for rank != Root && err == nil {
		var state []uint64
		state, rank, err = r.State(rank)
		states = append(states, state)
	}
	slices.Reverse(states)
	return states, err
}

// FirstParent returns a rank below which no state has a successor with the given key. No writer may run.
func (r *Ranked) FirstParent(key []uint64) uint64 {
	if r.External() || r.interned != nil {
		return 0
	}
	rank := r.buffer.number(key, Hash(key, r.opt.Seed))
	if rank >= r.top() {
		return 0
	}
	return max(1, r.links.get(rank)>>linkRuleBits) - 1
}

// RankRange is a Level whose portions are ranges of ranks.
type RankRange struct {
	set *Ranked
	Portion
}

// Range returns the states with the ranks from from up to to.
func (r *Ranked) Range(from, to uint64) RankRange { return RankRange{r, Portion{from, to}} }

// Size implements Level.
func (l *RankRange) Size() uint64 { return l.To - l.From }

// Cut implements Level.
func (l *RankRange) Cut(size uint64) []Portion { return l.Append(nil, size) }

// Read implements Level.
func (l *RankRange) Read(p Portion, buf []uint64) ([]uint64, error) {
	r := l.set
	if r.spills() { // Otherwise the records never move.
		r.buffer.resize.RLock()
		defer r.buffer.resize.RUnlock()
	}
	switch a := r.buffer.arena; {
	case r.interned != nil:
		return r.interned.decode(buf, len(r.readBuffered(p, buf))), nil
	case r.opt.LeastRule && !r.spills() && !r.External() && p.From>>a.shift == (p.To-1)>>a.shift: // The states are adjacent.
		return unsafe.Slice((*uint64)(a.at(p.From)), int(p.To-p.From)*r.words), nil
	case !r.External():
		return r.readBuffered(p, buf), nil
	case p.From >= p.To || p.To > r.Len():
		return nil, r.inconsistent()
	}
	states := buf[:0] // A closure over buf would cost every call an allocation.
	err := r.log.visit(p, func(record []uint64) { states = append(states, record[r.stateAt:][:r.words]...) })
	return states, err
}

// readBuffered copies the states with the given numbers to buf.
func (r *Ranked) readBuffered(p Portion, buf []uint64) []uint64 {
	buf = buf[:int(p.To-p.From)*r.words]
	for i := range int(p.To - p.From) {
		copyWords(wordAt(buf, i*r.words), unsafe.Add(r.buffer.arena.at(p.From+uint64(i)), 8*r.bufferedAt()), r.words)
	}
	return buf
}
