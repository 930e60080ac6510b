package main

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	"mc/traces"
	"mc/traces/explanation"
)

// pageAccount is the explanation that the browser receives.
type pageAccount struct {
	Violated, Status, Cause string
	Length, CauseStep       int
	Marks                   map[int][]string
	Fix                     []string
	Disallowed              *explanation.DisallowedJSON
}

// newExplorer returns an engine with its own suite, because a TLA+ trace sets the suite's seed.
func newExplorer() *web.Engine {
	e := web.New(new(*shipped), "test")
	e.Workers = 1
	return e
}

func readSavedTrace(t *testing.T, file string) *traces.File {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	trace, err := traces.Read(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

func openInExplorer(t *testing.T, e *web.Engine, file string) *web.Opening {
	t.Helper()
	opening, err := e.Trace(readSavedTrace(t, file), file)
	if err != nil {
		t.Fatal(err)
	}
	return opening
}

// checkExplorer opens a saved trace step by step, and in the player if it plays.
func (f viewFacts) checkExplorer(t *testing.T, file string) {
	t.Helper()
	e := newExplorer()
	o := openInExplorer(t, e, file)
	q := web.Question{Op: "explain", Place: o.Place, Steps: o.Steps}
	f.checkAccount(t, "the explorer", askExplorer[pageAccount](t, e, q))
	if q.Op = "example"; o.Plays {
		f.checkAccount(t, "the player", askExplorer[pageAccount](t, e, q))
	}
}

// checkAccount requires the status, the marked step, the cause and the fix of the JSON result.
func (f viewFacts) checkAccount(t *testing.T, view string, a pageAccount) {
	t.Helper()
	for _, p := range f.Properties {
		if p.Name == a.Violated && p.Name != "" && p.Status != a.Status {
			t.Errorf("%s has the status %q for %s, want %q", view, a.Status, p.Name, p.Status)
		}
	}
	cause, fix := cmp.Or(f.Cause, new(explanation.CauseJSON)), cmp.Or(f.Fix, new(explanation.FixJSON))
	if a.CauseStep != cause.Step || a.Cause != cause.Text {
		t.Errorf("%s has the cause %q in step %d, want %+v", view, a.Cause, a.CauseStep, cause)
	}
	for step := 1; step <= a.Length; step++ {
		if slices.Contains(a.Marks[step], explanation.MarkCause) != (step == cause.Step) {
			t.Errorf("%s has the marks %v, but the cause is step %d", view, a.Marks, cause.Step)
		}
	}
	if got := strings.Join(a.Fix, " "); got != fix.Text {
		t.Errorf("%s has the fix %q, want %q", view, got, fix.Text)
	}
	if !reflect.DeepEqual(a.Disallowed, f.Disallowed) {
		t.Errorf("%s disallows %+v, want %+v", view, a.Disallowed, f.Disallowed)
	}
}

// Each run begins with seeded clicks, and continues on the shortest trace to a loss.
func TestViewsOfARunByHandAgree(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	places := []web.Place{
		{Mode: "legacy", Set: map[string]string{"records": "1"}},
		{Mode: "epoch", Set: map[string]string{"records": "1", "replicas": "2", "power_failures": "1"}},
		{Spec: "kip-101-data-loss"},
	}
	e, random := newExplorer(), rand.New(rand.NewPCG(3, 4))
	for i := range testtier.Pick(3, 18) {
		q := web.Question{Op: web.AskAt, Place: places[i%len(places)]}
		for range 1 + random.IntN(3) {
			choices := slices.DeleteFunc(askExplorer[web.At](t, e, q).Possible, func(c web.Choice) bool {
				return !slices.Contains([]string{"Produce", "Fetch", "Respond"}, c.Rule)
			})
			q.Steps = append(q.Steps, choices[random.IntN(len(choices))].Name)
		}
		if q.Op = "explain"; askExplorer[pageAccount](t, e, q).Violated != "" {
			t.Errorf("the explorer explains the harmless steps %q", q.Steps)
		}
		seek := web.Question{Op: web.AskSeek, Place: q.Place, Steps: q.Steps, Properties: []string{"committed-on-leader"}}
		q.Steps = append(q.Steps, askExplorer[web.Sought](t, e, seek).Steps...)
		a := askExplorer[pageAccount](t, e, q)
		if a.Violated != "committed-on-leader" || a.Length != len(q.Steps) || a.Cause == "" || a.Fix == nil {
			t.Fatalf("the steps %q have the explanation %+v", q.Steps, a)
		}
		q.Op, q.Format = web.AskSave, "json"
		if err := os.WriteFile("t.json", []byte(askExplorer[web.Saved](t, e, q).Text), 0o600); err != nil {
			t.Fatal(err)
		}
		facts := factsOf(t, "replay --json t.json")
		facts.checkAccount(t, fmt.Sprint("the run ", q.Steps), a)
		facts.checkTrace(t, "t.json")

		q.Format = "script"
		if err := os.WriteFile("s.yaml", []byte(askExplorer[web.Saved](t, e, q).Text), 0o600); err != nil {
			t.Fatal(err)
		}
		// A script has no search that mc could repeat with the fix, so only a theorem can cover it.
		script := factsOf(t, "check -q --json s.yaml")
		for _, subject := range []string{"the fix", "version kip-101"} {
			evidence := "mc tested " + subject + " only with this trace's faults and requests, in the same order."
			if script.Fix != nil && script.Fix.Check == "theorem" {
				evidence = "A theorem about mc's TLA+ module proves that " + subject + " suffices for these faults."
			}
			a.Fix = []string{strings.Replace(strings.Join(a.Fix, " "), "With "+subject+", no run within these bounds violates committed-on-leader.", evidence, 1)}
		}
		script.checkAccount(t, fmt.Sprint("the script of ", q.Steps), a)
	}
}

// A failing cell of the start page's table has the explanation of mc check, and accepts a reader's faults.
func TestViewsOfATableCellAgree(t *testing.T) {
	testtier.Long(t)
	type table struct {
		Cells []struct {
			Mode    string
			Place   web.Place
			Results []struct {
				Property string
				Steps    []string
				Place    *web.Place
			}
		}
	}
	e, questions := newExplorer(), map[string]web.Question{}
	for _, cell := range askExplorer[table](t, e, web.Question{Op: "table"}).Cells {
		for _, r := range cell.Results {
			command := fmt.Sprintf("check --mode %s --crashes %s --power-failures %s --check %s", cell.Mode, cell.Place.Set["process_crashes"], cell.Place.Set["power_failures"], r.Property)
			place := *cmp.Or(r.Place, &cell.Place)
			if place.Property = r.Property; r.Steps != nil {
				questions[command] = web.Question{Op: "example", Place: place, Steps: r.Steps}
			}
		}
	}
	if len(questions) != 21 {
		t.Fatalf("the table has %d failing cells, want 21", len(questions))
	}
	for _, command := range testtier.Sample(slices.Sorted(maps.Keys(questions)), 3) {
		x := askExplorer[struct {
			pageAccount
			Place  web.Place
			Locked bool
		}](t, e, questions[command])
		factsOf(t, command+" -q --workers 1 --json").checkAccount(t, "the cell of "+command, x.pageAccount)
		if x.Locked || x.Place.Mode != strings.Fields(command)[2] {
			t.Errorf("the cell of %s has the place %+v and locked=%t", command, x.Place, x.Locked)
		}
	}
}

// The address of a saved trace has its mode and only the differences, and another explorer can open it.
func TestAddressOfATraceHasItsMode(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for flags, want := range map[string]string{
		"legacy":                                 "map[records:1]",
		"legacy --set hw_waits_for_caught_up=on": "map[hw_waits_for_caught_up:on records:1]",
		"epoch --power-failures 1":               "map[power_failures:1 records:1]",
	} {
		facts := factsOf(t, "check -q --workers 1 --records 1 --json -o t.json --mode "+flags)
		o, other := openInExplorer(t, newExplorer(), "t.json"), newExplorer()
		setting := askExplorer[web.Setting](t, other, web.Question{Op: web.AskPlace, Place: o.Place, Brief: true})
		want = strings.Fields(flags)[0] + want
		if address, heading := fmt.Sprint(o.Place.Mode, o.Place.Set), fmt.Sprint(setting.Mode, setting.Changed); address != want || heading != want {
			t.Errorf("--mode %s has the address %s and the heading %s, want %s", flags, address, heading, want)
		}
		if !strings.Contains(flags, "--set") { // The check of a changed mode first tries to undo the change.
			facts.checkAccount(t, "the link of --mode "+flags, askExplorer[pageAccount](t, other, web.Question{Op: "example", Place: o.Place, Steps: o.Steps}))
		}
	}
}
