package explorer

// This file asks an interpreted model why its search was slow, or did not end.

import (
	"context"
	"slices"
	"time"

	"mc/model/transition"
)

// isSlow reports whether one formula has made a running search slow.
func (s *search) isSlow(p Progress) bool {
	expanded := p.States - min(p.States, p.Frontier)
	return s.profiler != nil && s.profiler.IsSlow(transition.Effort{Expanded: expanded, Generated: p.Generated, Symmetric: s.opt.Symmetry})
}

// bottlenecks returns Result.Bottlenecks. The function read returns a state by its number, in the
// original encoding. It is nil if the search has no states in memory.
func (s *search) bottlenecks(states States, read func(number uint64) ([]uint64, error)) []string {
	const sampled = 256
	stopped := slices.ContainsFunc(s.cut.Reasons, func(r Reason) bool { return r.Kind != MaxDepth }) // A depth is the user's own bound.
	if s.profiler == nil || !stopped && !s.opt.Coverage {
		return nil
	}
	e := transition.SearchEnd{Effort: transition.Effort{Expanded: s.total.Expanded, Generated: s.total.Generated, Symmetric: s.opt.Symmetry},
		Stopped: stopped, Rules: s.m.Rules, Depth: states.Depth, Context: s.m.Budget.Context(), Memory: s.limits.Memory}
	switch {
	case s.cut.By(Interrupted):
		e.Context, e.PhaseTime = context.Background(), 80*time.Millisecond
	case s.cut.By(Timeout):
		e.Context, e.PhaseTime = context.Background(), 200*time.Millisecond
	}
	defer s.unlimitValues() // Reading a state restores the limit, which the traces must not meet.
	n := min(states.Distinct, sampled)
	for i := n; i > 0 && read != nil; i-- {
		state, err := read(i*states.Distinct/n - 1)
		if err != nil || len(state) == 0 { // The result matters more than this hint.
			return nil
		}
		e.States = append(e.States, slices.Clone(state))
	}
	return s.profiler.Bottlenecks(e)
}
