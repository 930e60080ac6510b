package verdict

import (
	"math/rand/v2"
	"slices"
	"testing"

	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// The entries come in any order, so a simple list of rules must give each verdict.
func TestRulesOfTheVerdict(t *testing.T) {
	r := rand.New(rand.NewPCG(181, 4))
	q := Question{Written: []string{"written"}, SupersededBy: map[string]string{"part": "main"}}
	names := []string{"main", "part", "other"}
	for range 500 {
		first := &report.Outcome{Verdict: model.Holds, Exhaustive: true}
		var rest Ledger
		want := map[string]model.Verdict{}
		hidden := 0
		for _, name := range names {
			first.Properties = append(first.Properties, report.Property{Name: name, Verdict: model.Holds})
			violated := report.Property{Name: name, Verdict: model.Violated, Trace: new(traces.File)}
			want[name] = model.Holds
			for _, rule := range []struct { // The strongest comes last.
				entry   Entry
				verdict model.Verdict
			}{
				{Trace{violated, map[string]int{"written": 1}}, model.Holds},
				{Untestable{Property: name}, model.Vacuous},
				{Doubt{Property: name}, model.Inconclusive},
				{Trace{violated, map[string]int{"open": 1}}, model.Violated},
			} {
				if r.IntN(3) == 0 {
					rest, want[name] = append(rest, rule.entry), rule.verdict
				}
			}
		}
		if want["main"] == model.Violated {
			delete(want, "part")
		}
		for _, entry := range rest {
			if trace, isTrace := entry.(Trace); isTrace && q.Excludes(trace.Needs) && want[trace.Name] != model.Violated && want[trace.Name] != "" {
				hidden++
			}
		}
		r.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })

		out := Of(q, append(Ledger{Search{first}}, rest...))
		isWrong := func(p report.Property) bool { return p.Verdict != want[p.Name] }
		if len(out.Properties) != len(want) || slices.ContainsFunc(out.Properties, isWrong) || len(out.Omitted) != hidden {
			t.Fatalf("%+v: got %v with %d omissions, want %v with %d", rest, verdictsOf(out), len(out.Omitted), want, hidden)
		}
		if slices.ContainsFunc(first.Properties, func(p report.Property) bool { return p.Verdict != model.Holds }) || first.Omitted != nil {
			t.Fatalf("%+v: the outcome of the search has changed", rest)
		}
	}
}

func TestLaterSearchKeepsAnEarlierTrace(t *testing.T) {
	search := func(p ...report.Property) Search { return Search{&report.Outcome{Verdict: model.Holds, Properties: p}} }
	violated := report.Property{Name: "a", Verdict: model.Violated, Trace: new(traces.File)}
	out := Of(Question{}, Ledger{search(violated, report.Property{Name: "b", Verdict: model.Inconclusive}),
		search(report.Property{Name: "a", Verdict: model.Holds}, report.Property{Name: "b", Verdict: model.Holds})})
	if got := verdictsOf(out); !slices.Equal(got, []model.Verdict{model.Violated, model.Holds}) || out.Verdict != model.Violated {
		t.Errorf("got %s with %v", out.Verdict, got)
	}
}
