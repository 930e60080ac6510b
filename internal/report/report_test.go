package report

import (
	"encoding/json"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/report/judge"
	"mc/model"
)

// cutRun is a run of many properties that was cut, without a trace.
func cutRun() *Report {
	out := &Outcome{
		Model:     "toy",
		Constants: []Setting{{Name: "brokers", Text: "3", Notable: true}, {Name: "fast", Text: "on"}},
		Verdict:   model.HoldsWithinBounds,
		States:    explorer.States{Distinct: 1200, Generated: 5000, Depth: 7, Levels: []uint64{1, 1199}},
		Actions:   []explorer.ActionCount{{Rule: "Write", Fired: 7, New: 3}, {Rule: "Read"}, {Rule: "Erase", Absent: true}},
		Cut:       explorer.Cut{Constraint: 12, Frontier: 300, Reasons: []explorer.Reason{{Kind: explorer.MaxDepth, Limit: 7}}},
		Run:       Run{Store: "exact", Workers: 1, StoreBytes: 12000, Seconds: 0.5},
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		out.Properties = append(out.Properties, Property{Name: name, Verdict: model.Holds})
	}
	out.Properties = append(out.Properties, Property{Name: "e", Verdict: model.Vacuous})
	out.Properties[0].Lacks = []string{"reads"} // of which a claim that holds says nothing
	r := &Report{Subject: Subject{Name: "toy"}, Outcome: out, Judgement: judge.Judgement{Findings: make([]judge.Finding, len(out.Properties))}, Advice: Advice{Rules: "-v lists them"}}
	for i := range r.Findings {
		r.Findings[i] = judge.Finding{Note: map[bool]string{true: "as expected"}[out.Properties[i].Name == "e"]}
	}
	return r
}

// TestLacks: a claim about nothing says what it would take to be about something.
func TestLacks(t *testing.T) {
	r := cutRun()
	last := &r.Outcome.Properties[len(r.Outcome.Properties)-1]
	last.Lacks = []string{"reads", "acks=all|any"}
	var out strings.Builder
	if err := r.Text(&out, Style{}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"  vacuous  e without reads and acks=all|any\n",
		"warning: e holds vacuously: its premise was never true, and cannot be true without reads and acks=all|any\n"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("lacks %q:\n%s", want, &out)
		}
	}
}

func TestText(t *testing.T) {
	var out strings.Builder
	if err := cutRun().Text(&out, Style{Verbose: true}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"toy: 4 of 5 invariants hold, 1 vacuous, stopped by max-depth 7\n",
		"Model toy: brokers=3\n",
		"  vacuous  e\n",
		"5,000 states generated, 1,200 distinct, depth 7; incomplete search\n",
		"takes 10.0 bytes with storage overhead",
		"warning: search stopped by max-depth 7: 300 states were found but not yet explored\n",
		"note: the state constraint excluded 12 generated states, so the search did not continue from there\n",
		"warning: e holds vacuously: its premise was never true\n",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("lacks %q:\n%s", want, out.String())
		}
	}
	if strings.Contains(out.String(), "without reads") {
		t.Error("says what a claim lacks that holds of something")
	}
	if strings.Contains(out.String(), "\x1b") {
		t.Error("colours, though the style has none")
	}
	if strings.Contains(out.String(), "Erase") {
		t.Error("shows a rule that the constants rule out")
	}
	if strings.Contains(out.String(), "never enabled") {
		t.Error("a cut run cannot tell which rules never fire")
	}
}

// TestColor paints only what a style with colours asks for.
func TestColor(t *testing.T) {
	var out strings.Builder
	if err := cutRun().Text(&out, Style{Color: true}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), "\x1b[33mwarning:\x1b[0m search stopped by") {
		t.Errorf("no colours:\n%s", out.String())
	}
}

func TestLine(t *testing.T) {
	var out strings.Builder
	if err := cutRun().Line(&out, Style{}, 5); err != nil {
		t.Fatal(err)
	}
	if want := "  ok  toy    4 of 5 invariants hold, 1 vacuous, stopped by max-depth 7  (1200 states, 0.5s)\n        vacuous: e\n"; out.String() != want {
		t.Errorf("got  %q\nwant %q", out.String(), want)
	}
}

// TestUnfired names a few rules, and counts many.
func TestUnfired(t *testing.T) {
	r := cutRun()
	r.Outcome.Exhaustive, r.Outcome.Cut = true, explorer.Cut{}
	if got := strings.Join(r.Warnings(), "\n"); !strings.HasPrefix(got, "these actions were never possible in any explored state: Read\n") {
		t.Errorf("warnings: %s", got)
	}
	for _, name := range []string{"A", "B", "C", "D", "E", "F"} {
		r.Outcome.Actions = append(r.Outcome.Actions, explorer.ActionCount{Rule: name})
	}
	if got := strings.Join(r.Warnings(), "\n"); !strings.Contains(got, "these actions were never possible in any explored state: Read, A, B, C, D, E and 1 more actions (-v lists them)") {
		t.Errorf("warnings: %s", got)
	}
	r.Outcome.InnerActions.Dead, r.Outcome.InnerActions.Undecided = []string{"Inner"}, []string{"Rare"}
	got := strings.Join(r.Warnings(), "\n")
	if !strings.Contains(got, "D, E, Inner and 1 more actions") || !strings.Contains(got, "could not examine every state for them: Rare") {
		t.Errorf("warnings: %s", got)
	}
}

// TestJSON holds the keys of mc.result/2 and the types of constants.
func TestJSON(t *testing.T) {
	var out strings.Builder
	if err := cutRun().JSON(&out); err != nil {
		t.Fatal(err)
	}
	var got map[string]json.RawMessage
	if err := json.Unmarshal([]byte(out.String()), &got); err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]string{
		"schema":          `"mc.result/2"`,
		"constants":       `{"brokers":3,"fast":true}`,
		"verdict":         `"holds-within-bounds"`,
		"expected":        `true`,
		"exhaustive":      `false`,
		"states":          `{"distinct":1200,"generated":5000,"depth":7,"levels":[1,1199]}`,
		"cut":             `{"constraint":12,"frontier":300,"reasons":["max-depth 7"]}`,
		"actions":         `{"Read":{"fired":0,"new":0},"Write":{"fired":7,"new":3}}`,
		"bytes_per_state": `10`, "states_per_second": `2400`, "seconds": `0.5`, "workers": `1`,
		"store": `"exact"`, "collision_probability": `0`,
	} {
		if string(got[key]) != want {
			t.Errorf("%s is %s, want %s", key, got[key], want)
		}
	}
	if _, has := got["trace"]; has || strings.Count(out.String(), "\n") != 1 {
		t.Errorf("not one line without a trace: %s", out.String())
	}
}

// TestMemoryAdvice: each of the two cuts for want of memory has a remedy of its
// own.
func TestMemoryAdvice(t *testing.T) {
	for kind, want := range map[explorer.ReasonKind]string{
		explorer.Memory: "search stopped by memory 512 bytes: 9 states were found but not yet explored; " +
			"the counts omit 4 states found at the next, unfinished depth; spill",
		explorer.SystemMemory: "search stopped by system memory at 512 bytes: 9 states were found but not yet explored; " +
			"the counts omit 4 states found at the next, unfinished depth; limit",
	} {
		r := &Report{Outcome: &Outcome{Cut: explorer.Cut{Frontier: 9, Reasons: []explorer.Reason{{Kind: kind, Limit: 512}}},
			Run: Run{Beyond: 4}}, Advice: Advice{Spill: "spill", Limit: "limit"}}
		if got := r.Warnings(); len(got) != 1 || got[0] != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
