package suite

// This file lets the searches of one question share a time limit.

import (
	"context"
	"time"

	"mc/explorer"
	"mc/internal/report"
)

// A Clock has the time that some searches may take together. A nil clock has no limit.
// It runs only during a search, and during the work that [Clock.Start] measures.
type Clock struct{ Limit, Spent time.Duration }

// NewClock returns a clock with a limit, or nil if that limit is not positive.
func NewClock(limit time.Duration) *Clock {
	if limit <= 0 {
		return nil
	}
	return &Clock{Limit: limit}
}

type clockKey struct{}

// WithClock returns a context whose searches share the time of c. If c is nil, each search has the timeout of its job.
func WithClock(ctx context.Context, c *Clock) context.Context {
	return context.WithValue(ctx, clockKey{}, c)
}

// ClockOf returns the clock of a context, or nil.
func ClockOf(ctx context.Context) *Clock {
	c, _ := ctx.Value(clockKey{}).(*Clock)
	return c
}

// Copy returns a clock whose further time does not count for c.
func (c *Clock) Copy() *Clock {
	if c == nil {
		return nil
	}
	return new(*c)
}

// Charge adds the time of work that has used a copy of c, given the states of that copy before and after the work.
// Work that overlaps counts only once, so the charge is at most the time that the caller has waited for it.
func (c *Clock) Charge(before, used *Clock, waited time.Duration) {
	switch {
	case c == nil:
	case used.IsOver():
		c.Spent = max(c.Spent, used.Spent)
	default:
		c.Spent += min(used.Spent-before.Spent, waited)
	}
}

// Left returns the timeout of the next search. It is 0 only if the clock has no limit.
func (c *Clock) Left() time.Duration { return c.leftOf(1) }

// leftOf returns the rest of the first of some equal shares of the limit.
func (c *Clock) leftOf(shares time.Duration) time.Duration {
	if c == nil {
		return 0
	}
	share := (c.Limit + shares - 1) / shares
	if c.Spent == 0 {
		return share
	}
	return max(time.Millisecond, (share - c.Spent).Truncate(time.Millisecond))
}

// IsOver reports whether the time is used up.
func (c *Clock) IsOver() bool { return c != nil && c.Spent >= c.Limit }

// Start counts all the time until stop is called. The searches within that time count only once.
func (c *Clock) Start() (stop func()) {
	if c == nil {
		return func() {}
	}
	began, before := time.Now(), c.Spent
	return func() { c.Spent = max(c.Spent, before+time.Since(began)) }
}

// timed runs a search within the time that a clock has left. An outcome that runs out of time names the whole limit.
func (s *Searcher) timed(ctx context.Context, c *Clock, search Search) (*report.Outcome, error) {
	began := time.Now()
	if search.Options.Timeout = c.Left(); search.UsesHalf {
		search.Options.Timeout = c.leftOf(2)
	}
	out, err := s.answer(ctx, search)
	if err != nil {
		return nil, err
	}
	c.Spent += min(time.Since(began), time.Duration(out.Run.Seconds*float64(time.Second))) // A resumed outcome includes earlier time.
	for i, reason := range out.Cut.Reasons {
		if reason.Kind == explorer.Timeout {
			out.Cut.Reasons[i].Limit = uint64(c.Limit)
		}
	}
	if out.Cut.By(explorer.Timeout) && !search.UsesHalf {
		c.Spent = max(c.Spent, c.Limit)
	}
	return out, nil
}
