package mctest

// This file passes, skips or fails a test by the rule of package judge.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// verdict is the result of a property, with the judge's decision.
type verdict struct {
	judge.Finding
	result    *explorer.PropertyResult[transition.State]
	want      model.Verdict // empty without an expectation
	omissions judge.Omissions
}

// judge decides the named properties and the postconditions of a search. It reports to t a failure that belongs to none of them.
func (c *checking) judge(t *testing.T, r *explorer.Result[transition.State], names []string) {
	t.Helper()
	var results []*explorer.PropertyResult[transition.State]
	for _, name := range names {
		results = append(results, c.resultOf(r, name))
	}
	for i, p := range r.Properties {
		if p.Postcondition {
			names, results = append(slices.Clip(names), p.Name), append(results, &r.Properties[i])
		}
	}
	whole := judge.Result{Verdict: r.Verdict, Exhaustive: r.Exhaustive, Limited: len(r.Cut.Reasons) > 0, Omissions: c.omissions}
	for i, p := range results {
		want := cmp.Or(c.o.expect[p.Name], c.o.expect[names[i]])
		isDefault := c.o.explore.Check == nil && want == ""
		whole.Properties = append(whole.Properties, judge.Property{Name: names[i], Kind: p.Kind, Verdict: p.Verdict, Expect: judge.Expectation{Verdict: want}, Default: isDefault,
			ViewLimit: p.ViewLimit})
		whole.Omissions = slices.Concat(whole.Omissions, judge.OfWaiver(names[i], p.Waived, !isDefault), judge.OfFairness(names[i], p.SkippedFairness),
			judge.OfView(names[i], p.ViewLimit))
	}
	j := judge.Check(whole, judge.Options{})
	c.verdicts = map[string]verdict{}
	for i, p := range whole.Properties {
		c.verdicts[p.Name] = verdict{j.Findings[i], results[i], p.Expect.Verdict, whole.Omissions.Of(p.Name)}
	}
	switch {
	case len(results) == 0 && c.o.hasBehavior && r.Complete && r.States.Distinct == 0:
		t.Error("mctest: vacuous: the model has no initial state")
	case j.Code == judge.OK, slices.ContainsFunc(j.Findings, func(f judge.Finding) bool { return f.Code != judge.OK }):
	case j.Gaps != nil:
		t.Errorf("mctest: not decided: %s", describeGaps(j.Gaps))
	case c.m.Source != nil: // The search of a specification still checks its assertions.
		subtest(t, "assertions", func(t testing.TB) { reportUndecided(t, r.Verdict, r.Cut) })
	}
}

// report passes, skips or fails the subtest of a property.
func (c *checking) report(t testing.TB, name string, r *explorer.Result[transition.State]) {
	t.Helper()
	v := c.verdicts[name]
	p := v.result
	isCut := len(r.Cut.Reasons) > 0 && !p.Verdict.HasTrace()
	switch {
	case p.Verdict == model.Inconclusive && c.failedFast(r):
		t.Skip("not decided: " + p.Witness)
	case v.HasGap && v.Code == judge.Inconclusive:
		t.Errorf("not decided: %s%s", describeGaps(v.omissions.Gaps(judge.Options{})), v.acceptance(name))
	case isCut && (v.Code != judge.OK || c.o.isShortened):
		reportUndecided(t, p.Verdict, r.Cut)
	case v.Code == judge.OK:
		v.log(t)
	case p.Verdict == model.Vacuous:
		t.Errorf("vacuous: %s%s", v.whyVacuous(), v.acceptance(name))
	default:
		c.wrong(t, r, p, v.want != "", v.want)
	}
}

// log says what a pass leaves out.
func (v verdict) log(t testing.TB) {
	t.Helper()
	for _, m := range v.omissions {
		t.Logf("%s; %s", v.Verdict, m.Text)
	}
	switch {
	case v.want != "":
	case v.Verdict == model.Vacuous:
		t.Log("holds vacuously: " + v.whyVacuous())
	case v.Verdict == model.HoldsWithinBounds:
		t.Log("holds within bounds: " + cmp.Or(v.result.Witness, "the search was not exhaustive"))
	}
}

func (v verdict) whyVacuous() string { return cmp.Or(v.result.Witness, "its premise was never true") }

// acceptance returns a further line with the option that accepts the verdict, or "".
func (v verdict) acceptance(name string) string {
	if !v.IsAcceptable() {
		return ""
	}
	return acceptance(name, v.Verdict)
}

func acceptance(name string, verdict model.Verdict) string {
	constant := "HoldsWithinBounds"
	if verdict == model.Vacuous {
		constant = "Vacuous"
	}
	return fmt.Sprintf("\nTo accept this result, add mctest.Expect(%q, model.%s).", name, constant)
}

// describeGaps returns the cause of each gap on its own line.
func describeGaps(gaps judge.Omissions) string {
	var lines []string
	for _, m := range gaps {
		if lines = append(lines, m.Text); m.Detail != "" {
			lines = append(lines, m.Detail)
		}
	}
	return strings.Join(lines, "\n")
}

// reportUndecided reports a verdict that a limit left open. A short test is skipped, and any other fails.
func reportUndecided(t testing.TB, verdict model.Verdict, cut explorer.Cut) {
	t.Helper()
	if testing.Short() {
		t.Skipf("not decided within %v", cut.Reasons)
	}
	t.Errorf("not decided: %s, stopped by %v", verdict, cut.Reasons)
}

// rejectGaps fails the test of an implementation if the model differs from what its author wrote.
// An expectation for the model's own name accepts that, and leaves o.
func rejectGaps(t *testing.T, sys *transition.System, o *options) {
	t.Helper()
	p := judge.Property{Name: sys.Name, Verdict: model.Holds}
	if o.expect[sys.Name] == model.HoldsWithinBounds {
		p.Expect.Verdict = model.HoldsWithinBounds
		delete(o.expect, sys.Name)
	}
	omissions := judge.OfSource(sys.Source, false).Except(judge.MissingConfig).Except(judge.UncheckedProperty)
	if j := judge.Check(judge.Result{Properties: []judge.Property{p}, Omissions: omissions}, judge.Options{}); j.Code != judge.OK {
		t.Errorf("mctest: the model is incomplete: %s%s", describeGaps(j.Gaps), acceptance(sys.Name, model.HoldsWithinBounds))
	}
}
