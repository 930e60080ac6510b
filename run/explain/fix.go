package explain

// This file names the fix of a spec's counterexample, as mc check does.

import (
	"context"
	"slices"

	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/run/internal/check"
	"mc/run/internal/diagnose"
	"mc/run/internal/history"
	"mc/run/internal/load"
	"mc/run/specfile"
)

// fixStates limits the search for the counterexample of a spec, so that an explanation stays quick.
const fixStates = 500_000

// fix describes the confirmed fix of a spec's counterexample. It returns "" if none is known.
func (l *Library) fix(s *Scenario) string {
	s.settings.diagnosed.Do(func() {
		ctx := context.Background()
		c := l.counterexample(ctx, s)
		if c.Trace == nil {
			return
		}
		candidates := l.counterpart(s)
		if c.Trace.Loop == nil { // Each candidate for a cycle needs a complete search.
			candidates = append(diagnose.Candidates(c, nil), candidates...)
		}
		if d, _ := diagnose.Diagnose(ctx, c, slices.Values(candidates)); d != nil {
			s.settings.fix = d.Summary(c.Entry)
		}
	})
	return s.settings.fix
}

// counterexample returns the trace that mc check prints for a spec of a Go model.
// The result has no trace after an error, which mc check reports.
func (l *Library) counterexample(ctx context.Context, s *Scenario) (c diagnose.Counterexample) {
	if l.suite == nil || specfile.IsModule(s.Spec.Model) {
		return c
	}
	spec, err := l.suite.Embedded(s.Spec.Name) // The library has not read the steps of a script.
	if err != nil {
		return c
	}
	t, err := load.Resolve(l.suite, spec)
	if err != nil {
		return c
	}
	t.Job.Options.MaxStates = fixStates
	if r, err := history.Check(ctx, l.suite, check.Request{Target: t}.Undiagnosed()); err == nil {
		if i := slices.IndexFunc(r.Outcome.Properties, func(p report.Property) bool { return !p.Script && p.Verdict == model.Violated }); i >= 0 {
			c.Models, c.Entry, c.Trace = l.Models, t.Entry, r.Outcome.Properties[i].Trace
		}
	}
	return c
}

// counterpart returns the change that leads to the nearest passing spec, unless it undoes a released change.
func (l *Library) counterpart(s *Scenario) []diagnose.Fix {
	twin := l.twin(s)
	if twin == nil {
		return nil
	}
	var r diagnose.Rules
	for _, v := range twin.Differs {
		if wording.HistoryOf(s.Entry.Name()).Undoes(v.Key, v.Was, v.Value) != nil {
			return nil
		} else if v.Key == s.Entry.Variants().Key() {
			r.As = v.Value
		} else {
			r.Set = append(r.Set, diagnose.Value{Name: v.Key, Text: v.Value})
		}
	}
	return []diagnose.Fix{{Rules: r, LastResort: true}}
}
