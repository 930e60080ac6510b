package explorer

// This file asks a TLA+ specification which of its inner actions a finished search never took.

import (
	"errors"
	"slices"

	"mc/explorer/internal/store"
	"mc/model/transition"
)

var errExaminationStopped = errors.New("a limit has stopped the examination of the states")

// keptStates gives access to the states of a finished search; see transition.FinishedSearch.
type keptStates struct {
	newReader func() transition.StateReader // may be nil
	workers   int
	compiled  bool
}

// addInnerActions sets r.InnerActions after conclude.
func (s *search) addInnerActions(r *Result[transition.State], kept keptStates) {
	isFinished := r.Complete && r.Restriction == "" && r.Cut.Frontier == 0
	if s.examination == nil || !isFinished || r.States.Distinct == 0 {
		return
	}
	const slack = 8 << 20
	maxValueBytes := s.valueBytes() + memoryBeside(s.limits.Memory, r.StoreBytes) + slack
	finished := transition.FinishedSearch{Rules: s.m.Rules, Fired: s.total.Fired, Depth: r.States.Depth, Resumed: s.opt.Resume,
		Compiled: kept.compiled, States: r.States.Distinct, Workers: kept.workers}
	finished.Stop = func() bool {
		isLate := s.limits.Timeout > 0 && s.limits.TimeLeft() < 0
		isFull := s.limits.Memory > 0 && s.valueBytes() > maxValueBytes // Reading a compiled state creates its values.
		return isLate || isFull || s.examination.Err() != nil
	}
	if kept.newReader != nil {
		s.unlimitValues()
		finished.NewReader = func() transition.StateReader { return stoppable(kept.newReader(), finished.Stop) }
	}
	r.InnerActions = s.m.Source.InnerActions(finished)
}

// stoppable makes a reader fail soon after stop returns true.
func stoppable(read transition.StateReader, stop func() bool) transition.StateReader {
	const pollInterval = 1024 // states
	var sincePoll uint64
	return func(from, to uint64) ([]uint64, error) {
		if sincePoll += to - from; sincePoll >= pollInterval {
			if sincePoll = 0; stop() {
				return nil, errExaminationStopped
			}
		}
		return read(from, to)
	}
}

// keptSingly returns the states of an engine with one worker. The function read is that of search.bottlenecks.
func (s *search) keptSingly(read func(number uint64) ([]uint64, error), compiled bool) keptStates {
	return keptStates{workers: 1, compiled: compiled, newReader: func() transition.StateReader {
		var states []uint64
		return func(from, to uint64) ([]uint64, error) {
			states = states[:0]
			for number := from; number < to; number++ {
				state, err := read(number)
				s.unlimitValues() // Reading a state restores the limit.
				if err != nil {
					return nil, err
				}
				states = append(states, state...)
			}
			return states, nil
		}
	}}
}

// newStateReader implements transition.FinishedSearch.NewReader.
func (b *breadthFirst) newStateReader() transition.StateReader {
	all, restorer := b.set.Range(0, b.distinct()), b.newRestorer()
	var buf []uint64
	return func(from, to uint64) ([]uint64, error) {
		words := int(to-from) * b.packer.Words()
		buf = slices.Grow(buf[:0], words)[:words]
		states, err := all.Read(store.Portion{From: from, To: to}, buf)
		if err != nil || restorer == nil {
			return states, err
		}
		return restorer.apply(states)
	}
}
