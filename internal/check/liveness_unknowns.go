package check

// This file warns about a user's liveness property that passes because two unknown values are equal.

import (
	"context"
	"fmt"

	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model/predicate"
	"mc/model/transition"
)

// unknownStates limits the search for a run in which a term stays none.
const unknownStates = 50_000

// noteUnknownSides warns about each such pass, if a search finds a fair run in which the values stay unknown.
func noteUnknownSides(ctx context.Context, q request, r *report.Report) {
	for _, p := range r.Outcome.Properties {
		if !passesLiveness(p) || q.NoFixes {
			continue
		}
		for _, e := range q.equationsOf(p.Name) {
			if condition := e.Argument + " != none"; q.violatesSoon(ctx, condition) {
				r.Notes = append(r.Notes, fmt.Sprintf("%s also holds in runs in which %s stays none, because both sides of '%s' are then unknown. "+
					"To reject those runs, add 'and %s'.", p.Name, e.Argument, e.Text, condition))
				break
			}
		}
	}
}

func (q request) equationsOf(property string) []transition.Equation {
	if m := q.System(); m != nil {
		if p, exists := m.Property(property); exists && transition.ReadSetOf(p) != nil {
			return transition.ReadSetOf(p).Equations
		}
	}
	return nil
}

// violatesSoon reports whether a short search refutes that a condition eventually stays true.
func (q request) violatesSoon(ctx context.Context, condition string) bool {
	const name = "condition"
	job := q.Job
	job.Options, job.Minimize = limitsOf(job.Options), false
	job.Options.Check, job.Options.MaxStates, job.Options.Progress = []string{name}, unknownStates, nil
	if q.PlansLiveness() {
		job.Set, job.Method = q.WithConstants(q.Liveness.Whole(q.Model()).Set), registry.FairCycles
	}
	out, err := q.Entry.Asking([]predicate.Question{{Name: name, Text: condition, EventuallyAlways: true}}).Check(ctx, job)
	return err == nil && out.HasTrace(name) // No verdict depends on this search.
}
