package web_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/teaching/web"
)

// TestStepsKeepTheirOutcomes starts at x = 6 and steps to x = 20, and then looks for that run in edited modules.
func TestStepsKeepTheirOutcomes(t *testing.T) {
	open := func(variables, init, next string) *web.Engine {
		path := filepath.Join(t.TempDir(), "Pick.tla")
		text := "---- MODULE Pick ----\nVARIABLES " + variables + "\nInit == " + init + "\nNext == " + next + "\n====\n---- CONFIG Pick ----\nINIT Init NEXT Next\n====\n"
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		e := web.New(&suite.Suite{}, "test")
		e.Own = specfile.ForModule(path)
		return e
	}
	outcomesAt := func(e *web.Engine, place web.Place, steps []string) (outcomes []string) {
		for _, event := range at(t, e, place, steps).Steps {
			outcomes = append(outcomes, event.Outcome)
		}
		return outcomes
	}
	const starts, choices = `x \in {5, 6}`, `x' \in {10, 20, 30}`
	original := open("x", starts, choices)
	q := web.Question{Op: "relocate", Place: web.Place{Spec: original.Own.Name, Start: 1}, Steps: []string{"Next #2"}}
	q.Outcomes = outcomesAt(original, q.Place, q.Steps)

	for name, edit := range map[string]struct {
		variables, init, next string
		start                 int
		step                  string
		kept                  []bool // whether the initial state and the step have their recorded outcomes
	}{
		"no edit":               {"x", starts, choices, 1, "Next #2", []bool{true, true}},
		"added choice":          {"x", starts, `x' \in {1, 10, 20, 30}`, 1, "Next #3", []bool{true, true}},
		"removed other choice":  {"x", starts, `x' = 20`, 1, "Next", []bool{true, true}},
		"removed choice":        {"x", starts, `x' \in {10, 30}`, 1, "Next #2", []bool{true, false}},
		"removed position":      {"x", starts, `x' = 10`, 1, "Next", []bool{true, false}},
		"added initial state":   {"x", `x \in {4, 5, 6}`, choices, 2, "Next #2", []bool{true, true}},
		"removed initial state": {"x", `x = 5`, choices, 0, "Next #2", []bool{false, true}},
		"added variable":        {"x, y", starts + ` /\ y = 0`, `x' \in {20, 30} /\ y' = y`, 1, "Next", []bool{false, true}},
		"disabled action":       {"x", starts, `x = 0 /\ x' = 20`, 1, "Next #2", []bool{true}},
	} {
		e := open(edit.variables, edit.init, edit.next)
		got := answer[web.Opening](t, e, q)
		var kept []bool
		for i, outcome := range outcomesAt(e, got.Place, got.Steps) {
			kept = append(kept, outcome == q.Outcomes[i])
		}
		if got.Place.Start != edit.start || got.Steps[0] != edit.step || !slices.Equal(kept, edit.kept) {
			t.Errorf("%s: got start %d, steps %q and kept outcomes %v; want %d, %q and %v", name, got.Place.Start, got.Steps, kept, edit.start, edit.step, edit.kept)
		}
	}
}
