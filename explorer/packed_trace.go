package explorer

// This file finds the states of a trace in levels without parent links. It works backward
// from the find, and takes the least predecessor in each level.

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/pack"
	"mc/internal/core"
)

// partialTrace is a trace under construction.
type partialTrace struct {
	d    *decision
	back [][]uint64 // the unpacked states found so far, the last one first
	next int        // the level that holds the predecessor of the last element of back
}

// partialTraces returns a trace for each find, and the deepest level that must be searched.
func (s *search) partialTraces() (traces []*partialTrace, top int) {
	for _, d := range s.withTraces() {
		t := &partialTrace{d: d, back: [][]uint64{d.Find.State}, next: d.Length - 1}
		if d.Find.At == expand.AtStep {
			t.next-- // The find is the state before the step.
		}
		traces, top = append(traces, t), max(top, t.next)
	}
	return traces, top
}

// tracesAt returns the traces that need a state of the given level next.
func tracesAt(traces []*partialTrace, level int) []*partialTrace {
	return slices.DeleteFunc(slices.Clone(traces), func(t *partialTrace) bool { return t.next != level })
}

// keepTraces stores the states of complete traces in their decisions.
func keepTraces(traces []*partialTrace) {
	for _, t := range traces {
		t.d.states = slices.Clone(t.back) // A plan may share t.back.
		slices.Reverse(t.d.states)
	}
}

// findPredecessors searches the portions with all workers. It returns the least predecessor
// by worker and then by trace, or nil where a worker has found none.
func (s *search) findPredecessors(packer *pack.Packer, work *portions, traces []*partialTrace) ([][][]uint64, error) {
	found, errs := make([][][]uint64, s.opt.Workers), make([]error, s.opt.Workers)
	var wg sync.WaitGroup
	for i := range found {
		wg.Go(func() { found[i], errs[i] = s.leastPredecessors(packer, work, traces) })
	}
	wg.Wait()
	return found, errors.Join(errs...)
}

// leastPredecessors is one worker's part of findPredecessors.
func (s *search) leastPredecessors(packer *pack.Packer, work *portions, traces []*partialTrace) ([][]uint64, error) {
	m, least, words := s.m.ForWorker(), make([][]uint64, len(traces)), packer.Words()
	g, in, buf := m.NewStepper(s.reduction()), m.New(), make([]uint64, maxPortion*words)
	improves := func(best []uint64) bool { return best == nil || slices.Compare(m.WordsOf(in), best) < 0 }
	visit := func(st *core.Step) {
		g.Normalize(st.State)
		for i, t := range traces {
			if slices.Equal(m.WordsOf(st.State), t.back[len(t.back)-1]) && improves(least[i]) {
				least[i] = slices.Clone(m.WordsOf(in))
			}
		}
	}
	for portion, more := work.take(); more; portion, more = work.take() {
		states, err := work.level.Read(portion, buf)
		if err != nil {
			return nil, err
		}
		for ; len(states) > 0; states = states[words:] {
			packer.Unpack(unsafe.Pointer(in), &states[0])
			if !slices.ContainsFunc(least, improves) {
				continue
			}
			// A state that the search left unexpanded may overflow without harm to the trace.
			if err := g.Successors(in, visit); err != nil && !overflowed(err) {
				return nil, modelError(err)
			}
		}
	}
	return least, nil
}

// leastFound returns the least of the predecessors that were found for trace i, or nil.
func leastFound(found [][][]uint64, i int) (least []uint64) {
	for _, f := range found {
		if f[i] != nil && (least == nil || slices.Compare(f[i], least) < 0) {
			least = f[i]
		}
	}
	return least
}

// extendTraces adds the least predecessor in the given level to each trace.
func (s *search) extendTraces(level int, traces []*partialTrace, found [][][]uint64) error {
	for i, t := range traces {
		least := leastFound(found, i)
		if least == nil {
			return s.fault(fmt.Sprintf("cannot find the predecessor of a state at depth %d; an action is nondeterministic "+
				"(check for map iteration, clocks and global variables)", level+1))
		}
		t.back, t.next = append(t.back, least), level-1
	}
	return nil
}
