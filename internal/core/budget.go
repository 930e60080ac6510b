package core

// This file applies the budget of a command to the evaluations outside a search.

import (
	"context"

	"mc/internal/budget"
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
