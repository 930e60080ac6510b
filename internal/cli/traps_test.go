package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Each guard singles out nodes, or only seems to. Three flags have 8 states, of which 6 remain
// if two nodes are interchangeable, and 4 if all are.
func TestSymmetryKeepsConstants(t *testing.T) {
	testtier.Long(t)
	for guard, states := range map[string]string{
		`n \in Special`:                                            "6",
		`n = C`:                                                    "6",
		`n = Pick(Nodes)`:                                          "6",
		`n = CHOOSE m \in Nodes : TRUE`:                            "6",
		`LET Is(m) == m = C IN Is(n)`:                              "6",
		`LET w == Pick(Nodes) IN n = w`:                            "6",
		`[m \in Nodes |-> m = C][n]`:                               "6",
		`(Even(C, 0) \/ TRUE) /\ Odd(n, 1)`:                        "6",
		`[node |-> n, i |-> 1] \in [node : Special, i : Nat]`:      "6",
		`n = C \/ up[Pick(Nodes)]`:                                 "8",
		`n \in Nodes \cup Special`:                                 "4",
		`\E q \in Quorums : n \in q`:                               "4",
		`LET T == Nodes w == CHOOSE m \in T : TRUE IN n = w`:       "8",
		`LET P(T) == CHOOSE m \in T : TRUE IN n = P(Nodes)`:        "8",
		`ToString(n) = "b"`:                                        "audited",
		`n = Pick({m \in Nodes : up[m] \/ m = n})`:                 "audited",
		`Pick({IF up[m] THEN 1 ELSE 2 : m \in Nodes}) = 1`:         "4",
		`Assert(n \in Nodes, ToString(n))`:                         "4",
		`n = IF n \in Nodes THEN n ELSE CHOOSE v : v \notin Nodes`: "4",
		`Pick({1, 2}) = 1`:                                         "4",
	} {
		t.Run(guard, func(t *testing.T) {
			workspace(t, map[string]string{"M.tla": `---- MODULE M ----
EXTENDS Integers, TLC
CONSTANTS Nodes, Special, C, Quorums
VARIABLE up
Pick(S) == CHOOSE x \in S : TRUE
RECURSIVE Even(_, _), Odd(_, _)
Even(n, i) == IF i = 0 THEN n = C ELSE Odd(n, i - 1)
Odd(n, i) == Even(n, i - 1)
Guard(n) == ` + guard + `
Init == up = [n \in Nodes |-> FALSE]
Next == \E n \in Nodes : up' = [up EXCEPT ![n] = TRUE] \/ (Guard(n) /\ UNCHANGED up)
NotAlone == \A n \in Nodes : Guard(n) => {m \in Nodes : up[m]} # {n}
Sym == Permutations(Nodes)
====`, "M.cfg": "CONSTANTS Nodes = {a, b, c} Special = {b} C = c Quorums = {{a, b}, {b, c}, {a, c}} INIT Init NEXT Next SYMMETRY Sym"})
			if states == "audited" { // The guard has no constant that a permutation changes.
				runLine(t, judge.OK, "check -q --strict M.tla --max-states 6") // Every state can stutter, so the steps are symmetric.
				runLine(t, judge.Safety, "check -q M.tla --check NotAlone")
				stdout, _ := runLine(t, judge.OK, "tlc M.tla")
				wantText(t, stdout, " 4 distinct")
				runLine(t, judge.OK, "check -q --strict --symmetry off M.tla")
				runLine(t, judge.Safety, "check -q --symmetry off M.tla --check NotAlone")
				return
			}
			for command, want := range map[string]string{"check -q": states, "tlc": "4"} {
				stdout, stderr := runLine(t, judge.OK, command+" M.tla")
				if wantText(t, stdout, " "+want+" distinct"); strings.Contains(stdout+stderr, "TLC can miss violations") != (states != "4") {
					t.Errorf("mc %s has the wrong warnings: %s%s", command, stdout, stderr)
				}
			}
			runLine(t, judge.Safety, "check -q M.tla --check NotAlone")
		})
	}
}

func TestMissingVariableListsItsActionsOnce(t *testing.T) {
	workspace(t, map[string]string{"M.tla": `---- MODULE M ----
VARIABLES x, y
vars == <<x, y>>
Set(v) == v' = 1
First == x' = 1
Reads == x' = y
Branch == x' = 1 /\ IF x = 0 THEN y' = 1 ELSE TRUE
Either == x' = 1 /\ (y' = 1 \/ y = 1)
Keeps == UNCHANGED vars
Passes == Set(x) /\ Set(y)
Guarded == x' = 1 /\ IF x = 0 THEN y' = 1 ELSE FALSE
Init == x = 0 /\ y = 0
Next == First \/ Reads \/ Keeps \/ Branch \/ Passes \/ Either \/ Guarded
====`, "M.cfg": "INIT Init NEXT Next", "a.yaml": "name: a\nmodel: M.tla", "b.yaml": "name: b\nmodel: M.tla"})
	_, stderr := runLine(t, 75, "check -q a.yaml b.yaml")
	if wantText(t, stderr, "First gives no value to y', as in a"); strings.Count(stderr, "y' also gets no value in Reads, Branch, Either\n") != 1 {
		t.Errorf("want one list of the other actions:\n%s", stderr)
	}
}

func TestAssignmentBeforeLooseOperator(t *testing.T) {
	const init, next = "n = 0 /\\ seen = FALSE", "n' = 1 /\\ seen' = seen"
	for _, c := range []struct{ init, next, hint string }{
		{init, "/\\ n' = 1\n  /\\ seen' = seen \\/ n = 0", `seen' = (a \/ b)`},
		{init, "/\\ n' = 1\n  /\\ seen' = seen \\/ n' = 1", `seen' = (a \/ b)`},
		{init, "/\\ n' = 1\n  /\\ seen' = seen => n = 0", "seen' = (a => b)"},
		{init, "/\\ n' = 1\n  /\\ seen' = seen <=> n = 0", "seen' = (a <=> b)"},
		{"/\\ n = 0\n  /\\ seen = FALSE \\/ n = 0", next, `seen = (a \/ b)`},
		{init, "/\\ n' = 1\n  /\\ \\/ seen' = seen\n     \\/ n = 0", ""},
		{init, "/\\ seen' = seen \\/ seen' = TRUE\n  /\\ n = 0", ""},
	} {
		workspace(t, map[string]string{"M.cfg": "INIT Init NEXT Next",
			"M.tla": "---- MODULE M ----\nVARIABLES n, seen\nInit ==\n  " + c.init + "\nNext ==\n  " + c.next + "\n===="})
		_, stderr := runLine(t, 75, "check -q M.tla")
		if c.hint != "" {
			wantText(t, stderr, "binds more tightly", "put the value in parentheses, as in "+c.hint)
		} else if strings.Contains(stderr, "parentheses") {
			t.Errorf("%s needs no parentheses:\n%s", c.next, stderr)
		}
	}
}
