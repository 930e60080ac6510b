package check

// This file warns if the spec of a mode passes only because it lacks a part of a guarantee.
// Up to release ae62ed74, mc init wrote such specs.

import (
	"context"
	"fmt"
	"time"

	"mc/internal/check/load"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// checkMissingParts searches for a violation of each missing part that no theorem covers,
// and adds an omission unless that part holds.
func (c *Checker) checkMissingParts(ctx context.Context, q Request, out *report.Outcome, spent time.Duration) error {
	if !q.ChecksMode() || q.Scenario.Proof() != nil || !q.passes(out) {
		return nil
	}
	q.Job.Options.Timeout = remaining(q.Job.Options.Timeout, spent)
	for _, p := range out.Properties {
		if p.Verdict != model.Holds {
			continue
		}
		for _, part := range q.Guarantees.Missing(p.Name) {
			unchanged := controlCheck{Control: load.Control{Name: part, Spec: q.Spec, Entry: q.Entry}}
			found, _, err := c.outcome(ctx, unchanged.request(q, []report.Property{{Name: part}}))
			if err != nil {
				return err
			}
			if found.Verdict != model.Holds {
				out.Omitted = append(out.Omitted, missingPart(q, p.Name, part, found.Verdict))
			}
		}
	}
	return nil
}

func missingPart(q Request, checked, part string, v model.Verdict) judge.Omission {
	text, remedy := "omits "+part+", which is violated", "Add it to the spec's check list."
	if v != model.Violated {
		text = "omits " + part + ", which a limit left undecided"
	}
	if q.IsQuestion() { // Only a run that an earlier release saved lacks a part.
		remedy = "Start a new run to check it."
	}
	return judge.Omission{Kind: judge.UncheckedProperty, Property: checked,
		Text: "the check " + text, Detail: fmt.Sprintf("The check %s. %s", text, remedy)}
}
