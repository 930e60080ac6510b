package matrix

import (
	"context"

	"mc/internal/check/diagnose"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/registry"
	"mc/internal/report"
)

// Tell diagnoses each counterexample of a run, with the fixes of the known scenarios among
// the candidates. It leaves a counterexample unchanged if the model does not reproduce it.
func (o *Owners) Tell(ctx context.Context, e *registry.Entry, job registry.Job, out *report.Outcome) {
	_ = diagnose.Explain(ctx, nil, e, out, o.bugs(e.Name()), job.Options)
}

// bugs groups the safety scenarios of a model by their fix. Smaller fixes come first.
func (o *Owners) bugs(model string) (list []diagnose.Bug) {
	for _, one := range o.list {
		if one.model == model && !one.runs {
			list = known.AddBug(list, one.own, one.spec, one.refs)
		}
	}
	return known.SmallestFirst(list)
}
