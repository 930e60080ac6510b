package diagnose

// This file stores diagnoses in results, traces and comparisons.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/budget"
	"mc/model"
	"mc/report"
	"mc/run/registry"
)

// Applies reports whether p has a counterexample that can be diagnosed: a finite trace
// that violates a property of a built-in model.
func Applies(p *report.Property) bool {
	return p.Verdict == model.Violated && p.Trace != nil && p.Trace.Source == nil && !p.Script && p.Kind != model.Deadlock && !p.Kind.Temporal()
}

// Explain diagnoses every counterexample of out. It sets each property's Diagnosis and Known
// and its trace's Closed from the same result, so that they cannot disagree.
func Explain(ctx context.Context, models registry.Models, e registry.Entry, out *report.Outcome, bugs []Bug, o explorer.Options) error {
	ctx, stop := budget.Start(ctx, budget.Limits{Time: o.Timeout, Metered: true})
	defer stop()
	for i := range out.Properties {
		p := &out.Properties[i]
		if !Applies(p) {
			continue
		}
		c := Counterexample{Models: models, Entry: e, Trace: p.Trace, Warn: o.Warn}
		d, err := Diagnose(ctx, c, slices.Values(Candidates(c, bugs)))
		if err != nil {
			return err
		}
		p.Diagnosis, p.Known, p.Trace.Closed = nil, nil, d.Cure(e)
		if d == nil {
			continue
		}
		p.Diagnosis = d.summary()
		if len(d.Specs) > 0 {
			p.Known = []report.Known{{Specs: d.Specs, Refs: d.Tickets, Keys: p.Diagnosis.Keys, Finding: d.finding().Summary}}
			if i := slices.IndexFunc(bugs, func(b Bug) bool { return slices.Equal(b.Specs, d.Specs) }); i >= 0 {
				p.Known[0].Refs = union(bugs[i].Refs, d.Tickets)
			}
			if d.Rules.As != "" {
				p.Known[0].Keys = []report.Key{{Name: e.Variants().Key(), Value: d.Rules.As}}
			}
		}
	}
	return nil
}

func (d *Diagnosis) summary() *report.Diagnosis {
	s := &report.Diagnosis{Kind: string(d.Kind), Version: Rules{As: d.Rules.As}.String(), Ticket: d.ticket(), Skipped: skipped(d.Replay),
		States: d.States, Exhaustive: d.Exhaustive, Confirmed: d.Also == nil && d.scope == "", RemainingLength: d.remaining}
	for _, v := range d.Rules.Set {
		s.Keys = append(s.Keys, report.Key{Name: v.Name, Value: v.Text})
	}
	return s
}
