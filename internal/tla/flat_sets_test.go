package tla

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla/compiler"
	"mc/internal/tla/compilertest"
	"mc/model/transition"
)

// setGrammar has the notation of structuredGrammar. Its expressions can divide by zero, compare
// values of different types, and read a primed set before its assignment.
var setGrammar = map[string][]string{
	"Set": {"s", "t", "<Leaf>", `<Set> \cup <Set>`, `<Set> \cap <Set>`, `<Set> \ <Set>`, `<Const> \ <Set>`, `<Set> \cap <Const>`,
		`{$i \in <Set> : <test>}`, `{$i \in <Const> : <test>}`, `{$i \in <Const> : $i \in <set>}`, `{$i \in <Set> : $i # ?i}`, `{<int> : $i \in <Set>}`,
		`{$i % 2 : $i \in <Set>}`, `{<int> : $i \in <Const>}`, `UNION {<set> : $i \in <Set>}`, `UNION {{$i, ?i} : $i \in <Set>}`, `{$i + $k : $i \in <Set>, $k \in {0, 1}}`},
	"Leaf":  {"s'", "t'", "<Const>"},
	"Const": {"{?i, ?i}", "0..2", "{?i}", "{}", "{0, 3}", "1..2", "<Odd>"},
	"Odd":   {`{"a"}`, "{a}", "Nat", "40..41", "{{}}", "3", `{1} \X {1}`},
	"Int": {"?i", "?i", "n", "Cardinality(<Set>)", "Quantify(<Set>, LAMBDA $i : <test>)", "Quantify(<Const>, LAMBDA $i : <test>)", `2 \div <Int>`,
		`CHOOSE $i \in <Set> : <test>`, `CHOOSE $i \in <Const> : <test>`, "IF <Test> THEN <Int> ELSE <Int>", `IF <Test> THEN ?i ELSE "a"`,
		"FoldSet(LAMBDA $i, $k : IF <test> THEN 2 * $k + $i ELSE $k, <Int>, <Set>)", "MapThenSumSet(LAMBDA $i : <int>, <Const>)",
		"CopiesIn(<Int>, BagOfAll(LAMBDA $i : <int>, SetToBag(<Set>)))"},
	"Test": {`?i \in <Set>`, "?i # ?i", "?i = <Int>", `<Int> \in <Set>`, `<Set> \subseteq <Set>`, `<Set> \subseteq <Const>`, `<Set> \in SUBSET <Const>`, "<Set> = <Set>", "<Set> # <Const>",
		`\E $i \in <Set> : <test>`, `\A $i \in <Set> : <test>`, `\E $k \in <Set>, $i \in <Set> : <test>`, `\A $k \in <Set>, $i \in <Set> : <test>`,
		`<Test> \/ <Test>`, `<Test> /\ <Test>`, "~<Test>", "<Int> < 2", "<Map> = <Map>"},
	"Map": {`[$i \in 1..2 |-> <set>]`, "<<<Set>, <Set>>>", `[$i \in 1..2 |-> s' \cup t' \cup s \cup t \cup {n, <int>}]`, "[<Map> EXCEPT ![?i] = <Set>]", `[<Map> EXCEPT ![?i] = @ \cup <Set>]`},
	"Action": {`<S> /\ <T> /\ <Test> /\ n' = n`, `<S> /\ <T> /\ n' = <Int>`, `<S> /\ <Test> /\ <T> /\ n' = n`, `<S> /\ <T> /\ n' = n /\ <Test>`,
		`<S> /\ <T> /\ \E $i \in <Set> : n' = $i`, `<S> /\ t' = <Set> /\ n' = n`, `<Test> /\ <S> /\ <T> /\ n' = n`, `ENABLED (<S> /\ <Test>) /\ UNCHANGED <<s, t, n>>`},
	"S": {"s' = t", `s' = s \cup {?i}`, `s' = s \ {?i}`},
	"T": {"t' = t", `t' = s \cap t`, `t' = (0..2) \ t`},
}

func setSpec(seed int) (module, config string) {
	r := rand.New(rand.NewPCG(uint64(seed), 51))
	derive := func(symbol string) string { return deriveStructured(r, setGrammar, symbol, 2+r.IntN(3), nil) }
	return fmt.Sprintf(`---- MODULE Test ----
EXTENDS Integers, FiniteSets, FiniteSetsExt, Bags
CONSTANT a
VARIABLES s, t, n
Init == s \in SUBSET (0..2) /\ t \in {{}, {0, 2}} /\ n = Cardinality(s \cap t)
A == %s
B == s' = t /\ t' = s /\ n' = n
Next == B \/ A
Steps == [][%s]_<<s, t>>
====`, derive("Action"), derive("Test")), "CONSTANT a = a INIT Init NEXT Next PROPERTY Steps"
}

func TestAuditOfRandomSetExpressions(t *testing.T) {
	testtier.Long(t)
	var total compilertest.Counts
	eachGeneratedSpec(t, 60, 2000, setSpec, func(_ int, load func(Options) *Spec) {
		counts, err := compilertest.Audit(load(Options{}).System(), 30)
		if total.Add(counts); err != nil {
			t.Error(err)
		}
	})
	if t.Logf("%+v", total); total.Errors == 0 || 4*total.GivenUp > 3*total.Compared {
		t.Error("the comparison needs both errors and results of compiled code")
	}
}

// TestEqualSpellingsDoEqualWork counts what compiled code leaves to the evaluator.
func TestEqualSpellingsDoEqualWork(t *testing.T) {
	testtier.Long(t)
	const path = "testdata/spellings/Spellings.tla"
	const stateWork = 100 // of the lookups and the store, which are not counted
	text, err := os.ReadFile(path)
	pairs := regexp.MustCompile(`(?m)^(\w+)A(\(k, r\))? ==`).FindAllStringSubmatch(string(text), -1)
	if len(pairs) < 20 {
		t.Fatalf("found %d pairs: %v", len(pairs), err)
	}
	for _, pair := range pairs {
		var states, work [2]int64
		for i, name := range []string{pair[1] + "A", pair[1] + "B"} {
			if pair[2] == "" {
				name = "CountA PROPERTY " + name
			}
			config := filepath.Join(t.TempDir(), "Test.cfg")
			if err := os.WriteFile(config, []byte("INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE CONSTANT Ready <- "+name), 0o666); err != nil {
				t.Fatal(err)
			}
			spec, err := Load(path, Options{Config: config})
			if err != nil {
				t.Fatal(err)
			}
			sys := spec.System()
			recoding, err := sys.NewRecoder(sys, transition.Exact).(*recoder).CompileNow(oneInitialState(sys), 1, 500, compiler.Variation{})
			if err != nil {
				t.Fatal(err)
			}
			r, err := explorer.CheckSystem(t.Context(), recoding.System, explorer.Options{Workers: 1, Check: spec.Checks(), MaxDepth: 8})
			if err != nil {
				t.Fatal(err)
			}
			states[i] = int64(r.States.Distinct)
			work[i] = stateWork + recoding.System.Work()/states[i]
		}
		if t.Log(pair[1], states, work); states[0] != states[1] || max(work[0], work[1]) > 2*min(work[0], work[1]) {
			t.Errorf("%s: the spellings find %d states, with the work %d for each", pair[1], states, work)
		}
	}
}
