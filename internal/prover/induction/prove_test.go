package induction_test

// These tests cover single cases. Package reference compares the prover with enumeration on random ones.

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model/transition"
)

type result = proof.Result[transition.State]

// prove checks Ind in a module with the constants P and None, whose body starts in line 4.
// If the body defines Safe, that is the invariant of the configuration.
func prove(t *testing.T, body string, o proof.Options) *result {
	t.Helper()
	base, behavior := filepath.Join(t.TempDir(), "Test"), "INIT Init NEXT Next"
	if strings.Contains(body, "Spec ==") {
		behavior = "SPECIFICATION Spec"
	}
	if strings.Contains(body, "Safe ==") {
		behavior += " INVARIANT Safe"
	}
	for extension, text := range map[string]string{
		".tla": "---- MODULE Test ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt, SequencesExt\nCONSTANTS P, None\n" + body + "\n====\n",
		".cfg": behavior + " CONSTANTS P = {p1, p2, p3} None = None",
	} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(base+".tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	o.Invariants, o.MaxInt, o.MaxLength = []string{"Ind"}, 2, 2
	r, err := prover.Prove(spec, o)
	if err != nil {
		return &result{Stopped: err}
	}
	return r
}

// summary lists the failures of a result and the reason why it stopped, or else its verdict.
func summary(r *result) string {
	var parts []string
	for _, f := range r.Failures {
		kind := map[bool]string{false: "breaks", true: "error"}[f.Err != nil]
		parts = append(parts, strings.Join(strings.Fields(f.Action+" "+kind+" "+f.Formula), " "))
	}
	switch {
	case r.Stopped != nil:
		_, reason, _ := strings.Cut(strings.Split(r.Stopped.Error(), "\n")[0], "Test.tla:")
		parts = append(parts, "stopped at "+reason)
	case r.Vacuous:
		return "vacuous"
	case r.Proved() && (r.UsesMaxInt || r.UsesMaxLength):
		return "bounded"
	case r.Proved():
		return "proved"
	}
	return strings.Join(parts, ", ")
}

func TestVerdicts(t *testing.T) {
	testtier.Long(t)
	const unrestricted = "unsupported: the inductive invariant does not give the possible values of the variable "
	for _, c := range []struct{ name, body, want string }{
		{"a successor may exceed the bounds", `VARIABLE x
Init == x = 0  Next == x' = x + 1  Ind == x \in Nat`, "bounded"},
		{"a successor beyond the bounds is checked", `VARIABLE x
Init == x = 0  Next == x' = x + 1  Ind == x \in Nat /\ x < 3`, "Next breaks Ind!2"},
		{"no initial state is within the bounds", `VARIABLE x
Init == x = 7  Next == x' = x  Ind == x \in Nat`, "vacuous"},
		{"a choice from Int that is a test in one branch", `VARIABLE x
Init == x = 0  Next == (x = 1 => x' = 5) /\ x' \in Int  Ind == x \in Int /\ x # 5`, "Next breaks Ind!2"},
		{"a type condition after a conditional equation", `VARIABLES x, y
Init == x = 0 /\ y = 0  Next == x' = y /\ y' = x  Ind == y \in 0..1 /\ (y = 0 => x = 0) /\ x \in 0..1`, "Next breaks Ind!2"},

		{"an error belongs to its action", `VARIABLE x
First == x' = IF (CHOOSE p \in P : TRUE) = None THEN 1 ELSE x
Second == x' = 1 \div x
Init == x = 1  Next == First \/ Second  Ind == x \in 0..1`, "Second error"},
		{"an error does not hide the steps of another action", `VARIABLE x
First == x' = 1 \div x
Second == x' = IF (CHOOSE p \in P : TRUE) = None THEN x ELSE 2
Init == x = 1  Next == First \/ Second  Ind == x \in 0..1`, "First error, Second breaks Ind"},
		{"a choice from Nat does not keep the evaluator from another action", `VARIABLE x
First == \E n \in Nat : x' = n % 2
Second == x' = x /\ ((UNCHANGED x) \cdot (UNCHANGED x))
Init == x = 1  Next == First \/ Second  Ind == x \in 0..1`, "bounded"},
		{"actions share a choice from Nat", `VARIABLE x
Init == x = 1  Next == \E n \in Nat : LET Keep(k) == x' = x  Set(k) == x' = k IN Keep(n) \/ Set(n)  Ind == x \in 0..1`, "Set breaks Ind"},

		{"a variable that no formula reads needs no type", `VARIABLES x, log
Write == x' = 1 - x /\ log' = <<x>>
Wait == x' = x /\ log' = log
Init == x = 0 /\ log = <<>>  Next == Write \/ Wait \/ UNCHANGED <<x, log>>  Ind == x \in 0..1`, "proved"},
		{"a failure with such a variable", `VARIABLES x, log
Init == x = 0 /\ log = <<>>  Next == x' = x + 1 /\ UNCHANGED log  Ind == x \in 0..1`, "Next breaks Ind"},
		{"an action reads a variable without a type", `VARIABLES x, y
Init == x = 0 /\ y = 0  Next == x' = (IF y = None THEN 2 ELSE x) /\ y' = y  Ind == x \in 0..1`, "stopped at 4:14: " + unrestricted + "y"},
		{"an action copies a variable without a type", `VARIABLES x, y
Init == x = 0 /\ y = 0  Next == x' = y /\ y' = y  Ind == x \in 0..1`, "stopped at 4:14: " + unrestricted + "y"},
		{"a lemma reads a variable without a type", `VARIABLES x, y
Init == x = 0 /\ y = 0  Next == UNCHANGED <<x, y>>  Ind == x \in 0..1 /\ y # None`, "stopped at 4:14: " + unrestricted + "y"},
		{"only the evaluator reads a variable without a type", `VARIABLES x, y
Read == x' = (IF y = None THEN 2 ELSE x) /\ y' = y
Init == x = 0 /\ y = 0  Next == x' \in 0..2 /\ y' = y /\ (Read \cdot Read)  Ind == x \in 0..1`, "stopped at 4:14: " + unrestricted + "y"},

		{"a quantifier over Nat is refused", `VARIABLE x
Even == \E n \in Nat : x = 2 * n
Init == x = 0  Next == x' = x  Ind == x \in 0..2 /\ Even`, "stopped at 5:9: unsupported: a proof cannot use the elements of the infinite set Nat here"},
		{"a quantifier over Nat is refused in a PlusCal module", `(* --algorithm Count { variable x = 0; { while (TRUE) { x := 2 - x } } } *)
\* BEGIN TRANSLATION
\* END TRANSLATION
Even == \E n \in Nat : x = 2 * n
Ind == x \in 0..2 /\ Even`, "stopped at 7:9: unsupported: a proof cannot use the elements of the infinite set Nat here"},

		{"a type with too many values is refused", `VARIABLE x
Init == x = 0  Next == x' = x
Ind == x \in 0..200000`, "stopped at 6:8: unsupported: a proof cannot use a set of more than 131072 elements here"},
		{"an error in a type is a failure", `VARIABLE x
Init == x = 0  Next == x' = x  Ind == x \in 0..(1 \div 0)`, "error Ind"},

		{"a choice from functions whose range is not a set", `VARIABLE x
Init == x = 0  Next == \E f \in [0..x -> 1] : x' = x  Ind == x = 0`, "Next error"},
		{"an empty domain has one function for any range", `VARIABLE x
Init == x = 0  Next == \E f \in [1..x -> 1] : x' = x  Ind == x = 0`, "proved"},
		{"a list of functions whose range has an operand that is not a set", `VARIABLE x
Init == x = 0  Next == x' = Cardinality([0..x -> SUBSET 1]) - 1  Ind == x = 0`, "Next error"},

		{"CHOOSE breaks the symmetry", `VARIABLE x
Init == x = None  Next == \E p \in P : x' = (IF p = CHOOSE q \in P : TRUE THEN None ELSE p)  Ind == x = None`, "Next breaks Ind"},
		{"a second argument may equal the first or not", `VARIABLE x
Init == x = 0  Next == \E p, q, r \in P : x' = Cardinality({p, q, r})  Ind == x \in 0..2`, "Next breaks Ind"},
		{"a function of two arguments", `VARIABLE f
Init == f = [i \in 0..1, p \in P |-> i]  Next == \E p \in P : f' = [f EXCEPT ![0, p] = f[1, p] - 1]
Ind == f \in [(0..1) \X P -> 0..1] /\ \A p \in P : f[1, p] = 1`, "proved"},
		{"strings as sequences", `VARIABLE x
Init == x = "a"  Next == Len(x) < 3 /\ x' = x \o "a"  Ind == x \in {"a", "aa"}`, "Next breaks Ind"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if r := prove(t, c.body, proof.Options{}); summary(r) != c.want {
				t.Errorf("got %q, want %q (%v)", summary(r), c.want, r.Stopped)
			}
		})
	}
}

// TestInitialStates checks that an invariant must hold in an initial state beyond the bounds.
func TestInitialStates(t *testing.T) {
	const evaluated = `ENABLED ((UNCHANGED x) \cdot (UNCHANGED x))` // Only the evaluator can compute it.
	for _, c := range []struct{ init, lemma, safe, want string }{
		{`TRUE`, `TRUE`, `x # 8`, "bounded"},
		{`TRUE`, `TRUE`, `x # 7`, "breaks Safe"},
		{`TRUE`, `TRUE`, `x # 0`, "breaks Safe"},
		{`TRUE`, `TRUE`, `7 \div (7 - x) > 0`, "error Safe"},
		{`TRUE`, `x # 7`, `x # 7`, "breaks Ind!2"},
		{evaluated, `TRUE`, `x # 7`, "breaks Safe"},
		{`TRUE`, evaluated, `x # 7`, "breaks Safe"},
		{`TRUE`, `TRUE`, evaluated + ` /\ x # 7`, "breaks Safe"},
		{evaluated, evaluated, evaluated, "bounded"},
	} {
		r := prove(t, fmt.Sprintf(`VARIABLE x
Init == x \in {0, 7} /\ %s  Next == x' = x /\ %s  Ind == x \in Nat /\ %s  Safe == %s`, c.init, evaluated, c.lemma, c.safe), proof.Options{})
		if summary(r) != c.want || len(r.Failures) > 0 && r.Failures[0].Obligation != proof.Initiation {
			t.Errorf("%+v: got %q with the failures %+v", c, summary(r), r.Failures)
		}
	}
}

// TestSubscript checks that a proof accounts for the steps that leave the subscript unchanged.
func TestSubscript(t *testing.T) {
	for subscript, omitted := range map[string]string{
		`<<x, y, log>>`: "", `<<x, y>>`: "", `<<Pair(y, <<x>>)>>`: "", `[a |-> x, b |-> y]`: "", `(<<x>> \o Pair(y, log))`: "",
		`x`: "y", `<<y, log>>`: "x", `<<x, y % 2>>`: "y", `(x + y)`: "x", `{x, y}`: "x", `(x \o y)`: "x",
	} {
		got := summary(prove(t, `VARIABLES x, y, log
Pair(a, b) == <<a, b>>  Init == x = 0 /\ y = 0 /\ log = 0  Next == x' = 1 - x /\ UNCHANGED <<y, log>>
Ind == x \in 0..1 /\ y = 0  Spec == Init /\ [][Next]_`+subscript, proof.Options{}))
		want := "proved"
		if omitted != "" {
			want = "a subscript that does not list the variable " + omitted
		}
		if !strings.Contains(got, want) {
			t.Errorf("subscript %s: got %q, want %q", subscript, got, want)
		}
	}
}

// TestStoredValues checks that an error counts in a part of a value that nothing reads.
func TestStoredValues(t *testing.T) {
	testtier.Long(t)
	for _, guard := range []string{
		`Len(<<Set>>) = 1`, `Len(<<SUBSET Set>>) = 1`, `Len(<<Recursive>>) = 1`, `Len(<<[i \in 1..2 |-> Large]>>) = 1`,
		`[a |-> Large, b |-> 1].b = 1`, `[<<1, 2>> EXCEPT ![1] = Large][2] = 2`, `Len(Append(<<>>, Set)) = 1`, `TLCEval(Large)[5] > 0`,
		`(\E f \in [{} -> Set] : TRUE)`, `Cardinality([{} -> Set]) = 1`, `1 \in UNION {{1}, Set}`,
	} {
		for low, want := range []string{"Next error", "proved"} {
			r := prove(t, fmt.Sprintf(`VARIABLE x
Set == {n \in %d..4200 : 10 \div n > x}  Large == [n \in %[1]d..4200 |-> x + 10 \div n]
Recursive[n \in %[1]d..3] == IF n = 3 THEN Recursive[2] ELSE x + 10 \div n
Init == x = 0  Next == %s /\ x' = x  Ind == x \in 0..1`, low, guard), proof.Options{})
			if summary(r) != want {
				t.Errorf("%s from %d: got %q, want %q (%v)", guard, low, summary(r), want, r.Stopped)
			}
		}
	}
}

// polls is a context that is cancelled after a number of calls of Err.
type polls struct {
	context.Context
	cancel func()
	left   atomic.Int64
}

func (p *polls) Err() error {
	if p.left.Add(-1) < 0 {
		p.cancel()
	}
	return p.Context.Err()
}

// TestCancellation checks that a single operator with a quadratic encoding can be stopped.
func TestCancellation(t *testing.T) {
	ctx := new(polls)
	ctx.Context, ctx.cancel = context.WithCancel(t.Context())
	defer ctx.cancel()
	ctx.left.Store(100_000)
	r := prove(t, `VARIABLE x
Init == x = {}  Next == x' = x  Ind == x \subseteq 1..1000 /\ Cardinality(x) < 3`, proof.Options{Context: ctx})
	if !errors.Is(r.Stopped, context.Canceled) || r.Gates != 0 {
		t.Errorf("the encoder built %d gates, and the proof stopped with %v; want a cancelled encoder", r.Gates, r.Stopped)
	}
}

// TestWorkers checks that the examples do not depend on the number of workers.
func TestWorkers(t *testing.T) {
	const body = `VARIABLES x, y
Add(n) == x' = x + n /\ y' = y
Move == \E p \in P : x' = x /\ y' = y \cup {p}
Init == x = 0 /\ y = {}  Next == Move \/ \E n \in 1..8 : Add(n)
Ind == x \in 0..9 /\ y \subseteq P /\ x # 5 /\ Cardinality(y) <= x`
	examples := func(workers int) (list []string) {
		for _, f := range prove(t, body, proof.Options{Workers: workers}).Failures {
			list = append(list, fmt.Sprint(f.Action, f.Formula, f.Reason))
		}
		return list
	}
	want := examples(1)
	if len(want) != 3 || slices.Contains(want, "") {
		t.Fatalf("the failures are %q, want three", want)
	}
	if diff := cmp.Diff(want, examples(4)); diff != "" {
		t.Error(diff)
	}
}
