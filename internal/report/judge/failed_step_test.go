package judge

import (
	"testing"

	"mc/model"
)

func TestResultsOfAnEditedScript(t *testing.T) {
	for _, c := range []struct {
		script, property model.Verdict
		byDefault, want  Code
	}{
		{model.Holds, model.Violated, OK, OK},
		{model.Holds, model.Holds, Unmet, Unmet},
		{model.Violated, model.Holds, Unmet, Inconclusive},
		{model.Violated, model.Violated, Unmet, Inconclusive},
	} {
		r := Result{Scripted: true, Properties: []Property{
			{Script: true, Verdict: c.script},
			{Verdict: c.property, Expect: Expectation{Verdict: model.Violated}},
		}}
		byDefault, got := Check(r, Options{}).Code, Check(r, Options{FailedStepIsInconclusive: true}).Code
		if byDefault != c.byDefault || got != c.want {
			t.Errorf("%+v: got %d and %d", c, byDefault, got)
		}
	}
}
