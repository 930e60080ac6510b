package tla_test

import (
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/internal/tla/compiler"
	"mc/internal/tla/compilertest"
	"mc/internal/tla/source"
	"mc/model/transition"
)

const guardModule = `VARIABLES n, m; Bad(k) == 1 \div (k - k) > 0; Any2 == n >= 0 \/ Bad(n); ` +
	`Late == \A i \in 1..3 : IF i = 3 THEN Bad(n) ELSE i + n < 2; Early == \A i \in 1..3 : IF i = 2 THEN Bad(n) ELSE i + n < 3; ` +
	`Found(i) == \E j \in 1..100 : <<1, 2>>[j] = i; Known == Found(1); RECURSIVE R(_), D(_), L(_), E(_), C(_), P(_, _); ` +
	`R(k) == IF k = 0 THEN n >= 0 \/ Bad(n) ELSE R(k - 1); D(k) == IF k = 0 THEN Any2 ELSE D(k - 1); ` +
	`L(k) == IF k = 0 THEN Late ELSE L(k - 1); E(k) == IF k = 0 THEN Early ELSE E(k - 1); ` +
	`C(k) == IF k = 0 THEN k = 0 \/ Bad(k) ELSE C(k - 1); P(k, p) == IF k = 0 THEN p ELSE P(k - 1, p); ` +
	`Cube == [i \in 1..2 |-> [j \in 1..2 |-> [k \in 1..2 |-> (10 * i + j) \div (2 - k + n)]]]; ` +
	`Init == n = 0 /\ m \in 0..1; Next == m' = m /\ `

// guardCases says for each action whether TLC fails to evaluate it.
var guardCases = []struct {
	action string
	fails  bool
}{
	{`R(1) /\ n' = n`, true},
	{`R(m + 1) /\ n' = n`, true},
	{`D(m + 1) /\ n' = n`, true},
	{`C(2) /\ n' = n`, true},
	{`L(1) /\ n' = n`, true},
	{`L(m + 1) /\ n' = n`, true},
	{`E(1) /\ n' = n`, false},
	{`E(m + 1) /\ n' = n`, false},
	{`P(1, Any2) /\ n' = n`, true},
	{`n' = n /\ R(m + 1)`, false},
	{`~~R(m + 1) /\ ~~C(2) /\ n' = n`, false},
	{`Known /\ Found(1) /\ n' = n`, true},
	{`Known /\ n' = n`, false},
	{`n' = n /\ ENABLED (Any2 /\ n > 5)`, true},
	{`n' = n /\ ENABLED (Any2 /\ n' = 1 /\ n' > 5)`, true},
	{`n' = n /\ ENABLED (Any2 /\ n < 5 /\ n' = 1)`, false},
	{`n' = n /\ ENABLED ((Any2 /\ n > 5) \/ n = 0)`, true},
	{`n' = n /\ ENABLED ((n = 0 \/ (Any2 /\ n > 5)) /\ n' = 1)`, false},
	{`n' = n /\ ENABLED (R(m + 1) /\ n > 5)`, true},
	{`n' = n /\ ENABLED (R(m + 1) /\ R(1) /\ C(2) /\ Found(2))`, false},
	{`n' = n /\ ENABLED (\A i \in 0..(m + 1) : i = 0 /\ Any2)`, true},
	{`n' = n /\ ENABLED (\A i \in 0..(m + 1) : i >= 0 /\ Any2)`, false},
	{`n' = n /\ ENABLED ((\E i \in 0..(m + 1) : i = 0 \/ Bad(n)) /\ n > 5)`, true},
	{`n' = n /\ ENABLED ((n = 0 \/ Assert(n > 0, "no")) /\ n > 5)`, true},
	{`n' = n /\ ENABLED (n' = n /\ m' = m /\ Any2 /\ n' # n)`, true},
	{`n' = n /\ ENABLED <<Any2 /\ n' = n>>_n`, true},
	{`n' = n /\ ENABLED <<Any2 /\ n' = n + 1>>_n`, false},
	{`n' = n /\ ENABLED (\A i \in 1..3 : IF FALSE THEN n' = 1 ELSE IF i = 2 THEN Bad(n) ELSE i + n < 3)`, false},
	{`n' = n /\ ENABLED (n' = n /\ (ENABLED (\A i \in 1..20 : IF i > 30 THEN n' = 1 ELSE IF i = 20 THEN Bad(n) ELSE i + n < 3))')`, true},
	{`n' = n /\ Cube[1][2][1] = 12 /\ Assert(Cube[1][Cube[2][1][1] - 19][1] = 12, "stale key")`, false},
	{`n' = n /\ Cube[1][2][2] = 12`, true},
	{`n' = n /\ Cube[3][2][1] = 12`, true},
	{`n' = n /\ ENABLED Late`, true},
	{`n' = n /\ ENABLED Early`, false},
	{`n' = n /\ ENABLED ((n >= 0 \/ Early \/ (m > 5 /\ n' = 1)) /\ n > 5)`, false},
}

// TestGuardsFailWhereTLCDoes checks the evaluator, and audits the compiled code.
func TestGuardsFailWhereTLCDoes(t *testing.T) {
	testtier.Long(t)
	for _, c := range guardCases {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, guardModule+c.action, ""), tla.Options{})).System(), 10)
		if err != nil || counts.Errors > 0 != c.fails {
			t.Errorf("%s: %+v: %v, want failure %t", c.action, counts, err, c.fails)
		}
	}
}

// TestEnabledStopsAtTheFirstWitness has guards that would not finish if every choice were tried.
func TestEnabledStopsAtTheFirstWitness(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLE n; RECURSIVE G(_); G(k) == IF k <= 1 THEN n >= 0 ELSE G(k - 1) \/ G(k - 2); ` +
		"\n---- MODULE Inner ----\nVARIABLE y\n" + `Can == ENABLED (y' = y /\ \E s \in SUBSET (1..(27 + y)) : y + 50 \notin s)` + "\n====\n" +
		`I == INSTANCE Inner WITH y <- n + 1; Init == n \in 0..1; Next == n' = n /\ `
	for _, action := range []string{
		`ENABLED (n' = n /\ G(80 + n))`,
		`ENABLED (n' = n /\ \E s \in SUBSET (1..(28 + n)) : n + 50 \notin s)`,
		`ENABLED (n' = n /\ \E f \in [1..28 -> 0..1] : f[1] <= n)`,
		`I!Can`,
	} {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, module+action, ""), tla.Options{})).System(), 10)
		if err != nil || counts.Errors > 0 {
			t.Errorf("%s: %+v: %v", action, counts, err)
		}
	}
}

// TestDeepGuardWithinEnabledReachesTheLimit has a recursion whose guards would exhaust the stack.
func TestDeepGuardWithinEnabledReachesTheLimit(t *testing.T) {
	testtier.Long(t)
	module := `VARIABLE n; RECURSIVE W(_); W(k) == IF k = 0 THEN n >= 0 ELSE ` + strings.Repeat(`(k > 0 \/ n = 1) /\ `, 600) +
		`W(k - 1); Init == n = 0; Next == n' = n /\ ENABLED `
	for action, fails := range map[string]bool{`W(n + 100)`: false, `W(n + 19000)`: true} {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, module+action, ""), tla.Options{})).System(), 10)
		if err != nil || counts.Errors > 0 != fails {
			t.Errorf("%s: %+v: %v, want failure %t", action, counts, err, fails)
		}
	}
}

// failingRecoder is a recoder whose compilations fail with an error of one class.
type failingRecoder struct {
	transition.Recoder
	class source.Class
}

func (r failingRecoder) CompileNow(transition.Progress, int, int, compiler.Variation) (*transition.Recoding, error) {
	return nil, source.Errorf(r.class, source.Span{}, "no program")
}
func (failingRecoder) EvaluateNow() *transition.Recoding { return nil }
func (failingRecoder) GivenUp() int                      { return 0 }

func TestAuditExcusesOnlyLimits(t *testing.T) {
	sys := must(tla.Load(writeEffects(t, guardModule+`n' = n`, ""), tla.Options{})).System()
	audit := func(class source.Class) (compilertest.Counts, error) {
		return compilertest.Audit(sys.Edit(func(sys *transition.System) {
			sys.NewRecoder = func(*transition.System, transition.Reduction) transition.Recoder { return failingRecoder{class: class} }
		}), 10)
	}
	if counts, err := audit(source.Limit); err != nil || counts.TooLarge == 0 {
		t.Errorf("a limit: %+v: %v", counts, err)
	}
	if counts, err := audit(source.Evaluation); err == nil || !strings.Contains(err.Error(), "no program") {
		t.Errorf("an evaluation error: %+v: %v", counts, err)
	}
}
