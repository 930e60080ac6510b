package budget

// This file adapts the garbage collector to the memory limits of the running budgets.

import (
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
)

const (
	// By default, Go lets garbage grow to 4 MiB, which is a noticeable share of a small limit.
	smallLimit, smallPercent = 64 << 20, 25

	// Under a larger limit, the garbage between two collections has a floor, which adds to what Go allows.
	// A search does not count garbage, so the floor is a small share of the limit.
	maxFloor, floorsPerLimit = 128 << 20, 32

	// maxPercent bounds the garbage if the live heap grows suddenly, because mc lowers the percentage only after a collection.
	maxPercent = 800
	// minPercent bounds the cost of the collections when memory is short.
	minPercent = 5
	// runtimeFloor is the runtime's own floor at GOGC=100. It grows in proportion to the percentage.
	runtimeFloor = 4 << 20
)

// collector holds the runtime's own settings while budgets override them.
var collector struct {
	sync.Mutex

	memories []uint64 // the limits of the running budgets that set the percentage
	short    int      // the calls of LimitGarbage that are in force
	percent  int
	waiting  bool // retune will run after the next collection

	watched int // the number of running budgets that watch the heap
	limit   int64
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
// Unless GOGC is set, the smallest memory limit decides how often the collector runs. The first budget
// that watches the heap also sets the runtime's limit, which makes the runtime return free pages to the system.
func tuneCollector(memory, heap uint64) (restore func()) {
	setsPercent := memory > 0 && os.Getenv("GOGC") == ""
	collector.Lock()
	defer collector.Unlock()
	if setsPercent {
		if len(collector.memories) == 0 {
			collector.percent = currentPercent()
		}
		collector.memories = append(collector.memories, memory)
		retune()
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
		if setsPercent {
			i := slices.Index(collector.memories, memory)
			collector.memories = slices.Delete(collector.memories, i, i+1)
			retune()
		}
		if heap > 0 {
			if collector.watched--; collector.watched == 0 {
				debug.SetMemoryLimit(collector.limit)
			}
		}
	})
}

// LimitGarbage keeps the garbage to a small share of the memory limit until restore is called. A search calls
// it when its states, which lie outside the heap, need the rest. It has no effect unless a budget runs.
func LimitGarbage() (restore func()) {
	add := func(n int) {
		collector.Lock()
		defer collector.Unlock()
		if collector.short += n; len(collector.memories) > 0 {
			retune()
		}
	}
	add(1)
	return sync.OnceFunc(func() { add(-1) })
}

// ReturnGarbage returns the memory of garbage to the system, if that can matter to the memory limit of a budget.
func ReturnGarbage() {
	collector.Lock()
	heap := HeapBytes() + metric("/memory/classes/heap/free:bytes")
	matters := len(collector.memories) > 0 && heap > 2*leastGarbage(slices.Max(collector.memories))
	collector.Unlock()
	if matters {
		debug.FreeOSMemory()
	}
}

// leastGarbage returns the garbage that the margin of a memory limit has room for.
func leastGarbage(memory uint64) uint64 { return max(6<<20, memory/floorsPerLimit) }

// mostPercent returns the value of GOGC above which the garbage would not fit in a memory limit.
func mostPercent(memory, live uint64, isShort bool) int {
	garbage := leastGarbage(memory)
	if !isShort {
		garbage = max(garbage, (memory-min(memory, live))/4*3)
	}
	return int(max(minPercent, min(garbage/(max(live, runtimeFloor)/100), math.MaxInt32)))
}

// retune sets the percentage for the current live heap, and repeats that after each
// collection while a budget runs. The caller must hold the lock.
func retune() {
	percent := collector.percent
	if len(collector.memories) > 0 {
		live, roots := metric("/gc/heap/live:bytes"), metric("/gc/scan/stack:bytes")+metric("/gc/scan/globals:bytes")
		percent = percentFor(slices.Min(collector.memories), live+roots, collector.percent)
		percent = min(percent, mostPercent(slices.Max(collector.memories), live+roots, collector.short > 0))
		retuneAfterCollection()
	}
	if percent != currentPercent() { // A change stops every goroutine.
		debug.SetGCPercent(percent)
	}
}

// retuneAfterCollection allocates garbage whose cleanup calls retune. The caller must hold the lock.
func retuneAfterCollection() {
	if collector.waiting {
		return
	}
	collector.waiting = true
	garbage := new(*int) // The runtime does not combine an object that has a pointer with others.
	runtime.AddCleanup(garbage, func(struct{}) {
		collector.Lock()
		defer collector.Unlock()
		if collector.waiting = false; len(collector.memories) > 0 {
			retune()
		}
	}, struct{}{})
}

// percentFor returns the value of GOGC for a memory limit and a live heap. own is the program's value.
func percentFor(memory, live uint64, own int) int {
	switch {
	case memory <= smallLimit:
		return smallPercent
	case own < 0: // The collector is off.
		return own
	}
	floor := min(maxFloor, memory/floorsPerLimit)
	added := int(100 * floor / max(live, runtimeFloor))
	return max(own, min(own+added, maxPercent))
}

// currentPercent returns the runtime's value of GOGC.
func currentPercent() int { return int(int32(metric("/gc/gogc:percent"))) }
