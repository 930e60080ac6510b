package tla_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// The models are so small that some walk contains each counterexample.
func TestSimulationAgreesOnProperties(t *testing.T) {
	testtier.Long(t)
	lassos := 0
	forEachCase(t, "testdata/properties.txt", func(t *testing.T, path, want string) {
		config := string(must(os.ReadFile(strings.TrimSuffix(path, ".tla") + ".cfg")))
		if want == "inconclusive" || strings.Contains(config, "VIEW") {
			return // A cycle of views is not a cycle of states.
		}
		spec := must(tla.Load(path, tla.Options{}))
		depth := 24
		if strings.Contains(t.Name(), "seventy") {
			depth = 1500
		}
		r, err := simulate.WalkSystem(t.Context(), spec.System(), simulate.Options{Walks: 16, Depth: depth, Workers: 2, Check: spec.Checks(), Actions: simulate.ActionChoice(len(t.Name()) % 2)})
		if err != nil {
			t.Fatal(err)
		}
		violated := false
		for _, p := range r.Properties {
			if violated = violated || p.Found; p.Found && p.Kind == model.TemporalFormula {
				lassos++
				f := must(traces.RecordLassoSystem(spec.System(), &transition.Lasso{Path: *p.Short, Loop: p.Loop}, traces.Meta{MC: "test", Property: p.Name, Verdict: model.Violated}))
				if _, err := replay(path, f); err != nil {
					t.Error(err)
				}
			}
		}
		if violated != (want == "violated") {
			t.Errorf("the simulation found a violation: %v, but the result of a search is %q", violated, want)
		}
	})
	if lassos == 0 {
		t.Error("no walk violated a liveness property")
	}
}

func TestActionFirst(t *testing.T) {
	const module = `---- MODULE M ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Up == x = 0 /\ x' \in 1..50
Out == x > 0 /\ x' = -1
Fails == x' = 1 \div x
Next == Up \/ Out
Risky == Up \/ Fails
Within == x >= 0
NotSeven == x # 7
====`
	walk := func(config string, o simulate.Options) (*tla.Spec, *simulate.Result[transition.State], error) {
		spec := must(tla.Load(writeSpec(t, "M", module, "INIT Init "+config), tla.Options{}))
		o.Walks, o.Depth, o.Actions, o.Check, o.StopAtFirst = 1, 2, simulate.ActionFirst, spec.Checks(), true
		r, err := simulate.WalkSystem(t.Context(), spec.System(), o)
		return spec, r, err
	}
	for _, c := range []struct {
		name, config string
		weights      map[string]int
		found        bool
	}{
		{"every successor of the action is checked", "NEXT Next INVARIANT NotSeven", nil, true},
		{"an excluded successor is checked", "NEXT Next CONSTRAINT Within INVARIANT Within", nil, true},
		{"an excluded successor is no deadlock", "NEXT Next CONSTRAINT Within", nil, false},
		{"an action without weight prevents a deadlock", "NEXT Next", map[string]int{"Out": 0}, false},
		{"a state without successors is a deadlock", "NEXT Up", nil, true},
	} {
		_, r, err := walk(c.config, simulate.Options{Weights: c.weights})
		if err != nil || slices.ContainsFunc(r.Properties, func(p simulate.Property[transition.State]) bool { return p.Found }) != c.found {
			t.Errorf("%s: got %+v, %v", c.name, r, err)
		}
	}
	// A walk meets the violation or the error, depending on the action that it draws.
	violations, failures := 0, 0
	for seed := range uint64(16) {
		spec, r, err := walk("NEXT Risky INVARIANT NotSeven", simulate.Options{Seed: seed})
		if err != nil {
			failures++
			continue
		}
		violations++
		must(traces.RecordSystem(spec.System(), r.Properties[0].Short, traces.Meta{MC: "test", Property: "NotSeven", Verdict: model.Violated}))
	}
	if violations == 0 || failures == 0 {
		t.Errorf("got %d violations and %d errors, want both", violations, failures)
	}
}

// By default, the number of a walk decides whether it evaluates every action.
func TestMostWalksChooseTheActionFirst(t *testing.T) {
	testtier.Long(t)
	const module = `---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Up == x < 16 /\ x' \in {x + 1, x + 2}
Stay == x < 16 /\ x' = x
Down == x \in 1..15 /\ x' = x - 1
Next == Up \/ Stay \/ Down
Prints == x >= 0 \/ PrintT(x)
====`
	for _, c := range []struct {
		config string
		walk   uint64
		like   simulate.ActionChoice
	}{
		{"", 63, simulate.EveryAction}, {"", 64, simulate.EveryAction}, {"", 65, simulate.ActionFirst}, {"", 95, simulate.ActionFirst},
		{"", 96, simulate.EveryAction}, {"INVARIANT Prints", 65, simulate.EveryAction},
	} {
		spec := must(tla.Load(writeSpec(t, "M", module, "INIT Init NEXT Next "+c.config), tla.Options{}))
		walk := func(actions simulate.ActionChoice) []simulate.Rule {
			r := must(simulate.WalkSystem(t.Context(), spec.System(), simulate.Options{Only: &c.walk, Depth: 10_000, Actions: actions, Check: spec.Checks()}))
			if !slices.ContainsFunc(r.Properties, func(p simulate.Property[transition.State]) bool { return p.Found }) {
				t.Errorf("%+v: choice %d misses the deadlock", c, actions)
			}
			return r.Rules
		}
		got := walk(simulate.MostlyActionFirst)
		for _, other := range []simulate.ActionChoice{simulate.ActionFirst, simulate.EveryAction} {
			if same := slices.Equal(got, walk(other)); same != (other == c.like) {
				t.Errorf("%+v: the default walk equals that of choice %d: %v", c, other, same)
			}
		}
	}
}

// A walk reuses what it knows after a stuttering step, unless the specification prints.
func TestStutteringSteps(t *testing.T) {
	const module = `---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Retry == x' \in {x, x + 1, -1} \/ UNCHANGED x
Idle == UNCHANGED x
Reset == x = 3 /\ x' = 0
Next == Retry \/ Idle \/ Reset
Within == x \in 0..3
Prints == PrintT(x)
====`
	walk := func(config string) (r *simulate.Result[transition.State], printed uint64) {
		spec := must(tla.Load(writeSpec(t, "M", module, "INIT Init NEXT Next CONSTRAINT Within "+config), tla.Options{Print: func(string) { printed++ }}))
		r = must(simulate.WalkSystem(t.Context(), spec.System(), simulate.Options{Walks: 200, Depth: 200, Workers: 1, Actions: simulate.ActionFirst, Check: spec.Checks()}))
		return r, printed
	}
	pure, _ := walk("")
	printing, printed := walk("INVARIANT Prints")
	if !slices.Equal(pure.Rules, printing.Rules) {
		t.Errorf("PrintT changes the walks from %v to %v", pure.Rules, printing.Rules)
	}
	fired := map[string]uint64{}
	for _, r := range pure.Rules {
		fired[r.Name] = r.Fired
	}
	if least := fired["Idle"] + 3*fired["Retry"]; printed < least {
		t.Errorf("the invariant printed %d lines, want at least %d", printed, least)
	}
	// A walk spends 6 steps on average at each of 0, 1 and 2, and 3 steps at 3, of which Reset is the last.
	if got, want := float64(fired["Reset"]), float64(pure.Steps)/21; got < 0.9*want || got > 1.1*want {
		t.Errorf("got %v resets, want about %.0f", got, want)
	}
}

func TestActionFirstFollowsWeights(t *testing.T) {
	const module = "---- MODULE M ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\nA == x' = 1 - x\nB == x' = x\nC == x' \\in 0..1\n" +
		"Never == x = 2 /\\ x' = 0\nNext == A \\/ B \\/ C \\/ Never\n===="
	spec := must(tla.Load(writeSpec(t, "M", module, "INIT Init NEXT Next"), tla.Options{}))
	weights := map[string]int{"A": 1, "B": 3, "C": 6, "Never": 20}
	r := must(simulate.WalkSystem(t.Context(), spec.System(), simulate.Options{Walks: 200, Actions: simulate.ActionFirst, Weights: weights}))
	for _, rule := range r.Rules[:3] {
		if got, want := float64(rule.Fired), float64(r.Steps)*float64(weights[rule.Name])/10; got < 0.93*want || got > 1.07*want {
			t.Errorf("%s was taken %v times, want about %v", rule.Name, got, want)
		}
	}
}

func TestSimulationSaysWhetherItCompiled(t *testing.T) {
	path := writeSpec(t, "M", "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====", "INIT Init NEXT Next")
	for noCompile, want := range map[bool]string{false: "too short to compile", true: "because the compiler is turned off"} {
		r := must(simulate.WalkSystem(t.Context(), must(tla.Load(path, tla.Options{NoCompile: noCompile})).System(), simulate.Options{}))
		if len(r.Encoding) != 1 || !strings.Contains(r.Encoding[0], want) {
			t.Errorf("got %q, want %q", r.Encoding, want)
		}
	}
}

func TestModulesWrittenInTLA(t *testing.T) {
	community := string(must(os.ReadFile("testdata/Community.tla")))
	others := `---- MODULE Others ----
		EXTENDS Integers, Variants, Apalache, GraphViz
		ASSUME VariantTag(Variant("A", 1)) = "A" /\ VariantGetUnsafe("A", Variant("A", UNIT)) = "U_OF_UNIT"
		ASSUME VariantGetOrElse("B", Variant("A", 1), 2) = 2 /\ VariantGetOrElse("A", Variant("A", 1), 2) = 1
		ASSUME VariantFilter("A", {Variant("A", 1), Variant("B", "x"), Variant("A", 2)}) = {1, 2}
		ASSUME ApaFoldSet(LAMBDA a, x : 10 * a + x, 0, {2, 1}) = 12
		ASSUME DotDiGraph([node |-> {5, 7}, edge |-> {<<7, 5>>}], LAMBDA n : n, LAMBDA e : "e") =
		  "digraph MyGraph {1[label=5];2[label=7];2->1[label=\"e\"];}"
		====`
	for name, module := range map[string]string{"Community": community, "Others": others} {
		if _, err := tla.Load(writeSpec(t, name, module, ""), tla.Options{}); err != nil {
			t.Error(err)
		}
	}
}
