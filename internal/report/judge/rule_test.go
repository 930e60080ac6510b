package judge

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/model"
)

func TestRuleForExitCodeZero(t *testing.T) {
	const bounded = model.HoldsWithinBounds
	for name, c := range map[string]struct {
		omission        *Omission
		verdict, expect model.Verdict
		want, strict    Code
	}{
		"no omission":                {nil, model.Holds, "", OK, OK},
		"constraint":                 {nil, bounded, "", OK, Inconclusive},
		"vacuous":                    {nil, model.Vacuous, "", Unmet, Unmet},
		"vacuous, expected to hold":  {nil, model.Vacuous, model.Holds, Unmet, Unmet},
		"vacuous on purpose":         {nil, model.Vacuous, model.Vacuous, OK, OK},
		"gap":                        {&Omission{}, model.Holds, "", Inconclusive, Inconclusive},
		"gap of the property":        {&Omission{Property: "P"}, model.Holds, model.Holds, Inconclusive, Inconclusive},
		"gap of an unlisted one":     {&Omission{Property: "Q"}, model.Holds, "", Inconclusive, Inconclusive},
		"accepted gap":               {&Omission{}, model.Holds, bounded, OK, OK},
		"gap beside a violation":     {&Omission{}, model.Violated, "", Safety, Safety},
		"expected violation":         {&Omission{}, model.Violated, model.Violated, OK, OK},
		"gap may hide the violation": {&Omission{}, model.Holds, model.Violated, Inconclusive, Inconclusive},
		"gap may hide the goal":      {&Omission{}, model.Unreachable, model.Unreachable, Inconclusive, Inconclusive},
		"gap beside a vacuous one":   {&Omission{}, model.Vacuous, "", Unmet, Unmet},
		"gap, vacuous on purpose":    {&Omission{}, model.Vacuous, model.Vacuous, OK, OK},
		"chosen":                     {&Omission{Scope: Chosen}, model.Holds, "", OK, OK},
		"harmless":                   {&Omission{Scope: Harmless}, model.Holds, "", OK, OK},
		"unless strict":              {&Omission{Scope: UnlessStrict}, model.Holds, bounded, OK, Inconclusive},
	} {
		r := Result{Exhaustive: true, Properties: []Property{{Name: "P", Verdict: c.verdict, Expect: Expectation{Verdict: c.expect}}}}
		if c.omission != nil {
			r.Omissions = Omissions{*c.omission}
		}
		if got, strict := Check(r, Options{}).Code, Check(r, Options{Strict: true}).Code; got != c.want || strict != c.strict {
			t.Errorf("%s: got %d, and %d if strict; want %d and %d", name, got, strict, c.want, c.strict)
		}
	}
}

func TestRemedies(t *testing.T) {
	r := Result{Exhaustive: true, Omissions: Omissions{{Property: "P", Detail: "The cause."}},
		Properties: []Property{{Name: "P", Verdict: model.Holds}, {Name: "Q", Verdict: model.Holds}, {Name: "R", Verdict: model.Vacuous}}}
	want := []string{"The cause.",
		`To accept this result, add --expect P=holds-within-bounds --expect R=vacuous, or "expect: {P: holds-within-bounds, R: vacuous}" in a spec.`}
	if diff := cmp.Diff(want, Check(r, Options{}).Remedies([]string{"P", "Q", "R"})); diff != "" {
		t.Error(diff)
	}
}

func TestVacuousDefaultProperty(t *testing.T) {
	tested := Property{Name: "Q", Verdict: model.Holds}
	invariant := Property{Kind: model.Always, Verdict: model.Vacuous, Default: true}
	liveness := Property{Kind: model.EventuallyAlways, Verdict: model.Vacuous, Default: true}
	for name, c := range map[string]struct {
		r    Result
		want Code
	}{
		"beside a tested property": {Result{Properties: []Property{invariant, liveness, tested}, Exhaustive: true}, OK},
		"nothing was tested":       {Result{Properties: []Property{invariant}, Exhaustive: true}, Unmet},
		"under a constraint":       {Result{Properties: []Property{liveness, tested}}, Unmet},
	} {
		if got, strict := Check(c.r, Options{}).Code, Check(c.r, Options{Strict: true}).Code; got != c.want || strict != Unmet {
			t.Errorf("%s: got %d, and %d if strict", name, got, strict)
		}
	}
}
