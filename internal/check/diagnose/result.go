package diagnose

// This file stores diagnoses in results, traces and comparisons.

import (
	"cmp"
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
)

// Applies reports whether p has a counterexample that can be diagnosed: a finite trace
// that violates a property of a built-in model.
func Applies(p *report.Property) bool {
	return p.Verdict == model.Violated && p.Trace != nil && p.Trace.Source == nil && !p.Script && p.Kind != model.Deadlock && !p.Kind.Temporal()
}

// isCycle reports whether p has a counterexample to a liveness property of a built-in model.
func isCycle(p *report.Property) bool {
	return p.Verdict == model.Violated && p.Trace != nil && p.Trace.Source == nil && p.Trace.Loop != nil
}

// Find diagnoses a counterexample with its [Candidates]. Each candidate for a cycle needs
// a complete search, so only those remain that the spec cites.
func Find(ctx context.Context, c Counterexample, bugs []Bug) (*Diagnosis, error) {
	fixes := Candidates(c, bugs)
	if c.Trace.Loop != nil {
		fixes = slices.DeleteFunc(fixes, func(f Fix) bool { return !c.IsLikely(f) })
	}
	c.checkStates = cmp.Or(c.checkStates, maxCheckStates)
	return Diagnose(ctx, c, slices.Values(fixes))
}

// IsLikely reports whether a fix is worth the complete search that a cycle needs.
func (c Counterexample) IsLikely(f Fix) bool {
	isCited := c.cites(f.Tickets) || slices.Contains(f.Specs, c.Trace.Spec.Name)
	return f.Kind != Version && (f.Preferred || isCited)
}

// Explain diagnoses the counterexamples of some results, each as the trace of question. It sets each property's Diagnosis and Known
// and its trace's Closed for the same ticket. If a mode fixes a spec or a changed mode, the former two describe its known bug.
func Explain(ctx context.Context, question Counterexample, bugs []Bug, o explorer.Options, results ...*report.Property) error {
	e := question.Entry
	ctx, stop := budget.Start(ctx, budget.Limits{Time: o.Timeout, Metered: true})
	defer stop()
	checkStates := uint64(maxCheckStates)
	for _, p := range results {
		if !Applies(p) && !isCycle(p) {
			continue
		}
		c := question
		c.Trace, c.Warn, c.failed, c.checkStates = p.Trace, o.Warn, p, checkStates
		checkStates = minCheckStates // A result leads with its first counterexample.
		d, err := Find(ctx, c, bugs)
		if err != nil {
			return err
		}
		d.Store(p, e, bugs)
		isMode := d != nil && d.isDesign() && d.Kind == Released
		if isMode && (p.Trace.Spec.Hash != "" || d.model.modes.UnchangedMode(e, p.Trace.Constants) == nil) {
			c.checkStates, c.Ask = 0, nil
			isOtherBug := func(f Fix) bool {
				return f.Specs == nil || f.Kind != Released || !slices.Contains(f.Tickets, d.Ticket())
			}
			if part, _ := Diagnose(ctx, c, slices.Values(slices.DeleteFunc(Candidates(c, bugs), isOtherBug))); part != nil {
				part.Store(p, e, bugs)
				p.Trace.Closed = d.Cure(e)
			}
		}
	}
	return nil
}

// Store makes d, which may be nil, the diagnosis of a property and of its trace.
func (d *Diagnosis) Store(p *report.Property, e *registry.Entry, bugs []Bug) {
	p.Diagnosis, p.Known, p.Trace.Closed = nil, nil, d.Cure(e)
	if d == nil {
		return
	}
	p.Diagnosis = d.summary()
	if len(d.Specs) > 0 {
		p.Known = []report.Known{{Specs: d.Specs, Refs: d.Tickets, Keys: p.Diagnosis.Keys, Finding: d.finding().Summary}}
		if i := slices.IndexFunc(bugs, func(b Bug) bool { return slices.Equal(b.Specs, d.Specs) }); i >= 0 {
			p.Known[0].Refs = union(bugs[i].Refs, d.Tickets)
		}
		if p.Diagnosis.Version != "" {
			p.Known[0].Keys = []report.Key{{Name: e.Variants().Key(), Value: d.Rules.As}}
		}
	}
}

func (d *Diagnosis) summary() *report.Diagnosis {
	s := &report.Diagnosis{Kind: string(d.Kind), Version: Rules{As: d.Rules.As}.String(), Ticket: d.Ticket(), Skipped: skipped(d.Replay),
		States: d.States, Exhaustive: d.Exhaustive, Confirmed: d.IsConfirmed()}
	if d.counterexample != nil {
		s.RemainingLength = d.counterexample.States()
	}
	keys := d.Rules.Set
	if d.isDesign() { // A mode is not a version.
		s.Version, keys = "", d.Changes()
	}
	for _, v := range keys {
		s.Keys = append(s.Keys, report.Key{Name: v.Name, Value: v.Text})
	}
	return s
}
