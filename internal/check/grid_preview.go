package check

import (
	"cmp"
	"context"
	"errors"

	"mc/internal/check/load"
	"mc/internal/check/registry"
)

// A preview searches the first points of a grid, each up to a number of states.
const previewPoints, previewStates = 3, 30_000

// PreviewFails reports whether a short search of a grid finds a failure or an error. Only the check of the grid reports it.
func (c *Checker) PreviewFails(ctx context.Context, t load.Target) bool {
	q := c.newRequest(t)
	if q.Proof != nil || HasEffects(t) {
		return false
	}
	ctx = q.startLimit(ctx)
	for _, p := range q.Grid[:min(len(q.Grid), previewPoints)] {
		at, err := q.at(ctx, p)
		if err != nil {
			return false
		}
		o := &at.Job.Options
		o.MaxStates, o.Progress = min(cmp.Or(o.MaxStates, previewStates), previewStates), nil
		out, _, err := c.outcomeOfOther(ctx, q, at.undiagnosed())
		if err != nil {
			return errors.As(err, new(*registry.EvaluationError))
		}
		if q.standingOf(out) == failing {
			return true
		}
	}
	return false
}
