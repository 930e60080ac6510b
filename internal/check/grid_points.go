package check

// This file searches the points of a grid side by side.

import (
	"context"

	"mc/internal/base/ahead"
	"mc/internal/check/load"
	"mc/internal/report"
)

// A queuedPoint waits for the search of a point, which may have started before its turn.
type queuedPoint func() (out *report.Outcome, cached bool, err error)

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
func (c *Checker) queuePoints(ctx context.Context, queue *ahead.Queue[struct{}], q request) (points []queuedPoint) {
	hasEffects := len(q.Grid) > 0 && HasEffects(q.Target)
	for _, p := range q.Grid {
		var (
			out    *report.Outcome
			cached bool
			err    error
		)
		own := q
		own.Warnings = q.Warnings.Part()
		own.Warnings.Hold()
		wait := q.queueOther(ctx, queue, func(ctx context.Context) {
			if hasEffects && ahead.ShareOf(ctx).GiveUp() {
				err = ctx.Err()
			} else {
				out, cached, err = c.outcomeAt(ctx, own, p)
			}
		})
		points = append(points, func() (*report.Outcome, bool, error) {
			own.Warnings.Release()
			wait()
			return out, cached, err
		})
	}
	return points
}
