package value

import (
	"runtime"
	"slices"
	"weak"
)

// This file makes long operations interruptible, and counts the memory of a Heap against
// the limit of its Table.

// pollWork is the number of steps between two calls of Heap.Poll.
const pollWork = 1 << 12

// itemsPerStep is the number of items of a node whose copying and hashing count as a step.
const itemsPerStep = 4

// step accounts for one step of an operation that may take long.
func (h *Heap) step() {
	if h.steps++; h.steps >= pollWork {
		h.poll()
	}
}

func (h *Heap) poll() {
	if h.steps = 0; h.Poll != nil {
		h.Poll(pollWork)
	}
}

// A footprint is the memory that a Heap has charged to its table.
type footprint struct {
	table  weak.Pointer[Table] // A pending cleanup must not keep a discarded table in memory.
	blocks []chunkRange        // of the arena
	stack  int64
}

type chunkRange struct{ first, chunks int }

func (r chunkRange) bytes() int64 { return int64(r.chunks) * chunkUnits * unitBytes }

func (h *Heap) trackMemory() {
	h.footprint = &footprint{table: weak.Make(h.table)}
	h.arena.grow = h.footprint.addBlock
	runtime.AddCleanup(h, (*footprint).release, h.footprint)
}

func (f *footprint) charge(bytes int64) {
	if t := f.table.Value(); t != nil {
		t.charge(bytes)
	}
}

func (f *footprint) addBlock(first, chunks int) {
	block := chunkRange{first, chunks}
	f.charge(block.bytes())
	f.blocks = append(slices.DeleteFunc(f.blocks, func(old chunkRange) bool {
		replaced := old.first >= first && old.first+old.chunks <= first+chunks
		if replaced {
			f.charge(-old.bytes())
		}
		return replaced
	}), block)
}

func (f *footprint) release() {
	for _, block := range f.blocks {
		f.charge(-block.bytes())
	}
	f.charge(-f.stack)
	f.blocks, f.stack = nil, 0
}

// growStack makes room for n more items of unfinished values.
func (h *Heap) growStack(n int) {
	if len(h.stack)+n > 2*MaxElements {
		failTooManyElements()
	}
	size := min(2*(len(h.stack)+n), 2*MaxElements)
	h.table.charge(4 * int64(size))
	h.stack = append(make([]Value, 0, size), h.stack...)
	h.table.charge(-h.footprint.stack)
	h.footprint.stack = 4 * int64(size)
}

// Shrink is like Reset, and also gives up the memory that large values needed.
func (h *Heap) Shrink() {
	h.footprint.release()
	clear(h.arena.dir[:])
	h.arena, h.stack = newRegion(h.arena.dir, h.arena.base, h.arena.end), make([]Value, 0, initialStack)
	h.arena.grow = h.footprint.addBlock
}
