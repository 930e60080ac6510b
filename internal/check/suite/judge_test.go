package suite

import (
	"testing"

	"mc/explorer"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
)

// traceOfLength is one of n states.
func traceOfLength(n int) *traces.File { return &traces.File{Steps: make([]traces.Event, n-1)} }

func TestJudge(t *testing.T) {
	for _, tc := range []struct {
		name   string
		got    report.Property
		expect string // "" for none
		whole  bool
		strict bool
		want   judge.Code
	}{
		{"holds", report.Property{Verdict: model.Holds}, "", true, true, judge.OK},
		{"bounds", report.Property{Verdict: model.HoldsWithinBounds}, "", false, false, judge.OK},
		{"bounds strict", report.Property{Verdict: model.HoldsWithinBounds}, "", false, true, judge.Inconclusive},
		{"vacuous", report.Property{Verdict: model.Vacuous}, "", true, false, judge.Unmet},
		{"vacuous strict", report.Property{Verdict: model.Vacuous}, "", true, true, judge.Unmet},
		{"inconclusive", report.Property{Verdict: model.Inconclusive}, "", false, false, judge.Inconclusive},
		{"safety", report.Property{Verdict: model.Violated, Kind: model.Step, Trace: traceOfLength(3)}, "", false, false, judge.Safety},
		{"deadlock", report.Property{Name: "deadlock", Kind: model.Deadlock, Verdict: model.Violated, Trace: traceOfLength(3)}, "", false, false, judge.Deadlock},
		{"goal", report.Property{Verdict: model.Reached, Trace: traceOfLength(3)}, "", false, true, judge.OK},
		{"goal missed", report.Property{Verdict: model.Unreachable}, "", true, false, judge.Unmet},

		{"expected holds", report.Property{Verdict: model.Holds}, "holds", true, true, judge.OK},
		{"holds, but bounds", report.Property{Verdict: model.HoldsWithinBounds}, "holds", false, false, judge.Inconclusive},
		{"holds, but of nothing", report.Property{Verdict: model.Vacuous}, "holds", true, false, judge.Unmet},
		{"holds, but of nothing, strict", report.Property{Verdict: model.Vacuous}, "holds", true, true, judge.Unmet},
		{"holds, but of nothing so far", report.Property{Verdict: model.Vacuous}, "holds", false, false, judge.Inconclusive},
		{"holds, but violated", report.Property{Verdict: model.Violated, Trace: traceOfLength(3)}, "holds", true, false, judge.Safety},
		{"bounds, as said", report.Property{Verdict: model.HoldsWithinBounds}, "holds-within-bounds", false, true, judge.OK},
		{"bounds, and beyond", report.Property{Verdict: model.Holds}, "holds-within-bounds", true, true, judge.OK},
		{"violated, as said", report.Property{Verdict: model.Violated, Trace: traceOfLength(3)}, "violated:3", false, true, judge.OK},
		{"violated, any length", report.Property{Verdict: model.Violated, Trace: traceOfLength(3)}, "violated", false, true, judge.OK},
		{"violated, longer", report.Property{Verdict: model.Violated, Trace: traceOfLength(3)}, "violated:2", false, true, judge.Unmet},
		{"violated, but holds", report.Property{Verdict: model.Holds}, "violated:2", true, false, judge.Unmet},
		{"violated, but bounds", report.Property{Verdict: model.HoldsWithinBounds}, "violated:2", false, false, judge.Inconclusive},
		{"reachable, but not", report.Property{Verdict: model.Unreachable}, "reachable:2", true, false, judge.Unmet},
		{"reachable, but cut", report.Property{Verdict: model.Inconclusive}, "reachable:2", false, false, judge.Inconclusive},
		{"unreachable, but reached", report.Property{Verdict: model.Reached, Trace: traceOfLength(3)}, "unreachable", false, false, judge.Unmet},
		{"unreachable, as said", report.Property{Verdict: model.Unreachable}, "unreachable", true, true, judge.OK},
		{"vacuous, as said", report.Property{Verdict: model.Vacuous}, "vacuous", true, true, judge.OK},
		{"vacuous, but holds", report.Property{Verdict: model.Holds}, "vacuous", true, false, judge.Unmet},
	} {
		t.Run(tc.name, func(t *testing.T) {
			expect := map[string]specfile.Expectation{}
			if tc.expect != "" {
				e, err := specfile.ParseExpectation(tc.expect)
				if err != nil {
					t.Fatal(err)
				}
				expect[tc.got.Name] = e
			}
			out := &report.Outcome{Exhaustive: tc.whole, Properties: []report.Property{tc.got}}
			j := Judge(out, &specfile.Spec{Expect: expect}, tc.strict)
			if j.Code != tc.want {
				t.Errorf("code %d, want %d", j.Code, tc.want)
			}
		})
	}
}

// TestNothingChecked covers an exploration without properties.
func TestNothingChecked(t *testing.T) {
	cut := &report.Outcome{Verdict: model.HoldsWithinBounds}
	if got := Judge(cut, &specfile.Spec{}, false).Code; got != judge.OK {
		t.Errorf("code %d, want 0", got)
	}
	if got := Judge(cut, &specfile.Spec{}, true).Code; got != judge.Inconclusive {
		t.Errorf("strict: code %d, want 3", got)
	}
}

// TestWorse holds the order of the codes: when several things fail, the exit
// code is the first that applies.
func TestWorse(t *testing.T) {
	order := []judge.Code{judge.Usage, judge.IO, judge.Fault, judge.Safety, judge.Liveness, judge.Deadlock, judge.Unmet, judge.Inconclusive, judge.OK}
	for i, a := range order {
		for _, b := range order[i:] {
			if judge.Worse(a, b) != a || judge.Worse(b, a) != a {
				t.Errorf("Worse(%d, %d) = %d, want %d", a, b, judge.Worse(a, b), a)
			}
		}
	}
}

// TestEveryKindHasACode: a property of any kind that is broken ends a run with
// a code of its own kind.
func TestEveryKindHasACode(t *testing.T) {
	for _, kind := range model.Kinds() {
		has := judge.Simulation(judge.Walks{Properties: []judge.Sampled{{Kind: kind, Found: true}}}, judge.Options{}).Code != judge.OK
		if has == kind.IsGoal() {
			t.Errorf("%s: a code for its violation: %v; a goal cannot be violated, all else can", kind, has)
		}
	}
}

func TestExpectedVacuityNeedsAFinishedSearch(t *testing.T) {
	out := &report.Outcome{Properties: []report.Property{{Name: "P", Verdict: model.Vacuous}}}
	expect := map[string]specfile.Expectation{"P": {Verdict: model.Vacuous}}
	if got := Judge(out, &specfile.Spec{Expect: expect}, false).Code; got != judge.OK {
		t.Errorf("within a constraint: got %v, want %v", got, judge.OK)
	}
	out.Cut.Reasons = []explorer.Reason{{Kind: explorer.MaxDepth}}
	if got := Judge(out, &specfile.Spec{Expect: expect}, false).Code; got != judge.Inconclusive {
		t.Errorf("at a limit: got %v, want %v", got, judge.Inconclusive)
	}
}
