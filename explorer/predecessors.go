package explorer

// This file finds the states of a trace for a search without FIFO order. It works backward
// from the find, and takes the least predecessor in each level.

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/pack"
	"mc/explorer/internal/store"
	"mc/model/transition"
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

// traceBackward finds the traces in the set.
func (b *breadthFirst) traceBackward() error {
	traces, top := b.s.partialTraces()
	packed, end := make([]uint64, b.packer.Words()), totalStates(b.sizes[:top])
	for level := top; level >= 1; level-- {
		passing, first, from := tracesAt(traces, level), end-b.sizes[level-1], end
		for _, t := range passing {
			b.packer.Pack(&packed[0], unsafe.Pointer(&t.back[len(t.back)-1][0]), 1)
			from = min(from, max(first, b.set.FirstParent(packed)))
		}
		least, err := b.s.findPredecessors(b.packer, new(b.set.Range(from, end)), passing)
		if err == nil {
			err = b.s.extendTraces(level, passing, least)
		}
		if err != nil {
			return err
		}
		end = first
	}
	keepTraces(traces)
	return nil
}

// predecessorSearch looks for the least predecessor of the first known state of each trace.
type predecessorSearch struct {
	traces []*partialTrace
	work   portions

	mu    sync.Mutex
	least [][]uint64 // by trace; nil until a worker has found one
}

// findPredecessors searches some states with all workers, and returns predecessorSearch.least.
func (s *search) findPredecessors(packer *pack.Packer, states store.Level, traces []*partialTrace) ([][]uint64, error) {
	p := &predecessorSearch{traces: traces, least: make([][]uint64, len(traces))}
	p.work.fill(states, s.opt.Workers)
	errs := make([]error, min(s.opt.share.Workers(s.opt.Workers), len(p.work.list)))
	var wg sync.WaitGroup
	for i := range errs {
		wg.Go(func() { errs[i] = p.run(s.m.ForWorker(), s.reduction(), packer) })
	}
	wg.Wait()
	return p.least, errors.Join(errs...)
}

// run is one worker's part of the search. It expands only the states that could improve the result.
func (p *predecessorSearch) run(m *transition.System, reduction transition.Reduction, packer *pack.Packer) error {
	least, words := make([][]uint64, len(p.traces)), packer.Words()
	g, in, buf := m.NewStepper(reduction), m.New(), make([]uint64, min(maxPortion, p.work.level.Size())*uint64(words))
	improves := func(best []uint64) bool { return best == nil || slices.Compare(m.WordsOf(in), best) < 0 }
	visit := func(st *transition.Step) {
		g.Normalize(st.State)
		for i, t := range p.traces {
			if slices.Equal(m.WordsOf(st.State), t.back[len(t.back)-1]) && improves(least[i]) {
				least[i] = slices.Clone(m.WordsOf(in))
			}
		}
	}
	for portion, more := p.work.take(); more; portion, more = p.work.take() {
		states, err := p.work.level.Read(portion, buf)
		if err != nil {
			return err
		}
		for ; len(states) > 0; states = states[words:] {
			packer.Unpack(unsafe.Pointer(in), &states[0])
			if !slices.ContainsFunc(least, improves) {
				continue
			}
			// A state that the search left unexpanded may overflow without harm to the trace.
			if err := g.Successors(in, visit); err != nil && !overflowed(err) {
				return modelError(err)
			}
		}
		p.mu.Lock()
		keepLeast(p.least, least)
		copy(least, p.least)
		p.mu.Unlock()
	}
	return nil
}

// keepLeast lowers each state of least to the one in found. Nil stands for no state.
func keepLeast(least, found [][]uint64) {
	for i, state := range found {
		if state != nil && (least[i] == nil || slices.Compare(state, least[i]) < 0) {
			least[i] = state
		}
	}
}

// extendTraces adds its least predecessor in the given level to each trace.
func (s *search) extendTraces(level int, traces []*partialTrace, least [][]uint64) error {
	for i, t := range traces {
		if least[i] == nil {
			return s.fault(fmt.Sprintf("cannot find the predecessor of a state at depth %d; an action is nondeterministic "+
				"(check for map iteration, clocks and global variables)", level+1))
		}
		t.back, t.next = append(t.back, least[i]), level-1
	}
	return nil
}
