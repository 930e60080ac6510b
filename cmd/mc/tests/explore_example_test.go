package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/diagnose"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation/cause"
)

// askExplorer returns the engine's answer as the page receives it.
func askExplorer[A any](t *testing.T, e *web.Engine, q web.Question) (answer A) {
	t.Helper()
	got, err := e.Answer(t.Context(), q, func(web.Progress) {})
	if err != nil {
		t.Fatalf("%s: %v", q.Op, err)
	}
	text, err := json.Marshal(got)
	if err == nil {
		err = json.Unmarshal(text, &answer)
	}
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

type playedExample struct {
	CauseStep int
	Cause     string
	Fix       []string
	Change    web.Change
	Film      struct {
		Steps []string
		Sides []struct{ Frames []struct{ Title string } }
	}
}

// A catalog entry plays the steps, the cause and the fix that mc check prints.
func TestCatalogPlaysResultOfCheck(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	engine := web.New(shipped, "test")
	engine.Workers = 1
	var names []string
	for _, s := range askExplorer[web.Home](t, engine, web.Question{Op: web.AskHome}).Specs {
		if s.Section != "" && s.Plays {
			names = append(names, s.Name)
		} else if strings.HasPrefix(s.Section, "Bugs") {
			t.Errorf("the catalog does not play %s", s.Name)
		}
	}
	if len(names) < 81 {
		t.Fatalf("the catalog plays only %d specs", len(names))
	}
	// Every sample includes a script that violates only unchecked guarantees, and a script that expects two violations.
	names = append(testtier.Sample(names, 10), "divergence-after-power-failure-broken", "kafka-10101-broken")
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		t.Run(name, func(t *testing.T) { wantResultOfCheck(t, engine, name) })
	}
}

func wantResultOfCheck(t *testing.T, engine *web.Engine, name string) {
	path := filepath.Join(t.TempDir(), "trace.json")
	printed := strings.Join(strings.Fields(string(successfulOutput(t, "check", name, "-o", path))), " ")
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	f, err := traces.Read(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	own, err := diagnose.Owner(shipped.Models, f)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := own.Replay(f); err != nil { // The replay restores the cause, which a file does not store.
		t.Fatal(err)
	}
	place := web.Place{Spec: name}
	x := askExplorer[playedExample](t, engine, web.Question{Op: "example", Place: place})
	if len(x.Film.Steps) != len(f.Steps) {
		t.Fatalf("the browser plays %d steps, want %d", len(x.Film.Steps), len(f.Steps))
	}
	for i, frame := range x.Film.Sides[0].Frames {
		if frame.Title != f.Title(i) {
			t.Errorf("step %d is %q, want %q", i, frame.Title, f.Title(i))
		}
	}
	if f.Verdict != model.Violated && f.Closed != nil { // A file does not store the violation of an unchecked guarantee.
		if line := fmt.Sprintf("Cause (step %d): %s %s", x.CauseStep, x.Cause, f.Closed.Words); !strings.Contains(printed, line) {
			t.Errorf("the browser shows %q, but mc check prints:\n%s", line, printed)
		}
	} else if want := cause.Of(f); x.CauseStep != want.Step || x.Cause != want.Text {
		t.Errorf("the cause is %q in step %d, want %+v", x.Cause, x.CauseStep, want)
	}
	if f.Closed == nil {
		if x.Fix != nil || len(x.Film.Sides) != 1 {
			t.Errorf("mc check names no fix, but the browser plays %q", x.Fix)
		}
		return
	}
	if !slices.Contains(x.Fix, f.Closed.Words) || !strings.Contains(printed, f.Closed.Words) || len(x.Film.Sides) != 2 {
		t.Errorf("the browser plays %d versions with the fix %q, but mc check prints:\n%s", len(x.Film.Sides), x.Fix, printed)
	}
	q := web.Question{Op: "fix", Place: place, Steps: x.Film.Steps, Change: x.Change}
	if got := askExplorer[web.Change](t, engine, q); got.As != x.Change.As || !maps.Equal(got.Set, x.Change.Set) {
		t.Errorf("Compare versions opens %v, want %v", got, x.Change)
	}
	q.Op = web.AskWorlds
	want := "fixed"
	if slices.Contains(stopsOnlyTheTrace, name) && failsWithSameFaults.MatchString(f.Closed.Words) {
		want = "still-fails"
	}
	got := askExplorer[struct {
		Verdict string
		Ends    [2]web.End
	}](t, engine, q)
	if f.Verdict == model.Violated && got.Ends[0].Claim != f.Property.Name {
		t.Errorf("Compare versions tests %q, want %s", got.Ends[0].Claim, f.Property.Name)
	}
	if got.Verdict != want {
		t.Errorf("the verdict on %v is %q, want %q", x.Change, got.Verdict, want)
	}
}

func TestPlaceNamesFixOfCheck(t *testing.T) {
	engine := web.New(shipped, "test")
	for name, want := range map[string]string{"kafka-13173-broken": "fence_one_at_a_time=on", "kip-101-fixed": ""} {
		q := web.Question{Op: web.AskPlace, Place: web.Place{Spec: name}}
		if got := askExplorer[web.Setting](t, engine, q).Against; got != want {
			t.Errorf("%s is compared with %q, want %q", name, got, want)
		}
	}
}

func TestExplorerExportsReportWithFix(t *testing.T) {
	testtier.Long(t)
	engine := web.New(shipped, "test")
	place := web.Place{Spec: "kip-101-data-loss"}
	x := askExplorer[playedExample](t, engine, web.Question{Op: "example", Place: place})
	saved := askExplorer[web.Saved](t, engine, web.Question{Op: web.AskSave, Format: "html", Place: place, Steps: x.Film.Steps})
	for _, want := range []string{"Fixed by KIP-101", "not violated under"} {
		if !strings.Contains(saved.Text, want) {
			t.Errorf("the report lacks %q", want)
		}
	}
}
