package simulate

// This file fits the walkers into the memory limit. Package limit says how many fit.

import (
	"cmp"
	"os"
	"runtime"
	"slices"

	"mc/explorer/internal/limit"
	"mc/explorer/internal/machine"
	"mc/model/transition"
)

// WorkerCount returns the number of workers with which a simulation of m starts. That is fewer than
// Options.Workers if the model has effects, or if they would not fit in the memory limit.
func WorkerCount(m *transition.System, o Options) int {
	if m.Effects != nil {
		return 1
	}
	return min(cmp.Or(o.Workers, runtime.GOMAXPROCS(0)), limit.FittingWorkers(memoryLimit(m, o), 0, limit.WorkerBytes(m)))
}

// memoryLimit returns the limit of a simulation, or 0. A model without a table of values needs none.
func memoryLimit(m *transition.System, o Options) uint64 {
	switch {
	case m.LimitValues == nil:
		return 0
	case o.Memory > 0:
		return o.Memory
	}
	if room, known := machine.Memory(os.DirFS("/")); known {
		return room.Share()
	}
	return 0
}

// usedBytes returns the memory of the values and the code, given a walker's model.
func (s *simulation) usedBytes(m *transition.System) uint64 {
	bytes := uint64(s.m.SideData.Bytes()) + limit.CodeBytes(m)
	if s.usesCopy() {
		bytes += uint64(s.table.owner.SideData.Bytes()) + limit.CodeBytes(s.m)
	}
	return bytes
}

// hasExcessWalkers measures w between two walks, and reports whether the walkers have outgrown their memory.
func (s *simulation) hasExcessWalkers(w *walker) bool {
	if s.memory == 0 {
		return false
	}
	used := s.usedBytes(w.m)
	s.footprint.Measure(w.m)
	s.footprint.Note(used, len(s.walkers))
	return len(s.walkers) > s.footprint.FittingWorkers(used)
}

// releaseWalkers removes the walkers that do not fit, and leaves some room to spare. The first walker takes over their counts.
func (s *simulation) releaseWalkers() {
	first := s.walkers[0]
	if !s.hasExcessWalkers(first) {
		return
	}
	fitting := s.footprint.FittingWorkers(s.usedBytes(first.m))
	s.o.Workers = min(len(s.walkers), fitting-fitting/4)
	for _, w := range s.walkers[s.o.Workers:] {
		first.tally.add(&w.tally)
	}
	s.walkers = slices.Delete(s.walkers, s.o.Workers, len(s.walkers))
	s.footprint.ReturnGarbage()
}

func (t *tally) add(other *tally) {
	t.walks, t.steps, t.ended = t.walks+other.walks, t.steps+other.steps, t.ended+other.ended
	t.checked, t.sampled = t.checked+other.checked, t.sampled+other.sampled
	t.used, t.unused, t.finished = t.used+other.used, t.unused+other.unused, t.finished+other.finished
	for i := range t.fired {
		t.fired[i], t.within[i] = t.fired[i]+other.fired[i], t.within[i]+other.within[i]
	}
}
