package transition

// This file applies the budget of a command to the evaluations outside a search.

import (
	"context"
	"time"

	"mc/internal/base/budget"
)

// WithBudget returns a shallow copy of sys whose Budget field has the time and memory limits that
// ctx carries. Those limits apply to evaluations outside a search, such as replays.
func (sys *System) WithBudget(ctx context.Context) *System {
	limited := *sys
	limited.Budget = budget.From(ctx)
	return &limited
}

// StopWith makes the evaluations of this worker fail once ctx has ended. It has no effect on a
// model that cannot be interrupted.
func (sys *System) StopWith(ctx context.Context) {
	if sys.SetInterrupt != nil {
		sys.SetInterrupt(func() bool { return ctx.Err() != nil })
	}
}

// Optionally calls explain, which computes an explanation that a result can do without, and limits
// the time and memory of its evaluations with [budget.StartOptional]. If that limit stops an
// evaluation, Optionally returns the cause, and the caller must discard the explanation. Optionally
// clears the worker's interrupt function.
func (sys *System) Optionally(explain func()) (stopped error) {
	var ctx context.Context
	stop := func() {}
	defer func() { stop() }()
	if sys.SetInterrupt != nil {
		defer sys.SetInterrupt(nil)
		sys.SetInterrupt(func() bool {
			if ctx == nil { // Most explanations end before the first poll.
				ctx, stop = budget.StartOptional(sys.Budget.Context())
			}
			stopped = budget.Err(ctx)
			return stopped != nil
		})
	}
	explain()
	return stopped
}

// Conclude evaluates the postconditions of a TLA+ specification after a search, within what remains
// of the search's limits l. If a limit ends an evaluation, Conclude returns the cause as stopped,
// and also stores it in the Err field of that postcondition.
//
// A search often uses all of its time, so the postconditions may exceed the time limit by a tenth
// or by a second, whichever is longer. If Source.LikeTLC is set, they have no time limit, as in
// TLC.
func (sys *System) Conclude(ctx context.Context, l budget.Limits, summary Summary) (results []Postcondition, stopped error) {
	if l.Spent = min(l.Spent+sys.LoadTime, l.Time-max(time.Second, l.Time/10)); sys.Source.LikeTLC {
		l.Time = 0
	}
	ctx, stop := budget.Start(ctx, l)
	defer stop()
	summary.Cancelled = func() bool {
		stopped = budget.Err(ctx)
		return stopped != nil
	}
	results = sys.Source.Conclude(summary)
	for i, result := range results {
		if result.Err != nil && stopped != nil {
			results[i].Err = stopped
		}
	}
	return results, stopped
}
