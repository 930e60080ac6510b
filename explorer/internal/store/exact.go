package store

import (
	"math/bits"
	"sync"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/mem"
)

// Layout of a slot, from the low end: number+1 (0 = empty), rule, detour, tag.
const (
	numberBits = 34
	ruleBits   = 7
	detourBits = 2 // how many lines behind its home line the slot is
	tagBits    = 64 - numberBits - ruleBits - detourBits

	numberMask  = 1<<numberBits - 1
	ruleMask    = 1<<ruleBits - 1
	detourShift = numberBits + ruleBits
	far         = 1<<detourBits - 1 // this much or more
	tagShift    = detourShift + detourBits
	tagMask     = 1<<tagBits - 1

	// MaxRules is the number of rules that a slot can tell apart.
	MaxRules = 1 << ruleBits
)

// lineSlots slots are a cache line. A state is looked for in all of its home
// line before the next is fetched.
const lineSlots = 8

// The high placeBits bits of a hash are a state's place. It decides the home
// line, and its low end is the tag: so the whole place follows from the home
// line and the tag, if there are lines enough, and with it where the state
// belongs in a table of another size.
const (
	placeBits  = 38
	manyLines  = 1 << (placeBits - tagBits)
	placeShift = 64 - placeBits
)

// Exact is a hash table over an arena of states. Ranked, Numbered and partTable insert into it.
type Exact struct {
	arena *arena
	words int
	seed  uint64

	table []uint64 // slots
	size  uint64   // len(table)
	lines uint64   // of the table
	limit uint64   // states at which the table grows
	spend *budget

	resize  sync.RWMutex // held for reading while inserting
	growing atomic.Int32 // goroutines that want it for writing
}

// firstSlots is the size that a table starts with: 64 kilobytes.
const firstSlots = 1 << 13

// newExact makes an empty set that keeps so many words more with each state.
func newExact(words, more int, seed uint64) (*Exact, error) {
	e := &Exact{arena: newArena(words+more, chunkBytes), words: words, seed: seed}
	e.spend = &budget{used: e.Bytes}
	return e, e.setTable(firstSlots)
}

// limitMemory gives an empty set its budget. An arena's last huge page is mostly unused, so a small budget gets none.
func (e *Exact) limitMemory(b *budget) {
	const smallBudget = 256 << 20
	if e.spend = b; b.most > 0 && b.most <= smallBudget {
		e.arena = newArena(e.arena.words, smallChunkBytes)
	}
}

func (e *Exact) setTable(slots uint64) error {
	slots = (slots + lineSlots - 1) &^ (lineSlots - 1)
	t, err := mem.Words(int(slots))
	if err != nil {
		return err
	}
	e.table, e.lines, e.limit = t, slots/lineSlots, capacity(slots)
	atomic.StoreUint64(&e.size, slots) // Bytes may be asked for at any time
	return nil
}

// capacity is the number of states that so many slots hold before the table
// grows: a load of 7/8.
func capacity(slots uint64) uint64 { return slots - slots/8 }

// Free gives all memory back.
func (e *Exact) Free() {
	mem.Free(e.table)
	e.arena.free()
	e.table = nil
}

// Bytes is the memory of table and arena.
func (e *Exact) Bytes() uint64 {
	return atomic.LoadUint64(&e.size)*8 + e.arena.next.Load()*uint64(e.arena.words)*8
}

// state is the packed state with the given number.
func (e *Exact) state(number uint64) []uint64 {
	return unsafe.Slice((*uint64)(e.arena.at(number)), e.words)
}

// home is the line in which a state with this hash is looked for first.
func (e *Exact) home(h uint64) uint64 { return lineOf(h, e.lines) }

func lineOf(h, lines uint64) uint64 {
	hi, _ := bits.Mul64(h>>placeShift<<placeShift, lines)
	return hi
}

// after is the line behind line i.
func (e *Exact) after(i uint64) uint64 {
	if i++; i == e.lines {
		return 0
	}
	return i
}

// tagOf is the part of a hash that a slot keeps.
func tagOf(h uint64) uint64 { return h >> placeShift & tagMask }

// ruleOf returns the rule that the state of a slot is credited to.
func ruleOf(slot uint64) uint8 { return uint8(slot >> numberBits & ruleMask) }

// line is a line of the table.
func (e *Exact) line(i uint64) *[lineSlots]uint64 {
	return (*[lineSlots]uint64)(unsafe.Pointer(&e.table[i*lineSlots]))
}

// affordable is the size that was wished for, or what memory allows.
func (e *Exact) affordable(wish uint64) uint64 {
	return e.spend.afford(wish, e.Bytes(), 8, capacity(8)*uint64(e.arena.words)*8)
}

// smallTable is the number of slots up to which memory is no matter.
const smallTable = 4 << 20

// slotsFor is the least number of slots for so many states.
func slotsFor(states uint64) uint64 { return states/7*8 + firstSlots }

// grown is the next size of a table: fourfold while memory is no matter, then
// by a half, then by a quarter.
func grown(slots uint64) uint64 {
	switch {
	case slots < smallTable:
		return slots * 4
	case slots < 64<<20:
		return slots + slots/2
	}
	return slots + slots/4
}
