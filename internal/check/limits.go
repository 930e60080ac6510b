package check

// This file decides which work of a check counts for its time limit. The context of a check
// carries its clock, and the searcher gives each search the time that this clock has left.

import (
	"context"
	"errors"
	"time"

	"mc/explorer"
	"mc/internal/base/ahead"
	"mc/internal/base/budget"
	"mc/internal/check/suite"
	"mc/internal/report"
)

// startLimit returns a context whose searches share a new time limit.
func (q request) startLimit(ctx context.Context) context.Context {
	return suite.WithClock(ctx, suite.NewClock(q.Job.Options.Timeout))
}

// untilLimit returns a context that ends at the time limit, for work that consists of more than searches.
// All the time until stop is called counts for that limit.
func untilLimit(ctx context.Context) (_ context.Context, stop func()) {
	clock := suite.ClockOf(ctx)
	if clock == nil {
		return ctx, func() {}
	}
	charge := clock.Start()
	ctx, cancel := context.WithTimeoutCause(suite.WithClock(ctx, nil), clock.Left(), &budget.Exceeded{Time: clock.Limit})
	return ctx, func() {
		cancel()
		charge()
	}
}

// whyEnded returns the reason why a result of untilLimit has ended.
func whyEnded(ctx context.Context) explorer.Reason {
	if exceeded, ok := errors.AsType[*budget.Exceeded](budget.Err(ctx)); ok && exceeded.Time > 0 {
		return explorer.Reason{Kind: explorer.Timeout, Limit: uint64(exceeded.Time)}
	}
	return explorer.Reason{Kind: explorer.Interrupted}
}

// stoppedAtLimit returns a step that ends at the time limit, even outside a search.
func stoppedAtLimit(s step) step {
	return func(ctx context.Context, q request, a *answer) error {
		ctx, stop := untilLimit(ctx)
		defer stop()
		return s(ctx, q, a)
	}
}

// uncharged returns a step that may use the remaining time, but leaves the same time to the later steps.
func uncharged(s step) step {
	return func(ctx context.Context, q request, a *answer) error {
		return s(suite.WithClock(ctx, suite.ClockOf(ctx).Copy()), q, a)
	}
}

// isAtLimit reports whether the time limit of the command is used up.
func (q request) isAtLimit(ctx context.Context) bool {
	return q.Timeout > 0 && suite.ClockOf(ctx).IsOver()
}

// chargeOther runs work on a control or a grid point, and counts all of its time, such as that of loading,
// for the limit of the command. If that limit is used up, it returns a *budget.Exceeded instead.
func (q request) chargeOther(ctx context.Context, work func() error) error {
	if q.isAtLimit(ctx) {
		return &budget.Exceeded{Time: q.Timeout}
	}
	defer suite.ClockOf(ctx).Start()()
	return work()
}

// outcomeOfOther returns the outcome of a control or a grid point of q.
// The limit of the command covers it, but that of the spec starts again.
func (c *Checker) outcomeOfOther(ctx context.Context, q, other request) (out *report.Outcome, cached bool, err error) {
	if q.isAtLimit(ctx) {
		return nil, false, &budget.Exceeded{Time: q.Timeout}
	}
	if q.Timeout == 0 {
		ctx = other.startLimit(ctx)
	}
	return c.outcome(ctx, other)
}

// queueOther adds the work on a grid point to a queue, which may start it early.
// The returned function waits for that work, and only then counts its time.
func (q request) queueOther(ctx context.Context, queue *ahead.Queue[struct{}], work func(context.Context)) (wait func()) {
	clock, limit := suite.ClockOf(ctx), q.Job.Options.Timeout
	if q.Timeout > 0 {
		limit = clock.Left()
	}
	var before, used *suite.Clock
	initial := clock.Copy()
	task := queue.Add(limit, func(ctx context.Context) (done struct{}) {
		if before = initial; !ahead.IsEarly(ctx) {
			before = clock.Copy()
		}
		used = before.Copy()
		work(suite.WithClock(ctx, used))
		return done
	})
	return func() {
		began := time.Now()
		task.Result()
		clock.Charge(before, used, time.Since(began))
	}
}

// limitsOf returns the options of a liveness search that can only find violations.
func limitsOf(o explorer.Options) explorer.Options {
	return explorer.Options{Check: o.Check, Fairness: o.Fairness, EagerFairness: o.EagerFairness, Workers: o.Workers,
		MaxDepth: o.MaxDepth, MaxStates: o.MaxStates, Memory: o.Memory, Timeout: o.Timeout, Progress: o.Progress}
}
