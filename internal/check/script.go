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
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// observeScript adds to a judged report the guarantees that a script does not check, and the loss that its model permits.
func (c *Checker) observeScript(ctx context.Context, q request, r *report.Report) error {
	catalog := modes.Of(q.Entry)
	if catalog == nil || q.Spec.Script() == nil {
		return nil
	}
	mode, origin := q.Job.Spec.Mode, &traces.File{Spec: q.Job.Spec, Constants: q.Job.Set}
	if mode != "" && catalog.ModeOfTrace(q.Entry, origin) != nil {
		r.Subject.Setup = strings.Join(catalog.SizesOf(q.Entry, q.Job.Set), ", ")
	}
	if ctx.Err() != nil && !r.Met() { // The check has failed anyway, and each further trace takes as long as a replay.
		r.Notes = append(r.Notes, "mc stopped before it observed the guarantees that the script does not check")
		return nil
	}
	observe := c.observeRun
	if r.Outcome.Script == nil {
		observe = c.observeTimings
	}
	results, err := observe(ctx, q, r)
	if err != nil {
		return err
	}
	r.Outcome.Observed = nil
	for _, p := range results {
		if r.Outcome.Result(p.Name) == nil {
			r.Outcome.Observed = append(r.Outcome.Observed, observation(catalog, p))
		}
	}
	return nil
}

// observeRun returns the result of each guarantee along the run of a script, and diagnoses the violations that the report shows.
func (c *Checker) observeRun(ctx context.Context, q request, r *report.Report) ([]report.Property, error) {
	catalog, script := modes.Of(q.Entry), r.Outcome.Script
	run := script.Trace
	results, err := catalog.Observe(q.Entry, run)
	if results == nil {
		return nil, err
	}
	for i, p := range results {
		if checked := r.Outcome.Result(p.Name); checked != nil && q.showsWholeRun() {
			results[i] = *checked // It has its diagnosis.
		}
	}
	violation := modes.FirstViolation(results)
	if violation == nil {
		r.Notes = append(r.Notes, hiddenLoss(q, catalog)...)
	}
	script.ShowsRun = q.showsWholeRun() && violation != nil && violation == r.Wrong()
	if r.Trace() == run && catalog.IsScriptRun(run) {
		run.Violation = violation
	}
	needsNoDiagnosis := func(p report.Property) bool {
		checked := r.Outcome.Result(p.Name)
		if p.Trace == nil || checked != nil && checked.Trace == p.Trace {
			return true
		}
		isListed := q.AllFixes && checked == nil
		return p.Trace != run.Violation && !isListed
	}
	if shown := slices.DeleteFunc(slices.Clone(results), needsNoDiagnosis); len(shown) > 0 {
		if err := c.explain(ctx, q, &report.Outcome{Properties: shown}, namesOf(shown)...); err != nil {
			return nil, err
		}
	}
	diagnose.AddRepair(ctx, q.Entry, run, cmp.Or(run.Violation, r.Trace(), run))
	if run.Violation != nil {
		run.Closed = run.Violation.Closed
	}
	return results, nil
}

// showsWholeRun reports whether the result of a script shows all its steps, and not only the first counterexample.
// That is so unless the user has named a property.
func (q request) showsWholeRun() bool {
	namesNothing := q.Spec.ChecksDefaults && len(q.Spec.Expect)+len(q.Spec.Questions) == 0
	return q.Spec.Script() != nil && !q.Spec.AnyTiming && namesNothing && !q.IsPortable()
}

// observeTimings returns the results of the script's own timing for a search of every timing.
// If that timing lacks the permitted loss, and the constants allow it, one more search looks for it.
func (c *Checker) observeTimings(ctx context.Context, q request, r *report.Report) ([]report.Property, error) {
	catalog := modes.Of(q.Entry)
	events, err := q.scriptEvents()
	if err != nil {
		return nil, err
	}
	results, err := catalog.Observe(q.Entry, events.Outcome.Script.Trace)
	results = slices.DeleteFunc(results, func(p report.Property) bool { return !p.Verdict.HasTrace() })
	permitted := catalog.Permitted.Property
	i := slices.IndexFunc(r.Risks, func(risk profile.Risk) bool { return risk.Property == permitted && risk.Set == nil })
	if err != nil || i < 0 {
		return results, err
	}
	if !slices.Contains(namesOf(results), permitted) {
		search := q.searchOf()
		search.Options.Check, search.Options.SupersededBy = []string{permitted}, nil
		switch out, err := c.Search(ctx, search); {
		case err != nil:
			return nil, err
		case out.HasTrace(permitted):
			results = append(results, report.Property{Name: permitted, Verdict: model.Reached})
		case !out.Exhaustive:
			return results, nil // The note on the risk remains.
		}
	}
	r.Notes = slices.DeleteFunc(r.Notes, func(note string) bool { return note == r.Risks[i].Text })
	r.Risks = slices.Delete(r.Risks, i, i+1)
	return results, nil
}

// scriptEvents plays the script of a request without its properties and expectations.
func (q request) scriptEvents() (registry.ScriptEvents, error) {
	job := registry.Job{Spec: q.Job.Spec, Version: q.Job.Version, Set: q.Job.Set, Without: q.Job.Without}
	return q.Entry.EventsOf(job, *q.Spec.Script())
}

// observation describes the result of a guarantee or of the permitted loss.
func observation(catalog *modes.Catalog, p report.Property) explanation.Observation {
	g, isGuarantee := catalog.GuaranteeOf(p.Name)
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
	return o
}

// lineThatExpectsFailure tells the author of a script how to accept the violations of its default properties.
// It returns "" if that line would not make the command pass, because something else fails or a flag cancels expectations.
func (q request) lineThatExpectsFailure(r *report.Report) string {
	if q.Spec.Script() == nil || r.Met() || len(r.Gaps) > 0 || !q.KeepsExpectationsOfFile() {
		return ""
	}
	var entries []string
	for i, p := range r.Outcome.Properties {
		name := q.Entry.Profile(nil).Conjuncts.Main(p.Name)
		if main := q.Spec.Expect[name]; main.Verdict != "" && !main.AnyPart { // The spec expects each part by itself.
			name = p.Name
		}
		expected, isExpected := q.Spec.Expect[p.Name]
		switch f := r.Findings[i]; {
		case f.Met() && isExpected:
			if !expected.AnyPart {
				name = p.Name
			}
			entries = collect.AppendNew(entries, name+": "+report.PrintedVerdict(expected.Verdict, expected.Length))
		case f.Met():
		case f.Default && !p.Script && p.Verdict == model.Violated:
			entries = collect.AppendNew(entries, name+": "+string(page.Fails))
		default:
			return ""
		}
	}
	if entries == nil {
		return ""
	}
	edit := "add this line"
	if len(q.Spec.Expect) > 0 {
		edit = "replace its key expect with this line"
	}
	return fmt.Sprintf("If the script is meant to fail, %s: expect: {%s}", edit, strings.Join(entries, ", "))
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
