package faircycle

// This file remembers the states from which an inner search has reached no stall. No cycle through such a state
// violates the property, so a later inner search need not continue from it, or from any renaming of it.

import (
	"math/bits"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/pack"
	"mc/model/transition"
)

const (
	clearedShards = 64
	// A shard has between these numbers of slots. The largest set takes about 50 MiB for Kafka.
	leastSlots, mostSlots = 1 << 4, 1 << 14
)

// A clearedSet has some of those states. It compares whole states, so it may
// forget a member, but it never invents one. It is safe for concurrent use.
type clearedSet struct {
	packer    *pack.Packer
	canonical func(transition.Ptr) // nil without symmetry
	shards    [clearedShards]clearedShard
}

// A clearedShard has one slot for each hash, in which a new key replaces the old one.
type clearedShard struct {
	mu     sync.Mutex
	keys   []uint64
	isUsed []bool
	added  int
}

// newClearedSet returns a set for the states of m. It returns nil if they cannot be packed.
func newClearedSet(m *transition.System, isSymmetric bool) *clearedSet {
	if m.Widest == nil {
		return nil
	}
	set := &clearedSet{packer: pack.ForMask(m.Bytes(m.Widest))}
	if isSymmetric {
		set.canonical = m.Canonical
	}
	return set
}

// keyOf packs the representative of a state into a buffer. It overwrites the state, which must be padded to whole words.
// The key is empty if the state has a value that the packer does not allow for.
func (set *clearedSet) keyOf(buffer, state []uint64) []uint64 {
	s := unsafe.Pointer(&state[0])
	if set.canonical != nil {
		set.canonical(transition.Ptr(s))
	}
	key := slices.Grow(buffer[:0], set.packer.Words())[:set.packer.Words()]
	if len(key) == 0 || set.packer.Pack(&key[0], s, 1) != 0 {
		return key[:0]
	}
	return key
}

func (set *clearedSet) has(key []uint64) bool {
	shard, hash := set.locate(key)
	shard.mu.Lock()
	defer shard.mu.Unlock()
	if shard.added == 0 {
		return false
	}
	slot := shard.slotOf(hash)
	return shard.isUsed[slot] && slices.Equal(shard.keys[slot*len(key):][:len(key)], key)
}

func (set *clearedSet) add(key []uint64) {
	shard, hash := set.locate(key)
	shard.mu.Lock()
	defer shard.mu.Unlock()
	if slots := len(shard.isUsed); 4*shard.added >= slots && slots < mostSlots {
		set.grow(shard, len(key))
	}
	shard.put(hash, key)
}

// grow doubles the slots of a shard whose keys have the given number of words.
func (set *clearedSet) grow(shard *clearedShard, words int) {
	keys, isUsed := shard.keys, shard.isUsed
	slots := max(leastSlots, 2*len(isUsed))
	shard.keys, shard.isUsed, shard.added = make([]uint64, slots*words), make([]bool, slots), 0
	for slot := range isUsed {
		if key := keys[slot*words:][:words]; isUsed[slot] {
			_, hash := set.locate(key)
			shard.put(hash, key)
		}
	}
}

// locate returns the shard of a key, and the rest of its hash. The hash has no seed, so that each run forgets the same states.
func (set *clearedSet) locate(key []uint64) (*clearedShard, uint64) {
	var hash uint64
	for _, word := range key {
		high, low := bits.Mul64(hash^word, 0x9e3779b97f4a7c15)
		hash = high ^ low
	}
	return &set.shards[hash%clearedShards], hash / clearedShards
}

func (shard *clearedShard) slotOf(hash uint64) int { return int(hash & uint64(len(shard.isUsed)-1)) }

func (shard *clearedShard) put(hash uint64, key []uint64) {
	slot := shard.slotOf(hash)
	copy(shard.keys[slot*len(key):], key)
	shard.isUsed[slot] = true
	shard.added++
}

func bytesOf(words []uint64) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(&words[0])), 8*len(words))
}
