package unbounded_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
)

// expect requires that a result is "proved" or "open", or that it stopped with a text.
func expect(m *model, r *proof.Unbounded, want string) {
	m.Helper()
	got := "open"
	switch {
	case r.Proved() && want != "proved":
		m.Fatalf("%s, want %q:\n%s", falseProof, want, m.text)
	case r.Proved():
		return
	case r.Stopped != nil:
		got = r.Stopped.Error()
	}
	if !strings.Contains(got, want) {
		m.Errorf("got %q with %v, want %q:\n%s", got, r.Open, want, m.text)
	}
}

const caseWork = 500_000

// TestClaims proves predicates from type conditions, for any P, Q and N. Each open claim is false or undefined.
func TestClaims(t *testing.T) {
	testtier.Long(t)
	for want, claims := range map[string][]string{
		"proved": {
			`\A i \in Nat : \E k \in Nat : k > i`, `\A k \in Nat : k \in 1..Len(s) => s[k] \in Int`, `x + Len(s) >= 0`, `x % 3 < 3`,
			`t # {} => Least(t) <= Greatest(t)`, `(CHOOSE n \in Nat : n > x) > x`, `(CHOOSE p \in P : TRUE) = (CHOOSE q \in P : TRUE)`,
			`P # {}`, `P \cap Q = {}`, `None \notin P`, `N > 0`, `Cardinality(1..N) = N`, `Cardinality(u) <= Cardinality(P)`,
			`a \notin u => Cardinality(u \cup {a}) = Cardinality(u) + 1`, `a # b => Cardinality(P) >= 2`, `Cardinality(u \cup {None}) > 0`,
			`SelectSeq(s, LAMBDA n : n > 0) \in Seq(Nat)`, `Len(SelectSeq(s, LAMBDA n : n > 0)) <= Len(s)`,
			`Len(<<` + strings.Repeat("x, ", 70) + `x>>) = 71`,
			`\A part \in SUBSET t : part \subseteq t`, `\A g \in [P -> Nat] : g[a] >= 0`, `Cardinality(t \cap 1..x) <= x`,
			`IsFiniteSet(SUBSET P)`, `IsFiniteSet([P -> SUBSET t])`, `IsFiniteSet({1..i : i \in 1..x})`, `IsFiniteSet({[k \in 1..i |-> k + i] : i \in t})`,
			`2 * x # 4001`, `x + y + Len(s) >= y`, `IsFiniteSet(t \cup 0..x)`, `u \cap w = {} => Cardinality(u) + Cardinality(w) <= Cardinality(P)`,
		},
		"open": {
			`x < 1000000`, `Len(s) < 1000`, `\E k \in Nat : \A i \in Nat : k > i`, `Least(t) <= Greatest(t)`, `s[1] = s[1]`, `x # "x"`, `{x, "x"} # {}`,
			`(CHOOSE n \in 0..x : TRUE) = x`, `(CHOOSE p \in P : TRUE) = a`, `x \div y <= x`, `2 * x # 4000`, `x + y + Len(s) # 9`,
			`N = 2`, `N > 1`, `Cardinality(P) > 1`, `Cardinality(P) < 9`, `Cardinality(P) = Cardinality(Q)`, `a = b`, `\E p \in P : p # a`,
			`Cardinality(u \cup {a}) > Cardinality(u)`, `Cardinality(u \cup {a}) <= Cardinality(u)`, `Cardinality(u \cup {a, b}) >= 2`,
			`a \notin u /\ b \notin u => Cardinality(u \cup {a, b}) = Cardinality(u) + 2`, `\A p \in P, q \in Q : p = q`,
			`Len(s) > 1 => s[1] = s[2]`, `x \in t /\ y >= x => y \in t`, `Len(SelectSeq(s, LAMBDA n : n > 0)) # 1`,
			`<<` + strings.Repeat("x, ", 70) + `1>>[71] = 0`,
			`\A part \in SUBSET t : part = t`, `\A g, h \in [P -> Nat] : g = h`, `Cardinality(t \cap 0..x) <= x`,
			`Cardinality(u) + Cardinality(w) <= Cardinality(P)`, `\A part \in SUBSET Nat : part # {} => Greatest(part) \in part`,
			`Cardinality({i \in -x..x : i # 0}) = x`, `Cardinality({i % 2 : i \in 1..N}) = N`, `Cardinality({i > 1 : i \in 1..N}) = 2`,
			`(0 - x) \div 2 = 0 - (x \div 2)`, `(N + 5) % N = 1`, `65536 * x - 65535 * y # 1`, `[u -> w] # {}`, `[u -> {}] = {}`,
			// An axiom about these maxima would be contradictory.
			`Greatest(Nat) < 0`, `Greatest({c.v + 1 : c \in [v : {None} \cup 1..x]}) < 0`,
		},
		"ENABLED":                {`ENABLED Next`},
		"the operator ToString":  {`ToString(x) # ""`},
		"a CHOOSE among values":  {`(CHOOSE c \in {<<x>>, <<y>>} : TRUE) # <<>>`},
		"the recursive function": {`LET g[n \in Nat] == IF n = 0 THEN 0 ELSE g[n - 1] IN g[x] = 0`},
		"a recursion that":       {`LET RECURSIVE G(_) G(n) == IF n = 0 THEN 0 ELSE G(n - 1) IN G(x) = 0`},
		"beyond 32 bits":         {`2147483647 + 1 > 0`},
		"the Cardinality of":     {`Cardinality(Nat) >= 0`, `\A part \in SUBSET Nat : Cardinality(part) >= 0`, `Cardinality({n \in Int : n < x}) >= 0`},
		"because P is arbitrary": {`First \notin P`},
	} {
		for _, claim := range claims {
			names := variablesOf("x " + claim)
			m := load(t, declare(names, "")+"CONSTANT First\nASSUME N >= 1\nNext == UNCHANGED Others\nClaim == "+claim+"\nInit == "+
				conjunction(names, func(name string) string { return name + ` \in ` + variables[name].initial }), "First = p1 INVARIANT Claim"+initAndNext)
			expect(m, m.proveUnbounded("TypeOK", caseWork, "P", "Q", "N"), want)
		}
	}
}

func TestSpecifications(t *testing.T) {
	for _, c := range []struct{ name, init, next, invariant, want string }{
		{"a counter", `x = 0 /\ y = 0`, `x' = x + 1 /\ y' \in 0..x'`, `y \in 0..x /\ x \in Nat`, "proved"},
		{"a choice from Nat", `x \in Nat /\ x > 9 /\ y = 0`, `\E n \in Nat : x' = n /\ y' = y`, `x \in Nat`, "proved"},
		{"a large choice", `x = 0 /\ y = 0`, `\E n \in Nat : x' = n /\ y' = y`, `x \in Nat /\ x # 77`, "open"},
		{"a large initial state", `x \in Nat /\ y = 0`, `UNCHANGED <<x, y>>`, `x \in Nat /\ x # 77`, "open"},
		{"no initial state", `x \in Nat /\ x * x = 2 /\ y = 0`, `UNCHANGED <<x, y>>`, `x \in Nat`, "no initial state"},
		{"an unassigned variable", `x = 0 /\ y = 0`, `x' = x + 1 /\ (x < 9 => y' = y)`, `x \in Nat`, "open"},
		{"an error in a second disjunct", `x = 0 /\ y = 0`, `(\A p \in P : x = 9 \/ 1 % (9 - x) >= 0) /\ UNCHANGED <<x, y>>`, `x \in Nat /\ x < 10`, "open"},
		{"an error before an impossible step", `x = 0 /\ y = 0`, `1 % (9 - x) >= 0 /\ \E n \in {} : Keep \/ Keep`, `x \in Nat`, "open"},
		{"a variable without a type", `x = 0 /\ y = 0`, `x' = y /\ y' = y`, `x \in Nat`, "the variable y"},
		{"an infinite set in a state", `x = {0} /\ y = 0`, `x' = Nat /\ y' = y`, `x \subseteq Nat /\ 0 \in x /\ Greatest(x) >= 0`, "open"},
		{"a choice of an infinite set", `x = {0} /\ y = 0`, `x' \in SUBSET Nat /\ y' = y`, `x \subseteq Nat`, "open"},
		{"infinitely many records", `x = {} /\ y = 0`, `x' = [a : {0}, b : Nat] /\ y' = y`, `x \subseteq [a : Nat, b : Nat]`, "open"},
		{"infinitely many sets", `x = {} /\ y = 0`, `x' = x /\ y' = {1..n : n \in Nat}`, `x \subseteq Nat`, "open"},
		{"infinitely many domains", `x = {} /\ y = 0`, `x' = x /\ y' = {n :> 0 : n \in Nat}`, `x \subseteq Nat`, "open"},
		{"two arguments may differ", `x = 0 /\ y = 0`, `\E p, q \in P : Keep \/ Set(IF p = q THEN 0 ELSE -1)`, `x \in Nat`, "open"},
		{"CHOOSE breaks the symmetry", `x = 0 /\ y = 0`, `\E p \in P : Keep \/ Set(IF p = CHOOSE q \in P : TRUE THEN 0 ELSE -1)`, `x \in Nat`, "open"},
		{"a constant breaks the symmetry", `x = 0 /\ y = 0`, `\E p \in P : Keep \/ Set(IF p = First THEN 0 ELSE -1)`, `x \in Nat`, "open"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := load(t, "CONSTANT First VARIABLES x, y\nSet(n) == x' = n /\\ y' = y\nKeep == Set(x)\nInit == "+c.init+"\nNext == "+c.next, "First = p1"+initAndNext)
			expect(m, m.proveUnbounded(c.invariant, caseWork), c.want)
		})
	}
}

func TestSubscript(t *testing.T) {
	m := load(t, `VARIABLES x, y Spec == x = 0 /\ y = 0 /\ [][x' = x + 1 /\ y' = y]_x`, "SPECIFICATION Spec")
	expect(m, m.proveUnbounded(`x \in Nat`, caseWork), "proved")
	expect(m, m.proveUnbounded(`x \in Nat /\ y = 0`, caseWork), "does not list the variable y")
}

func TestArbitraryConstantInAnInstance(t *testing.T) {
	m := load(t, `---- MODULE Inner ----
CONSTANT K
Value == K
====
Plain == INSTANCE Inner WITH K <- N
With(K) == INSTANCE Inner
VARIABLE x
Init == x = 2  Next == x' = x`, initAndNext)
	for _, invariant := range []string{`x = Plain!Value`, `x = With(N)!Value`} {
		expect(m, m.proveUnbounded(invariant, caseWork), "proved")
		expect(m, m.proveUnbounded(invariant, caseWork, "N"), "open")
	}
}

func TestArbitraryConstantBreaksSymmetry(t *testing.T) {
	for _, pairs := range []string{`{{A, 2}, {B, N}}`, `{{A, N}, {B, 2}}`, `{{A, 2}, {B, Alias}}`} {
		m := load(t, `CONSTANTS A, B VARIABLE x
Alias == N
Step(p) == x' = IF {p, 2} \in `+pairs+` THEN 0 ELSE 1
Init == x = 0  Next == \E p \in P : Step(p)`, "A = p1 B = p2"+initAndNext)
		expect(m, m.proveUnbounded(`x = 0`, caseWork), "proved")
		expect(m, m.proveUnbounded(`x = 0`, caseWork, "N"), "open")
	}
}

func TestCancellation(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m := load(t, `VARIABLE x Init == x = 0  Next == x' = x + 1 \/ x' = x + 2`, initAndNext)
	r := m.prove(`x \in Nat`, proof.Options{Context: ctx, MaxInt: 3,
		UnboundedOptions: proof.UnboundedOptions{Stages: proof.BothStages, Export: func(proof.Cell, string, string) { cancel() }}})
	if !r.Proved() || r.Unbounded == nil || !errors.Is(r.Unbounded.Stopped, context.Canceled) {
		t.Errorf("got %+v, want a bounded proof and a cancelled attempt", r)
	}
}

// A fuse is a context that is cancelled when it has been polled a number of times.
type fuse struct {
	context.Context
	cancel func()
	polls  atomic.Int64
}

func (f *fuse) Err() error {
	if f.polls.Add(-1) == 0 {
		f.cancel()
	}
	return f.Context.Err()
}

// TestCancellationBetweenStages cancels at the first poll after those of the bounded proof.
func TestCancellationBetweenStages(t *testing.T) {
	m, f := load(t, `VARIABLE x Init == x = 0  Next == x' = x + 1`, initAndNext), &fuse{}
	f.Context, f.cancel = context.WithCancel(t.Context())
	defer f.cancel()
	o := proof.Options{Context: f, MaxInt: 3}
	m.prove(`x \in Nat /\ x < 9`, o)
	f.polls.Store(1 - f.polls.Load())
	o.Stages = proof.BothStages
	if r := m.prove(`x \in Nat /\ x < 9`, o); !r.Proved() || r.Unbounded == nil || !errors.Is(r.Unbounded.Stopped, context.Canceled) {
		t.Errorf("got %+v, want a bounded proof and a cancelled attempt", r)
	}
}

// TestWorkLimit stops the bounded prover in each of its parts.
func TestWorkLimit(t *testing.T) {
	testtier.Long(t)
	for part, claim := range map[string]string{
		"encoder":   `\A a, b, c \in 0..300 : a + b + c + x >= 0`,
		"solver":    `\E a, b \in 1..14 : a # b /\ f[a] = f[b]`,
		"evaluator": `x = 0 => Cardinality({s \in SUBSET (1..26) : Cardinality(s) = 30}) = 0`,
	} {
		m := load(t, "VARIABLES x, f\nInit == x = 0 /\\ f = [i \\in 1..14 |-> 1]\nNext == UNCHANGED <<x, f>>\nClaim == "+claim, "INVARIANT Claim"+initAndNext)
		const limit = 1_000_000
		o := proof.Options{WorkLimit: limit, Workers: 4}
		r, again := m.prove(`x \in 0..1 /\ f \in [1..14 -> 1..13]`, o), m.prove(`x \in 0..1 /\ f \in [1..14 -> 1..13]`, o)
		if r.Stopped == nil || !strings.Contains(r.Stopped.Error(), "limit on work") || r.Work <= limit || r.Work > 3*limit || again.Work != r.Work {
			t.Errorf("the %s stopped with %v after the work %d, and then %d", part, r.Stopped, r.Work, again.Work)
		}
	}
}
