package tla

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
)

// sequenceGrammar has the notation of structuredGrammar. Its expressions can read items that are absent.
var sequenceGrammar = map[string][]string{
	"Seq": {"q", "log[?p]", "q", "Tail(<Seq>)", "Append(<Seq>, <Item>)", "[<Seq> EXCEPT ![<Int>] = <Item>]", "[<Seq> EXCEPT ![<Int>].n = <Int>]",
		"[<Seq> EXCEPT ![1].n = 1, ![2] = <Item>]", "SubSeq(<Seq>, 1, <Int>)", "<<<Item>>>", "<<q[1], q[2]>>", "<<[to |-> q[1].to, n |-> 0]>>", "<<>>",
		`<Seq> \o <Seq>`, "IF <Test> THEN <Seq> ELSE <Seq>", "log[<Item>.to]", "SelectSeq(<Seq>, LAMBDA $m : $m.n = 0)",
		`[$i \in 1..Len(q) - 1 |-> IF $i < <Int> THEN q[$i] ELSE q[$i + 1]]`, `[$i \in DOMAIN q |-> <item>]`},
	"Item": {"?m", "q[?i]", "Head(q)", "<Seq>[<Int>]", "Head(<Seq>)", "q[Len(q)]", "[<Item> EXCEPT !.n = 1]", "[<Item> EXCEPT !.n = 1, !.to = a]", "log[?p][?i]"},
	"Int": {"?i", "n", "Len(q)", "Len(<Seq>)", "<Item>.n", `Cardinality({$i \in DOMAIN q : <test>})`, `CHOOSE $i \in 1..Len(q) : <test>`,
		`Cardinality({q[$i].n : $i \in DOMAIN q})`, "Len(log[<Item>.to])"},
	"Test": {"q = <<>>", "Len(q) > ?i", "?i = n", "<Seq> = <Seq>", "<Item> = <Item>", `<Int> \in DOMAIN <Seq>`, `<Item> \in [to : {a, b}, n : {0}]`,
		`"n" \in DOMAIN <Item>`, `\E $i \in DOMAIN q : q[$i].n = <int>`, `\A $i \in 1..Len(<Seq>) : <test>`, `\E $i \in DOMAIN <Seq> : <test>`,
		`\A $p \in {a, b} : <test>`, `<Test> \/ <Test>`, `<Test> /\ <Test>`, "<Int> < 2", `<Seq> \in Seq([to : {a, b}, n : {0}])`,
		`DOMAIN <Seq> \subseteq DOMAIN <Seq>`},
	"Action": {`q' = <Seq> /\ UNCHANGED <<log, n>>`, `log' = [log EXCEPT ![?p] = <Seq>] /\ UNCHANGED <<q, n>>`, `n' = <Int> /\ UNCHANGED <<q, log>>`,
		`<Test> /\ <Action>`, `\E $i \in DOMAIN q : <action>`, `\E $p \in {a, b} : <action>`, `<Action> /\ <Step>`, `<Step> /\ <Action>`,
		`log' = [log EXCEPT ![?p][<Int>].n = 1] /\ q' = <Seq> /\ n' = Len(q')`},
	"Step": {"q' = <Seq>", "q'[?i] = q[?i]", "Len(q') >= Len(q)", "(<Test>)'", "UNCHANGED <Item>", "log'[?p] = <Seq>", "q' # <<>>", `<Step> \/ <Step>`,
		`\A $i \in DOMAIN q' : q'[$i] = q[$i]`, "ENABLED <Action>"},
}

// sequenceModule returns a module in which items move from the queue q to logs, and its configuration.
func sequenceModule(action, invariant, step string) (module, config string) {
	return fmt.Sprintf(`---- MODULE Test ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS a, b, c
VARIABLES q, log, n
Init == q = <<>> /\ log = [p \in {a, b, c} |-> <<>>] /\ n = 1
Put == \E p \in {a, b} : q' = Append(q, [to |-> p, n |-> Len(q) %% 2]) /\ UNCHANGED <<log, n>>
Move == q # <<>> /\ q' = Tail(q) /\ log' = [log EXCEPT ![Head(q).to] = Append(@, Head(q))] /\ n' = n
A == %s
Next == Put \/ Move \/ A
Small == Len(q) <= 3 /\ \A p \in {a, b, c} : Len(log[p]) <= 2
Inv == %s
Steps == [][%s]_<<q, log>>
Symmetric == Permutations({a, b})
====`, action, invariant, step), "CONSTANTS a = a b = b c = c INIT Init NEXT Next CONSTRAINT Small INVARIANT Inv PROPERTY Steps SYMMETRY Symmetric"
}

func sequenceSpec(seed int) (module, config string) {
	r := rand.New(rand.NewPCG(uint64(seed), 52))
	derive := func(symbol string) string { return deriveStructured(r, sequenceGrammar, symbol, 1+r.IntN(3), nil) }
	return sequenceModule(derive("Action"), derive("Test"), derive("Step"))
}

func TestAuditOfRandomSequenceExpressions(t *testing.T) {
	var total compilertest.Counts
	eachGeneratedSpec(t, 30, 2000, sequenceSpec, func(_ int, load func(Options) *Spec) {
		counts, err := compilertest.Audit(load(Options{}).System(), 30)
		if total.Add(counts); err != nil {
			t.Error(err)
		}
	})
	if t.Logf("%+v", total); total.Errors == 0 || total.GivenUp == total.Compared {
		t.Error("the comparison needs both errors and results of compiled code")
	}
}

// TestAuditOfAbsentItems audits actions whose error or value a simplification of sequences could change.
func TestAuditOfAbsentItems(t *testing.T) {
	testtier.Long(t)
	const others = ` /\ UNCHANGED <<log, n>>`
	for _, action := range []string{
		`q' = <<q[1]>>` + others,
		`q' = <<[q[1] EXCEPT !.n = 1, !.to = a]>>` + others,
		`q' = (IF Len(q) = 1 THEN Tail(Tail(Append(q, q[2]))) ELSE q)` + others,
		`q # <<>> /\ n' = Len(Append(q, q[2])) + Len(log[a] \o log[b] \o q) /\ UNCHANGED <<q, log>>`,
		`q # <<>> /\ q' = [Append(q, q[2]) EXCEPT ![2] = q[1]]` + others,
		`"s" \in DOMAIN q /\ q' = q` + others,
		`"s" \notin 1..Len(q) /\ q' = q` + others,
		`n' = ToString(1..Len(q)) /\ UNCHANGED <<q, log>>`,
		`n' = ToString(DOMAIN q) /\ UNCHANGED <<q, log>>`,
	} {
		spec := loadSequenceModule(t, action)
		if _, err := compilertest.Audit(spec.System(), 100); err != nil {
			t.Errorf("%s: %v", action, err)
		}
	}
}

// loadSequenceModule loads the sequenceModule with an action.
func loadSequenceModule(t *testing.T, action string) *Spec {
	module, config := sequenceModule(action, "TRUE", "TRUE")
	base := filepath.Join(t.TempDir(), "Test")
	unwritten := errors.Join(os.WriteFile(base+".tla", []byte(module), 0o666), os.WriteFile(base+".cfg", []byte(config), 0o666))
	spec, err := Load(base+".tla", Options{LikeTLC: true})
	if err = errors.Join(unwritten, err); err != nil {
		t.Fatal(err)
	}
	return spec
}

// Split sequences change layouts, pass through checkpoints and move to other stores like other fields.
func TestFaultsChangeNoSearchOfSequences(t *testing.T) {
	testtier.Long(t)
	var counts compilertest.Switches
	generate := func(seed int) (string, string) {
		return sequenceModule(fmt.Sprintf(`Len(q) > %d /\ q' = [q EXCEPT ![1].n = 2] /\ UNCHANGED <<log, n>>`, seed%3), "TRUE", "TRUE")
	}
	eachGeneratedSpec(t, 12, 200, generate, func(seed int, load func(Options) *Spec) {
		if diff := cmp.Diff(storedResult(t, load, seed, nil), storedResult(t, load, seed, &counts)); diff != "" {
			t.Errorf("-evaluator +faults\n%s", diff)
		}
	})
	if counts.ToCompiled == 0 {
		t.Error("no search was compiled")
	}
}
