package prove

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/base/term"
	"mc/internal/check/specfile"
	"mc/internal/prover/proof"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// counter returns a request for a module that counts, and its first n states.
func counter(t *testing.T, n int) (Request, []transition.State) {
	t.Helper()
	dir := t.TempDir()
	path := filepath.Join(dir, "M.tla")
	module := fmt.Sprintf("---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x \\in 1..%d\nNext == x' = x + 1\n====\n", n)
	if err := errors.Join(os.WriteFile(path, []byte(module), 0o666), os.WriteFile(filepath.Join(dir, "M.cfg"), []byte("INIT Init NEXT Next"), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load(path, tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var states []transition.State
	sys := spec.System()
	sys.Init(func(s transition.Ptr) { states = append(states, sys.State(s)) })
	return Request{Spec: specfile.ForModule("M.tla"), Module: spec, Inductive: []string{"Ind"}, Flags: Flags{Full: "--full"}}, states
}

func TestIncompleteProofNeverPasses(t *testing.T) {
	q, states := counter(t, 1)
	failure := []proof.Failure[transition.State]{{Obligation: proof.Implication, Formula: "Safe", States: states}}
	stopped, unsupported := errors.New("stopped"), &tla.Error{Kind: tla.Unsupported}
	for _, c := range []struct {
		result proof.Result[transition.State]
		want   judge.Code
	}{
		{proof.Result[transition.State]{}, judge.OK},
		{proof.Result[transition.State]{Stopped: stopped}, judge.Inconclusive},
		{proof.Result[transition.State]{Stopped: unsupported}, judge.BadConfig},
		{proof.Result[transition.State]{Stopped: errInterrupted}, judge.Interrupted},
		{proof.Result[transition.State]{Vacuous: true}, judge.Unmet},
		{proof.Result[transition.State]{Stopped: unsupported, Vacuous: true, Failures: failure}, judge.Safety},
	} {
		c.result.Invariants = []proof.Invariant{{Formula: proof.Formula{Name: "Implied"}, Implied: proof.Holds}}
		r := newReport(q, q.Module.System().Labelled(), &c.result)
		if r.Code != c.want {
			t.Errorf("%+v: got exit code %d, want %d", c.result, r.Code, c.want)
		}
		for _, f := range r.Findings() {
			if passes := f.Verdict == model.Holds; passes != (c.want == judge.OK) {
				t.Errorf("exit code %d, but a CI report has %+v", r.Code, f)
			}
		}
	}
}

// manyFailures returns a report with 18 lemmas, in which 30 cells fail.
func manyFailures(t *testing.T, actions int) *Report {
	const lemmas, failures = 18, 30
	q, states := counter(t, failures+1)
	var result proof.Result[transition.State]
	for i := range lemmas {
		result.Lemmas = append(result.Lemmas, proof.Formula{Name: fmt.Sprint("LaterLeadersHoldCommitted", i)})
		result.Initially = append(result.Initially, proof.Holds)
	}
	for i := range actions {
		result.Actions = append(result.Actions, proof.Action{Formula: proof.Formula{Name: fmt.Sprint("AcceptAlterPartition", i)},
			Preserves: append([]proof.Outcome(nil), result.Initially...)})
	}
	for i := range failures {
		a := &result.Actions[i%actions]
		a.Preserves[i%lemmas] = proof.Fails
		result.Failures = append(result.Failures, proof.Failure[transition.State]{Obligation: proof.Consecution, Action: a.Name,
			Formula: result.Lemmas[i%lemmas].Name, States: states[i : i+2], Reason: "x < 0 is false"})
	}
	return newReport(q, q.Module.System().Labelled(), &result)
}

func TestManyFailuresFitATerminal(t *testing.T) {
	const width = 80
	for _, actions := range []int{14, 100} {
		var brief, full strings.Builder
		r := manyFailures(t, actions)
		if err := errors.Join(r.Text(&brief, Style{Style: report.Style{Width: width}}), r.Text(&full, Style{Style: report.Style{Width: width, Whole: true}})); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(brief.String()) {
			if line = strings.TrimSuffix(line, "\n"); term.Width(line) > width && !strings.Contains(line, string(filepath.Separator)+"M.") {
				t.Errorf("a line exceeds %d columns: %s", width, line)
			}
		}
		count := func(text *strings.Builder, phrase string) int { return strings.Count(text.String(), phrase) }
		rows, _, _ := strings.Cut(brief.String(), "Nothing is proved")
		if strings.Count(rows, "FAILS") != 18 || strings.Count(rows, "AcceptAlterPartition") != 30 {
			t.Errorf("want a row for each of 18 lemmas, with 30 actions in all:\n%s", rows)
		}
		if count(&brief, "x < 0 is false") != 30 || count(&brief, "x' = ") > 15 || count(&brief, "--full") != 1 || count(&full, "x' = ") != 30 {
			t.Errorf("want every failure, and every state only with --full:\n%s", &brief)
		}
	}
}
