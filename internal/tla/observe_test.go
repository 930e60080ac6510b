package tla

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
	"mc/internal/tla/eval"
	"mc/model"
	"mc/model/transition"
)

// TestAttemptsAgreeWithNext compares the observed relation with the one that a search uses.
func TestAttemptsAgreeWithNext(t *testing.T) {
	testtier.Long(t)
	eachStructuredSpec(t, 25, 1000, 5, func(_ int, load func(Options) *Spec) {
		spec := load(Options{})
		sys := spec.System().Labelled()
		for _, s := range someStates(spec.System(), 10) {
			var want []string
			err := sys.Next()(s.Ptr(), func(a model.Action, _ transition.Ptr) { want = append(want, sys.Text(a)) })
			w := &worker{spec: spec}
			var attempts []eval.Attempt
			observedErr := w.machine(0).Attempts(spec.state(s.Ptr()), func(a eval.Attempt) { attempts = append(attempts, a) })
			if err != nil || observedErr != nil {
				if err == nil {
					t.Errorf("only the observed relation fails: %v", observedErr)
				}
				continue
			}
			var got []string
			for _, a := range attempts {
				if a.Enabled {
					got = append(got, w.labelOf(a.Step).Text)
				} else if a.False == nil {
					t.Errorf("%s is disabled without a false conjunct", a.Name)
				}
			}
			if diff := cmp.Diff(slices.Compact(want), slices.Compact(got)); diff != "" {
				t.Errorf("enabled actions in %s:\n%s", sys.Render(s.Ptr()), diff)
			}
			if _, _, err := w.disabled(s.Ptr()); err != nil {
				t.Error(err)
			}
		}
	})
}

// TestPredicatesAndCoverageWhenCompiled compares a compiled search by several workers with an interpreted one.
func TestPredicatesAndCoverageWhenCompiled(t *testing.T) {
	predicates := []Predicate{
		{Name: "goal", Goal: true, Text: `n[a] = 3 /\ n[b] = 2`}, {Name: "none", Goal: true, Text: `n[a] > 3`}, {Name: "never", Goal: false, Text: `n[b] = 3`},
		{Name: "step", Goal: false, Text: `n'[a] = 2 /\ n[b] = 1 /\ n' # n`}, {Name: "step-goal", Goal: true, Text: `n'[a] < n[a]`},
	}
	path := filepath.Join(t.TempDir(), "Test.tla")
	module := `---- MODULE Test ----
EXTENDS Naturals
CONSTANT P
VARIABLE n
Init == n = [p \in P |-> 0]
Inc(p) == n[p] < 3 /\ n' = [n EXCEPT ![p] = @ + 1]
Idle == n' = n /\ \/ n' # n /\ TRUE
                  \/ \A p \in P : n[p] = 3
Next == Idle \/ \E p \in P : Inc(p)
====
---- CONFIG Test ----
CONSTANT P = {a, b} INIT Init NEXT Next
====`
	if err := os.WriteFile(path, []byte(module), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, workers := range []int{1, 3} {
		spec, err := Load(path, Options{Predicates: predicates, NoCompile: workers == 1})
		if err != nil {
			t.Fatal(err)
		}
		r, err := explorer.CheckSystem(t.Context(), compilertest.Compiled(spec.System(), 100), explorer.Options{Workers: workers, Check: spec.Checks(), Coverage: true})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, p := range r.Properties[:len(predicates)] {
			steps := 0
			if p.Path != nil {
				steps = len(p.Path.Steps)
			}
			got = append(got, fmt.Sprint(p.Name, " ", p.Verdict, " ", steps))
		}
		for _, c := range r.Coverage.Conjuncts {
			got = append(got, fmt.Sprintf("%s %d: %d of %d", c.Rule, c.Depth, c.True, c.Evaluated))
		}
		want := []string{"goal reachable 5", "none unreachable 0", "never violated 3", "step violated 3", "step-goal unreachable 0",
			"Idle 0: 16 of 16", "Idle 0: 1 of 16", "Idle 1: 0 of 16", "Idle 1: 0 of 0", "Inc 0: 24 of 32", "Inc 0: 24 of 24"}
		if diff := cmp.Diff(want, got); diff != "" || r.Coverage.ConjunctsOmitted != "" {
			t.Errorf("%d workers: %s\n%s", workers, r.Coverage.ConjunctsOmitted, diff)
		}
	}
}

// someStates returns up to limit reachable states, both shallow and deep. It ignores errors.
func someStates(sys *transition.System, limit int) (states []transition.State) {
	known := map[transition.State]bool{}
	add := func(st *transition.Step) {
		if s := sys.State(st.State); !known[s] {
			known[s], states = true, append(states, s)
		}
	}
	stepper := sys.NewStepper(transition.Exact)
	_ = stepper.Initial(add)
	for i := 0; i < len(states) && len(states) < limit; i++ {
		_ = stepper.Successors(states[i].Ptr(), add)
		last := states[len(states)-1]
		_ = stepper.Successors(last.Ptr(), add)
	}
	return states[:min(limit, len(states))]
}
