package induction_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
)

// withExcesses is like summary, and adds how a bounded result leaves its bounds.
func withExcesses(r *result) string {
	text := summary(r)
	for i := 0; r.Proved() && i < len(r.Excesses); i++ {
		x := r.Excesses[i]
		text += fmt.Sprintf(", %s %s %s", cmp.Or(x.Action, "Init"), map[bool]string{false: "exceeds", true: "chooses"}[x.Choice], x.Variable)
	}
	return text
}

func TestBounds(t *testing.T) {
	testtier.Long(t)
	const evaluated = ` /\ ToString({x}) # ""` // Only the evaluator can compute it.
	for _, c := range []struct{ init, next, ind, safe, want string }{
		{`x = 0`, `x' = (x + 1) % 3`, `x \in Nat`, `x < 3`, "proved"},
		{`x = 0`, `x' = (x + 1) % 4`, `x \in Nat`, `TRUE`, "bounded, Next exceeds x"},
		{`x = 0`, `x' = (x + 1) % 4`, `x \in Nat`, `x < 3`, "Next breaks Safe"},
		{`x = 0`, `x' = (x + 1) % 4`, `x \in Nat`, `3 \div (3 - x) > 0`, "Next error Safe"},
		{`x = 0`, `x' = x - 1`, `x \in Int`, `TRUE`, "bounded, Next exceeds x"},
		{`x \in {0, 9}`, `x' = x`, `x \in Nat`, `TRUE`, "bounded, Init exceeds x"},
		{`x \in {0, 9}`, `x > 5 /\ x' = x - 6`, `x \in Nat`, `TRUE`, "vacuous"},
		{`x = 0`, `x > 5 /\ x' = x - 6`, `x \in Nat`, `TRUE`, "proved"},
		{`x = 0`, `x' = 9`, `x \in Nat \cup {9}`, `TRUE`, "proved"},
		{`x = 0`, `x' = 9`, `x \in Nat \/ x = 9`, `TRUE`, "proved"},
		{`x = 0`, `x' = 8`, `x \in Nat \/ x = 9`, `TRUE`, "bounded, Next exceeds x"},
		{`x = 0`, `x' = 9`, `\E k \in 0..9 : x \in Nat \cup {k}`, `TRUE`, "proved"},
		{`x = 0`, `x' = 10`, `\E k \in 0..9 : x \in Nat \cup {k}`, `TRUE`, "bounded, Next exceeds x"},

		{`x = <<>>`, `Len(x) < 2 /\ x' = Append(x, 2)`, `x \in Seq(Nat)`, `TRUE`, "proved"},
		{`x = <<>>`, `Len(x) < 2 /\ x' = Append(x, 3)`, `x \in Seq(Nat)`, `TRUE`, "bounded, Next exceeds x"},
		{`x = <<>>`, `Len(x) < 3 /\ x' = Append(x, 2)`, `x \in Seq(Nat)`, `TRUE`, "bounded, Next exceeds x"},
		{`x = {}`, `x' = x \cup {[a |-> 2, b |-> 9]}`, `x \subseteq [a : Nat, b : {9}]`, `TRUE`, "proved"},
		{`x = {}`, `x' = x \cup {[a |-> 3, b |-> 9]}`, `x \subseteq [a : Nat, b : {9}]`, `TRUE`, "bounded, Next exceeds x"},
		{`x = [p \in P |-> 0]`, `\E p \in P : x' = [x EXCEPT ![p] = 3]`, `x \in [P -> Nat]`,
			`x[CHOOSE p \in P : p # CHOOSE q \in P : TRUE] < 3`, "Next breaks Safe"},

		// The results of these choices are within the bounds, but a larger choice has another result.
		{`x = 0`, `\E n \in Nat : x' = n \div 9`, `x \in Nat`, `TRUE`, "bounded, Next chooses n"},
		{`x = 0`, `x' = 0 \/ ((\E n \in Nat : n > 9) /\ x' = 1)`, `x = 0`, `TRUE`, "bounded, Next chooses n"},
		{`x \in Nat /\ x % 9 = 0`, `x' = x`, `x = 0`, `TRUE`, "bounded, Init chooses x"},
		{`x = 0`, `x' \in Nat /\ x' % 9 = 0`, `x = 0`, `TRUE`, "bounded, Next chooses x"},
		{`x = 0`, `x' \in Nat /\ (x = 1 => x' = 0)`, `x \in Nat`, `TRUE`, "bounded, Next chooses x"},
		{`x = 0`, `\E p \in P : ((p = CHOOSE q \in P : TRUE) => x' = 0) /\ x' \in Nat`, `x \in Nat`, `TRUE`, "bounded, Next chooses x"},
		{`x = 0`, `x' \in Nat /\ x' = x'`, `x \in Nat`, `TRUE`, "bounded, Next chooses x"},

		{`x \in {0, 9}` + evaluated, `x' = x`, `x \in Nat`, `TRUE`, "bounded, Init exceeds x"},
		{`x = 0`, `x' = x + 1` + evaluated, `x \in Nat`, `TRUE`, "bounded, Next exceeds x"},
		{`x = 0`, `x' = x + 1`, `x \in Nat` + evaluated, `TRUE`, "bounded, Next exceeds x"},
		{`x = 0`, `x' = x + 1` + evaluated, `x \in Nat`, `x < 3`, "Next breaks Safe"},
		{`x = 0`, `x' = x + 1`, `x \in Nat` + evaluated, `x < 3`, "Next breaks Safe"},
		{`x = 0` + evaluated, `x' = 2 - x` + evaluated, `x \in Nat` + evaluated, `x < 3`, "proved"},
	} {
		r := prove(t, fmt.Sprintf("VARIABLE x\nInit == %s\nNext == %s\nInd == %s\nSafe == %s", c.init, c.next, c.ind, c.safe), proof.Options{})
		if got := withExcesses(r); got != c.want {
			t.Errorf("%+v: got %q (%v)", c, got, r.Stopped)
		}
	}
}

// eachOrder visits each permutation of rest, after the items of front.
func eachOrder(front, rest []string, visit func([]string)) {
	if len(rest) == 0 {
		visit(front)
	}
	for i, item := range rest {
		eachOrder(append(front, item), slices.Concat(rest[:i], rest[i+1:]), visit)
	}
}

// TestOrderOfConjuncts replaces $ by each order of the conjuncts.
func TestOrderOfConjuncts(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct{ init, next, ind, conjuncts, want string }{
		{`x = 0 /\ y = 0`, `x <= 5 /\ x' = x + 1 /\ y' = y`, `$`, `x \in Nat; x \in 0..5; y = 0`, "Next breaks"},
		{`x = 0 /\ y = 0`, `x < 5 /\ x' = x + 1 /\ y' = y`, `$`, `x \in Nat; x \in 0..5; y \in Nat`, "proved"},
		{`x = 9 /\ y = 0`, `x' = 20 - x /\ y' = 2 - y`, `$`, `x \in Nat; y \in Nat; x = y + 9`, "proved"},
		{`x = 1 /\ y = 0`, `x' = 3 /\ y' = 2`, `$`, `x \in Nat; y \in Nat; x = y + 1; y = x - 1`, "bounded"},
		{`x = 0 /\ y = 0`, `x' = 9 /\ y' = 1`, `$`, `x \in Nat; y \in 0..1; (y = 1 => x = 9)`, "proved"},
		{`x = 0 /\ y = 0`, `x' = 9 /\ y' = y`, `$`, `x \in Int; x \in Nat \cup {9}`, "bounded"},
		{`x = 0 /\ y = 0`, `x' = x + 1 /\ y' = y`, `$`, `x \in Nat; x \in 0..1000000`, "bounded"},
		{`$`, `UNCHANGED <<x, y>>`, `x \in 0..9`, `x \in Nat; x = 9; y = 0`, "proved"},
		{`$`, `UNCHANGED <<x, y>>`, `x \in 0..8`, `x \in Nat; x \in 0..9; y = 0`, "breaks"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; x' = x + 1; y' = y`, "Next breaks"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; x' = x - 1; y' = y`, "proved"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; UNCHANGED <<x, y>>`, "proved"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; x > 8; y' = y`, "proved"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8 /\ y \in 0..9`, `x' \in Nat; (y' \in 0..9 /\ x' = y')`, "Next breaks"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; (x' = 9 \/ x' = 1); y' = y`, "Next breaks"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8 /\ y \in 0..9`, `x' \in Nat; y' \in Nat; (\E n \in 5..9 : x' = n /\ y' = n)`, "Next breaks"},
		{`x = 0 /\ y = 0`, `$`, `x \in 0..8`, `x' \in Nat; (IF x < 9 THEN x' = x + 1 ELSE x' = 0); y' = y`, "Next breaks"},
		{`$`, `UNCHANGED <<x, y>>`, `x \in 0..8`, `x \in Nat; (y \in 0..9 /\ x = y)`, "breaks"},
	} {
		eachOrder(nil, strings.Split(c.conjuncts, "; "), func(order []string) {
			body := strings.Replace(fmt.Sprintf("VARIABLES x, y\nInit == %s\nNext == %s\nInd == %s", c.init, c.next, c.ind), "$", strings.Join(order, ` /\ `), 1)
			if got := summary(prove(t, body, proof.Options{})); !strings.HasPrefix(got, c.want) {
				t.Errorf("got %q, want %q for\n%s", got, c.want, body)
			}
		})
	}
}

// TestRepresentation compares the encoder with the evaluator on operators that can see how a value was written.
// The evaluator computes Known, because the encoder cannot compute its condition.
func TestRepresentation(t *testing.T) {
	testtier.Long(t)
	for _, set := range []string{`100..(100 + n)`, `SUBSET (1..n)`, `[1..n -> {1, 2}]`, `[b : 1..n, a : 1..2]`, `(1..n) \X (1..2)`,
		`kSubset(2, 1..n)`, `kSubset(2, 1..n) \cup {{1}}`} {
		for _, use := range []string{`ToString(S)`, `ToString(<<[a |-> S]>>)`, `ToString([s \in S |-> 1])`, `SetToSeq(S)`,
			`FoldSet(LAMBDA s, all : Append(all, s), <<>>, S)`, `FoldFunctionOnSet(LAMBDA s, all : Append(all, s), <<>>, [s \in S |-> s], S)`,
			`CHOOSE s \in S : s \notin {SetToSeq(S)[1], SetToSeq(S)[2]}`} {
			r := prove(t, fmt.Sprintf(`VARIABLE x
Value(n) == LET S == %s IN %s
Known == IF ToString({}) # "" THEN Value(4) ELSE 0
Init == x = 4  Next == x' = x  Ind == x \in 3..4  Safe == x = 4 => Value(x) # Known`, set, use), proof.Options{NoSymmetry: true})
			if got := summary(r); got != "breaks Safe" {
				t.Errorf("%s for %s: got %q, want a failure (%v)", use, set, got, r.Stopped)
			}
		}
	}
}
