package simulate

// This file keeps many workers busy. A round ends with its slowest walk, and few rounds find anything.
// The walkers therefore take a stretch of several rounds at once. If a walk of the stretch decides a
// property or fails, they take the stretch again in rounds, so that every result is that of the rounds.

import (
	"cmp"
	"context"
	"runtime"
	"slices"

	"mc/explorer/internal/expand"
	"mc/internal/base/ahead"
	"mc/model/transition"
)

// A stretch has at most maxStretch walks, and at most one for every walksPerStretch that are already taken.
const maxStretch, walksPerStretch = 32 * Round, 4

// walkWithinShare takes the walks with the workers and the memory of the context's task. If they are too few, the task gives up.
func walkWithinShare(ctx context.Context, m *transition.System, o Options) (*Result[transition.State], error) {
	share := ahead.ShareOf(ctx)
	if !share.IsWhole() {
		o.Workers, o.Memory = share.Workers(cmp.Or(o.Workers, runtime.GOMAXPROCS(0))), share.Memory(o.Memory)
	}
	r, err := runWalks(ctx, m, o)
	if isOverflow(err) {
		share.GiveUp()
	}
	return r, err
}

// endOfRound returns the first boundary between rounds at or after a number of walks.
func (s *simulation) endOfRound(walks uint64) uint64 {
	end := (walks + Round - 1) / Round * Round
	return min(end, cmp.Or(s.o.Walks, end))
}

// walkAhead takes a stretch if that is likely to save time. It may stop within a round.
func (s *simulation) walkAhead() error {
	end := s.endOfRound(s.next + min(maxStretch, s.next/walksPerStretch))
	prints := s.m.Source != nil && s.m.Source.Prints
	canRetake := s.live == nil && s.o.Visit == nil && !prints
	if !canRetake || len(s.walkers) == 1 || s.next < s.retakeUntil || end <= s.next+Round {
		return nil
	}
	if err := s.maintain(); err != nil {
		return err
	}
	before := s.save()
	s.isAhead = true
	s.walkUntilPause(end)
	s.isAhead = false
	switch isEventful := s.failedWalks() != nil || slices.ContainsFunc(s.walkers, (*walker).hasFound); {
	case s.over(): // No time is left to take the walks again.
		return s.retakeOverflows()
	case isEventful:
		s.retakeUntil = s.next
		s.rewind(before)
	}
	return nil
}

func (w *walker) hasFound() bool {
	return slices.ContainsFunc(w.finds, func(f find) bool { return f.met })
}

// A position has everything that walks add to a result, between two rounds.
type position struct {
	next      uint64
	tallies   []tally // by walker
	finds     []find
	decisions []*expand.Decision
}

func (s *simulation) save() position {
	p := position{next: s.next, tallies: make([]tally, len(s.walkers)), finds: slices.Clone(s.finds)}
	for i, w := range s.walkers {
		p.tallies[i].set(&w.tally)
	}
	for _, d := range s.decisions {
		saved := &expand.Decision{Property: d.Property, Length: d.Length}
		saved.Premise.Store(d.Premise.Load())
		saved.Waive(d.Waiver())
		p.decisions = append(p.decisions, saved)
	}
	return p
}

// rewind returns to a position with new walkers, because one that has failed must not be used again.
func (s *simulation) rewind(p position) {
	s.next, s.finds, s.decisions, s.failure = p.next, p.finds, p.decisions, nil
	current := s.walkers[0]
	s.walkers = nil
	s.startWalkers(current.m, current.starts)
	for i, w := range s.walkers {
		w.tally = p.tallies[i]
	}
}
