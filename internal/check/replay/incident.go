package replay

// This file replays a trace or a script of a Go model on a TLA+ module; see package incident.

import (
	"context"

	"mc/internal/base/collect"
	"mc/internal/base/filetree"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
)

// ModuleNamed returns the TLA+ module that the argument of a change names, or "".
func ModuleNamed(l *load.Loader, as string) string {
	if specfile.IsModule(as) {
		return as
	}
	return tlaload.Original(l.Suite.Specs.Files, as+".tla")
}

// IsGoScript reports whether a name selects the script of a Go model.
func IsGoScript(l *load.Loader, name string) bool {
	_, isBuiltin := l.Suite.Specs.Path(name)
	if !load.IsSpecFile(name) && (!isBuiltin || filetree.Existing(name) != "") {
		return false
	}
	found, err := l.Suite.Find(name) // Open reports the error.
	return err == nil && found[0].Script() != nil && !specfile.IsModule(found[0].Model)
}

// OnModule checks a module with every timing of an incident. That is the trace f, or else the named script.
// The report has the exit code of a replay with the expected verdict, which may be empty.
func OnModule(ctx context.Context, l *load.Loader, name string, f *traces.File, module string, expect model.Verdict) (load.Target, *report.Report, error) {
	spec := specfile.ForModule(module)
	spec.Incident, spec.IncidentTrace = name, f
	spec.Override("incident", l.Option("as", module))
	t, err := l.Spec(ctx, spec)
	if err != nil {
		return t, nil, l.AddHint(err)
	}
	r, err := (&check.Checker{Suite: &l.Suite, History: l.History}).Check(ctx, t)
	if err != nil {
		return t, nil, &SearchError{err}
	}

	result := judge.Result{Scripted: true, Properties: []judge.Property{{Script: true, Verdict: model.Holds, Expect: judge.Expectation{Verdict: expect}}}}
	switch {
	case r.Outcome.Verdict == model.Violated:
		result.Properties[0].Verdict = model.Violated
	case r.Gaps.OfKind(judge.SkippedEvent) != nil: // The design has not faced the incident.
		result.Properties[0].Verdict = model.Inconclusive
	case !r.Met():
		result.Omissions = judge.Omissions{{Text: "mc did not confirm a fix", Accept: judge.AcceptUnconfirmedFix}}
	}
	j := judge.Check(result, judge.Options{})
	r.Exit, r.Remedies = new(int(j.Code)), nil
	for _, m := range r.Gaps {
		if m.Detail != "" {
			r.Remedies = append(r.Remedies, m.Detail)
		}
		if m.Kind == judge.SkippedEvent { // The other gaps name expectations that a replay does not have.
			r.Remedies = collect.AppendNew(r.Remedies, m.Accept)
		}
	}
	if expect == "" {
		r.Remedies = append(r.Remedies, j.Remedies(nil)...)
	}
	return t, r, nil
}
