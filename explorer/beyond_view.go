package explorer

// This file looks for the traces that an extended VIEW still hides, because a guard reads a variable that it omits.

import (
	"context"
	"errors"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// The search without the view often has no end, and its states may grow at each step. Its limits
// are twice the size of the first search, but at least these.
const minStatesWithoutView, minDepthWithoutView = 20_000, 14

// searchBeyondView is searchWithSymmetry. Under an extended view, a short search without
// that view follows, of which only the traces and the errors count. The user's limits on size concern the first search.
func searchBeyondView(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	began := time.Now()
	r, err := searchWithSymmetry(ctx, m, opt)
	if err != nil || !r.Complete {
		return r, err
	}
	search := func(properties ...string) error {
		o := Options{Check: properties, Workers: opt.Workers, Memory: opt.Memory, StopAtFirst: opt.StopAtFirst, rehearsal: true,
			MaxStates: max(minStatesWithoutView, 2*r.States.Distinct), MaxDepth: max(minDepthWithoutView, 2*r.States.Depth)}
		o.Timeout = opt.Timeout
		wider, err := inRemainingTime(ctx, runSearch, withoutView(muted(m)), o, time.Since(began))
		if err == nil {
			addTracesBeyondView(r, wider)
		}
		return err
	}
	open := openBeyondView(m, r)
	if open == nil {
		return r, nil
	}
	err = search(open...)
	failure, isFailure := errors.AsType[*transition.Failure](err)
	switch {
	case !isFailure:
	case m.Source.IsFault(err):
		for _, p := range r.Properties {
			if p.Verdict == model.Violated {
				failure.Violated = append(failure.Violated, p.Name)
			}
		}
		return nil, err
	case failure.Violated != nil: // The values that the view hides have outgrown a limit, but the earlier traces count.
		_ = search(failure.Violated...)
	}
	return r, nil
}

// openBeyondView returns the safety properties and goals that have no trace, if the model needs a search without its view.
func openBeyondView(m *transition.System, r *Result[transition.State]) (names []string) {
	if m.Source == nil || m.Effects != nil {
		return nil
	}
	if needsSearch := m.Source.NeedsSearchWithoutView; needsSearch == nil || !needsSearch() {
		return nil
	}
	for _, p := range r.Properties {
		if !p.hasTrace() && !p.Kind.Temporal() {
			names = append(names, p.Name)
		}
	}
	return names
}

// addTracesBeyondView gives r the traces of the search without the view. Its own limits on size
// do not count, but time, memory and an interrupt leave the passes of r open.
func addTracesBeyondView(r, wider *Result[transition.State]) {
	wider.Cut.Reasons = slices.DeleteFunc(wider.Cut.Reasons, func(why Reason) bool { return !endsCheck(why) })
	addOtherView(r, wider)
}
