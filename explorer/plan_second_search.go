package explorer

// This file has the steps that the checks with more than one search share.

import (
	"context"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// inRemainingTime searches in the time that earlier searches have left. The result names the whole timeout.
func inRemainingTime(ctx context.Context, search searchFunc, m *transition.System, opt Options, spent time.Duration) (*Result[transition.State], error) {
	timeout := opt.Timeout
	if timeout > 0 {
		opt.Timeout = max(time.Nanosecond, timeout-spent)
	}
	r, err := search(ctx, m, opt)
	if err != nil {
		return nil, err
	}
	for i, why := range r.Cut.Reasons {
		if why.Kind == Timeout {
			r.Cut.Reasons[i].Limit = uint64(timeout)
		}
	}
	return r, nil
}

// inMemory returns the options of a search that leaves the run directory to another one.
func (o Options) inMemory() Options {
	o.Dir, o.Checkpoint, o.Keep, o.Resume, o.Result = "", 0, false, false, ""
	return o
}

// rehearseFirst runs a further search of m without repeating the effects of an earlier one. In a new state, a rehearsal
// cannot run a command or read its own output. It is therefore repeated with effects if it fails or finds another trace.
func rehearseFirst(m *transition.System, opt Options, earlier *Result[transition.State], search func(Options) (*Result[transition.State], error)) (*Result[transition.State], error) {
	rehearsed := opt
	rehearsed.rehearsal = true
	r, err := search(rehearsed)
	if m.Effects == nil || err == nil && !hasNewFinding(r, earlier) {
		return r, err
	}
	return search(opt)
}

func hasNewFinding(r, earlier *Result[transition.State]) bool {
	return slices.ContainsFunc(r.Properties, func(p PropertyResult[transition.State]) bool {
		isKnown := func(other PropertyResult[transition.State]) bool { return other.Name == p.Name && other.isFinding() }
		return p.isFinding() && !slices.ContainsFunc(earlier.Properties, isKnown)
	})
}

// endsCheck reports whether a limit leaves no time or memory for another search.
func endsCheck(why Reason) bool { return why.Kind != MaxDepth && why.Kind != MaxStates }

// isFinding reports whether the property is violated or reached, which no other search can refute.
func (p *PropertyResult[S]) isFinding() bool { return p.hasTrace() || p.Verdict == model.Violated }

// hasOpenProperty reports whether another search may change a verdict. A search without properties can still meet an error.
func hasOpenProperty(r *Result[transition.State]) bool {
	isOpen := func(p PropertyResult[transition.State]) bool { return !p.hasTrace() && p.Witness != StoppedAtFirst }
	return len(r.Properties) == 0 || slices.ContainsFunc(r.Properties, isOpen)
}
