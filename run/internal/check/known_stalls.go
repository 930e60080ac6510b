package check

// This file names the known stalls of a release, which need faults or settings that its liveness check lacks.

import (
	"context"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/result/judge"
	"mc/report"
)

// noteKnownStalls lists the recorded stalls of a release beside its liveness passes.
// If a property fails with the faults of a stall, its verdict gets an omission.
func (c *Checker) noteKnownStalls(ctx context.Context, q Request, r *report.Report) error {
	var passed []string
	for _, p := range r.Outcome.Properties {
		if passesLiveness(p) {
			passed = append(passed, p.Name)
		}
	}
	if passed == nil || !q.PlansLiveness() || q.Spec.Mode != "" || q.undiagnosed {
		return nil
	}
	stalls, err := c.History.Violations(ctx, q, q.builtinLiveness(), 0)
	if err != nil {
		return err
	}
	var unrelated []string
	related := map[string][]Violation{}
	for _, stall := range stalls {
		violated, exists := violatedWith(ctx, q, stall, passed)
		for _, name := range violated {
			related[name] = append(related[name], stall)
		}
		if exists && violated == nil && !slices.Contains(unrelated, stall.Ticket) {
			unrelated = append(unrelated, stall.Ticket)
		}
	}
	for _, name := range passed {
		if related[name] != nil {
			r.Outcome.Omitted = append(r.Outcome.Omitted, stallOmission(name, related[name]))
		}
	}
	if unrelated != nil {
		r.Notes = append(r.Notes, fmt.Sprintf("This check also omits the faults or settings of these known stalls of the release: %s.",
			english.List(unrelated, "and")))
	}
	return nil
}

// builtinLiveness returns the names of the model's own liveness properties.
func (q Request) builtinLiveness() (names []string) {
	m := q.System()
	if m == nil {
		return []string{}
	}
	for _, p := range m.Properties {
		if p.Kind.Temporal() && p.Asked == "" {
			names = append(names, p.Name)
		}
	}
	return names
}

// violatedWith returns the properties that fail with the faults and settings of a known stall.
// exists is false if a complete search shows that the settings of the request remove the stall.
func violatedWith(ctx context.Context, q Request, stall Violation, properties []string) (violated []string, exists bool) {
	search := func(properties []string, fairness string) *report.Outcome {
		job := stall.Job
		job.Options = explorer.Options{Check: properties, Fairness: fairness, Workers: q.Job.Options.Workers,
			Memory: q.Job.Options.Memory, MaxStates: continuationStates}
		out, err := q.Entry.Check(ctx, job)
		if err != nil { // A predicate can name a broker or a record that the stall's scenario lacks.
			return new(report.Outcome)
		}
		return out
	}
	if stall.Unconfirmed {
		if own := search([]string{stall.Property}, stall.Job.Options.Fairness); own.Exhaustive && !hasTrace(own, stall.Property) {
			return nil, false
		}
	}
	out := search(properties, q.Job.Options.Fairness)
	for _, name := range properties {
		if hasTrace(out, name) || name == stall.Property && !out.Exhaustive {
			violated = append(violated, name)
		}
	}
	return violated, true
}

func stallOmission(property string, stalls []Violation) judge.Omission {
	var tickets []string
	for _, stall := range stalls {
		if !slices.Contains(tickets, stall.Ticket) {
			tickets = append(tickets, stall.Ticket)
		}
	}
	detail := fmt.Sprintf("The property %s fails with the faults and settings of these known stalls of the release: %s.",
		property, english.List(tickets, "and"))
	if command := stalls[0].Command; command != "" {
		detail += " To see the first stall:\n  " + command
	}
	return judge.Omission{Kind: judge.SmallBounds, Property: property, Text: "other faults have known stalls", Detail: detail}
}
