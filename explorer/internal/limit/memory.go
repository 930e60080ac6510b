package limit

// This file fits the workers, the model's code and the garbage into the memory limit.
//
// The first worker belongs to the margin of the process. The others use memory that the states do not need
// yet, and are released as the states grow, so their number does not decide whether a search completes.

import (
	"math"
	"sync"
	"sync/atomic"

	"mc/internal/base/budget"
	"mc/model/transition"
)

const (
	// threadBytes is the memory of a worker's thread and buffers.
	threadBytes = 512 << 10
	// evaluatorBytes is the least memory of a worker of an interpreted model.
	evaluatorBytes = 2 << 20

	// These amounts belong to the margin of the process.
	freeWorkerBytes, freeCodeBytes = 6 << 20, 8 << 20
)

// WorkerBytes returns the memory of the worker m, or the least that it will need.
func WorkerBytes(m *transition.System) uint64 {
	if m.WorkerBytes == nil {
		return threadBytes
	}
	return threadBytes + max(evaluatorBytes, m.WorkerBytes())
}

// CodeBytes returns the memory of the code of m that counts against the limit.
func CodeBytes(m *transition.System) uint64 {
	if m.CodeBytes == nil {
		return 0
	}
	return max(m.CodeBytes(), freeCodeBytes) - freeCodeBytes
}

// FittingWorkers returns how many workers of a given size fit beside the bytes in use. They leave half
// of the free memory, because a table can take that much when it grows. A limit of zero is unlimited.
func FittingWorkers(memory, used, each uint64) int {
	if memory == 0 {
		return math.MaxInt32
	}
	free := memory - min(memory, used)
	room := min(memory/4, free/2)
	if free > memory/8 {
		room = max(room, freeWorkerBytes)
	}
	return int(min(1+room/each, math.MaxInt32))
}

// Footprint follows the memory of one search or simulation. Its methods may be called concurrently.
type Footprint struct {
	Memory uint64 // the limit; zero is unlimited

	largest atomic.Uint64 // the size of the largest worker
	isShort atomic.Bool
	shorten sync.Once
	restore func()
}

// Measure notes the size of the worker m, on its own goroutine.
func (f *Footprint) Measure(m *transition.System) {
	if bytes := WorkerBytes(m); bytes > f.largest.Load() {
		f.largest.Store(bytes) // If a smaller worker wins a race, the larger one will be measured again.
	}
}

// ForgetWorkers discards the measurements of workers that have all been replaced.
func (f *Footprint) ForgetWorkers() { f.largest.Store(0) }

// WorkerBytes returns the size of the largest worker.
func (f *Footprint) WorkerBytes() uint64 { return max(threadBytes, f.largest.Load()) }

// FittingWorkers returns how many of the largest workers fit beside the bytes in use.
func (f *Footprint) FittingWorkers(used uint64) int {
	return FittingWorkers(f.Memory, used, f.WorkerBytes())
}

// Note declares the bytes in use. Go lets garbage grow as large as the live heap, so memory
// is short from a third of the limit on, and the collector must then run more often.
func (f *Footprint) Note(used uint64, workers int) {
	if f.Memory == 0 || f.isShort.Load() || used+uint64(workers-1)*f.WorkerBytes() <= f.Memory/3 {
		return
	}
	f.shorten.Do(func() {
		f.restore = budget.LimitGarbage()
		f.isShort.Store(true)
		f.ReturnGarbage()
	})
}

// IsShort reports whether memory has been short.
func (f *Footprint) IsShort() bool { return f.isShort.Load() }

// ReturnGarbage makes the memory of discarded objects available to the states, if memory is short.
func (f *Footprint) ReturnGarbage() {
	if f.IsShort() {
		budget.ReturnGarbage()
	}
}

// Close ends the effect of f on the collector.
func (f *Footprint) Close() {
	if f.IsShort() {
		f.restore()
	}
}
