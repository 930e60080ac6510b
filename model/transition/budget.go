package transition

// This file applies the budget of a command to the evaluations outside a search.

import (
	"context"
	"time"

	"mc/internal/base/budget"
)

// WithBudget returns a shallow copy of sys whose Budget is that of ctx.
func (sys *System) WithBudget(ctx context.Context) *System {
	limited := *sys
	limited.Budget = budget.From(ctx)
	return &limited
}

// StopWith makes the evaluations of this worker fail once ctx has ended.
func (sys *System) StopWith(ctx context.Context) {
	if sys.SetInterrupt != nil {
		sys.SetInterrupt(func() bool { return ctx.Err() != nil })
	}
}

// Optionally calls explain, which evaluates an explanation on this worker, under
// [budget.StartOptional]. If that budget ends an evaluation, Optionally returns the cause, and
// the caller must discard the explanation. It clears the worker's interrupt function.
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

// Conclude evaluates the postconditions within what a search has left of its limits. If the budget
// ends an evaluation, the Err of that result is stopped. A search often uses all of its time, so
// the postconditions may exceed the limit by a tenth or by a second. TLC does not limit their time.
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
