package explorer

// This file applies the limits that several searches share; see budget.Work and ahead.Share.

import (
	"context"
	"errors"
	"slices"

	"mc/internal/base/ahead"
	"mc/internal/base/budget"
	"mc/model/transition"
)

// limitWork searches for as many states as the context's work allows, and charges its steps.
func limitWork(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	work, own := budget.WorkOf(ctx), opt.MaxStates
	opt.MaxStates = work.Limit(own)
	r, err := next(ctx, m, opt)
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

// limitResources searches with the workers and the memory of the context's task. If they are too few, the task gives up.
func limitResources(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	share := ahead.ShareOf(ctx)
	opt.share = share
	if show := opt.Progress; show != nil && !share.IsWhole() {
		opt.Progress = func(p Progress) {
			if share.IsDue() {
				show(p)
			}
		}
	}
	r, err := next(ctx, m, opt)
	if errors.Is(err, transition.ErrMemory) || err == nil && r.lackedResources() {
		share.GiveUp()
	}
	return r, err
}

// lackedResources reports whether more time or memory might have changed the result.
func (r *Result[S]) lackedResources() bool {
	isResource := func(why Reason) bool { return why.Kind == Timeout || why.Kind == Memory || why.Kind == SystemMemory }
	isStopped := func(p PropertyResult[S]) bool { return p.StoppedBy != nil && isResource(*p.StoppedBy) }
	return slices.ContainsFunc(r.Cut.Reasons, isResource) || slices.ContainsFunc(r.Properties, isStopped) || r.InnerActions.Stopped
}
