package tla

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// exchanged returns v with the model values a and b exchanged.
func exchanged(h *value.Heap, v, a, b value.Value) value.Value {
	var parts []value.Value
	switch {
	case v == a:
		return b
	case v == b:
		return a
	case h.IsSet(v):
		for _, x := range h.Items(v) {
			parts = append(parts, exchanged(h, x, a, b))
		}
		return h.Intern(h.Set(parts...))
	case h.IsFunc(v) && v != value.EmptyTuple:
		for i, key := range h.Elements(h.Intern(h.Domain(v))) {
			parts = append(parts, exchanged(h, key, a, b), exchanged(h, h.Items(v)[i], a, b))
		}
		base := h.Begin()
		h.PushAll(parts)
		return h.Intern(h.EndPairs(base))
	}
	return v
}

// isSymmetric is the reference. It reports whether each exchange of two elements of a set preserves
// the initial states, and the steps and the values of the formulas in a sample of reachable states.
func isSymmetric(t *testing.T, s *Spec, set string, sample int) bool {
	compiled := func(f *eval.Formula, err error) *eval.Formula {
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	m, h := s.program.NewMachine(), s.program.Table().NewHeap()
	members, err := m.Value(compiled(s.program.Formula(s.useOf(set, ""))), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	elements := h.Items(h.Intern(members))
	initial, next := compiled(s.program.Enumerator(s.resolved.Init.Expr, true)), compiled(s.program.Enumerator(s.resolved.Next.Expr, false))
	// steps returns the successors of a state, or the initial states for nil, and describes their images.
	steps := func(from eval.State, image func(eval.State) eval.State) (states []eval.State, facts map[string]string) {
		relation, checks := next, slices.Concat(s.invariants, s.constraints, s.actionConstraints)
		for _, part := range s.parts {
			for _, code := range part.conjuncts {
				checks = append(checks, formula{code: code})
			}
		}
		if from == nil {
			relation, checks = initial, nil
		}
		if m.Enumerate(relation, from, func(to eval.State) bool { states = append(states, slices.Clone(to)); return true }) != nil {
			return nil, map[string]string{"": "error"}
		}
		facts = map[string]string{}
		for _, to := range states {
			text := ""
			for _, f := range checks {
				holds, err := m.Holds(f.code, from, to)
				text += fmt.Sprint(holds, err != nil)
			}
			facts[stateKey(image(to))] = text
		}
		return states, facts
	}
	random, seen, pending := rand.New(rand.NewPCG(1, 2)), map[string]bool{}, []eval.State{nil}
	for ; sample > 0 && len(pending) > 0; sample-- {
		i := len(pending) - 1 - random.IntN(min(len(pending), 20)) // Recent states lead deep into the graph.
		from := pending[i]
		pending = slices.Delete(pending, i, i+1)
		successors, want := steps(from, slices.Clone)
		sample -= len(successors) / 50 // A state with many successors counts as several.
		for _, other := range elements[1:] {
			image := func(state eval.State) (result eval.State) {
				defer h.Release(h.Mark())
				for _, v := range state {
					result = append(result, exchanged(h, v, elements[0], other))
				}
				return result
			}
			if _, got := steps(image(from), image); !maps.Equal(got, want) {
				return false
			}
		}
		for _, to := range successors {
			excludes := func(f formula) bool { holds, _ := m.Holds(f.code, to, nil); return !holds }
			if key := stateKey(to); !seen[key] && !slices.ContainsFunc(s.constraints, excludes) {
				seen[key], pending = true, append(pending, to)
			}
		}
	}
	return true
}

// suggestedSets returns the sets of the hint, which it compares with the reference.
func suggestedSets(t *testing.T, s *Spec, sample int) string {
	d := s.unusedSymmetry()
	if d == nil {
		return ""
	}
	for _, set := range d.Sets {
		if !isSymmetric(t, s, set, sample) {
			t.Errorf("%s is not symmetric in\n%.2000s", set, s.resolved.Sources[0].File.Text)
		}
	}
	return strings.Join(d.Sets, " ")
}

// loadWithStep loads a module whose steps store an expression in out. The definition F has the given text.
func loadWithStep(t *testing.T, expression, definition, config string) *Spec {
	base := filepath.Join(t.TempDir(), "M")
	for extension, text := range map[string]string{
		".cfg": "INIT Init NEXT Next CONSTANTS P = {p1, p2, p3} V = {v1, v2} One = p1 Two = {p1, p2} Mixed = {p3, v1} " + config,
		".tla": `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, Bags, FiniteSetsExt, SequencesExt
CONSTANTS P, V, One, Two, Mixed
VARIABLES s, last, out
Pick(S) == CHOOSE e \in S : TRUE
Id(e) == e
Call(Op(_), e) == Op(e)
Assign(variable, e) == variable' = e
RECURSIVE Swap(_, _, _)
Swap(n, a, b) == IF n = 0 THEN a ELSE Swap(n - 1, b, a)
Hook == 0
F == ` + definition + `
Init == s = {} /\ last \in V /\ out = 0
Next == \E p \in P, v \in V : Assign(s, s \cup {p}) /\ last' = v /\ out' = (` + expression + ")\n====\n",
	} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Load(base+".tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestUnusedSymmetryOfExpressions(t *testing.T) {
	testtier.Long(t)
	for want, expressions := range map[string][]string{
		"P V": {`Pick({Cardinality(Id(s)), Id(2)})`, `Pick({m.n : m \in [n : 1..2, from : P]})`, `ToString(<<p, 1>>[2])`, `Assert(p \in P, p)`,
			`FoldFunction(+, 0, [q \in s |-> 1])`, `MapThenSumSet(LAMBDA q : IF q = p THEN 1 ELSE 2, s)`, `FoldSeq(LAMBDA a, b : a, p, <<p>>)`},
		"V": {`Pick(s')`, `Pick([n : {1}, from : P]).from = p`, `Pick(SUBSET P \ {{}})`, `Pick({[q \in P |-> q = r] : r \in P})`, `p = One`,
			`ToString(p)`, `SetToSeq(s)`, `SetToSortSeq(s, LAMBDA a, b : FALSE)`, `FoldSet(LAMBDA a, b : a, p, s)`, `Inverse([q \in P |-> 1], P, {1})`,
			`FoldFunction(LAMBDA a, b : (a + b) + b, 0, [q \in P |-> IF q = p THEN 1 ELSE 0])`, `\E q \in P : q = p \/ Assert(q \in s \/ s = {}, "")`},
		"P":     {`Pick(V)`},
		"V Two": {`p \in Two`},
		"Two":   {`p \in Mixed \/ v \in Mixed`},
		"":      {`TLCFP(p)`, `p = TLCModelValue("p1")`, `Pick(P \X V)`},
	} {
		for _, expression := range expressions {
			s := loadWithStep(t, expression, "0", "")
			got := strings.Fields(suggestedSets(t, s, 50))
			if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(strings.FieldsSeq(want))) {
				t.Errorf("%s: got %q, want %q", expression, got, want)
			}
			if !slices.Contains(got, "P") && !strings.Contains(expression, "Assert") && isSymmetric(t, s, "P", 50) {
				t.Errorf("%s: the reference finds no asymmetry", expression)
			}
		}
	}
}

func TestUnusedSymmetryOfConfigurations(t *testing.T) {
	testtier.Long(t)
	for _, c := range [][3]string{
		{"CONSTRAINT F", `Cardinality(s) < 2`, "P V"},
		{"PROPERTY F", `[][s \subseteq s']_s`, "P V"},
		{"CONSTRAINT F", `One \notin s`, "V"},
		{"ACTION_CONSTRAINT F", `Pick(P) \in s'`, "V"},
		{"INVARIANT F", `s # {One}`, "V"},
		{"PROPERTY F", `[][One \in s']_s`, "V"},
		{"Hook <- F", `SetToSeq(P)`, "V"},
		{"PROPERTY F", `[][\E q \in P : q \in s' \/ Assert(FALSE, q)]_s`, "V"},
		{"ACTION_CONSTRAINT F", `\E q \in P : q \in s' \/ Assert(FALSE, q)`, "V"},
		{"Hook <- F", `\E q \in P : q \in s' \/ Assert(FALSE, q)`, "V"},
		{"Hook <- F", `LET RECURSIVE R(_) R(S) == IF S = P THEN \E q \in P : R({q}) ELSE Assert(S \subseteq s', S) IN R(P)`, "V"},
		{"Hook <- F", `LET RECURSIVE R(_) R(S) == IF S = P THEN \E q \in P : R({q}) ELSE S \subseteq s' IN Assert(R(P), 0)`, "P V"},
		{"Hook <- F", `Pick({k[1] : k \in DOMAIN [a, b \in P |-> 1]})`, "V"},
		{"Next <- F", `\E p \in P : s' = {p} /\ UNCHANGED <<last, out>> /\ \E q \in P : Assert(q \in s', q)`, "V"},
		{"Next <- F", `out = 0 /\ \E p \in P : Assert(p \notin s, p) /\ s' = {p} /\ UNCHANGED <<last, out>>`, "P V"},
		{"Hook = v1", `0`, "P"},
		{"PROPERTY F", `<>(s = P)`, ""},
		{"VIEW F", `s`, ""},
		{"SYMMETRY F", `Permutations(V)`, ""},
		{"POSTCONDITION F", `TLCGet("distinct") > 5`, ""},
		{"CONSTRAINT F", `TLCGet("distinct") < 5`, ""},
		{"INVARIANT F", `TLCSet(1, s)`, ""},
		{"Hook <- F", `RandomElement(P)`, ""},
	} {
		if got := suggestedSets(t, loadWithStep(t, "Hook", c[1], c[0]), 50); got != c[2] {
			t.Errorf("%s with %s: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

// TestOrderIsFollowedThroughOperators hides a set in expressions that return it, and then chooses from it.
func TestOrderIsFollowedThroughOperators(t *testing.T) {
	testtier.Long(t)
	identities := []string{`Id($)`, `Call(LAMBDA a? : a?, $)`, `Swap(1, {}, $)`, `LET a? == $ IN a?`, `[f |-> $]["f"]`, `[f |-> $][Id("f")]`, `("f" :> $).f`,
		`<<{}, $>>[1 + 1]`, `Tail(<<{}, $>>)[1]`, `(<<{}>> \o <<$>>)[2]`, `Append(<<>>, $)[1]`, `Last(<<$>>)`, `SubSeq(<<{}, $>>, 2, 2)[1]`, `Reverse(<<{}, $>>)[1]`,
		`SelectSeq(<<{}, $>>, LAMBDA a? : a? # {})[1]`, `SortSeq(<<{}, $>>, LAMBDA a?, b? : TRUE)[1]`, `RemoveFirst(<<{}, $>>, {})[1]`, `UNION SUBSET $`, `UNION kSubset(1, $)`,
		`DOMAIN [a? \in $ |-> 1]`, `Range([a? \in $ |-> a?])`, `{a?[2] : a? \in DOMAIN [b? \in {1}, c? \in $ |-> 1]}`, `{b? : <<a?, b?>> \in {1} \X $}`,
		`{a?.f : a? \in [f : $]}`, `{a?[1] : a? \in [{1} -> $]}`, `{a? \in $ : TRUE}`, `[<<<<{}>>>> EXCEPT ![1][1] = @ \cup $][1][1]`, `([f |-> {}] @@ [g |-> $]).g`,
		`CASE FALSE -> {} [] OTHER -> $`, `IF FALSE THEN {} ELSE $`, `BagToSet(BagUnion({EmptyBag (+) SetToBag($)}))`, `FoldSet(LAMBDA a?, b? : b? \cup {a?}, {}, $)`,
		`FoldLeft(LAMBDA a?, b? : b?, {}, <<$>>)`, `FoldRight(LAMBDA a?, b? : a?, <<$>>, {})`, `{Head(a?) : a? \in SetToSeqs($)}`, `UNION {DOMAIN a? : a? \in Permutations($)}`,
		`LET f?[n? \in 0..1] == IF n? = 0 THEN $ ELSE f?[0] IN f?[1]`, `TLCEval(Print(1, $)) \ {}`}
	random := rand.New(rand.NewPCG(3, 4))
	for _, inner := range identities {
		set := "s'"
		for i, identity := range []string{inner, identities[random.IntN(len(identities))]} {
			set = strings.NewReplacer("$", "("+set+")", "?", fmt.Sprint(i)).Replace(identity)
		}
		for expression, want := range map[string]string{set: "P V", "Pick(" + set + ")": "V"} {
			s := loadWithStep(t, expression, "0", "")
			if got := suggestedSets(t, s, 10); got != want || want == "V" && isSymmetric(t, s, "P", 10) {
				t.Errorf("%s: got %q, want %q, which the reference must confirm", expression, got, want)
			}
		}
	}
}

// TestCorpusUnusedSymmetry checks the hint for each configuration with a set of model values, without its own SYMMETRY.
func TestCorpusUnusedSymmetry(t *testing.T) {
	corpus := os.Getenv("MC_TLA_CORPUS")
	if corpus == "" {
		t.Skip("set MC_TLA_CORPUS to a directory of OWNER/REPO checkouts")
	}
	hasSet, hints := regexp.MustCompile(`\{\s*[A-Za-z]\w*\s*,|SYMMETRY`), 0
	err := filepath.WalkDir(corpus, func(path string, _ fs.DirEntry, err error) error {
		base, isConfig := strings.CutSuffix(path, ".cfg")
		if err != nil || !isConfig {
			return err
		}
		if text, err := os.ReadFile(path); err != nil || !hasSet.Match(text) {
			return err
		}
		if s, err := Load(base+".tla", Options{}); err == nil && s.HasBehavior() {
			own := s.Symmetry()
			s.resolved.Symmetry = nil
			sets := suggestedSets(t, s, 200)
			t.Logf("%s: hint %q, own %q, liveness %t, view %q", filepath.Base(base), sets, own, s.liveness != nil, s.View())
			if sets != "" {
				hints++
			}
		}
		return nil
	})
	if err != nil || hints < 10 {
		t.Errorf("%d hints: %v", hints, err)
	}
}
