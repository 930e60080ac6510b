package registry

// This file explains why a TLA+ specification rejects a log.

import (
	"slices"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/report"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// explainMismatch describes the first entry of a log that no step matches. Specifications
// report such an entry by a postcondition, a liveness property or a deadlock.
func explainMismatch(m *transition.System, r *explorer.Result[transition.State], job Job, out *report.Outcome) (err error) {
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool {
		return p.Verdict == model.Violated && (p.Part == transition.PostconditionPart || p.Kind.Temporal() || p.Kind == model.Deadlock)
	})
	if m.Source == nil || m.Source.Mismatch == nil || i < 0 || out.Cut.Reasons != nil {
		return nil
	}
	p := &out.Properties[i]
	deepest := longestMatch(m, r, p.Kind)
	if deepest == nil {
		return nil
	}
	m.Effects.Confirm(deepest, "")
	last := deepest.Last().Ptr()
	var mismatch *transition.Mismatch
	if stopped := m.Optionally(func() { mismatch = m.Source.Mismatch(last) }); stopped != nil {
		p.Witness += "; the rejected log entry is omitted, because " + budget.Omission(stopped)
		return nil
	}
	if mismatch == nil {
		return nil
	}
	out.Module.Mismatch = report.NewLogMismatch(mismatch, len(deepest.Steps), m.Source.Variables(last))
	if p.Trace == nil {
		about := meta(out, job, "", model.Inconclusive)
		about.Spec.Title = "This trace matches the longest prefix of " + mismatch.File
		p.Trace, err = traces.RecordSystem(m, deepest, about)
	}
	return err
}

// longestMatch returns the path that matches the longest prefix of the log, or nil. Only a model
// with effects records its deepest state. For other models and for a deadlock, the path is the counterexample.
func longestMatch(m *transition.System, r *explorer.Result[transition.State], violated model.Kind) (path *transition.Path) {
	if m.Effects != nil && violated != model.Deadlock {
		if _, deepest := m.Effects.Ended(); deepest != nil {
			return deepest
		}
	}
	for _, p := range r.Properties {
		if p.Path != nil && p.Name == r.FirstViolated {
			return p.Path
		} else if p.Run != nil && path == nil {
			path = &p.Run.Lasso.Path
		}
	}
	return path
}
