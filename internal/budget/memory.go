package budget

// This file measures the heap and adapts the garbage collector to the memory limits.

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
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
func HeapBytes() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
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

// collector holds the runtime's own settings while budgets override them.
var collector struct {
	sync.Mutex
	small, watched int // the running budgets that have a small limit, and that watch the heap
	percent        int
	limit          int64
}

// RuntimeLimit returns the memory limit of the Go runtime (GOMEMLIMIT), ignoring the changes of budgets.
func RuntimeLimit() int64 {
	collector.Lock()
	defer collector.Unlock()
	if collector.watched > 0 {
		return collector.limit
	}
	return debug.SetMemoryLimit(-1)
}

// tuneCollector adapts the garbage collector to a budget until restore is called.
//
// By default, Go lets garbage grow to 4 MiB, which is a noticeable share of a small limit, so the
// collector then runs more often unless GOGC is set. The first budget that watches the heap also
// sets the runtime's limit, which makes the runtime return free pages to the system.
func tuneCollector(memory, heap uint64) (restore func()) {
	const smallLimit, percent = 64 << 20, 25
	small := memory > 0 && memory <= smallLimit && os.Getenv("GOGC") == ""
	collector.Lock()
	defer collector.Unlock()
	if small {
		if collector.small++; collector.small == 1 {
			collector.percent = debug.SetGCPercent(percent)
		}
	}
	if heap > 0 {
		if collector.watched++; collector.watched == 1 {
			collector.limit = debug.SetMemoryLimit(-1)
			debug.SetMemoryLimit(int64(min(uint64(collector.limit), heap/7*10)))
		}
	}
	return sync.OnceFunc(func() {
		collector.Lock()
		defer collector.Unlock()
		if small {
			if collector.small--; collector.small == 0 {
				debug.SetGCPercent(collector.percent)
			}
		}
		if heap > 0 {
			if collector.watched--; collector.watched == 0 {
				debug.SetMemoryLimit(collector.limit)
			}
		}
	})
}
