package simulate

// This file detects evaluations that used up much of a simulation's time. A timeout almost
// always interrupts some evaluation, so only a long one is reported.

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"mc/model/transition"
)

// coarseClock counts ticks. Reading it costs much less than reading the system's clock.
type coarseClock struct{ ticks atomic.Int64 }

const tick = 10 * time.Millisecond

func (c *coarseClock) now() time.Duration { return time.Duration(c.ticks.Load()) * tick }

// start advances the clock until stop is called.
func (c *coarseClock) start() (stop func()) {
	ticker, done := time.NewTicker(tick), make(chan struct{})
	go func() {
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				c.ticks.Add(1)
			}
		}
	}()
	return func() {
		ticker.Stop()
		close(done)
	}
}

// noteUnfinished records the evaluation of w that the end of the simulation has interrupted, if it was long.
func (s *simulation) noteUnfinished(w *walker) {
	const never, always = 250 * time.Millisecond, 2 * time.Second
	now := s.clock.now()
	took := now - w.stepBegan
	if took < min(now/4, always) || took < never && w.tally.finished > 0 {
		return
	}
	formula := "the next-state relation or a constraint"
	if w.inLiveness {
		formula = "a temporal formula"
	}
	w.tally.unfinished, w.tally.stuck = cmp.Or(w.err.(*transition.Failure).Property, formula), took >= now/2
}

// addUnfinished adds the long evaluations to r. It makes r inconclusive if one of them took
// most of the time, or if none of a requested number of walks finished.
func (s *simulation) addUnfinished(r *Result[transition.State]) {
	finished, stuck := uint64(0), false
	for _, w := range s.walkers {
		finished, stuck = finished+w.tally.finished, stuck || w.tally.stuck
		if name := w.tally.unfinished; name != "" && !slices.Contains(r.Unfinished, name) {
			r.Unfinished = append(r.Unfinished, name)
		}
	}
	slices.Sort(r.Unfinished)
	switch {
	case !r.Cut:
	case finished == 0 && (s.o.Walks > 0 || r.Unfinished != nil):
		r.Inconclusive = "no walk finished before the timeout"
	case stuck:
		r.Inconclusive = "one step took most of the time"
	}
}
