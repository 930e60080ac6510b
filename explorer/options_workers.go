package explorer

// This file decides how many workers a search uses. Package limit says how many fit in memory.

import (
	"slices"
	"sync/atomic"

	"mc/explorer/internal/limit"
	"mc/model/transition"
)

// WorkerCount returns the number of goroutines with which a search of m would start. The number is
// lower than Options.Workers if that many workers would not fit in the memory limit. It is 1 if the
// model has side effects that require the order of a single-threaded TLC.
func WorkerCount(m *transition.System, opt Options) (int, error) {
	opt, err := opt.normalise()
	if err != nil {
		return 0, err
	}
	properties, err := m.Select(opt.Check)
	return workerCount(m, properties, opt), err
}

func workerCount(m *transition.System, properties []*transition.Property, opt Options) int {
	if strictOrder(m, properties, opt) != "" {
		return 1
	}
	return min(opt.Workers, limit.FittingWorkers(opt.Memory, 0, limit.WorkerBytes(m)))
}

// headcount is the number of workers that a breadth-first search may have and has had.
type headcount struct {
	allowed    int  // it only falls, until the encoding changes
	busiest    int  // the most workers that have visited a level
	wasLimited bool // a level has had fewer workers than it could use, for lack of memory

	present  atomic.Int64 // len(breadthFirst.workers)
	isExcess atomic.Bool  // the workers must return, so that the search can release some
}

// usedWorkers returns Result.Workers.
func (b *breadthFirst) usedWorkers() int {
	if b.headcount.wasLimited {
		return b.headcount.busiest
	}
	return b.s.opt.Workers
}

// fittingWorkers returns how many workers fit beside the memory that cannot move to disk.
func (b *breadthFirst) fittingWorkers() int {
	if b.dir != nil {
		return b.s.footprint.FittingWorkers(b.s.valueBytes() + b.fixedBytes())
	}
	return b.s.footprint.FittingWorkers(b.bytes())
}

// fixedBytes returns the memory of the code and of the counts of the levels.
func (b *breadthFirst) fixedBytes() uint64 { return b.codeBytes.Load() + b.countBytes.Load() }

// besideSet is store.RankedOptions.Beside. The workers count only if the states can make room by moving to disk.
func (b *breadthFirst) besideSet() uint64 {
	if b.dir == nil {
		return b.fixedBytes()
	}
	return b.fixedBytes() + uint64(max(0, b.headcount.present.Load()-1))*b.s.footprint.WorkerBytes()
}

// setMemory is store.RankedOptions.Memory. Several workers leave a few more values and a slightly
// different table than one, so their states also get a part of the margin.
func (b *breadthFirst) setMemory() uint64 {
	const slackShare = 40
	memory := b.s.stateMemory()
	if b.dir == nil && b.s.opt.Workers > 1 {
		memory += min(memory/slackShare, NoLimit-memory)
	}
	return memory
}

// watchMemory is called whenever the set has grown.
func (b *breadthFirst) watchMemory() {
	present := int(b.headcount.present.Load())
	b.codeBytes.Store(limit.CodeBytes(b.system))
	b.s.footprint.Note(b.bytes(), present)
	if present > 1 && present > b.fittingWorkers() {
		b.headcount.isExcess.Store(true)
	}
}

// restartWorkers replaces all workers by one for the current encoding.
func (b *breadthFirst) restartWorkers() {
	b.s.footprint.ForgetWorkers()
	b.workers, b.headcount.allowed = []*worker{newWorker(b)}, b.s.opt.Workers
	b.headcount.present.Store(1)
}

// provideWorkers creates up to the wanted number of workers, and returns how many may visit the next states.
func (b *breadthFirst) provideWorkers(wanted int) int {
	h := &b.headcount
	b.releaseExcess()
	n := min(wanted, h.allowed)
	if n > len(b.workers) {
		n = max(len(b.workers), min(n, b.fittingWorkers()))
	}
	for len(b.workers) < n {
		b.workers = append(b.workers, newWorker(b))
	}
	h.present.Store(int64(len(b.workers)))
	h.busiest, h.wasLimited = max(h.busiest, n), h.wasLimited || n < wanted
	return n
}

// releaseExcess releases workers if they have outgrown their memory, and reports whether they had.
// A release costs a collection, so it leaves some room to spare. No worker may run.
func (b *breadthFirst) releaseExcess() bool {
	h := &b.headcount
	if !h.isExcess.Load() {
		return false
	}
	h.isExcess.Store(false)
	fitting := min(len(b.workers), b.fittingWorkers())
	h.allowed = fitting - fitting/4
	b.keepWorkers(h.allowed)
	return true
}

// keepWorkers releases all but the first n workers. The first one takes over their counts and finds.
func (b *breadthFirst) keepWorkers(n int) {
	if len(b.workers) <= n {
		return
	}
	for _, w := range b.workers[n:] { // These counts may be of a level that the search on disk has repeated.
		b.workers[0].Tally.Add(&w.Tally)
	}
	for i := range b.s.decisions {
		b.workers[0].Finds[i] = b.takeFind(i)
	}
	b.workers = slices.Delete(b.workers, n, len(b.workers))
	b.headcount.present.Store(int64(n))
	b.s.footprint.ReturnGarbage()
}

// releaseIdleWorkers makes room for work between or after the levels, which has workers of its own.
func (b *breadthFirst) releaseIdleWorkers() {
	if b.s.footprint.IsShort() {
		b.keepWorkers(1)
	}
}
