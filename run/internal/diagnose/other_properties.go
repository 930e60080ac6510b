package diagnose

// This file searches a changed model for violations of the other properties of a trace's check.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/budget"
	"mc/model"
	"mc/run/registry"
	"mc/traces"
)

// SearchOthers extends the search that has confirmed a fix to the named properties, unless the spec
// expects their violation. It returns a property that the search finds violated, or "". Such a
// property makes the replay inconclusive, because the recorded model may violate it too.
// The search omits deadlock, in which many bounded models end with or without the change.
func SearchOthers(ctx context.Context, changed registry.Variant, c *traces.Comparison, names []string) (violated string) {
	f := c.File
	unexpected := func(v traces.Violation) bool { return !v.Expected }
	if c.Evidence == "" || c.Broken[1] || c.Inconclusive() || c.Remains || slices.ContainsFunc(c.Others, unexpected) {
		return ""
	}
	o := explorer.Options{Memory: budget.Memory(ctx) / 2, Symmetry: f.Symmetry, StopAtFirst: true, MaxStates: max(SearchLimit(f), unexpectedStates)}
	if f.Loop != nil && f.Source == nil {
		o.Fairness = f.Loop.Fairness
	}
	for _, name := range names {
		expected := slices.Contains(f.Spec.Expected, name) || slices.ContainsFunc(c.Others, func(v traces.Violation) bool { return v.Property == name })
		goal, temporal := kindOfProperty(changed, name)
		// Only the trace of a cycle records the fairness assumption of a Go model.
		if name == f.Property.Name || name == model.DeadlockName || expected || goal || temporal && f.Source == nil && f.Loop == nil {
			continue
		}
		o.Check, o.Symmetry = append(o.Check, name), o.Symmetry && !temporal
	}
	if o.Check == nil {
		return ""
	}
	if module := registry.Module(changed.Entry); module != nil && module.Symmetry() == "" {
		o.Symmetry = false
	}
	ctx, stop := budget.Start(ctx, budget.Limits{})
	defer stop()
	out, err := changed.Entry.Check(ctx, registry.Job{Set: reduced(changed), Without: f.Without, Options: o})
	if err != nil {
		c.Caveat, c.Confirmed = "a search for violations of the other properties failed: "+firstLine(err), false
		return ""
	}
	for _, p := range out.Properties {
		if p.Verdict == model.Violated && p.Trace != nil {
			violated = p.Trace.Property.Name
			c.Caveat, c.Confirmed = "a search finds other steps that violate "+violated, false
			return violated
		}
		if p.Verdict == model.Vacuous && f.Source != nil { // Many properties of a Go model apply only to some versions.
			c.Caveat, c.Confirmed = vacuous(p.Name), false
		}
	}
	if len(out.Cut.Reasons) > 0 && !out.Cut.By(explorer.MaxStates) {
		c.Caveat, c.Confirmed = searchStopped, false
	}
	return ""
}

// kindOfProperty reports whether a property of a model is a goal, and whether it is a liveness property.
func kindOfProperty(m registry.Variant, name string) (goal, temporal bool) {
	if module := registry.Module(m.Entry); module != nil {
		for _, p := range module.System().Parts(name) {
			goal, temporal = goal || p.Kind.IsGoal(), temporal || p.Kind.Temporal()
		}
	} else if vocabulary, err := m.Entry.Vocabulary(m.Set); err == nil { // The search reports the error.
		p, _ := vocabulary.Property(name)
		goal, temporal = p.Kind == model.Reachable.String() || p.Kind == model.ReachableStep.String(), p.Temporal
	}
	return goal, temporal
}
