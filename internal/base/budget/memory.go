package budget

// This file measures the heap.

import (
	"runtime"
	"runtime/metrics"
	"time"
)

const (
	// programBytes estimates the resident memory outside the heap, most of which is the program's code.
	programBytes = 24 << 20
	// minGrowth is the number of bytes by which the heap may grow even if it is already full.
	minGrowth = 8 << 20
)

// heapWithin returns the live heap that a memory limit allows. Garbage and a large allocation need the rest.
func heapWithin(memory uint64) uint64 { return (memory - min(programBytes, memory/2)) / 80 * 49 }

// HeapBytes returns the size of the objects on the heap, including garbage.
func HeapBytes() uint64 { return metric("/memory/classes/heap/objects:bytes") }

func metric(name string) uint64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

// heapLimit returns the live heap at which a budget that begins now ends.
func heapLimit(memory uint64) uint64 {
	if HeapBytes()+minGrowth > heapWithin(memory) {
		runtime.GC() // The garbage that a larger limit allowed must not raise this one.
	}
	return max(heapWithin(memory), HeapBytes()+minGrowth)
}

// watchHeap cancels b when the live heap exceeds limit. It returns when b ends.
func (b *Budget) watchHeap(limit uint64) {
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-b.ctx.Done():
			return
		case <-ticker.C:
		}
		if b.inner.Load() > 0 || HeapBytes() < limit+limit/7 { // The margin avoids constant collections.
			continue
		}
		if runtime.GC(); HeapBytes() > limit && b.inner.Load() == 0 {
			b.cancel(&Exceeded{Memory: b.memory})
		}
	}
}
