package explorer

// This file applies the limit that several searches share; see budget.Work.

import (
	"context"

	"mc/internal/base/budget"
	"mc/model/transition"
)

// searchWithinWork searches for as many states as the context's work allows, and charges its steps.
func searchWithinWork(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	work, own := budget.WorkOf(ctx), opt.MaxStates
	opt.MaxStates = work.Limit(own)
	r, err := searchWithSymmetry(ctx, m, opt)
	if err != nil || work == nil {
		return r, err
	}
	steps := r.States.Generated
	if r.Cut.By(MaxStates) { // The counts omit the unfinished level.
		steps = steps * opt.MaxStates / max(r.States.Distinct, 1)
		if opt.MaxStates != own {
			work.AddCut()
		}
	}
	work.Charge(steps)
	return r, nil
}
