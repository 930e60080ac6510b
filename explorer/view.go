package explorer

// This file looks for the traces that a VIEW hides from a property for which its author did not choose it.

import (
	"cmp"
	"context"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// minStatesWithoutView is the least limit of the search without the view, which often has no end.
const minStatesWithoutView = 20_000

// searchBeyondView is searchWithSymmetry, followed by a short search without the view for the
// properties of [transition.Source.BeyondView]. Only the traces of the second search count.
func searchBeyondView(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	began := time.Now()
	r, err := searchWithSymmetry(ctx, m, opt)
	if err != nil || !r.Complete {
		return r, err
	}
	o := Options{Check: openBeyondView(m, r), Workers: opt.Workers, Memory: opt.Memory, rehearsal: true,
		MaxStates: max(minStatesWithoutView, 2*r.States.Distinct),
		MaxDepth:  max(minUnreducedDepth, unreducedDepthFactor*r.States.Depth)}
	if o.Check == nil {
		return r, nil
	}
	if opt.Timeout > 0 {
		o.Timeout = max(time.Nanosecond, opt.Timeout-time.Since(began))
	}
	// The user's view excludes these states from the check, so an evaluation may fail in them.
	if wider, err := runSearch(ctx, withoutView(m), o); err == nil {
		addTracesBeyondView(r, wider)
	}
	return r, nil
}

// openBeyondView returns the safety properties and goals beyond the view that have no trace.
func openBeyondView(m *transition.System, r *Result[transition.State]) (names []string) {
	if m.Source == nil || m.Source.BeyondView == nil || m.Effects != nil {
		return nil
	}
	beyond := m.Source.BeyondView()
	for _, p := range r.Properties {
		if isOpen := !p.hasTrace() && !p.Kind.Temporal(); isOpen && slices.Contains(beyond, p.Name) {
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

func withoutView(m *transition.System) *transition.System {
	return m.Edit(func(m *transition.System) { m.Key, m.KeyWords = nil, 0 })
}
