package induction_test

import (
	"fmt"
	"strings"
	"testing"

	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
)

// TestGuardedRanges compares each formula with the same formula over a finite set that includes its range.
func TestGuardedRanges(t *testing.T) {
	testtier.Long(t)
	for _, formula := range []string{
		`\A k \in Nat : k <= x => k # 6`, `\A k \in Int : -x < k /\ x > k => k # -5`, `\E k \in Nat \ {0} : x >= k /\ k % 5 = 0`,
		`\A i, j \in Nat : i < j /\ j <= x => i + j < 11`, `\A i \in Nat : \A j \in Nat : i <= j => (j < x => i < 5)`,
		`\A k \in Nat : x > 0 /\ k <= 7 \div x => k < 7`, `\E k \in Nat : k \in {x - 5} /\ k < 1`,
		`Cardinality({k \in Nat : k < x}) = 6`, `(CHOOSE k \in Nat : k <= x /\ 2 * k >= x) = 3`,
	} {
		finite := strings.NewReplacer("Nat", "(0..9)", "Int", "(-9..9)").Replace(formula)
		for rest, want := range map[string]string{
			`Next == x' = x  Safe == F = G`: "proved", `Next == x' = x  Safe == x > 0 => F`: "breaks Safe", `Next == x' = x  Safe == ~F`: "breaks Safe",
			`Next == F /\ x' = IF G THEN x ELSE 8`: "proved", `Next == F /\ x' = 8`: "Next breaks Ind",
		} {
			r := prove(t, fmt.Sprintf("VARIABLE x\nF == %s\nG == %s\nInit == x = 0  Ind == x \\in 0..7  %s", formula, finite, rest), proof.Options{})
			if summary(r) != want {
				t.Errorf("%s with %s: got %q, want %q (%v)", formula, rest, summary(r), want, r.Stopped)
			}
		}
	}
}

func TestOtherFormsOfTypes(t *testing.T) {
	testtier.Long(t)
	const (
		byRound = `\E A \in SUBSET [r : 0..1, v : 1..20], B \in SUBSET (21..50) :
  x = [r \in 0..1 |-> {m.v : m \in {m \in A : m.r = r}} \cup B]`
		nested    = `\E A \in SUBSET (1..30) : \E B \in SUBSET (31..60) : x = [r \in 0..1 |-> A \cup B]`
		pointwise = `(\A r \in DOMAIN x : \A m \in x[r] : m \in 1..20) /\ 0..1 = DOMAIN x`
		natural   = `DOMAIN x = 0..1 /\ \A r \in 0..1 : x[r] \subseteq Nat`
	)
	for _, c := range []struct{ ind, update, want string }{
		{byRound, `![0] = @ \cup {20}`, "proved"},
		{byRound, `![0] = @ \cup {21}`, "Next breaks"},
		{byRound, `![0] = @ \cup {21}, ![1] = @ \cup {21}`, "proved"},
		{byRound, `![0] = IF {7, 44} \subseteq @ THEN {0} ELSE @`, "Next breaks"},
		{nested, `![0] = {1, 60}, ![1] = {1, 60}`, "proved"},
		{nested, `![0] = {}`, "Next breaks"},
		{`\E A \in SUBSET (1..9) : x = [r \in 0..1 |-> (1..9) \ A]`, `![0] = {1}, ![1] = {1}`, "proved"},
		{pointwise, `![1] = @ \cup {20}`, "proved"},
		{pointwise, `![1] = {m + 1 : m \in @}`, "Next breaks"},
		{natural, `![1] = {2}`, "proved"},
		{natural, `![1] = {3}`, "bounded"},
		{`DOMAIN x = 0..1 /\ x[0] \subseteq {1} /\ \A m \in x[0] : x[1] \subseteq {1}`, `![0] = @`, "stopped"},
		{`DOMAIN x = 0..1 /\ \A r \in 0..1 : \A m \in x[r] : DOMAIN m = {"a"} /\ m.a \in {r}`, `![1] = {[a |-> 1]}`, "proved"},
	} {
		r := prove(t, fmt.Sprintf("VARIABLE x\nInit == x = [r \\in 0..1 |-> {}]  Next == x' = [x EXCEPT %s]\nInd == %s", c.update, c.ind), proof.Options{})
		if !strings.HasPrefix(summary(r), c.want) {
			t.Errorf("%+v: got %q (%v)", c, summary(r), r.Stopped)
		}
	}
}

// TestInlineSet compares the work for a set within a quantifier with that for a named set.
func TestInlineSet(t *testing.T) {
	work := func(set string) int64 {
		ctx := &polls{Context: t.Context(), cancel: func() {}}
		r := prove(t, `VARIABLE x
Pairs(n) == {<<a, b>> : a, b \in 1..n}  Named == Pairs(12)
Init == x = {}  Next == x' = x \cup {<<1, 1>>}  Ind == x \subseteq Named /\ \A m \in x : m \in `+set, proof.Options{Context: ctx})
		if summary(r) != "proved" {
			t.Errorf("%s: got %q, want a proof", set, summary(r))
		}
		return -ctx.left.Load()
	}
	for _, set := range []string{`{<<a, b>> : a, b \in 1..12}`, `Pairs(12)`} {
		if inline, named := work(set), work("Named"); inline > 2*named {
			t.Errorf("%s takes %d units of work, and the named set takes %d", set, inline, named)
		}
	}
}
