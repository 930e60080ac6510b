package transition

// This file holds the visited set of the single-threaded searches: a hash table
// with linear probing over an append-only list of records.
//
// Invariants:
//   - States are numbered from 0 in the order of insertion, so counting upward
//     visits them in breadth-first order.
//   - A record never moves or changes.
//   - The table's size is a power of two, and the table is at most half full.

import (
	"hash/maphash"
	"math/bits"
	"slices"
	"unsafe"

	"mc/model"
)

// Set is the set of visited states of a small, single-threaded search. It numbers the states from 0
// in the order of insertion, and links each state to its parent, so that it can rebuild traces. A
// Set holds fewer than 2^31 states, and is not safe for concurrent use.
type Set struct {
	size    uintptr // bytes of a state
	stride  int     // words of a record: the state, then its key if keyOf is set
	keyOf   func(Ptr, []uint64)
	key     []uint64 // the buffer for keyOf
	shift   int      // a chunk holds 1<<shift records
	chunks  [][]uint64
	entries []entry
	table   []int32 // a state's number plus one, or 0 in an empty slot
	seed    maphash.Seed
}

type entry struct {
	hash   uint32
	parent int32
	action model.Action
}

// NewSet returns an empty [Set] whose elements are byte sequences of the given size, such as packed
// states.
func NewSet(size int) *Set { return newSet(uintptr(size), nil, 0) }

// NewSet returns an empty [Set] for the states of sys. If sys has a Key function, the Set treats
// states with the same key as equal.
func (sys *System) NewSet() *Set { return newSet(sys.size, sys.Key, sys.KeyWords) }

func newSet(size uintptr, keyOf func(Ptr, []uint64), keyWords int) *Set {
	const chunkWords = 2048
	stride := wordsFor(size) + keyWords
	return &Set{size: size, stride: stride, keyOf: keyOf, key: make([]uint64, keyWords),
		shift: bits.Len(uint(chunkWords / 2 / stride)), table: make([]int32, 16), seed: maphash.MakeSeed()}
}

// Len returns the number of states in the set.
func (set *Set) Len() int { return len(set.entries) }

// Bytes returns the number of bytes of memory that the set occupies.
func (set *Set) Bytes() uint64 {
	return uint64(len(set.chunks))*uint64(8*set.stride<<set.shift) +
		uint64(cap(set.entries))*uint64(unsafe.Sizeof(entry{})) + uint64(len(set.table))*4
}

func (set *Set) record(n int) []uint64 {
	return set.chunks[n>>set.shift][n&(1<<set.shift-1)*set.stride:][:set.stride]
}

// At returns the state with the number n. The caller must not modify it.
func (set *Set) At(n int) Ptr { return PtrOf(&set.record(n)[0]) }

// BytesAt returns the bytes of the state with the number n. The caller must not modify them.
func (set *Set) BytesAt(n int) []byte { return bytesAt(set.At(n), set.size) }

// identity returns the bytes that distinguish a state with the given key.
func (set *Set) identity(s Ptr, key []uint64) []byte {
	if set.keyOf == nil {
		return bytesAt(s, set.size)
	}
	return bytesAt(PtrOf(unsafe.SliceData(key)), uintptr(8*len(key)))
}

// probe returns the slot that holds s, or the empty slot where s belongs.
func (set *Set) probe(s Ptr) (slot *int32, hash uint32) {
	if set.keyOf != nil {
		clear(set.key)
		set.keyOf(s, set.key)
	}
	wanted := set.identity(s, set.key)
	hash = uint32(maphash.Bytes(set.seed, wanted))
	for i := hash; ; i++ {
		slot = &set.table[i&uint32(len(set.table)-1)]
		n := int(*slot) - 1
		if n < 0 || set.entries[n].hash == hash && string(set.identity(set.At(n), set.record(n)[wordsFor(set.size):])) == string(wanted) {
			return slot, hash
		}
	}
}

// Find returns the number of state s and true, or -1 and false if s is not in the set.
func (set *Set) Find(s Ptr) (n int, ok bool) {
	slot, _ := set.probe(s)
	return int(*slot) - 1, *slot != 0
}

// Add inserts a copy of s unless the set already has that state, and returns the state's number.
// For a new state, Add records that action a leads to it from the state with the number parent.
// Pass -1 as the parent of an initial state.
func (set *Set) Add(s Ptr, parent int, a model.Action) (n int, added bool) {
	slot, hash := set.probe(s)
	if *slot != 0 {
		return int(*slot) - 1, false
	}
	n = set.Len()
	if n>>set.shift == len(set.chunks) {
		set.chunks = append(set.chunks, make([]uint64, set.stride<<set.shift))
	}
	copy(bytesAt(set.At(n), set.size), bytesAt(s, set.size))
	copy(set.record(n)[wordsFor(set.size):], set.key)
	set.entries = append(set.entries, entry{hash, int32(parent), a})
	*slot = int32(n + 1)
	if 2*set.Len() > len(set.table) {
		set.grow()
	}
	return n, true
}

func (set *Set) grow() {
	set.table = make([]int32, 2*len(set.table))
	mask := uint32(len(set.table) - 1)
	for n, e := range set.entries {
		i := e.hash
		for set.table[i&mask] != 0 {
			i++
		}
		set.table[i&mask] = int32(n + 1)
	}
}

// Parent returns the number of the parent of state n, and the action that leads from the parent to
// state n. The parent of an initial state is -1.
func (set *Set) Parent(n int) (int, model.Action) {
	return int(set.entries[n].parent), set.entries[n].action
}

// SetParent replaces the parent and the action that are recorded for state n. The caller must not
// create a cycle.
func (set *Set) SetParent(n, parent int, a model.Action) {
	set.entries[n].parent, set.entries[n].action = int32(parent), a
}

// Chain returns the numbers of the states on the recorded path from an initial state to state n.
func (set *Set) Chain(n int) (chain []int) {
	for ; n >= 0; n, _ = set.Parent(n) {
		chain = append(chain, n)
	}
	slices.Reverse(chain)
	return chain
}

// Path returns the recorded trace from an initial state to state n.
func (set *Set) Path(n int) Path {
	chain := set.Chain(n)
	path := Path{Start: newState(set.At(chain[0]), set.size)}
	for _, n := range chain[1:] {
		path.Steps = append(path.Steps, Transition{Action: set.entries[n].action, After: newState(set.At(n), set.size)})
	}
	return path
}
