package store

// This file holds a cache of packed states.

import (
	"math/bits"
	"unsafe"

	"mc/explorer/internal/mem"
)

// RecentSteps remembers states, each with the least rule that has produced it, for one goroutine.
// A state replaces the one with the same place in the cache.
type RecentSteps struct {
	words       int // of a state
	seed        uint64
	entries     []uint64 // each is a state, and its rule plus one
	size, limit uint64   // entries
	added       uint64
}

// NewRecentSteps returns an empty cache that grows to at most the given number of bytes.
func NewRecentSteps(words int, bytes, seed uint64) *RecentSteps {
	return &RecentSteps{words: words, seed: seed, limit: bytes / uint64(8*(words+1))}
}

// Filter removes from b some of the states that it has received before with the same or a lower rule.
func (r *RecentSteps) Filter(b *Batch) {
	if r.added >= r.size/2 && r.size < r.limit {
		r.grow()
	}
	if r.size == 0 {
		return
	}
	var places [BatchSize]unsafe.Pointer
	for i := range b.N {
		place, _ := bits.Mul64(Hash(b.State(i), r.seed), r.size)
		places[i] = wordAt(r.entries, int(place)*(r.words+1))
		prefetch(places[i])
		prefetch(unsafe.Add(places[i], 8*r.words))
	}
	kept := 0
	for i, entry := range places[:b.N] {
		state, rule, known := b.State(i), b.Rules[i], (*uint64)(unsafe.Add(entry, 8*r.words))
		if *known-1 <= uint64(rule) && same(entry, state) {
			continue
		}
		copyWords(entry, wordAt(state, 0), r.words)
		copyWords(wordAt(b.States, kept*r.words), entry, r.words)
		*known, b.Rules[kept] = uint64(rule)+1, rule
		kept++
	}
	b.N, r.added = kept, r.added+uint64(kept)
}

// grow replaces the cache by a larger, empty one. Without memory for that, the cache stays empty.
func (r *RecentSteps) grow() {
	const firstEntries = 1 << 10
	size := min(max(firstEntries, 8*r.size), r.limit)
	r.Free()
	if entries, err := mem.Words(int(size) * (r.words + 1)); err == nil {
		r.entries, r.size = entries, size
	} else {
		r.limit = 0
	}
}

// Bytes returns the memory in use.
func (r *RecentSteps) Bytes() uint64 { return 8 * uint64(len(r.entries)) }

// Free empties the cache and releases its memory.
func (r *RecentSteps) Free() {
	mem.Free(r.entries)
	r.entries, r.size, r.added = nil, 0, 0
}
