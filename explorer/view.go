package explorer

// This file looks for the traces that a VIEW hides from a property for which its author did not choose it.

import (
	"cmp"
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

// searchBeyondView is searchWithSymmetry. If the view has been extended, a short search without
// it follows, of which only the traces and the errors count. The user's limits on size concern the first search.
func searchBeyondView(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	began := time.Now()
	r, err := searchWithSymmetry(ctx, m, opt)
	if err != nil || !r.Complete {
		return r, err
	}
	quiet := func(worker *transition.System) { worker.Source.Mute() }
	search := func(properties ...string) error {
		o := Options{Check: properties, Workers: opt.Workers, Memory: opt.Memory, StopAtFirst: opt.StopAtFirst, rehearsal: true,
			MaxStates: max(minStatesWithoutView, 2*r.States.Distinct), MaxDepth: max(minDepthWithoutView, 2*r.States.Depth)}
		if opt.Timeout > 0 {
			o.Timeout = max(time.Nanosecond, opt.Timeout-time.Since(began))
		}
		wider, err := runSearch(ctx, withoutView(m.ForWorker()).Edit(quiet), o)
		if err == nil {
			addTracesBeyondView(r, wider)
			leaveOpenAtUsersLimit(r, wider, opt)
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

// addTracesBeyondView gives r the traces of the search without the view. It withdraws the claims about dead actions that they may refute.
func addTracesBeyondView(r, wider *Result[transition.State]) {
	found := slices.DeleteFunc(wider.Properties, func(p PropertyResult[transition.State]) bool { return !p.hasTrace() })
	if len(found) == 0 {
		return
	}
	var verdicts []model.Verdict
	for i, own := range r.Properties {
		if j := slices.IndexFunc(found, func(p PropertyResult[transition.State]) bool { return p.Name == own.Name }); j >= 0 {
			r.Properties[i] = found[j]
		}
		verdicts = append(verdicts, r.Properties[i].Verdict)
	}
	r.Verdict, r.FirstViolated = model.Overall(verdicts, r.Exhaustive), cmp.Or(r.FirstViolated, wider.FirstViolated)
	for i, action := range wider.Actions {
		if r.Actions[i].Fired == 0 {
			r.Actions[i] = action
		}
	}
	r.InnerActions = wider.InnerActions
}

// leaveOpenAtUsersLimit withdraws the passes of r if time, memory or an interrupt has stopped the search without the view.
func leaveOpenAtUsersLimit(r, wider *Result[transition.State], opt Options) {
	i := slices.IndexFunc(wider.Cut.Reasons, func(why Reason) bool { return why.Kind != MaxDepth && why.Kind != MaxStates })
	if i < 0 {
		return
	}
	why := wider.Cut.Reasons[i]
	if why.Kind == Timeout {
		why.Limit = uint64(opt.Timeout)
	}
	r.Cut.Reasons, r.Exhaustive, r.Complete = []Reason{why}, false, false
	var verdicts []model.Verdict
	for i := range r.Properties {
		if !r.Properties[i].hasTrace() {
			r.Properties[i].Verdict = model.Inconclusive
		}
		verdicts = append(verdicts, r.Properties[i].Verdict)
	}
	r.Verdict = model.Overall(verdicts, false)
}

func withoutView(m *transition.System) *transition.System {
	return m.Edit(func(m *transition.System) { m.Key, m.KeyWords = nil, 0 })
}
