package store

// This file holds a cache of 128-bit hashes.

import (
	"math/bits"
	"runtime"
	"unsafe"

	"mc/explorer/internal/mem"
)

// recentWays hashes fill one cache line.
const recentWays = 4

// recentLine holds hashes from the newest to the oldest.
type recentLine [recentWays][2]uint64

// Recent remembers hashes for one goroutine. It grows up to a limit, and forgets the
// oldest hash of a line that is full.
type Recent struct {
	lines    []recentLine // a power of two
	added    int
	maxLines int

	mapped  []uint64 // the memory of lines, unless that is on the heap
	cleanup runtime.Cleanup
}

// NewRecent returns an empty cache that takes at most about the given number of bytes.
func NewRecent(bytes uint64) *Recent {
	const firstLines = 1 << 10
	most := 1 << (bits.Len64(max(1, bytes/64)) - 1)
	return &Recent{lines: make([]recentLine, min(firstLines, most)), maxLines: most}
}

// HashPairs sets each element of hashes to a 128-bit hash of one of the adjacent keys.
func HashPairs(hashes [][2]uint64, keys []uint64, seed uint64) {
	words, other := len(keys)/len(hashes), ^seed*0x9e3779b97f4a7c15
	for i := range hashes {
		key := keys[i*words:][:words]
		hashes[i][0], hashes[i][1] = Hash(key, seed), Hash(key, other)
	}
}

func (r *Recent) lineOf(hash *[2]uint64) uint64 { return hash[1] & uint64(len(r.lines)-1) }

// Add remembers up to BatchSize hashes. Bit i of the result is clear only if hash i was added before.
func (r *Recent) Add(hashes [][2]uint64) (fresh uint64) {
	var homes [BatchSize]uint64
	for i := range hashes {
		homes[i] = r.lineOf(&hashes[i])
	}
	prefetchLines(&r.lines[0][0][0], &homes[0], len(hashes))
	for i := range hashes {
		l, low, high := &r.lines[homes[i]], hashes[i][0], hashes[i][1]
		if min((l[0][0]^low)|(l[0][1]^high), (l[1][0]^low)|(l[1][1]^high), (l[2][0]^low)|(l[2][1]^high), (l[3][0]^low)|(l[3][1]^high)) != 0 || low|high == 0 {
			l.push(&hashes[i])
			fresh |= 1 << i
		}
	}
	if r.added += bits.OnesCount64(fresh); r.added > len(r.lines)*recentWays && len(r.lines) < r.maxLines {
		r.grow()
	}
	return fresh
}

func (l *recentLine) push(hash *[2]uint64) { l[3], l[2], l[1], l[0] = l[2], l[1], l[0], *hash }

// grow enlarges the cache, unless the system has no memory for that.
func (r *Recent) grow() {
	n := min(4*len(r.lines), r.maxLines)
	words, err := mem.Words(2 * recentWays * n)
	if err != nil {
		r.maxLines = len(r.lines)
		return
	}
	old := r.lines
	r.lines = unsafe.Slice((*recentLine)(unsafe.Pointer(&words[0])), n)
	for i := range old {
		for way := recentWays - 1; way >= 0; way-- {
			if hash := &old[i][way]; *hash != [2]uint64{} {
				r.lines[r.lineOf(hash)].push(hash)
			}
		}
	}
	r.Free()
	r.mapped, r.cleanup = words, runtime.AddCleanup(r, mem.Free, words)
}

// Bytes returns the memory in use.
func (r *Recent) Bytes() uint64 { return 64 * uint64(len(r.lines)) }

// Free releases the memory without waiting for the garbage collector. The caller must not use r again.
func (r *Recent) Free() {
	r.cleanup.Stop()
	mem.Free(r.mapped)
	r.mapped = nil
}
