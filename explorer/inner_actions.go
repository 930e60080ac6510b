package explorer

// This file asks a TLA+ specification which of its inner actions a finished search never took.

import (
	"errors"
	"iter"

	"mc/model/transition"
)

var errExaminationStopped = errors.New("a limit has stopped the examination of the states")

// addInnerActions sets r.InnerActions after conclude. The function read is that of search.bottlenecks.
func (s *search) addInnerActions(r *Result[transition.State], read func(number uint64) ([]uint64, error)) {
	isFinished := r.Complete && r.Restriction == "" && r.Cut.Frontier == 0
	if s.examination == nil || !isFinished || r.States.Distinct == 0 {
		return
	}
	const slack = 8 << 20
	maxValueBytes := s.valueBytes() + memoryBeside(s.limits.Memory, r.StoreBytes) + slack
	finished := transition.FinishedSearch{Rules: s.m.Rules, Fired: s.total.Fired, Depth: r.States.Depth, Resumed: s.opt.Resume, Stop: func() bool {
		isLate := s.limits.Timeout > 0 && s.limits.TimeLeft() < 0
		isFull := s.limits.Memory > 0 && s.valueBytes() > maxValueBytes // Reading a compiled state creates its values.
		return isLate || isFull || s.examination.Err() != nil
	}}
	if read != nil {
		finished.States = func(yield func(transition.Ptr, error) bool) {
			const pollInterval = 1024
			visited := 0
			for number := range samplesFirst(r.States.Distinct) {
				state, err := read(number)
				if visited++; visited%pollInterval == 0 && finished.Stop() {
					err = errExaminationStopped
				}
				if len(state) == 0 { // The model has no variables.
					state = []uint64{0}
				}
				s.unlimitValues() // Reading a state restores the limit.
				if !yield(transition.PtrOf(&state[0]), err) || err != nil {
					return
				}
			}
		}
	}
	r.InnerActions = s.m.Source.InnerActions(finished)
}

// samplesFirst yields growing samples of the numbers below n, and then all of them in order. An action
// that few states enable usually belongs to the start or the end of a behavior, so the samples favor both.
func samplesFirst(n uint64) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for size := uint64(4); size <= n/16; size *= 4 {
			for i := range size {
				if !yield((2*i+1)*(n/size)/2) || !yield(i) || !yield(n-1-i) {
					return
				}
			}
		}
		for i := range n {
			if !yield(i) {
				return
			}
		}
	}
}
