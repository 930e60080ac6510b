package tla

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

func loadWithInvariant(t *testing.T, body string) *Spec {
	t.Helper()
	base := filepath.Join(t.TempDir(), "Test")
	for extension, text := range map[string]string{
		".tla": "---- MODULE Test ----\nEXTENDS Naturals\n" + body + "\n====\n",
		".cfg": "INIT Init NEXT Next INVARIANT Sound CHECK_DEADLOCK FALSE",
	} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := Load(base+".tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestCostOfStateIgnoresTheWorkOfTheWorkers(t *testing.T) {
	costAfter := func(reported int64, loop string) int64 {
		sys := loadWithInvariant(t, `VARIABLE x
Init == x \in 1..1000
Next == x' = x + 1000
Sound == \A i \in 1..`+loop+` : x + i > 0`).System()
		var states []transition.State
		sys.Init(func(s transition.Ptr) { states = append(states, sys.State(s)) })
		r := sys.NewRecoder(sys, transition.Exact).(*recoder)
		r.meter.Add(reported)
		r.measure(transition.Progress{States: 1000, Frontier: 500, State: func(rank uint64, to transition.Ptr) { sys.Copy(to, states[rank].Ptr()) }})
		return r.perState
	}
	cost := costAfter(0, "100")
	if other := costAfter(1<<30, "100"); other != cost {
		t.Errorf("a state costs %d, but %d once the workers have reported more work", cost, other)
	}
	if longer := costAfter(0, "1000"); longer < 5*cost || longer > 11*cost {
		t.Errorf("a state costs %d, and %d with a loop that is ten times as long", cost, longer)
	}
}

func TestFoundStatesBoundTheFirstCompilation(t *testing.T) {
	const perState = 100_000
	r := &recoder{history: history{perState: perState, frontier: 1}}
	wide := transition.Progress{States: 738, Frontier: 729}
	if got, most := r.budget(wide, r.remaining(wide)), int64(maxAdvance+738*perState/budgetShare); got > most || got < most/2 {
		t.Errorf("after one wide level, the budget is %d, want about %d", got, most)
	}
	r.frontier = 400
	last := transition.Progress{States: 10_000, Frontier: 20}
	if got := r.budget(last, r.remaining(last)); got > 20*perState/2 {
		t.Errorf("with 20 states left, the budget is %d", got)
	}
}

func TestWorkersChangeNoLayout(t *testing.T) {
	testtier.Long(t)
	layoutWith := func(workers int) string {
		spec := loadWithInvariant(t, `VARIABLES phase, sent
Node == 1..8
Init == phase = [n \in Node |-> 0] /\ sent = {}
Next == \E n \in Node : /\ phase[n] < 3
                        /\ \A m \in sent : m[1] = n => m[2] < phase[n]
                        /\ phase' = [phase EXCEPT ![n] = @ + 1]
                        /\ sent' = sent \cup {<<n, phase[n]>>}
Sound == \A m \in sent : m[2] < phase[m[1]]`)
		r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: workers, Check: spec.Checks()})
		if err != nil {
			t.Fatal(err)
		}
		return strings.Join(r.Encoding, " ")
	}
	want := layoutWith(1)
	if !strings.Contains(want, "was compiled") {
		t.Fatalf("the model is not compiled: %s", want)
	}
	for _, workers := range []int{2, 16} {
		if got := layoutWith(workers); got != want {
			t.Errorf("with %d workers: %s\nwith one: %s", workers, got, want)
		}
	}
}
