package tla_test

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/explorer"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

// In this module, each node counts to 2. A search with the whole symmetry expands no state in which Senior leads.
const switchedModule = `---- MODULE Test ----
EXTENDS Naturals, FiniteSets, Sequences, TLC
CONSTANTS Nodes, On
VARIABLE load
Off == ~On
Senior == CHOOSE n \in Nodes : n # CHOOSE k \in Nodes : TRUE
Busiest == CHOOSE n \in Nodes : \A k \in Nodes : load[k] <= load[n]
Leads(n) == \A k \in Nodes \ {n} : load[k] < load[n]
Set(n, to) == load' = [load EXCEPT ![n] = to]
Init == load = [n \in Nodes |-> 0]
Perms == Permutations(Nodes)
%s
Next == Step \/ \E n \in Nodes : load[n] < 2 /\ Set(n, load[n] + 1)
====`

func loadSwitched(t *testing.T, definitions, config string) *tla.Spec {
	module := fmt.Sprintf(switchedModule, definitions)
	return must(tla.Load(writeSpec(t, "Test", module, "CONSTANT Nodes = {a, b, c} INIT Init NEXT Next CHECK_DEADLOCK FALSE "+config), tla.Options{}))
}

// keepsSymmetry reports whether a search uses every permutation, without an audit.
func keepsSymmetry(spec *tla.Spec) bool {
	return len(spec.Warnings()) == 0 && spec.System().AuditSymmetry == nil
}

func TestDeadBranchKeepsTheSymmetry(t *testing.T) {
	const never, always, whenOff = "never", "always", "when off"
	for step, want := range map[string]string{
		`IF On THEN Set(Senior, 0) ELSE FALSE`:                                                                         whenOff,
		`CASE load = <<>> -> FALSE [] Off -> FALSE [] OTHER -> Set(Senior, 0)`:                                         whenOff,
		`On /\ Set(Busiest, 0)`:                                                                                        whenOff,
		`\E n \in Nodes : (On /\ load[n] > 0 => n = Senior) /\ Set(n, 0)`:                                              whenOff,
		`\E n \in Nodes : (Off \/ n = Senior) /\ Set(n, 0)`:                                                            whenOff,
		`\E n \in Nodes : (Off \/ n \in {Senior}) /\ Set(n, 0)`:                                                        whenOff,
		`\E n \in {k \in Nodes : Off \/ load[Senior] > 0} : Set(n, 0)`:                                                 whenOff,
		`\E i \in (IF On THEN {1} ELSE {}) : Set(Senior, i)`:                                                           whenOff,
		`LET on == On Go(is) == is /\ Set(Senior, 0) IN Go(on)`:                                                        whenOff,
		`(Senior \notin Nodes) /\ Set(Senior, 0)`:                                                                      always,
		`Leads(Senior) /\ On /\ UNCHANGED load`:                                                                        never,
		`(Off \/ Assert(~Leads(Senior), "")) /\ UNCHANGED load`:                                                        never,
		`\E n \in Nodes : Act[n]` + "\n" + `Act[n \in Nodes] == (Off \/ Assert(~Leads(Senior), "")) /\ UNCHANGED load`: never,
		`LET Go(is) == is /\ Set(Senior, 0) IN Go(On) \/ Go(Off)`:                                                      never,
		`\E is \in BOOLEAN : is /\ Set(Senior, 0)`:                                                                     never,
		`(1 \div 0 = 1) /\ Set(Senior, 0)`:                                                                             never,
		`(\E i, j \in 1..100000 : i + j = 0) /\ Set(Senior, 0)`:                                                        never,
		`RandomElement({FALSE}) /\ Set(Senior, 0)`:                                                                     never,
		`Coin /\ Set(Senior, 0)` + "\n" + `Coin == RandomElement({FALSE})`:                                             never,
		`Asked /\ Set(Senior, 0)` + "\n" + `IO == INSTANCE IOUtils Asked == "NO" \in DOMAIN IO!IOEnv`:                  never,
		`TLCGet("level") < 0 /\ Set(Senior, 0)`:                                                                        never,
	} {
		action, definition, _ := strings.Cut(step, "\n")
		for _, on := range []string{"FALSE", "TRUE"} {
			spec := loadSwitched(t, definition+"\nStep == "+action, "SYMMETRY Perms CONSTANT On = "+on)
			if got := keepsSymmetry(spec); got != (want == always || want == whenOff && on == "FALSE") {
				t.Errorf("%s with On = %s: keeps the symmetry = %t, want %s", action, on, got, want)
			}
			if want != whenOff {
				break
			}
		}
	}
}

func TestDeadBranchKeepsTheSuggestedSymmetry(t *testing.T) {
	for on, want := range map[string]bool{"FALSE": true, "TRUE": false} {
		spec := loadSwitched(t, `Step == On /\ Set(Senior, 0)`, "CONSTANT On = "+on)
		if got := spec.System().Source.UnusedSymmetry() != nil; got != want {
			t.Errorf("with On = %s: suggests a symmetry = %t, want %t", on, got, want)
		}
	}
}

func TestDeadChoiceNeedsNoAuditOfEffects(t *testing.T) {
	spec := loadSwitched(t, `Step == FALSE`+"\n"+`Low == load[Busiest] < 3`+"\n"+`Early == TLCGet("level") < 9 /\ (On => Leads(Busiest))`,
		"SYMMETRY Perms CONSTANT On = FALSE INVARIANTS Low Early")
	if r := must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 1))); r.Asymmetry != "" {
		t.Errorf("the audit failed, because %s", r.Asymmetry)
	}
}

// switchedDefinitions returns a step and an invariant, of which one has an asymmetric part under a random condition.
func switchedDefinitions(t *rapid.T) string {
	pick := func(label string, list ...string) string { return rapid.SampledFrom(list).Draw(t, label) }
	condition := pick("condition", `p`, `~p`, `On`, `Off`, `(On /\ load[n] = 0)`, `(load[n] = 0 \/ Off)`, `~(load[n] = 0 /\ p)`,
		`(Senior \in Nodes)`, `(n = Senior)`, `(LET q == p IN q)`)
	test := pick("test", `Assert(~Leads(Senior), "")`, `Leads(Senior)`, `~Leads(Senior)`, `(n = Senior)`, `(n \notin {Senior})`,
		`Assert(~Leads(CHOOSE k \in Nodes : load[k] >= 0 /\ k # CHOOSE j \in Nodes : load[j] >= 0), "")`)
	shape := pick("shape", `$c \/ $t`, `$t \/ $c`, `$c /\ $t`, `$t /\ $c`, `$c => $t`, `$t => $c`, `IF $c THEN $t ELSE TRUE`, `IF $c THEN FALSE ELSE $t`,
		`CASE load[n] = 2 -> TRUE [] $c -> FALSE [] OTHER -> $t`, `CASE $c -> $t [] OTHER -> FALSE`, `\A i \in (IF $c THEN {} ELSE {1}) : $t`)
	guard := "Guard(n, p) == " + strings.NewReplacer("$c", condition, "$t", test).Replace(shape)
	use := pick("use", `Guard(n, On)`, `(Guard(n, On) = Guard(n, Off))`, `~Guard(n, On)`, `(\E is \in BOOLEAN : Guard(n, is))`,
		`(Guard(n, On) /\ (LET Both(G(_, _)) == G(n, Off) IN Both(Guard)))`, `(ENABLED (Guard(n, On) /\ UNCHANGED load))`,
		`(LET Can(A) == ENABLED (A /\ UNCHANGED load) IN Can(Guard(n, On)))`)
	everywhere := `{n \in Nodes : ` + use + `} = Nodes` // With \A, an error could depend on the order of the nodes.
	step, invariant, steps := `FALSE`, `\A n \in Nodes : load[n] < 3`, `TRUE`
	switch pick("place", "step", "step", "invariant", "property") {
	case "step":
		step = `\E n \in Nodes : load[n] = 1 /\ ` + use + ` /\ Set(n, 3)`
	case "invariant":
		invariant = everywhere
	case "property":
		steps = everywhere
	}
	return guard + "\nStep == " + step + "\nInv == " + invariant + "\nSteps == [][" + steps + "]_load"
}

func TestDeadBranchesGiveTheVerdictsOfNoSymmetry(t *testing.T) {
	kept, removed := 0, 0
	proptest.CheckN(t, testtier.Few(200), func(r *rapid.T) {
		definitions, on := switchedDefinitions(r), rapid.SampledFrom([]string{"FALSE", "TRUE"}).Draw(r, "On")
		spec := loadSwitched(t, definitions, "INVARIANT Inv PROPERTY Steps SYMMETRY Perms CONSTANT On = "+on)
		outcome := func(symmetry bool) string {
			result, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: 1, Check: spec.Checks(), Symmetry: symmetry, KeepGoing: true, Continue: true})
			if err != nil {
				return "an error"
			}
			return verdictsOf(result)
		}
		if got, want := outcome(true), outcome(false); got != want {
			r.Fatalf("got\n%s\nwant\n%s\n%s", got, want, definitions)
		}
		if keepsSymmetry(spec) {
			kept++
		} else {
			removed++
		}
	})
	t.Logf("%d modules kept their symmetry, and %d did not", kept, removed)
}

// The chosen node can reach 3, whichever it is, so the symmetry must not hide that violation.
func TestHiddenConstantRestrictsTheSymmetry(t *testing.T) {
	const rest = "\nInv == \\A n \\in Nodes : load[n] < 3\nStep == \\E n \\in Chosen : Leads(n) /\\ Set(n, 3)"
	for _, chosen := range []string{
		`Leader == RandomElement(Nodes) Chosen == {Leader}`,
		`Other == RandomElement(Nodes) Chosen == {CHOOSE n \in Nodes : n # Other}`,
		`R == INSTANCE Randomization Chosen == R!RandomSubset(1, Nodes)`,
		`ASSUME TLCSet(1, Senior) Chosen == {TLCGet(1)}`,
		`ASSUME TLCSet(1, RandomElement(Nodes)) Chosen == {TLCGet(1)}`,
		`Words == Seq({RandomElement(Nodes)}) Chosen == {n \in Nodes : <<n>> \in Words}`,
		`Put(v) == TLCSet(1, v) ASSUME Put(Senior) Chosen == {TLCGet(1)}`,
	} {
		spec := loadSwitched(t, chosen+rest, "SYMMETRY Perms INVARIANT Inv CONSTANT On = FALSE")
		r := must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 1)))
		if warnings := fmt.Sprint(spec.Warnings()); r.Verdict != model.Violated || !strings.Contains(warnings, "changes") {
			t.Errorf("%s: got %s with the warnings %s", chosen, r.Verdict, warnings)
		}
	}
	for _, limit := range []string{
		`Top == RandomElement(1..2) Max == [n \in Nodes |-> Top]`,
		`Top == RandomElement(1..Cardinality(Nodes)) Max == [n \in Nodes |-> Top]`,
		`Max == IF On THEN RandomElement([Nodes -> 1..2]) ELSE [n \in Nodes |-> 1]`,
		`Top == RandomElement(1..2) Pairs == Nodes \X Nat \X (1..Top) Max == [n \in Nodes |-> IF <<n, 0, 2>> \in Pairs THEN 2 ELSE 1]`,
		`ASSUME TLCSet(1, 2) Max == [n \in Nodes |-> TLCGet(1)]`,
	} {
		spec := loadSwitched(t, limit+` Step == \E n \in Nodes : Set(n, Max[n])`, "SYMMETRY Perms CONSTANT On = FALSE")
		if !keepsSymmetry(spec) {
			t.Errorf("%s removed the symmetry: %v", limit, spec.Warnings())
		}
	}
}
