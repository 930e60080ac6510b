package check

// This file starts the report of a check.

import (
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

func newReport(q request, out *report.Outcome, cached bool) *report.Report {
	s := q.Spec
	r := &report.Report{
		Subject: report.Subject{Name: s.Name, Title: s.Title, Without: s.Without, Setup: Setup(q.Target),
			Asked: s.Asked, Taken: s.Taken, Announced: len(s.Expect) > 0, Unchecked: uncheckedProperties(q.Target, out), NoDeadlock: q.Overrides.NoDeadlock},
		Judgement: judge.Judgement{Code: judge.Inconclusive},
		Outcome:   out, Cached: cached, Search: q.Job.Options.Search, Log: q.Warnings,
	}
	if q.GroupsCauses() {
		r.Includes = diagnose.Included(q.Entry, q.Job.Set)
	}
	if q.Kept != nil && q.Scenario == nil { // A scenario lists its own changes.
		r.Notes = append(r.Notes, q.KeptNote())
	}
	if !q.shortest() && !s.SearchesTimings() {
		r.Notes = append(r.Notes, r.Search+" search: counterexamples may not be the shortest, so their expected lengths were not checked")
	}
	isSafetyPass := out.Script == nil && out.Verdict != model.Violated && checksSafety(out.Properties)
	if unchecked := q.Entry.Profile(nil).Unchecked; unchecked != nil && isSafetyPass {
		for _, risk := range unchecked(valuesOf(out), namesOf(out.Properties)) {
			if out.Timing != nil && !out.Timing.Takes(q.Entry.Profile(nil).Environment.Write, risk.Write) {
				continue
			}
			if q.Scenario != nil { // A mode sets what a property needs.
				risk.Set = nil
			}
			r.Notes, r.Risks = append(r.Notes, risk.Text), append(r.Risks, risk)
		}
	}
	return r
}

// Setup summarizes the main constants of a target. It returns "" if the model has no summary.
func Setup(t load.Target) string {
	summarize := t.Entry.Words().Setup
	if summarize == nil {
		return ""
	}
	return summarize(modes.Values(t.Entry, t.Job.Set))
}

// valuesOf returns the constants of a run by name.
func valuesOf(out *report.Outcome) map[string]string {
	values := map[string]string{}
	for _, c := range out.Constants {
		values[c.Name] = c.Text
	}
	return values
}
