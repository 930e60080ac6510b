package check

// This file checks the part of a guarantee that the spec of a mode, a release or a search of timings does not list.

import (
	"context"
	"slices"

	"mc/internal/check/load"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// checkMissingParts searches each missing part that no theorem covers, if the main part of its guarantee holds.
func (c *Checker) checkMissingParts(ctx context.Context, q request, a *answer) error {
	searchesMode := q.ChecksMode() && q.Scenario.Proof() == nil
	searchesTimings := q.Spec.AnyTiming && len(q.Overrides.Check) == 0
	if !searchesMode && !searchesTimings {
		return nil
	}
	var found verdict.Ledger
	for _, p := range a.Outcome.Properties {
		if p.Verdict != model.Holds {
			continue
		}
		for _, part := range q.Guarantees.Missing(p.Name) {
			a.Subject.Unchecked = slices.DeleteFunc(a.Subject.Unchecked, func(name string) bool { return name == part })
			alone := controlCheck{Control: load.Control{Name: part, Spec: q.Spec, Entry: q.Entry}}.request(q, []report.Property{{Name: part}})
			switch out, _, err := c.outcome(ctx, alone); {
			case err != nil:
				return err
			case out.HasTrace(part):
				out.Result(part).Trace.Spec.Name = q.Job.Spec.Name
				found = append(found, verdict.Trace{Property: *out.Result(part)})
			case out.Verdict != model.Holds:
				a.record(verdict.Omissions{{Kind: judge.UncheckedProperty, Property: p.Name, Text: "a limit left " + part + " undecided, which is a part of the guarantee"}})
			}
		}
	}
	return c.recordExplained(ctx, q, a, found)
}
