package modestest

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"mc/explorer"
	simulator "mc/explorer/simulate"
	"mc/internal/check/registry"
	"mc/internal/tla"
	"mc/model"
)

// loadCounter loads a specification with six states. Its postconditions call evaluated.
func loadCounter(t *testing.T, config string, evaluated func()) *tla.Spec {
	t.Helper()
	const module = `---- MODULE Counter ----
EXTENDS Naturals, TLC
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 6]_x /\ WF_x(x' = (x + 1) % 6)
Small == x < 9
Returns == []<>(x = 0)
View == <<x>>
TenStates == PrintT(TLCGet("distinct")) /\ TLCGet("distinct") = 10
True == PrintT(TLCGet("stats").generated)
Endless == True /\ \A a, b, c \in 1..100000 : a + b + c > 0
====`
	path := filepath.Join(t.TempDir(), "Counter")
	for extension, text := range map[string]string{".tla": module, ".cfg": "SPECIFICATION Spec INVARIANT Small " + config} {
		if err := os.WriteFile(path+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(path+".tla", tla.Options{Print: func(string) { evaluated() }})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestLibraryPostcondition(t *testing.T) {
	spec := loadCounter(t, "POSTCONDITION TenStates", func() {})
	r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Check: spec.Checks()})
	if err != nil || r.Verdict != model.Violated || len(r.Properties) != 3 {
		t.Fatalf("got %+v, %v; want a violation and three properties", r, err)
	}
	if p := r.Properties[2]; p.Name != "TenStates" || !p.Postcondition || p.Verdict != model.Violated || p.Witness == "" {
		t.Errorf("the last property is %+v, want the violated postcondition", p)
	}
}

// A liveness property causes auxiliary searches: one without the VIEW, and one for each walk.
func TestPostconditionIsEvaluatedOnce(t *testing.T) {
	evaluations := 0
	spec := loadCounter(t, "PROPERTY Returns VIEW View POSTCONDITION True", func() { evaluations++ })
	entry, job := registry.OfModule(spec), registry.Job{Options: explorer.Options{Check: spec.Checks()}}
	if _, err := entry.Check(t.Context(), job); err != nil || evaluations != 1 {
		t.Errorf("a search evaluated the postcondition %d times (error: %v)", evaluations, err)
	}
	evaluations = 0
	if _, err := entry.Walk(t.Context(), job, simulator.Options{Walks: 4, Check: spec.Checks()}); err != nil || evaluations != 1 {
		t.Errorf("a simulation evaluated the postcondition %d times (error: %v)", evaluations, err)
	}
}

func TestInterruptedPostcondition(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	r, err := explorer.CheckSystem(ctx, loadCounter(t, "POSTCONDITION Endless", cancel).System(), explorer.Options{})
	if err != nil || r.Verdict != model.Inconclusive || !r.Cut.By(explorer.Interrupted) {
		t.Errorf("got %+v, %v; want an interrupted search", r, err)
	}
	ctx, cancel = context.WithCancel(t.Context())
	walked, err := simulator.WalkSystem(ctx, loadCounter(t, "POSTCONDITION Endless", cancel).System(), simulator.Options{Walks: 1})
	if err != nil || !walked.Interrupted {
		t.Errorf("got %+v, %v; want an interrupted simulation", walked, err)
	}
}
