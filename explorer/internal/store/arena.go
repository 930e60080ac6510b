package store

import (
	"sync"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/mem"
)

// chunkBytes is the size of one piece of the arena. Pages of it are committed
// when first written.
const chunkBytes = 16 << 20

// smallChunkBytes is too small for huge pages.
const smallChunkBytes = chunkBytes / 8

// arena is an append-only array of packed states that never moves.
type arena struct {
	words  int
	shift  uint // log2 of the states in a chunk
	mask   uint64
	chunks []unsafe.Pointer    // of the first state in each chunk
	maps   map[uint64][]uint64 // by chunk
	spare  [][]uint64          // see recycleBelow
	next   atomic.Uint64       // the first number not yet handed out
	grow   sync.Mutex
}

// maxChunks bounds the arena: at 16 MiB each, a terabyte.
const maxChunks = 1 << 16

// A chunkList has room for the chunks of any arena.
type chunkList [maxChunks]unsafe.Pointer

// chunkLists holds empty lists. A simulation searches the graph of each walk, and a new list would cost more than that search.
var chunkLists = sync.Pool{New: func() any { return new(chunkList) }}

// newArena returns an empty arena whose chunks have at most the given size.
func newArena(words, bytes int) *arena {
	a := &arena{words: words, maps: map[uint64][]uint64{}}
	for bytes>>(a.shift+1) >= words*8 {
		a.shift++
	}
	a.mask, a.chunks = 1<<a.shift-1, chunkLists.Get().(*chunkList)[:min(maxChunks, 1<<numberBits>>a.shift+1)]
	return a
}

// at is the first word of state number i.
func (a *arena) at(i uint64) unsafe.Pointer {
	base := atomic.LoadPointer(&a.chunks[i>>(a.shift&63)])
	return unsafe.Add(base, (i&a.mask)*uint64(a.words)*8)
}

// take hands out n consecutive numbers and makes sure that there is memory
// behind them.
func (a *arena) take(n uint64) (first uint64, err error) {
	first = a.next.Add(n) - n
	return first, a.ensure(first, n)
}

// ensure provides memory for the n numbers from first on. At least one is required.
func (a *arena) ensure(first, n uint64) error {
	for c := first >> a.shift; c <= (first+n-1)>>a.shift; c++ {
		if atomic.LoadPointer(&a.chunks[c]) == nil {
			if err := a.add(c); err != nil {
				return err
			}
		}
	}
	return nil
}

// freeBelow releases the chunks that hold only lower numbers than the given one.
func (a *arena) freeBelow(number uint64) {
	a.recycleBelow(number)
	a.freeSpare()
}

func (a *arena) freeSpare() {
	for _, w := range a.spare {
		mem.Free(w)
	}
	a.spare = nil
}

// recycleBelow is like freeBelow, but keeps the chunks for higher numbers until the next call.
// They keep their contents, and cause no page faults.
func (a *arena) recycleBelow(number uint64) {
	a.freeSpare()
	for c, w := range a.maps {
		if c < number>>a.shift {
			a.spare = append(a.spare, w)
			a.chunks[c] = nil
			delete(a.maps, c)
		}
	}
}

func (a *arena) add(c uint64) (err error) {
	a.grow.Lock()
	defer a.grow.Unlock()
	if a.chunks[c] != nil {
		return nil
	}
	var w []uint64
	if n := len(a.spare); n > 0 {
		w, a.spare = a.spare[n-1], a.spare[:n-1]
	} else if w, err = mem.Words(int(a.mask+1) * a.words); err != nil {
		return err
	}
	a.maps[c] = w
	atomic.StorePointer(&a.chunks[c], unsafe.Pointer(&w[0]))
	return nil
}

func (a *arena) free() {
	a.freeSpare()
	for c, w := range a.maps {
		mem.Free(w)
		a.chunks[c] = nil
	}
	if a.chunks != nil {
		chunkLists.Put((*chunkList)(a.chunks[:maxChunks]))
	}
	a.maps, a.chunks = nil, nil
}
