package tla_test

// This file tests how often an expression with effects is evaluated.

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/tla"
)

// Tick counts its evaluations. Draw has a new value in each of its evaluations.
const cachingDefinitions = `
CONSTANTS Replaced, Kept
VARIABLES k, x, y
Tick == IF TLCSet(1, TLCGet(1) + 1) THEN TLCGet(1) ELSE 0
Draw == RandomElement(1..1000000000)
Drawn == TLCEval(RandomElement(1..1000000000))
Overridden == 0
Derived == Replaced
Twice(e) == 10 * e + e
Second(g) == 10 * g[2] + g[2]
Both(p) == p /\ p
Either(p, q) == p \/ q
Split(e) == x' \in {1, 2} /\ y' = e
Early(e) == e > 0 /\ x' \in {1, 2} /\ y' = e
Same(e) == \E i \in {1, 2} : x' = 1 /\ y' = 10 * i + e
Loop(e) == \E i \in {1, 2} : x' = e /\ y' = i
Late(e) == x' = e /\ y' = e
Primed(e) == x' = Twice(e)' /\ y' = e
Asked(e) == x' = e /\ ENABLED (x' = e /\ x' = 2) /\ y' = e
RECURSIVE Down(_, _), Check(_)
Down(n, e) == IF n = 0 THEN x' \in {1, 2} /\ y' = e ELSE Down(n - 1, e + 0)
Check(n) == IF n = 0 THEN LET t == Tick IN t < t ELSE Check(n - 1)
P == INSTANCE Parameters WITH c <- 1
V == INSTANCE Variables WITH v <- x
N == INSTANCE NoParameters
`

// cachingCases gives the values of x and y in each successor.
var cachingCases = []struct{ action, want string }{
	{`LET r == TLCGet(1) IN \E i \in 1..3 : TLCSet(1, i) /\ x' = r /\ y' = 0`, "1 0, 2 0, 3 0"},
	{`LET t == Tick IN x' = t /\ y' = t`, "1 2"},
	{`LET t == Tick IN x' = 10 * t + t /\ y' = 0`, "12 0"},
	{`LET t == Tick u == 10 * t + t IN x' = u /\ y' = u`, "12 34"},
	{`x' = (LET t == Tick IN 10 * t + t) /\ y' = 0`, "11 0"},
	{`(LET t == Tick IN t < t) /\ x' = Tick /\ y' = 0`, "3 0"},
	{`(k > 0 /\ \A i \in {1} : IF k > 0 THEN LET t == Tick IN t < t ELSE FALSE) /\ x' = Tick /\ y' = 0`, "3 0"},
	{`(IF LET t == Tick IN t = t THEN x' = 1 ELSE x' = 2) /\ y' = Tick`, "1 2"},
	{`x' = 1 /\ y' = 1 /\ LET t == Tick IN t = t`, "1 1"},
	{`LET t == Tick IN x' = 1 /\ y' = 1 /\ t < t`, "1 1"},
	{`Check(2) /\ x' = Tick /\ y' = 0`, "3 0"},
	{`ENABLED (LET t == Tick IN x' = t /\ x' = t) /\ x' = Tick /\ y' = 0`, "2 0"},
	{`LET r == RandomElement(1..1000000000) IN x' = (IF r = r THEN 1 ELSE 2) /\ y' = 0`, "2 0"},
	{`x' = (LET t == Tick IN 10 * t + t)' /\ y' = 0`, "12 0"},

	{`x' = Twice(Tick) /\ y' = 0`, "11 0"},
	{`Split(Tick)`, "1 1, 2 2"},
	{`Early(Tick)`, "1 1, 2 1"},
	{`Same(Tick)`, "1 11, 1 21"},
	{`Loop(Tick)`, "1 1, 1 2"},
	{`Late(Tick)`, "1 1"},
	{`Primed(Tick)`, "12 3"},
	{`Asked(Tick)`, "1 3"},
	{`Down(2, Tick)`, "1 1, 2 2"},
	{`Both(Tick > 0) /\ x' = Tick /\ y' = 0`, "3 0"},
	{`x' = 1 /\ y' = 1 /\ Both(Tick = 1)`, "1 1"},
	{`LET t == Tick IN x' = Twice(t) /\ y' = t`, "11 2"},

	{`Either(TLCSet(1, 10), TLCSet(1, 20)) /\ x' = Tick /\ y' = 0`, "11 0, 21 0"},
	{`(\E i \in {10, 20} : TLCSet(1, i)) /\ x' = Tick /\ y' = 0`, "11 0, 21 0"},
	{`x' = [<<5, 6>> EXCEPT ![Tick] = @ + @][1] /\ y' = Tick`, "10 2"},
	{`x' = [b |-> Tick, a |-> Tick].b /\ y' = Tick`, "1 3"},
	{`x' = (CHOOSE r \in [b : {Tick}, a : {Tick}] : TRUE).b /\ y' = Tick`, "1 3"},

	{`LET g == [i \in 1..2 |-> Tick] IN x' = g[2] /\ y' = g[2]`, "1 2"},
	{`x' = (LET g == [i \in 1..2 |-> Tick] IN 10 * g[2] + g[2]) /\ y' = Tick`, "12 3"},
	{`x' = (LET g == [i \in 1..2 |-> Tick] IN IF g = <<1, 2>> THEN 10 * g[2] + g[2] ELSE 0) /\ y' = Tick`, "22 3"},
	{`x' = (LET g == [i \in 1..2 |-> [j \in 1..2 |-> Tick]] IN 10 * g[1][2] + g[1][2]) /\ y' = Tick`, "12 3"},
	{`x' = (LET g == [i \in 1..2 |-> [j \in 1..2 |-> [z \in 1..2 |-> Tick]]] IN 10 * g[1][2][2] + g[2][1][2]) /\ y' = Tick`, "12 3"},
	{`x' = Second([i \in 1..2 |-> Tick]) /\ y' = Tick`, "12 3"},

	{`x' = (IF Draw = Draw THEN 1 ELSE 2) /\ y' = (IF N!Random = N!Random THEN 1 ELSE 2)`, "1 1"},
	{`x' = (IF Replaced = Replaced THEN 1 ELSE 2) /\ y' = (IF Kept = Kept THEN 1 ELSE 2)`, "2 1"},
	{`x' = (IF P!Random = P!Random THEN 1 ELSE 2) /\ y' = (IF P!Fixed = P!Fixed THEN 1 ELSE 2)`, "1 1"},
	{`x' = (IF Overridden = Overridden THEN 1 ELSE 2) /\ y' = (IF Derived = Derived THEN 1 ELSE 2)`, "2 1"},
	{`x' = (IF V!Random = V!Random THEN 1 ELSE 2) /\ y' = (IF V!Fixed = V!Fixed THEN 1 ELSE 2)`, "1 1"},
	{`x' = V!Draws(k) /\ y' = V!FixedDraws(k)`, "2 2"},
	{`x' = P!Draws(k) /\ y' = N!Draws(k)`, "2 1"},
}

// writeCachingCases writes a module in which the variable k selects a case.
func writeCachingCases(t *testing.T) string {
	var arms []string
	for i, c := range cachingCases {
		arms = append(arms, fmt.Sprintf("k = %d -> (%s)", i+1, c.action))
	}
	path := writeSpec(t, "Test", fmt.Sprintf("---- MODULE Test ----\nEXTENDS Integers, TLC%s"+
		"Init == k \\in 1..%d /\\ x = 0 /\\ y = 0\nNext == k > 0 /\\ k' = -k /\\ TLCSet(1, 0) /\\ CASE %s\nShow == k > 0 \\/ PrintT(<<-k, x, y>>)\n====\n",
		cachingDefinitions, len(arms), strings.Join(arms, "\n  [] ")),
		"CONSTANTS Replaced <- Draw Kept <- Drawn Overridden <- Draw INIT Init NEXT Next INVARIANT Show CHECK_DEADLOCK FALSE")
	for name, declarations := range map[string]string{"Parameters": "CONSTANT c", "Variables": "VARIABLE v", "NoParameters": ""} {
		text := "---- MODULE " + name + " ----\nEXTENDS Integers, TLC\n" + declarations + "\nRandom == RandomElement(1..1000000000)\nFixed == TLCEval(Random)\n" +
			"Draws(n) == IF Random = Random THEN 1 ELSE 2\nFixedDraws(n) == IF Fixed = Fixed THEN 1 ELSE 2\n====\n"
		if err := os.WriteFile(filepath.Join(filepath.Dir(path), name+".tla"), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return path
}

func checkCachingCases(t *testing.T, output string) {
	successors := map[string][]string{}
	for _, match := range regexp.MustCompile(`<<(\d+), (\d+), (\d+)>>`).FindAllStringSubmatch(output, -1) {
		successors[match[1]] = append(successors[match[1]], match[2]+" "+match[3])
	}
	if len(successors) == 0 {
		t.Fatal(output)
	}
	for i, c := range cachingCases {
		if got := strings.Join(successors[fmt.Sprint(i+1)], ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.action, got, c.want)
		}
	}
}

func TestCachingOfEffects(t *testing.T) {
	checkCachingCases(t, outcomeOf(t, writeCachingCases(t), tla.Runtime{}, ""))
}

func TestCachingOfTLC(t *testing.T) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	tlc := exec.Command(command[0], append(command[1:], "Test.tla")...)
	tlc.Dir = filepath.Dir(writeCachingCases(t))
	output, err := tlc.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	checkCachingCases(t, string(output))
}
