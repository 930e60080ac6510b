package judge

import (
	"testing"

	"mc/model"
)

func TestRow(t *testing.T) {
	holds := Checked{Verdict: model.Holds, Met: true}
	bounded := Checked{Verdict: model.HoldsWithinBounds, Open: true}
	expected := Checked{Verdict: model.Violated, HasTrace: true, Met: true, Note: asExpected}
	for name, c := range map[string]struct {
		run      Run
		property Checked
		want     Row
	}{
		"search":                 {Run{Met: true}, holds, Row{Status: Holds}},
		"script":                 {Run{Scripted: true}, holds, Row{Status: NotSeen}},
		"saved trace":            {Run{Scripted: true, Saved: true}, holds, Row{Status: NotSeen, Notable: true}},
		"random values":          {Run{Random: true}, holds, Row{Status: NotSeen}},
		"assertions":             {Run{Scripted: true}, Checked{Verdict: model.Holds, Script: true, Met: true}, Row{Status: ScriptRuns}},
		"limit":                  {Run{Limited: true}, bounded, Row{Status: Incomplete}},
		"strict":                 {Run{}, bounded, Row{HoldsInBounds, "which a strict check rejects", true}},
		"violation at a limit":   {Run{Limited: true}, Checked{Verdict: model.Violated, Open: true}, Row{Status: Violated, Notable: true}},
		"another violation":      {Run{}, Checked{Verdict: model.Inconclusive, Preempted: true, Open: true}, Row{Status: Preempted}},
		"inconclusive":           {Run{}, Checked{Verdict: model.Inconclusive, Open: true}, Row{Status: Incomplete, Notable: true}},
		"vacuous":                {Run{Met: true}, Checked{Verdict: model.Vacuous, Met: true}, Row{Status: Vacuous, Notable: true}},
		"everything as expected": {Run{Met: true}, expected, Row{Status: Violated}},
		"only this as expected":  {Run{}, expected, Row{Status: Violated, Note: asExpected}},
	} {
		if got := c.run.Row(c.property); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
