package tla

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla/compiler"
	"mc/model/transition"
)

// loadCounters returns a model of 65,536 states, the last of which violates Inv.
func loadCounters(t *testing.T, o Options) *Spec {
	base := filepath.Join(t.TempDir(), "Counters")
	for extension, text := range map[string]string{".cfg": "INIT Init NEXT Next INVARIANT Inv", ".tla": `---- MODULE Counters ----
EXTENDS Naturals
VARIABLE f
Init == f = [i \in 1..8 |-> 0]
Next == \E i \in 1..8 : f' = [f EXCEPT ![i] = (@ + 1) % 4]
Inv == \E i \in 1..8 : f[i] < 3
====`} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := Load(base+".tla", o)
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestCompilationChangesOnlyTheEncoding(t *testing.T) {
	testtier.Long(t)
	search := func(o explorer.Options) func(*transition.System) (result, notes []string) {
		return func(sys *transition.System) (result, notes []string) {
			r, err := explorer.CheckSystem(t.Context(), sys, o)
			if err != nil {
				t.Fatal(err)
			}
			for _, p := range r.Properties {
				for i := 0; p.Path != nil && i < len(p.Path.Steps); i++ {
					result = append(result, sys.Render(p.Path.Steps[i].After.Ptr()))
				}
			}
			return append(result, fmt.Sprint(r.Verdict, r.States)), r.Encoding
		}
	}
	for name, run := range map[string]func(*transition.System) (result, notes []string){
		"search":      search(explorer.Options{Workers: 2}),
		"state limit": search(explorer.Options{Workers: 1, MaxStates: 60_000}),
		"simulation": func(sys *transition.System) (result, notes []string) {
			r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 3000, Depth: 20, Workers: 1})
			if err != nil {
				t.Fatal(err)
			}
			return []string{fmt.Sprint(r.Rules, r.Steps)}, r.Encoding
		},
	} {
		want, _ := run(loadCounters(t, Options{NoCompile: true}).System())
		got, notes := run(loadCounters(t, Options{}).System())
		if diff := cmp.Diff(want, got); diff != "" || !strings.Contains(notes[0], "was compiled") {
			t.Errorf("%s: %q\n%s", name, notes, diff)
		}
	}
}

func TestTrialFindsADifference(t *testing.T) {
	sys := loadCounters(t, Options{}).System()
	r, p := sys.NewRecoder(sys, transition.Exact).(*recoder), oneInitialState(sys)
	if _, err := r.CompileNow(p, 1, 100, compiler.Variation{}); err != nil {
		t.Fatal(err)
	}
	r.sampler.evaluator.Properties[0].State = func(transition.Ptr) error { return os.ErrInvalid }
	if !r.sampler.try(p, nil, r.current, 0).differs {
		t.Error("the trial accepted another value of the invariant")
	}
}

// misled is a Recoder whose evaluator disagrees with the compiled code, once the search uses that code.
type misled struct{ *recoder }

func (m misled) Recode(p transition.Progress) *transition.Recoding {
	if m.current != nil {
		m.sampler.evaluator.Properties[0].State = func(transition.Ptr) error { return os.ErrInvalid }
		m.reviewAt, m.cost = 0, 1<<60 // Review the code in place of widening its layout.
	}
	return m.recoder.Recode(p)
}

func TestDifferenceInUsedCodeEndsTheSearch(t *testing.T) {
	testtier.Long(t)
	for name, run := range map[string]func(*transition.System) error{
		"search": func(sys *transition.System) error {
			_, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1})
			return err
		},
		"resumed search": func(sys *transition.System) error {
			o := explorer.Options{Workers: 1, Dir: t.TempDir(), MaxDepth: 2}
			if _, err := explorer.CheckSystem(t.Context(), sys, o); err != nil {
				t.Fatal(err)
			}
			o.Resume, o.MaxDepth = true, 0
			_, failure := explorer.CheckSystem(t.Context(), sys, o)
			if _, err := explorer.CheckSystem(t.Context(), sys, o); !errors.As(err, new(*explorer.NothingToResume)) {
				t.Errorf("resuming after the difference: got %v, want no checkpoint", err)
			}
			return failure
		},
		"shards": func(sys *transition.System) error {
			run, err := explorer.NewShardsSystem(sys, t.TempDir(), explorer.Options{Workers: 1})
			if err != nil {
				return err
			}
			defer run.Close()
			if err = run.Init(); err == nil {
				_, err = run.Next(t.Context(), explorer.ShardOptions{States: 1 << 30})
			}
			if _, later := run.Stand(); !errors.Is(later, transition.ErrRecoding) {
				t.Errorf("opening the run after the difference: got %v, want the same error", later)
			}
			return err
		},
		"simulation": func(sys *transition.System) error {
			_, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 30_000, Depth: 20, Workers: 1})
			return err
		},
	} {
		sys := withRecoder(loadCounters(t, Options{}).System(), func(r *recoder) transition.Recoder { return misled{r} })
		if err := run(sys); !errors.Is(err, transition.ErrRecoding) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// loadHistories returns a model whose histories are all new, so no table can save the work of an invariant over them.
func loadHistories(t *testing.T, invariant string, o Options) *transition.System {
	base := filepath.Join(t.TempDir(), "History")
	for extension, text := range map[string]string{".cfg": "INIT Init NEXT Next INVARIANT Inv", ".tla": `---- MODULE History ----
EXTENDS Naturals, Sequences
VARIABLE h
Init == h = <<>>
Next == \E x \in 1..2 : h' = Append(h, x)
Inv == h # [i \in 1..15 |-> 2] /\ ` + invariant + "\n===="} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := Load(base+".tla", o)
	if err != nil {
		t.Fatal(err)
	}
	return spec.System()
}

const costlyInvariant = `\A i, j \in DOMAIN h : h[i] + h[j] + i < 99 + j`

// cramped is a Recoder of a search that has no memory for the states of the evaluator.
type cramped struct{ transition.Recoder }

func (c cramped) Recode(p transition.Progress) *transition.Recoding {
	p.Fits = func(*transition.System) bool { return false }
	return c.Recoder.Recode(p)
}

func TestReviewKeepsCodeIfOtherStatesDoNotFit(t *testing.T) {
	testtier.Long(t)
	sys := withRecoder(loadHistories(t, costlyInvariant, Options{}), func(r *recoder) transition.Recoder { return cramped{slowInTrials(r)} })
	r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1})
	if err != nil || !strings.Contains(r.Encoding[0], "was compiled") {
		t.Fatal(r, err)
	}
}

func TestHaltEndsATrial(t *testing.T) {
	sys := loadHistories(t, `\A s \in SUBSET (1..16) : Len(h) + 17 \notin s`, Options{})
	r, p := sys.NewRecoder(sys, transition.Exact).(*recoder), oneInitialState(sys)
	if _, err := r.CompileNow(p, 1, 10, compiler.Variation{}); err != nil {
		t.Fatal(err)
	}
	p.Halted = func() bool { return true }
	if trial := r.sampler.try(p, nil, r.current, 0); trial.states > 0 || trial.differs {
		t.Errorf("the trial visited %d states, and found a difference: %v", trial.states, trial.differs)
	}
}
