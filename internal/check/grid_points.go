package check

// This file searches the points of a grid side by side.

import (
	"context"
	"time"

	"mc/internal/base/ahead"
	"mc/internal/check/load"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/report/warning"
)

// A queuedPoint is the search of a point, which may start before its turn.
type queuedPoint struct {
	task     *ahead.Task[pointResult]
	warnings *warning.Log
}

type pointResult struct {
	out    *report.Outcome
	cached bool
	err    error

	clock  *suite.Clock  // a copy of the request's clock
	before time.Duration // the time that it had spent before the search
}

// HasEffects reports whether the check of a target may print, write, run a command or use the time.
// Such a check must run only once, and in its turn.
func HasEffects(t load.Target) bool {
	module := t.Entry.Module()
	if module == nil {
		return false
	}
	source := module.System().Source
	return source.Prints || !source.Repeatable
}

// queuePoints adds the searches of a request's grid to a queue.
func (c *Checker) queuePoints(queue *ahead.Queue[pointResult], q request) (points []queuedPoint) {
	hasEffects, initial := len(q.Grid) > 0 && HasEffects(q.Target), q.clock.Copy()
	timeout := q.Job.Options.Timeout
	if q.Timeout > 0 {
		timeout = q.clock.Left()
	}
	for _, p := range q.Grid {
		log := q.Warnings.Part()
		log.Hold()
		points = append(points, queuedPoint{warnings: log, task: queue.Add(timeout, func(ctx context.Context) (r pointResult) {
			own := q
			if ahead.IsEarly(ctx) {
				own.clock = initial
			}
			own.clock, own.Warnings = own.clock.Copy(), log
			if r.clock = own.clock; r.clock != nil {
				r.before = r.clock.Spent
			}
			if hasEffects && ahead.ShareOf(ctx).GiveUp() {
				r.err = ctx.Err()
			} else {
				r.out, r.cached, r.err = c.outcomeAt(ctx, own, p)
			}
			return r
		})})
	}
	return points
}

// outcome waits for the search of the point, and charges its time to the request's clock.
func (p queuedPoint) outcome(clock *suite.Clock) (out *report.Outcome, cached bool, err error) {
	began := time.Now()
	p.warnings.Release()
	r := p.task.Result()
	clock.Charge(r.clock, r.before, time.Since(began))
	return r.out, r.cached, r.err
}
