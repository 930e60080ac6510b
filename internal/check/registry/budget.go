package registry

import (
	"cmp"
	"context"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/model/transition"
)

// startBudget returns m with a budget that has the limits of a search, until stop is called. The search
// enforces those limits itself, and the budget applies what is left to the explanations of its result.
func startBudget(ctx context.Context, m *transition.System, timeout time.Duration, memory uint64) (_ *transition.System, stop func()) {
	if m.Source != nil && budget.Memory(ctx) == 0 {
		memory = cmp.Or(memory, explorer.DefaultMemory().Bytes)
	}
	ctx, stop = budget.Start(ctx, budget.Limits{Time: timeout, Spent: m.LoadTime, Memory: memory, Metered: true})
	return m.WithBudget(ctx), stop
}
