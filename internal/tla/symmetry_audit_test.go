package tla_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/internal/tla/compilertest"
	"mc/model"
	"mc/model/transition"
)

var symmetricCount = flag.Int("symmetric-specs", 0, "the number of random specifications with SYMMETRY, if not the default")

// The parts of a random specification. S stands for a nonempty set of nodes.
var (
	nodeSets = []string{`Nodes`, `(up \cup {owner})`, `{m \in Nodes : load[m] >= load[owner]}`, `{owner}`, `(Nodes \ {owner})`}

	nodeChoices = []string{`(CHOOSE k \in S : TRUE)`, `(CHOOSE k \in S : \A j \in S : load[j] <= load[k])`, `Head(SetToSeq(S))`, `Last(Listed(S))`,
		`FoldSet(LAMBDA k, kept : k, owner, S)`, `(CHOOSE k \in S \cup {owner} : k = owner)`, `(CHOOSE r \in {[n |-> k, l |-> load[k]] : k \in S} : TRUE).n`}

	numbers = []string{`load[CHOOSE k \in S : \A j \in S : load[j] <= load[k]]`, `load[CHOOSE k \in S : TRUE]`, `Sum(load, S)`, `Len(Listed(S))`,
		`FoldSet(LAMBDA k, top : IF load[k] > top THEN load[k] ELSE top, 0, S)`, `FoldFunctionOnSet(LAMBDA l, kept : IF l > 0 THEN l ELSE kept, 0, load, S)`,
		`FoldFunction(LAMBDA l, rest : l + 2 * rest, 0, load)`, `FoldBag(LAMBDA rest, k : load[k] + 2 * rest, 0, SetToBag(S))`,
		`BagCardinality(BagOfAll(LAMBDA k : load[k], SetToBag(S)))`, `(IF ToString(owner) = "b" THEN 1 ELSE 0)`,
		`Sum(load, CHOOSE q \in kSubset(2, Nodes) : q \cap S # {})`,
		`Count(load, S)`, `FoldFunctionOnSet(Tally, 0, load, S)`, `FoldSet(LAMBDA k, n : IF load[k] > 1 THEN n + 1 ELSE n * 2, 0, S)`,
		`Top(load, S)`, `Skewed(load, S)`, `FoldFunctionOnSet(Larger, 0, load, S)`, `FoldSet(LAMBDA k, top : Larger(load[k], top + 1), 0, S)`,
		`FoldSet(LAMBDA k, top : IF load[k] > top THEN load[k] ELSE top + 1, 0, S)`}
)

// symmetricSpec returns a specification whose SYMMETRY may or may not be sound.
func symmetricSpec(seed int) (module, config string) {
	random := rand.New(rand.NewPCG(uint64(seed), 1))
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	over := func(list []string) string {
		return strings.NewReplacer(" S)", " Set)", "(S)", "(Set)", " S ", " Set ", " S}", " Set}").Replace(pick(list...))
	}
	term := func(list []string) string { return "(LET Set == " + pick(nodeSets...) + " IN " + over(list) + ")" }
	number := func() string { return pick("0", "1", "2") }
	claim := func() string {
		return pick(`seen # `+pick("1", "2", "3", "4"), `seen = 0 \/ owner \in up`, `seen = 0 \/ load[owner] # `+number(), `Cardinality(up) < 2 \/ load[owner] <= seen`)
	}
	action := pick(`seen = 0 /\ up # {} /\ owner' = `+term(nodeChoices)+` /\ seen' = 1 + load[owner']`,
		`seen' = `+term(numbers)+` % 5 /\ UNCHANGED owner`,
		`seen = 0 /\ owner = `+term(nodeChoices)+` /\ seen' = 1 + load[owner] /\ UNCHANGED owner`,
		`seen' = load[owner] /\ UNCHANGED owner`)
	invariant := pick(claim(), claim(), term(numbers)+` # `+pick("1", "2", "4"), `up = {} \/ load[`+term(nodeChoices)+`] >= load[owner] - 1`)
	module = `---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC, Bags, BagsExt, FiniteSetsExt, SequencesExt, Functions
CONSTANT Nodes
VARIABLES up, load, owner, seen
vars == <<up, load, owner, seen>>
RECURSIVE Listed(_), Sum(_, _), Top(_, _), Skewed(_, _), Count(_, _)
Tally(l, n) == IF l > 1 THEN n + 1 ELSE n
Count(f, S) == IF S = {} THEN 0 ELSE LET k == CHOOSE j \in S : TRUE IN IF f[k] > 1 THEN 1 + Count(f, S \ {k}) ELSE Count(f, S \ {k})
Larger(a, b) == IF a >= b THEN a ELSE b
Top(f, S) == IF S = {} THEN 0 ELSE LET k == CHOOSE j \in S : TRUE r == Top(f, S \ {k}) IN IF f[k] > r THEN f[k] ELSE r
Skewed(f, S) == IF S = {} THEN 0 ELSE LET k == CHOOSE j \in S : TRUE r == Skewed(f, S \ {k}) IN Larger(f[k] + r * r, r)
Listed(S) == IF S = {} THEN <<>> ELSE LET k == CHOOSE j \in S : TRUE IN <<k>> \o Listed(S \ {k})
Sum(f, S) == IF S = {} THEN 0 ELSE LET k == CHOOSE j \in S : TRUE IN f[k] + Sum(f, S \ {k})
Init == up = {} /\ load = [n \in Nodes |-> 0] /\ owner \in Nodes /\ seen = 0
Start(n) == seen = 0 /\ n \notin up /\ up' = up \cup {n} /\ load' = [load EXCEPT ![n] = ` + pick("1", "Cardinality(up)", "1 + Cardinality(up)") + `] /\ UNCHANGED <<owner, seen>>
Act == ` + action + ` /\ UNCHANGED <<up, load>>
Next == Act \/ \E n \in Nodes : Start(n)
Bound == ` + pick("TRUE", "TRUE", "TRUE", term(numbers)+" # 2") + `
First == ` + invariant + `
Second == ` + claim() + `
Steps == ` + pick(`[][seen' >= seen]_vars`, `\A n \in Nodes : [][n = `+term(nodeChoices)+` => load'[n] < 3]_vars`, `[][up \subseteq up']_vars`) + `
Perms == Permutations(Nodes)
====`
	return module, "CONSTANT Nodes = {a, b, c} INIT Init NEXT Next CONSTRAINT Bound INVARIANTS First Second PROPERTY Steps SYMMETRY Perms"
}

// verdictsOf lists the verdict on each property.
func verdictsOf(r *explorer.Result[transition.State]) (text string) {
	for _, p := range r.Properties {
		text += fmt.Sprintln(p.Name, p.Verdict)
	}
	return text
}

func TestCommutingFoldsNeedNoAudit(t *testing.T) {
	for term, needsAudit := range map[string]bool{
		`Top(load, Nodes)`:              false,
		`FoldFunction(Larger, 0, load)`: false,
		`FoldSet(LAMBDA k, low : IF low < load[k] THEN low ELSE load[k], 9, Nodes)`: false,
		`Count(load, Nodes)`: false,
		`FoldSet(LAMBDA k, n : IF load[k] > 1 THEN n + 1 ELSE n, 0, Nodes)`:                                       false,
		`FoldSet(LAMBDA k, n : CASE k \in up -> load[k] + n + 1 [] load[k] = 0 -> n [] OTHER -> n - 1, 0, Nodes)`: false,
		`FoldSet(LAMBDA k, n : LET more == n + load[k] IN IF k \in up THEN more ELSE n, 0, Nodes)`:                false,
		`FoldSet(LAMBDA k, top : IF k \in up THEN Larger(top, load[k]) ELSE top, 0, Nodes)`:                       false,
		`FoldFunction(Tally, 0, load)`:                                                               false,
		`FoldSet(LAMBDA k, n : IF n < 2 THEN n + load[k] ELSE n, 0, Nodes)`:                          true,
		`FoldSet(LAMBDA k, n : IF k \in up THEN n + 1 ELSE n * 2, 0, Nodes)`:                         true,
		`FoldSet(LAMBDA k, n : IF k \in up THEN n + 1 ELSE 0, 0, Nodes)`:                             true,
		`FoldSet(LAMBDA k, n : IF k \in up THEN Larger(n, 1) ELSE IF n < 0 THEN n ELSE 0, 0, Nodes)`: true,
		`FoldSet(LAMBDA k, n : load[k] - n, 0, Nodes)`:                                               true,
		`FoldSet(LAMBDA k, n : Tally(n, load[k]), 0, Nodes)`:                                         true,
		`Skewed(load, Nodes)`: true,
		`FoldSet(LAMBDA k, top : Larger(load[k], top + 1), 0, Nodes)`:                   true,
		`FoldSet(LAMBDA k, top : IF load[k] > top THEN load[k] ELSE top + 1, 0, Nodes)`: true,
		`FoldSet(LAMBDA k, top : Larger(load[k] + top, top), 0, Nodes)`:                 true,
	} {
		module, _ := symmetricSpec(0)
		module = strings.Replace(module, "Perms ==", "Stay == UNCHANGED vars\nSmall == "+term+" < 9\nPerms ==", 1)
		spec := must(tla.Load(writeSpec(t, "Test", module, "CONSTANT Nodes = {a, b, c} INIT Init NEXT Stay INVARIANT Small SYMMETRY Perms"), tla.Options{}))
		if isAudited := spec.System().AuditSymmetry != nil; isAudited != needsAudit {
			t.Errorf("%s: audited = %t, want %t", term, isAudited, needsAudit)
		}
	}
}

func TestAuditedSymmetryGivesTheVerdictsOfNoSymmetry(t *testing.T) {
	count := testtier.Few(testtier.Pick(40, 250))
	if *symmetricCount > 0 {
		count = *symmetricCount
	}
	var passed, dropped, hidden int
	for seed := range count {
		module, config := symmetricSpec(seed)
		spec := must(tla.Load(writeSpec(t, "Test", module, config), tla.Options{}))
		search := func(sys *transition.System, order string, symmetry bool) *explorer.Result[transition.State] {
			return must(explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Check: spec.Checks(), Search: order, Symmetry: symmetry}))
		}
		want, audited := verdictsOf(search(spec.System(), "", false)), search(spec.System(), "", true)
		for name, r := range map[string]*explorer.Result[transition.State]{
			"breadth-first": audited,
			"depth-first":   search(spec.System(), explorer.DepthFirst, true),
			"compiled":      search(compilertest.WithFaults(spec.System(), uint64(seed), new(compilertest.Switches)), "", true),
		} {
			if got := verdictsOf(r); got != want {
				t.Fatalf("seed %d, %s: got\n%swant\n%s%s", seed, name, got, want, module)
			}
		}
		unaudited := search(spec.System().Edit(func(m *transition.System) { m.AuditSymmetry = nil }), "", true)
		switch {
		case verdictsOf(unaudited) != want:
			hidden++
		case audited.Unreduced:
			dropped++
		case audited.States.Distinct != unaudited.States.Distinct:
			t.Fatalf("seed %d: the audit changes the number of states from %d to %d", seed, unaudited.States.Distinct, audited.States.Distinct)
		case spec.System().AuditSymmetry != nil && audited.Asymmetry == "":
			passed++
		}
	}
	t.Logf("of %d symmetries, %d passed an audit, %d were dropped, and %d more would have changed a verdict", count, passed, dropped, hidden)
	if count >= 40 && min(passed, dropped, hidden) == 0 {
		t.Error("the specifications lack one of those kinds")
	}
}

// auditOf searches a model in which each node counts to 2, and returns the result of its audit.
func auditOf(t *testing.T, definitions, config string) *explorer.Result[transition.State] {
	module := `---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC, Bags, FiniteSetsExt, SequencesExt
CONSTANT Nodes
VARIABLE load
Busiest == CHOOSE n \in Nodes : \A k \in Nodes : load[k] <= load[n]
Add(n) == load[n] < 2 /\ load' = [load EXCEPT ![n] = @ + 1]
Zero == load = [n \in Nodes |-> 0]
Perms == Permutations(Nodes)
` + definitions + "\n===="
	spec := must(tla.Load(writeSpec(t, "Test", module, "CONSTANT Nodes = {a, b, c, d} SYMMETRY Perms CHECK_DEADLOCK FALSE "+config), tla.Options{}))
	return must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 2)))
}

func TestAuditNamesItsCause(t *testing.T) {
	const anyAdds, usual = "Next == \\E n \\in Nodes : Add(n)\n", "INIT Zero NEXT Next "
	for _, c := range []struct {
		definitions, config, cause string
		verdict                    model.Verdict
	}{
		{anyAdds + `Inv == load[Busiest] <= 2`, usual + "INVARIANT Inv", "", model.Holds},
		{anyAdds + `Inv == BagCardinality(BagOfAll(LAMBDA n : load[n], SetToBag(DOMAIN load))) = 4`, usual + "INVARIANT Inv", "", model.Holds},
		{`Next == Add(CHOOSE n \in Nodes : \A k \in Nodes : load[n] <= load[k])`, usual, "", model.Holds},
		{anyAdds + `Inv == load[Busiest] <= 2` + "\n" + `Shallow == TLCGet("level") < 100`, usual + "INVARIANT Inv CONSTRAINT Shallow", "", model.Holds},
		{`Grow == \E n \in Nodes : n = (CHOOSE k \in Nodes : load[k] < 3) /\ Add(n)` + "\n" + `Next == Grow \/ \E n \in Nodes : Add(n)`, usual, "the action Grow", model.Holds},
		{anyAdds + `Inv == load[CHOOSE n \in Nodes : load[n] < 3] = load[Busiest]`, usual + "INVARIANT Inv", "the formula Inv", model.Violated},
		{anyAdds + `Inv == load[Busiest] < TLCGet("level")`, usual + "INVARIANT Inv", "the formula Inv has effects", model.Holds},
		{anyAdds + `Init == \E m \in Nodes : load = [n \in Nodes |-> IF n = m THEN 1 ELSE 0]` + "\n" + `Starts == load[CHOOSE n \in Nodes : load[n] < 3] = 1`,
			"INIT Init NEXT Next PROPERTY Starts", "the property Starts", model.Violated},
	} {
		r := auditOf(t, c.definitions, c.config)
		if !strings.HasPrefix(r.Asymmetry, c.cause) || r.Unreduced != (c.cause != "") || r.Verdict != c.verdict {
			t.Errorf("%s: got %s and the cause %q, want %s and %q", c.definitions, r.Verdict, r.Asymmetry, c.verdict, c.cause)
		}
	}
}

const tieRemedy = `; to keep the symmetry, the action can choose with \E instead, which checks every winner of the tie`

func TestOnlyATieInAnActionHasARemedy(t *testing.T) {
	const start = `RECURSIVE Listed(_), Count(_)
Listed(S) == IF S = {} THEN <<>> ELSE LET k == CHOOSE j \in S : TRUE IN <<k>> \o Listed(S \ {k})
Some == CHOOSE n \in Nodes : load[n] >= 0
Count(i) == IF i = 0 THEN load[Some] ELSE Count(i - 1)
Init == load \in [Nodes -> 0..1]
Low == load[Some] = 0
Copy == Low /\ UNCHANGED load
Stuck(A) == ~ENABLED A
Stays == [][Copy \/ TRUE]_load
Next == UNCHANGED load /\ `
	for _, c := range []struct {
		guard, config string
		want          bool
	}{
		{`Count(1) = 0`, "", true},
		{`TRUE`, "CONSTRAINT Low", false},
		{`load[Head(Listed(DOMAIN load))] = 0`, "", false},
		{`FoldSet(LAMBDA k, n : n + load[CHOOSE j \in Nodes : j # k], 0, Nodes) < 2`, "", false},
		{`[n \in Nodes |-> load[CHOOSE j \in Nodes : j # n /\ load[j] >= 0]] = [n \in Nodes |-> 0]`, "", false},
		{`LET k == CHOOSE j \in Nodes : load[j] >= 0 IN {n \in Nodes : load[n] > load[k]} = {}`, "", true},
		{`\A n \in Nodes : load[n] >= load[Some]`, "", true},
		{`~ENABLED (Low /\ UNCHANGED load)`, "", false},
		{`Copy`, "", true},
		{`Copy`, "PROPERTY Stays", false},
		{`~Copy`, "", false},
		{`Stuck(Copy)`, "", false},
		{`~\E n \in Nodes : load[CHOOSE j \in Nodes : j # n /\ load[j] >= 0] = 1`, "", false},
		{`ToString(Some) = "a" /\ Low`, "", false},
	} {
		cause := auditOf(t, start+c.guard, "INIT Init NEXT Next "+c.config).Asymmetry
		if cause == "" || strings.HasSuffix(cause, tieRemedy) != c.want {
			t.Errorf("%s %s: got the cause %q, want a remedy: %t", c.guard, c.config, cause, c.want)
		}
	}
}

func TestFailedAuditNamesTheOperator(t *testing.T) {
	const start = "Init == load \\in [Nodes -> 0..1]\nLeast == load[CHOOSE n \\in Nodes : \\A m \\in Nodes : load[n] <= load[m]]\n"
	for _, c := range []struct{ name, first, want string }{
		{"a choice", `CHOOSE n \in Nodes : load[n] >= 0`, "CHOOSE"},
		{"a native operator", `Head(SetToSeq({n \in Nodes : load[n] >= 0}))`, "SetToSeq"},
		{"a built-in definition", `AntiFunction([n \in Nodes |-> 0 * load[n]])[0]`, "AntiFunction"},
	} {
		definitions := start + "First == " + c.first + "\nInv == Least >= 0 /\\ (load[First] = 0 \\/ Least = 1)\n" +
			"Stay == UNCHANGED load\nNext == Least >= 0 /\\ load' = [load EXCEPT ![First] = 1]"
		for config, subject := range map[string]string{"NEXT Next": "the action Next", "NEXT Stay INVARIANT Inv": "the formula Inv"} {
			want := fmt.Sprintf("%s tells the permuted values apart through the %s at Test.tla:11", subject, c.want)
			if c.want == "CHOOSE" && subject == "the action Next" {
				want += tieRemedy
			}
			if r := auditOf(t, definitions, "INIT Init "+config); r.Asymmetry != want {
				t.Errorf("%s: got %q, want %q", c.name, r.Asymmetry, want)
			}
		}
	}
}

// Only the first step of this model tells the nodes apart, and the violation that SYMMETRY hides comes last.
func earlyAsymmetry(t *testing.T, steps int) *tla.Spec {
	const body = `CONSTANTS Nodes, Steps
VARIABLES first, pick, time, past
Init == first \in Nodes /\ pick = {} /\ time = 0 /\ past = <<>>
Pick == pick = {} /\ pick' = {CHOOSE n \in Nodes : time = 0} /\ UNCHANGED <<first, time, past>>
Tick == pick # {} /\ time < Steps /\ time' = time + 1 /\ past' \in {Append(past, 0), Append(past, 1)} /\ UNCHANGED <<first, pick>>
Next == Pick \/ Tick
Inv == time = Steps => first \in pick
Perms == Permutations(Nodes)`
	return must(tla.Load(writeModule(t, body, fmt.Sprintf("CONSTANTS Nodes = {a, b} Steps = %d INVARIANT Inv SYMMETRY Perms CHECK_DEADLOCK FALSE", steps)), tla.Options{}))
}

func TestRunWithoutAuditIsNotTrusted(t *testing.T) {
	for _, depth := range []int{4, 0} {
		o := explorer.Options{Symmetry: true, Dir: t.TempDir(), Keep: true, MaxDepth: depth, Revision: "without the audit"}
		unaudited := earlyAsymmetry(t, 5).System().Edit(func(m *transition.System) { m.AuditSymmetry = nil })
		if r := must(explorer.CheckSystem(t.Context(), unaudited, o)); r.Verdict == model.Violated {
			t.Fatal("the symmetry hides no violation")
		}
		o.Resume, o.MaxDepth, o.Revision = true, 0, ""
		if r := must(explorer.CheckSystem(t.Context(), earlyAsymmetry(t, 5).System(), o)); r.Verdict != model.Violated {
			t.Errorf("a run saved at depth %d gives %s, want a violation", depth, r.Verdict)
		}
	}
}

func TestSearchOnDiskKeepsAFailedAudit(t *testing.T) {
	testtier.Long(t)
	o := explorer.Options{Workers: 2, Symmetry: true, Dir: t.TempDir(), Memory: 2 << 20, MaxDepth: 15}
	r := must(explorer.CheckSystem(t.Context(), earlyAsymmetry(t, 14).System(), o))
	if r.Files.States == 0 || r.Verdict != model.Inconclusive {
		t.Fatalf("got %s with %d states on disk, want an inconclusive search on disk", r.Verdict, r.Files.States)
	}
	o.Resume, o.MaxDepth = true, 0
	if r := must(explorer.CheckSystem(t.Context(), earlyAsymmetry(t, 14).System(), o)); r.Verdict != model.Violated || !r.Unreduced {
		t.Errorf("got %s, want a violation from a search without the symmetry", r.Verdict)
	}
}
