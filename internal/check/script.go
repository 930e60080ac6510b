package check

// This file has the steps of a check that apply only to scripts.

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// observeScript adds the guarantees that a script does not check to its judged report. A script that asks
// for nothing else asks about them, so if it violates one, observeScript instead returns them for the caller to judge.
func (c *Checker) observeScript(ctx context.Context, q request, r *report.Report) (guarantees []report.Property, err error) {
	catalog, script := modes.Of(q.Entry), r.Outcome.Script
	if catalog == nil || q.Spec.Script() == nil {
		return nil, nil
	}
	mode, origin := q.Job.Spec.Mode, &traces.File{Spec: q.Job.Spec, Constants: q.Job.Set}
	if s := catalog.ScenarioIn(mode, q.Entry, q.Job.Set, ""); s != nil && mode != "" && catalog.ModeOfTrace(q.Entry, origin) != nil {
		r.Subject.Setup = strings.Join(s.Sizes(), ", ")
	}
	if script == nil { // The check has searched every timing.
		return nil, nil
	}
	run := script.Trace
	if ctx.Err() != nil && !r.Met() { // The check has failed anyway, and each further trace takes as long as a replay.
		r.Notes = append(r.Notes, "mc stopped before it observed the guarantees that the script does not check")
		return nil, nil
	}
	results, err := catalog.Observe(q.Entry, run)
	if results == nil {
		return nil, err
	}
	if modes.FirstViolation(results) == nil {
		r.Notes = append(r.Notes, hiddenLoss(q, catalog)...)
	}
	if r.Trace() == run && catalog.IsScriptRun(run) {
		run.Violation = modes.FirstViolation(results)
	}
	isChecked := func(p report.Property) bool { return slices.Contains(q.Spec.Check, p.Name) }
	isHidden := func(p report.Property) bool {
		isListed := q.AllFixes && !isChecked(p)
		return p.Trace == nil || p.Trace != run.Violation && !isListed
	}
	if shown := slices.DeleteFunc(slices.Clone(results), isHidden); len(shown) > 0 {
		if err := c.explain(ctx, q, &report.Outcome{Properties: shown}, namesOf(shown)...); err != nil {
			return nil, err
		}
	}
	diagnose.AddRepair(ctx, q.Entry, run, cmp.Or(run.Violation, r.Trace(), run))
	if run.Violation != nil {
		run.Closed = run.Violation.Closed
	}
	fails := q.Spec.IsBareScript() && modes.FirstViolation(results) != nil
	script.Observed = new([]explanation.Observation)
	for _, p := range slices.DeleteFunc(results, isChecked) {
		g, isGuarantee := catalog.GuaranteeOf(p.Name)
		if isGuarantee && fails {
			guarantees = append(guarantees, p)
			continue
		}
		if !isGuarantee {
			g = catalog.Permitted
		}
		o := explanation.Observation{Result: explanation.Result{Property: p.Name, Status: page.NotSeen, Label: g.Text, Trace: p.Trace}}
		if p.Name == g.Weaker.Property {
			o.Footnote = g.Weaker.Note
		}
		if p.Verdict.HasTrace() {
			o.Status, o.Failure = page.Of(p.Verdict), g.Failure
		} else if p.Waived != "" {
			o.Clauses = ", which is waived " + p.Waived
		}
		*script.Observed = append(*script.Observed, o)
	}
	return guarantees, nil
}

// hiddenLoss returns a note if the steps of a script lose a record without the safeguard of its mode.
func hiddenLoss(q request, catalog *modes.Catalog) (notes []string) {
	mode := catalog.ModeOf(q.Entry, q.Job.Set)
	if mode == nil || mode.Safeguard == nil {
		return nil
	}
	off, main, job := mode.Safeguard, catalog.Guarantees[0], q.Job
	change := map[string]string{off.Name: off.Value}
	job.Set, job.Options.Check = collect.Merged(job.Set, change), []string{main.Property}
	out, err := q.Entry.Play(job, *q.Spec.Script())
	if err != nil || !slices.ContainsFunc(out.Properties, func(p report.Property) bool { return diagnose.Applies(&p) }) {
		return nil
	}
	return []string{fmt.Sprintf("%s With %s=%s, %s in these steps.", off.Doc, off.Name, off.Value, main.Failure)}
}
