package explorer

import (
	"testing"

	"mc/model"
	"mc/model/transition"
)

func TestOnlyTheUsersLimitBeyondAViewWithdrawsAPass(t *testing.T) {
	for _, test := range []struct {
		why  Reason
		want model.Verdict
	}{
		{Reason{Kind: MaxStates}, model.Holds},
		{Reason{Kind: MaxDepth}, model.Holds},
		{Reason{Kind: Timeout}, model.Inconclusive},
		{Reason{Kind: Interrupted}, model.Inconclusive},
	} {
		r := &Result[transition.State]{Verdict: model.Holds, Exhaustive: true, Properties: []PropertyResult[transition.State]{{Verdict: model.Holds}}}
		wider := &Result[transition.State]{Cut: Cut{Reasons: []Reason{test.why}}}
		searches := viewSearches{m: new(transition.System), result: r}
		searches.add(transition.View{IsProbe: true}, wider, removeViewLimits(&wider.Cut, false))
		combineVerdicts(r)
		if r.Verdict != test.want || r.Properties[0].Verdict != test.want {
			t.Errorf("after %v, got %s, want %s", test.why, r.Verdict, test.want)
		}
	}
}
