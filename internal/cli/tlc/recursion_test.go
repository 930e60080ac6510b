package tlc

import (
	"fmt"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

const recursiveModule = `---- MODULE R ----
EXTENDS Integers, Sequences
VARIABLE n
Step(k) == n = k /\ n' = (k + 1) %% 3
Base == n = 0 /\ [][\E k \in 0..2 : Step(k)]_n
RECURSIVE All(_), Any(_), Each(_), Chain(_), Fair(_), Nest(_, _), Avoid(_, _), Even(_), Odd(_), Map(_, _), Endless(_), Lazy(_, _)
All(k) == IF k < 0 THEN TRUE ELSE []<>(n = k) /\ All(k - 1)
Any(k) == k >= 3 /\ (<>(n = k) \/ <>(n = 7 - k) \/ Any(k - 1))
Each(S) == IF S = {} THEN TRUE ELSE LET e == CHOOSE e \in S : TRUE IN <>(n = e) /\ Each(S \ {e})
Chain(s) == IF Len(s) = 1 THEN <>[](n = s[1]) \/ n = s[1] ELSE <>(n = Head(s) /\ <>Chain(Tail(s)))
Fair(k) == IF k < 0 THEN TRUE ELSE WF_n(Step(k)) /\ Fair(k - 1)
Nest(F, k) == IF k = 0 THEN F ELSE <>Nest(F, k - 1)
Avoid(P, k) == IF k = 0 THEN []<>P ELSE \A i \in {k} : Avoid(P /\ n # i - 1, k - 1)
Even(k) == IF k = 0 THEN []<>(n = 0) ELSE ~Odd(k - 1)
Odd(k) == IF k = 0 THEN []<>(n = 5) ELSE Even(k - 1)
Map(k, unused) == LET RECURSIVE Down(_)
                      Down(j) == IF j = 0 THEN <>(n = k) ELSE <>(n = j) /\ Down(j - 1)
                  IN Down(2) /\ (k > 2 => Map(k - 1, unused))
Endless(k) == <>(n = k) \/ Endless(k + 1)
Lazy(s, first) == IF s = <<>> THEN TRUE ELSE <>(n = first) /\ Lazy(Tail(s), Head(Tail(s)))
Spec == Base /\ %s
P == %s
====`

const weak = `WF_n(Step(0)) /\ WF_n(Step(1)) /\ WF_n(Step(2))`

// recursiveCases pairs recursive formulas with their expansions, which TLC accepts.
var recursiveCases = []struct {
	fairness, property, expansion string
	exit                          int
}{
	{"Fair(2)", "All(2)", `[]<>(n = 2) /\ []<>(n = 1) /\ []<>(n = 0)`, 0},
	{"Fair(1)", "All(2)", `[]<>(n = 2) /\ []<>(n = 1) /\ []<>(n = 0)`, 13},
	{weak, "All(3)", `[]<>(n = 3) /\ []<>(n = 2) /\ []<>(n = 1) /\ []<>(n = 0)`, 13},
	{weak, "~All(2)", `~([]<>(n = 2) /\ []<>(n = 1) /\ []<>(n = 0))`, 13},
	{weak, "Any(5)", `<>(n = 5) \/ <>(n = 2) \/ <>(n = 4) \/ <>(n = 3)`, 0},
	{weak, "Any(4)", `<>(n = 4) \/ <>(n = 3)`, 13},
	{weak, "Each(0..2)", `\A e \in 0..2 : <>(n = e)`, 0},
	{weak, "Each(0..40)", `\A e \in 0..4 : <>(n = e)`, 13},
	{weak, "Chain(<<2, 1, 0>>)", `<>(n = 2 /\ <><>(n = 1 /\ <>(<>[](n = 0) \/ n = 0)))`, 0},
	{"Fair(1)", "Chain(<<2, 1>>)", `<>(n = 2 /\ <>(<>[](n = 1) \/ n = 1))`, 13},
	{weak, "Nest([]<>(n = 1), 2)", `<><>[]<>(n = 1)`, 0},
	{weak, "Nest([](n = 1), 2)", `<><>[](n = 1)`, 13},
	{weak, "Avoid(TRUE, 2)", `[]<>(n # 1 /\ n # 0)`, 0},
	{weak, "Avoid(TRUE, 3)", `[]<>(n # 2 /\ n # 1 /\ n # 0)`, 13},
	{weak, "Even(1)", `~[]<>(n = 5)`, 0},
	{weak, "Even(2)", `~[]<>(n = 0)`, 13},
	{weak, "Map(2, 0)", `<>(n = 2) /\ <>(n = 1)`, 0},
	{weak, "Map(3, 0)", `<>(n = 3) /\ <>(n = 2) /\ <>(n = 1)`, 13},
	{weak, "Lazy(<<1, 2>>, 1)", `<>(n = 1) /\ <>(n = 2)`, 0},
	{weak, "Lazy(<<1, 4>>, 1)", `<>(n = 1) /\ <>(n = 4)`, 13},
}

func writeRecursive(t *testing.T, fairness, property string) {
	t.Helper()
	write(t, "R.tla", fmt.Sprintf(recursiveModule, fairness, property))
	write(t, "R.cfg", "SPECIFICATION Spec PROPERTY P")
}

func TestRecursiveTemporalOperators(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for _, c := range recursiveCases {
		for _, property := range []string{c.property, c.expansion} {
			t.Run(property, func(t *testing.T) {
				writeRecursive(t, c.fairness, property)
				expect(t, Checker, "R", c.exit)
			})
		}
	}
	writeRecursive(t, weak, "Endless(0)")
	expect(t, Checker, "R", 152, "the recursion of the temporal operator Endless is more than 250 calls deep")
}

func TestRecursiveTemporalOperatorsOfTLC(t *testing.T) {
	check := realTLC(t)
	t.Chdir(t.TempDir())
	expand := strings.NewReplacer("Fair(2)", weak, "Fair(1)", `WF_n(Step(0)) /\ WF_n(Step(1))`)
	for i, c := range recursiveCases {
		writeRecursive(t, expand.Replace(c.fairness), c.expansion)
		text := read(t, "R.tla") // TLC's level check rejects some of the recursive definitions.
		write(t, "R.tla", text[:strings.Index(text, "RECURSIVE")]+text[strings.Index(text, "Spec =="):])
		if exit, output := check([]string{"-noTE", "-metadir", fmt.Sprint("states", i), "R"}); exit != c.exit {
			t.Errorf("%s: exit code %d, want %d\n%s", c.expansion, exit, c.exit, output)
		}
	}
}
