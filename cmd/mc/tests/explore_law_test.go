package main

// This file tests that the page of mc explore says what mc replay says, for each kind of trace.

import (
	"bufio"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/report/document"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
)

// counterModule can violate an invariant and recover, deadlock, stutter and cycle.
const counterModule = `---- MODULE M ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Inc == n < 4 /\ n' \in {n + 1, n + 2}
Wrap == n >= 4 /\ n' = 1
Next == Inc \/ Wrap
Stops == Init /\ [][Inc]_n
Fair == Init /\ [][Next]_n /\ WF_n(Next)
NotTwo == n # 2
Small == n < 2
Positive == n >= 0
Defined == <<TRUE>>[n + 1]
Nine == <>(n = 9)
====
`

var counterFiles = map[string]string{
	"M.tla":          counterModule,
	"invariant.cfg":  "SPECIFICATION Fair INVARIANT NotTwo",
	"error.cfg":      "SPECIFICATION Fair INVARIANT Defined",
	"deadlock.cfg":   "SPECIFICATION Stops",
	"cycle.cfg":      "SPECIFICATION Fair PROPERTY Nine",
	"stuttering.cfg": "SPECIFICATION Stops PROPERTY Nine CHECK_DEADLOCK FALSE",
	"bounded.cfg":    "SPECIFICATION Fair INVARIANT Positive CONSTRAINT Small",
}

// traceKinds has a check for each kind of trace, and the changes with which the trace is compared.
var traceKinds = map[string]struct {
	check   string
	changes []string
}{
	"mode":       {"--mode legacy --replicas 2 --min-isr 1 --records 1", []string{"epoch", "3.9", "epoch truncation=high-watermark", "fsync_each_write=on"}},
	"release":    {"--release 3.9 --replicas 2 --min-isr 1 --records 1 --crashes 0 --power-failures 1", []string{"4.1", "3.7", "elr"}},
	"spec":       {"kip-101-data-loss", []string{"kip-101", "epoch"}},
	"invariant":  {"--mode legacy --records 1 --crashes 0 --never hw(b1)>0", []string{"elr"}},
	"goal":       {"--mode legacy --records 1 --crashes 0 --goal hw(b1)>0", nil},
	"liveness":   {"--mode legacy --replicas 2 --records 1 --crashes 0 --eventually-always hw(b1)>1", []string{"elr"}},
	"module":     {"M.tla --config invariant.cfg", nil},
	"deadlock":   {"M.tla --config deadlock.cfg", nil},
	"cycle":      {"M.tla --config cycle.cfg", nil},
	"stuttering": {"M.tla --config stuttering.cfg", nil},
}

// traceVerdict is what the page and the terminal must agree on.
type traceVerdict struct {
	Property, Status, Cause string
	CauseStep, Steps        int
}

func replayDocument(t *testing.T, args ...string) (d document.Replay) {
	t.Helper()
	var out, messages strings.Builder
	mc(append([]string{"replay", "--json"}, args...), &out, &messages)
	if err := json.Unmarshal([]byte(out.String()), &d); err != nil || d.Model == "" {
		t.Fatalf("mc replay %q: %v\n%s%s", args, err, &out, &messages)
	}
	return d
}

func verdictOfReplay(t *testing.T, file string) traceVerdict {
	t.Helper()
	d := replayDocument(t, file)
	v := traceVerdict{Property: d.Property, Status: string(d.Status), Steps: len(readSavedTrace(t, file).Steps)}
	if d.Cause != nil {
		v.Cause, v.CauseStep = d.Cause.Text, d.Cause.Step
	}
	return v
}

// wantPageVerdict checks the explanation of some steps, and the replay of their export.
func wantPageVerdict(t *testing.T, e *web.Engine, place web.Place, steps []string, want traceVerdict) {
	t.Helper()
	q := web.Question{Op: "explain", Place: place, Steps: steps, Brief: true}
	a := askExplorer[pageAccount](t, e, q)
	isGoal := want.Property == "goal" // The page explains only violations.
	if got := (traceVerdict{a.Violated, a.Status, a.Cause, a.CauseStep, a.Length}); got != want && !isGoal {
		t.Errorf("after %q the page says %+v, but mc replay says %+v", steps, got, want)
	}
	q.Op, q.Format = web.AskSave, "json"
	if err := os.WriteFile("exported.json", []byte(askExplorer[web.Saved](t, e, q).Text), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := verdictOfReplay(t, "exported.json"); got != want {
		t.Errorf("the export of %q replays as %+v, want %+v", steps, got, want)
	}
}

// wantPageComparison runs the command that the page prints for a change, and compares the results.
// It also compares them with the replay of the opened trace.
func wantPageComparison(t *testing.T, e *web.Engine, o *web.Opening, steps []string, words string) {
	t.Helper()
	change, args := web.Change{Set: map[string]string{}}, []string{"t.json"}
	for word := range strings.FieldsSeq(words) {
		if name, value, isConstant := strings.Cut(word, "="); isConstant {
			change.Set[name], args = value, append(args, "--set", word)
		} else {
			change.As, args = word, append(args, "--as", word)
		}
	}
	got := askExplorer[web.Worlds](t, e, web.Question{Op: web.AskWorlds, Place: o.Place, Steps: steps, Change: change})
	if file := got.Command.Download; file != "" {
		saved := askExplorer[web.Saved](t, e, web.Question{Op: web.AskSave, Format: "json", Place: o.Place, Steps: steps, Whole: got.Command.Whole})
		if err := os.WriteFile(file, []byte(saved.Text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{args, strings.Fields(got.Command.Text)[2:]} {
		want := replayDocument(t, args...).Change
		if got.Names != [2]string{want.From, want.To} || got.Verdict != want.Verdict || got.Ends[1].Broken != want.Violated {
			t.Errorf("the page says %q, %q and %+v, but mc replay %s says %+v", got.Names, got.Verdict, got.Ends, args, want)
		}
	}
}

func TestPageAgreesWithReplay(t *testing.T) {
	testtier.Long(t)
	for name, kind := range traceKinds {
		t.Run(name, func(t *testing.T) {
			t.Chdir(writeFiles(t, counterFiles))
			var out strings.Builder
			mc(strings.Fields("check -q --workers 1 -o t.json "+kind.check), &out, &out)
			t.Log(&out)
			want, e := verdictOfReplay(t, "t.json"), newExplorer()
			o := openInExplorer(t, e, "t.json")
			wantPageVerdict(t, e, o.Place, o.Steps, want)
			if o.Plays {
				askExplorer[playedExample](t, e, web.Question{Op: "example", Place: o.Place, Steps: o.Steps})
			}

			linked := newExplorer() // It knows only the address, and the module.
			linked.Own = e.Own
			wantPageVerdict(t, linked, o.Place, o.Steps, want)

			longer := o.Steps
			next := askExplorer[web.At](t, linked, web.Question{Op: web.AskAt, Place: o.Place, Steps: o.Steps}).Possible
			if len(next) > 0 && o.Place.Lasso == nil && name != "goal" {
				longer = append(slices.Clip(o.Steps), next[0].Name)
				wantPageVerdict(t, linked, o.Place, longer, want)
			}
			for _, change := range kind.changes {
				wantPageComparison(t, e, o, o.Steps, change)
				wantPageComparison(t, linked, o, longer, change)
			}
		})
	}
}

func TestPageNamesModesAndReleases(t *testing.T) {
	testtier.Long(t)
	e := newExplorer()
	release := web.Place{Model: "kafka", Set: map[string]string{"generation": "3.9"}}
	for want, place := range map[string]web.Place{"legacy mode": {Mode: "legacy"}, "3.9": release} {
		got := askExplorer[web.Worlds](t, e, web.Question{Op: web.AskWorlds, Place: place})
		if got.Names != [2]string{want, want} || !strings.Contains(strings.ToLower(got.Title), want) {
			t.Errorf("the page calls %s %q, under the title %q", want, got.Names, got.Title)
		}
	}
	if got := askExplorer[web.Setting](t, e, web.Question{Op: web.AskPlace, Place: release, Brief: true}).Version; got != "3.9" {
		t.Errorf("the page calls Kafka 3.9 %q", got)
	}
}

func exploreCounterModule(t *testing.T, config string) (*web.Engine, web.Place) {
	t.Chdir(writeFiles(t, counterFiles))
	e := newExplorer()
	e.Own = specfile.ForModule("M.tla")
	e.Own.Config = config
	return e, web.Place{Spec: e.Own.Name}
}

func TestPageOpensEachResultOfItsCheck(t *testing.T) {
	for config, property := range map[string]string{"cycle.cfg": "Nine", "stuttering.cfg": "Nine", "deadlock.cfg": "deadlock"} {
		e, place := exploreCounterModule(t, config)
		results := askExplorer[web.Checked](t, e, web.Question{Op: web.AskCheck, Place: place}).Properties
		r := results[slices.IndexFunc(results, func(r web.ClaimResult) bool { return r.Name == property })]
		q := web.Question{Op: "explain", Place: r.Trace.Place, Steps: r.Trace.Steps, Brief: true}
		if got := askExplorer[pageAccount](t, e, q).Violated; got != property {
			t.Errorf("%s: the result %+v opens as a violation of %q", config, r, got)
		}
		if q.Steps = []string{"Inc"}; q.Place.Lasso != nil {
			q.Place.Lasso = &web.Lasso{Steps: 1, To: 1} // Fairness rules this out in cycle.cfg.
			if got := askExplorer[pageAccount](t, e, q).Violated; (got != "") != (config == "stuttering.cfg") {
				t.Errorf("%s: stuttering after one step violates %q", config, got)
			}
		}
	}
}

func TestPageNamesConstraintsAndOutcomes(t *testing.T) {
	e, place := exploreCounterModule(t, "bounded.cfg")
	c := askExplorer[web.Checked](t, e, web.Question{Op: web.AskCheck, Place: place})
	sought := askExplorer[web.Sought](t, e, web.Question{Op: web.AskSeek, Place: place})
	if c.Properties[0].Verdict != "holds-within-bounds" {
		t.Errorf("the check has the results %+v", c.Properties)
	}
	for _, text := range []string{c.Says + strings.Join(c.Notes, " "), sought.Says} {
		if !strings.Contains(text, "constraint Small") || strings.Contains(text, "limit") {
			t.Errorf("the page says: %s", text)
		}
	}
	next := askExplorer[web.At](t, e, web.Question{Op: web.AskAt, Place: place}).Possible
	if !strings.HasSuffix(next[0].Title, "n = 1") || !strings.HasSuffix(next[1].Title, "n = 2") {
		t.Errorf("the outcomes are %+v", next)
	}
}

func TestTraceOfAnErrorOpens(t *testing.T) {
	t.Chdir(writeFiles(t, counterFiles))
	var out strings.Builder
	mc(strings.Fields("check -q -o t.json M.tla --config error.cfg"), &out, &out)
	e := newExplorer()
	e.Opening = openInExplorer(t, e, "t.json")
	err := e.Prompt(bufio.NewScanner(strings.NewReader("")), web.Terminal{Out: &out})
	if err != nil || !strings.Contains(out.String(), "Error: Defined has no value") {
		t.Errorf("%v\n%s", err, &out)
	}
	askExplorer[web.Saved](t, e, web.Question{Op: web.AskSave, Format: "json", Place: e.Opening.Place, Steps: e.Opening.Steps})
}

func TestRevisionFollowsTheModule(t *testing.T) {
	revision := func(edit string) string {
		e, place := exploreCounterModule(t, "invariant.cfg")
		if err := os.WriteFile("M.tla", []byte(counterModule+edit), 0o600); err != nil {
			t.Fatal(err)
		}
		return askExplorer[web.Setting](t, e, web.Question{Op: web.AskPlace, Place: place, Brief: true}).Revision
	}
	if first, same, edited := revision(""), revision(""), revision("edit"); first != same || first == edited {
		t.Errorf("three servers have the revisions %q, %q and, after an edit, %q", first, same, edited)
	}
}

// writeFiles writes texts by name into a new directory.
func writeFiles(t *testing.T, texts map[string]string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	for name, text := range texts {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
