package tla_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/itfcheck"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/render"
)

func TestReplayAgainstEditedSpec(t *testing.T) {
	f := counterexample(t, "testdata/Lock.tla")
	for _, c := range []struct {
		name  string
		edits []string
		kind  string // of the divergence; empty if the trace replays
		text  string
	}{
		{"unchanged", nil, "", "Lock.tla:23"},
		{"reordered", []string{"{a, b}", "{b, a}", `Test(c) \/ Set(c)`, `Set(c) \/ Test(c)`,
			"VARIABLES pc, owner, history", "VARIABLES history, owner, pc\nOrder == [seen |-> \"critical\"]"}, "", "Lock.tla:24"},
		{"new variable", []string{"VARIABLES", "VARIABLES n,", "history = <<>>", `history = <<>> /\ n \in 0..1`,
			"UNCHANGED <<", "UNCHANGED <<n, ", "owner' = c", `owner' = c /\ n = 1 /\ n' \in 0..1`, "Owns(c)\n", "Owns(c) \\/ n = 0\n"}, "", "n = 0"},
		{"fixed", []string{"owner' = c", `owner' = c /\ owner = Nobody`}, traces.NotEnabled, "step 4 (Set(b))"},
		{"renamed action", []string{"Set(", "Take("}, traces.NotEnabled, "Take(a) leads to the recorded state"},
		{"other effect", []string{`= "critical"]`, `= "in"]`}, traces.StateDiffers, `pc[a] is "in" in the specification but "critical" in the trace`},
		{"other start", []string{"history = <<>>", "history = <<1>>"}, traces.StartDiffers, "history is <<1>>"},
		{"renamed variable", []string{"history", "log"}, traces.StartDiffers, `variable "history"`},
		{"weaker invariant", []string{"owner = c", "owner # Nobody"}, traces.NotViolated, "Safe"},
	} {
		t.Run(c.name, func(t *testing.T) {
			sys := must(tla.Load(writeLock(t, c.edits...), tla.Options{})).System()
			if changed := f.Source.Changed(sys); len(changed) > 0 != (c.edits != nil) {
				t.Errorf("changed files: %v", changed)
			}
			r, err := traces.ReplaySystem(sys, f)
			if d, ok := errors.AsType[*traces.Divergence](err); ok && d.Kind == c.kind {
				wantText(t, d.Error(), c.text)
			} else if err == nil && c.kind == "" && r.Broken {
				wantText(t, r.Witness, c.text)
			} else {
				t.Errorf("got %v, want divergence %q", err, c.kind)
			}
		})
	}
}

func TestTraceUnderSymmetryIsABehavior(t *testing.T) {
	f := counterexample(t, writeLock(t, "{a, b}", "{a, b, c}", "INIT", "SYMMETRY Permuted INIT"))
	if r, err := replay(writeLock(t, "{a, b}", "{a, b, c}"), f); err != nil || !r.Broken || f.States() != 5 {
		t.Errorf("%v\n%s", err, rendered(t, f, "text"))
	}
}

func TestAlias(t *testing.T) {
	for alias, want := range map[string][]string{
		`[count |-> Len(history), next |-> owner']`: {"count = 0", "next' = a\n\n  3  Set(a)", "count' = 2"},
		`[first |-> history[1]]`:                    {"owner = Nobody", "ALIAS_error", "first = [client |-> a"},
		`owner`:                                     {"owner' = b", "is not a record"},
	} {
		f := counterexample(t, writeLock(t, "====", "Alias == "+alias+"\n====", "INIT", "ALIAS Alias INIT"))
		wantText(t, rendered(t, f, "text"), want...)
		if _, err := replay("testdata/Lock.tla", f); err != nil {
			t.Errorf("%s: %v", alias, err)
		}
	}
}

func TestFormats(t *testing.T) {
	f := counterexample(t, writeLock(t, `"ready"`, "\"</script>\\\"\u009b\""))
	for _, format := range render.Formats() {
		if format.Drives {
			wantText(t, fmt.Sprint(render.Render(io.Discard, f, format.Name, render.Options{})), "does not support")
			continue
		}
		text := rendered(t, f, format.Name)
		wantText(t, text, "Set(b)")
		if !format.ReadsBack {
			if strings.Contains(text, "\u009b") || format.Name == "html" && strings.Count(text, "</script>") != 2 {
				t.Errorf("%s does not escape a string", format.Name)
			}
			continue
		}
		var tree any
		if err := json.Unmarshal([]byte(text), &tree); err != nil {
			t.Fatal(err)
		}
		reformatted := "\ufeff" + string(must(json.MarshalIndent(tree, "\r", "\t")))
		if back, err := render.Read(strings.NewReader(reformatted)); err != nil || rendered(t, back, "text") != rendered(t, f, "text") {
			t.Errorf("%s does not survive reformatting: %v", format.Name, err)
		}
		if _, err := render.Read(strings.NewReader(strings.ReplaceAll(text, "Nobody", "Nobodz"))); err == nil {
			t.Errorf("a damaged %s file was accepted", format.Name)
		}
	}
}

func TestITFHasStructuredValues(t *testing.T) {
	text := rendered(t, counterexample(t, writeLock(t, "{a, b}", "{5, 7}")), "itf")
	if err := itfcheck.Trace([]byte(text)); err != nil {
		t.Error(err)
	}
	wantText(t, strings.Join(strings.Fields(text), ""), `"pc":{"#map":[[{"#bigint":"5"},"idle"],`, `"owner":"Nobody"`,
		`"history":[{"client":{"#bigint":"5"},"seen":{"#set":["ready"]}}]`, `"mbt::actionTaken":"Set"`,
		`"mbt::nondetPicks":{"c":{"tag":"Some","value":{"#bigint":"7"}}}`)
}

// The formulas that a trace prints for a step must be true of that step.
func TestChangesAreValidTLA(t *testing.T) {
	const body = `VARIABLES s, q, f, n
Init == n = 0 /\ s = 1..30 /\ q = [i \in 1..30 |-> i] /\ f = [i \in 0..9 |-> [a |-> 1..20, b |-> i]]
Next == /\ n' = n + 1 /\ s' = (s \ {n}) \cup {33 - n}
        /\ q' = <<Append(q, 0), Tail(q), q \o <<1, 2>>, SubSeq(q, 1, 25)>>[n + 1]
        /\ f' = <<[f EXCEPT ![2].a = @ \ {3}], 10 :> f[0] @@ f, [i \in 0..5 |-> f[i]], [f EXCEPT ![0].b = -1]>>[n + 1]
Inv == n < 4
`
	printed := "Printed == TRUE"
	for i, step := range counterexample(t, writeModule(t, body, "INVARIANT Inv")).Steps {
		for _, c := range step.Changes {
			printed += fmt.Sprintf(" /\\ (n = %d => %s)", i, c.Formula())
		}
	}
	wantText(t, printed, "Tail(q)", `f[2].a' = f[2].a \ {3}`, "DOMAIN f", "@@ f")
	counterexample(t, writeModule(t, body+printed+"\nChecked == Assert(Printed, n)", "INVARIANT Inv ACTION_CONSTRAINT Checked"))
}

func TestTraceToEvaluationError(t *testing.T) {
	path := writeLock(t, "owner' = c", "owner' = history[1]")
	spec := must(tla.Load(path, tla.Options{}))
	_, err := explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 2))
	failure, failed := errors.AsType[*transition.Failure](err)
	if e, ok := errors.AsType[*tla.Error](err); !ok || !failed || e.Position != (tla.Position{File: path, Line: 17, Column: 23}) {
		t.Fatalf("got %v", err)
	}
	f := must(traces.RecordSystem(spec.System(), failure.Path, traces.Meta{MC: "test", Verdict: model.Inconclusive}))
	wantText(t, rendered(t, f, "text"), "1  Test(a)", "one trace of 1 step")
	r := must(traces.ReplaySystem(spec.System(), f))
	if _, err := traces.ChoicesSystem(spec.System(), r, f, 1); err != nil {
		t.Errorf("the choices in the failing state: %v", err)
	}
}

func TestMinimizeAndCompare(t *testing.T) {
	f, sys := counterexample(t, "testdata/Lock.tla"), must(tla.Load("testdata/Lock.tla", tla.Options{})).System()
	if least := must(traces.MinimizeSystem(sys, "Safe", &must(traces.ReplaySystem(sys, f)).Path, traces.MinimizeOptions{})); least.Path.States() != 5 {
		t.Errorf("the minimized trace has %d states, want 5", least.Path.States())
	}
	other := must(tla.Load(writeLock(t, `= "critical"]`, `= "in"]`), tla.Options{})).System()
	c := must(traces.CompareSystem(sys, f, other, [2]string{"old", "new"}))
	if c.Parting != 3 || c.Broken != [2]bool{true, false} || c.Pairs[3].Changes[0].Field != "pc[a]" {
		t.Errorf("got %+v", c)
	}
}

func TestLocate(t *testing.T) {
	original, copied, unrelated := writeLock(t), writeLock(t), writeLock(t)
	t.Chdir(filepath.Dir(filepath.Dir(original)))
	relative := filepath.Join(filepath.Base(filepath.Dir(original)), "Lock.tla")
	f := counterexample(t, relative)
	if path, line, _ := f.Source.Position(f.Property.Ref); path != filepath.ToSlash(relative) || line != 23 {
		t.Errorf("the false conjunct is at %s:%d", path, line)
	}
	t.Chdir(filepath.Dir(unrelated))
	// The directory of the check is relative to the trace, and absolute in earlier releases.
	for _, f.Source.Dir = range []string{filepath.ToSlash(filepath.Dir(filepath.Dir(original))), ".."} {
		for traceDir, want := range map[string]string{t.TempDir(): original, filepath.Dir(copied): copied} {
			got := must(f.Source.Locate(filepath.Join(traceDir, "trace.json")))
			sameFile := func(a, b string) bool { return os.SameFile(must(os.Stat(a)), must(os.Stat(b))) }
			if !slices.EqualFunc([]string{got.Module, got.Config}, []string{want, strings.TrimSuffix(want, "tla") + "cfg"}, sameFile) {
				t.Errorf("got %s and %s, want %s", got.Module, got.Config, want)
			}
		}
	}
	if err := errors.Join(os.Remove(original), os.Remove(unrelated)); err != nil {
		t.Fatal(err)
	}
	_, err := f.Source.Locate("trace.json")
	wantText(t, fmt.Sprint(err), "Lock.tla", "copy the specification")
}

func TestLocatePrefersUnchangedFiles(t *testing.T) {
	original, namesake, reconfigured := writeLock(t), writeLock(t, `= "critical"]`, `= "in"]`), writeLock(t)
	if err := os.WriteFile(strings.TrimSuffix(reconfigured, "tla")+"cfg", []byte("INIT Init"), 0o666); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Dir(original))
	f := counterexample(t, "Lock.tla")
	for _, c := range []struct{ name, check, working, trace, want string }{
		{"another module beside the trace", original, namesake, namesake, original},
		{"another configuration beside the trace", original, namesake, reconfigured, original},
		{"a trace that was copied away", namesake, original, namesake, original},
		{"only the configuration differs", reconfigured, namesake, namesake, reconfigured},
		{"a module that was edited in place", namesake, namesake, original, namesake},
	} {
		t.Chdir(filepath.Dir(c.working))
		f.Source.Dir = filepath.ToSlash(filepath.Dir(c.check))
		got := must(f.Source.Locate(filepath.Join(filepath.Dir(c.trace), "trace.json")))
		if !os.SameFile(must(os.Stat(got.Module)), must(os.Stat(c.want))) {
			t.Errorf("%s: got %s, want %s", c.name, got.Module, c.want)
		}
	}
}

// Release 989233c4 stored every value in full.
func TestReplayOfUnabbreviatedValue(t *testing.T) {
	path := writeModule(t, "VARIABLE x\nInit == x = [i \\in 1..200000 |-> 1000]\nNext == x' = <<>>\nInv == x # <<>>", "INVARIANT Inv")
	spec := must(tla.Load(path, tla.Options{}))
	old := spec.System().Edit(func(s *transition.System) {
		s.View = func(state transition.Ptr) model.View {
			return model.View{Lanes: []model.Lane{{Name: "state", Fields: s.Source.Unabbreviated(state)}}}
		}
	})
	r := must(explorer.CheckSystem(t.Context(), old, optionsFor(spec, 1)))
	f := must(traces.RecordSystem(old, r.Properties[0].Path, traces.Meta{MC: "test", Property: "Inv", Verdict: r.Verdict}))
	if size := len(must(f.Variables(0))["x"]); size <= transition.MaxShown {
		t.Fatalf("the recorded value has %d bytes", size)
	}
	if _, err := replay(path, f); err != nil {
		t.Error(err)
	}
}
