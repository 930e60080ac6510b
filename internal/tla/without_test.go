package tla_test

import (
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/traces"
)

const brokenGet = `VARIABLE q; Init == q = <<>>; Put == Len(q) < 2 /\ q' = Append(q, 1); Get == q' = Tail(q); Fail == Assert(FALSE, "fails") /\ q' = q; ` +
	`Next == Get \/ Fail \/ Put; Short == Len(q) < 2`

func TestDisabledActionIsNotEvaluated(t *testing.T) {
	for _, o := range []explorer.Options{{}, {Search: explorer.DepthFirst}, {Coverage: true}} {
		r := searchWithout(t, brokenGet, "", o, "Get", "Fail")
		if r.States.Distinct != 3 || !r.Exhaustive {
			t.Errorf("%+v: got %d states, want all 3", o, r.States.Distinct)
		}
		if o.Coverage && (r.Coverage.ConjunctsOmitted != "" || len(r.Coverage.Conjuncts) != 2) {
			t.Errorf("got the coverage %+v, want that of Put", r.Coverage)
		}
	}

	spec := must(tla.Load(writeEffects(t, brokenGet, "INVARIANT Short"), tla.Options{}))
	full := spec.System()
	reduced := must(must(full.Without("Get")).Without("Fail"))
	p := must(explorer.CheckSystem(t.Context(), reduced, optionsFor(spec, 2))).Properties[0]
	f := must(traces.RecordSystem(reduced, p.Path, traces.Meta{Property: p.Name, Verdict: p.Verdict}))
	if len(f.Steps) != 2 || !must(traces.ReplaySystem(reduced, f)).Broken {
		t.Errorf("the trace of %d steps does not violate Short", len(f.Steps))
	}
	if _, err := explorer.CheckSystem(t.Context(), full, optionsFor(spec, 1)); err == nil {
		t.Error("Without has also changed the original model")
	}
}

func TestCompiledModelOmitsADisabledAction(t *testing.T) {
	testtier.Long(t)
	const body = `VARIABLE f; Init == f = [p \in 1..8 |-> 0]; Up(p) == f[p] < 3 /\ f' = [f EXCEPT ![p] = @ + 1]; ` +
		`Fail(p) == f' = [f EXCEPT ![p] = 3 \div @]; Next == \E p \in 1..8 : Fail(p) \/ Up(p)`
	r := searchWithout(t, body, "", explorer.Options{}, "Fail")
	if notes := strings.Join(r.Encoding, " "); r.States.Distinct != 1<<16 || !strings.Contains(notes, "was compiled") {
		t.Errorf("got %d states: %s", r.States.Distinct, notes)
	}
}

func TestViolationOutsideAConstraintIsMarked(t *testing.T) {
	const body = `VARIABLE n; Init == n = 0; Next == n' = n + 1; Small == n < 3; Large == n < 9; Short == n' < 3; Never == n < 0; Inv == n # 3; Slow == [][n' < 3]_n`
	for config, want := range map[string]string{
		"INVARIANT Inv CONSTRAINT Large Small":  "; the last state is outside the CONSTRAINT Small, but is still checked",
		"INVARIANT Never CONSTRAINT Never":      "; the last state is outside the CONSTRAINT Never, but is still checked",
		"PROPERTY Slow CONSTRAINT Small":        "; the last state is outside the CONSTRAINT Small, but is still checked",
		"INVARIANT Inv ACTION_CONSTRAINT Short": "; the last step is outside the ACTION_CONSTRAINT Short, but is still checked",
		"INVARIANT Inv CONSTRAINT Large":        ")",
	} {
		f := counterexample(t, writeEffects(t, body, config))
		if f.Verdict != model.Violated || !strings.HasSuffix(f.Property.Witness, want) {
			t.Errorf("%s: got %q, want the ending %q", config, f.Property.Witness, want)
		}
	}
}

func TestCompiledModelFindsADiscardedStep(t *testing.T) {
	testtier.Long(t)
	const body = `VARIABLES f, n; Init == f = [p \in 1..8 |-> 0] /\ n = 0; Up(p) == f[p] < 3 /\ f' = [f EXCEPT ![p] = @ + 1] /\ UNCHANGED n; ` +
		`Slip == (\A p \in 1..8 : f[p] = TOP) /\ n' = 1 /\ UNCHANGED <<f, n>>; Next == Slip \/ \E p \in 1..8 : Up(p)`
	for top, want := range map[string]int{"3": 1, "4": 0} {
		spec := must(tla.Load(writeEffects(t, strings.Replace(body, "TOP", top, 1), ""), tla.Options{}))
		sys := spec.System()
		r := must(explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Check: []string{}}))
		if notes, got := strings.Join(r.Encoding, " "), sys.Source.Slips(true); len(got) != want || !strings.Contains(notes, "was compiled") {
			t.Errorf("with the guard %s: got %v; %s", top, got, notes)
		}
	}
}
