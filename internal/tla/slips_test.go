package tla

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func loadSlip(t *testing.T, body, config string) *Spec {
	t.Helper()
	base := filepath.Join(t.TempDir(), "M")
	module := "---- MODULE M ----\nEXTENDS Integers\n" + body + "\n====\n"
	if err := errors.Join(os.WriteFile(base+".tla", []byte(module), 0o666), os.WriteFile(base+".cfg", []byte(config), 0o666)); err != nil {
		t.Fatal(err)
	}
	spec, err := Load(base+".tla", Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

func TestAssignedAndUnchanged(t *testing.T) {
	const definitions = `CONSTANT Flag
VARIABLES x, y
---- MODULE Inner ----
VARIABLE v
Step == v' = 1
====
I == INSTANCE Inner WITH v <- x
vars == <<x, y>>
Init == x = 0 /\ y = 0
Set(v, n) == v' = n
Keep(v) == UNCHANGED v
Both(A, B) == A /\ B
With(Op(_)) == Op(1)
RECURSIVE SetAfter(_)
SetAfter(n) == IF n = 0 THEN x' = 1 ELSE SetAfter(n - 1)
Pick == x' \in {1, 2}
SetIf(c) == IF c THEN x' = 1 ELSE y' = 1
Next == `
	for next, want := range map[string]string{
		`x' = 1 /\ UNCHANGED <<x, y>>`:                                     "x",
		`UNCHANGED vars /\ y' = y + 1`:                                     "y",
		`x' \in 0..1 /\ y' = 1 /\ UNCHANGED <<vars>>`:                      "xy",
		`(x' = 1 \/ y' = 1) /\ UNCHANGED y`:                                "y",
		`x' = x + 1 /\ IF y = 0 THEN y' = 1 ELSE UNCHANGED vars`:           "x",
		`\E n \in 0..1 : Set(x, n) /\ Keep(vars)`:                          "x",
		`Both(Set(y, 1), UNCHANGED vars)`:                                  "y",
		`With(LAMBDA n : x' = n) /\ UNCHANGED vars`:                        "x",
		`LET A == x' = 1 IN A /\ CASE y = 0 -> y' = 1 [] OTHER -> Keep(x)`: "x",
		`I!Step /\ UNCHANGED vars`:                                         "x",
		`SetIf(~Flag) /\ UNCHANGED x`:                                      "x",
		`(IF y = 0 THEN UNCHANGED vars ELSE y' = 0) /\ x' = 1`:             "x",
		`UNCHANGED vars /\ x' \in {1, 2}`:                                  "x",
		`UNCHANGED vars /\ Pick`:                                           "x",
		`Keep(x) /\ y' = 1 /\ Pick`:                                        "x",
		`y' = 1 /\ UNCHANGED x /\ \E n \in 0..1 : x' \in {n}`:              "x",
		`UNCHANGED x /\ y' = 1 /\ x' \subseteq {1}`:                        "x",
		`((x' = 1 /\ y' = 1) \/ Keep(vars)) /\ Pick`:                       "",
		`LET A == y' = 1 /\ UNCHANGED x IN A /\ Pick`:                      "",
		`SetAfter(2) /\ UNCHANGED vars`:                                    "x",
		`(x' = 1 \/ x' = x) /\ (y' = 1 \/ UNCHANGED vars)`:                 "x",
		`(x' = 1 \/ UNCHANGED x) /\ (y' = 1 \/ UNCHANGED vars)`:            "x",
		`SetAfter(2) /\ UNCHANGED y`:                                       "",
		`SetIf(Flag) /\ UNCHANGED x`:                                       "",
		`((Flag /\ x' = 1) \/ y' = 1) /\ UNCHANGED x`:                      "",
		`(x' = 1 /\ UNCHANGED y) \/ (y' = 1 /\ UNCHANGED x)`:               "",
		`x' = 1 /\ y' = y /\ Keep(IF x = 5 THEN x ELSE y)`:                 "",
		`\E n \in 0..1 : x' = n /\ y' = y /\ Keep(IF n = 0 THEN x ELSE y)`: "",
		`x' = x /\ UNCHANGED vars`:                                         "",
		`ENABLED (x' = 1) /\ UNCHANGED vars`:                               "",
		`x' = 1 /\ y' = 1 /\ ~UNCHANGED x`:                                 "",
		`[x' = 1 /\ y' = 1]_vars`:                                          "",
		`Keep(vars) /\ x' \in Nat`:                                         "",
		`(x' = 1 \/ UNCHANGED x) /\ x' = 1 /\ y' = 1`:                      "",
		`(y = 0 => x' = 1) /\ (y # 0 => UNCHANGED x) /\ UNCHANGED y`:       "",
	} {
		spec := loadSlip(t, definitions+next, "CONSTANT Flag = FALSE INIT Init NEXT Next")
		var got string
		for _, c := range spec.suspects {
			got += c.Variable
		}
		if discarded := len(spec.slips(false)); got != want || discarded != len(want) {
			t.Errorf("%s: conflicts on %q, of which %d discard a step, want %q", next, got, discarded, want)
		}
	}
}

func TestUnchangedSelectsDisjuncts(t *testing.T) {
	const definitions = `VARIABLES log, up, h
vars == <<log, up>>
Init == log = 0 /\ up = TRUE /\ h = 0
Write == up /\ log < 3 /\ log' = log + 1 /\ UNCHANGED up
Crash == up /\ up' = FALSE /\ log' = log
Idle == UNCHANGED vars
Slip == log' = 0 /\ up' = ~up /\ UNCHANGED up
Step == Write \/ Crash \/ Idle
Some == \E n \in 1..2 : Write \/ (n = 1 /\ Crash)
Next == `
	for next, want := range map[string]string{
		`Step /\ UNCHANGED <<up, h>>`:                                                                 "",
		`Some /\ UNCHANGED <<up, h>>`:                                                                 "",
		`UNCHANGED <<up, h>> /\ Step`:                                                                 "",
		`Step /\ UNCHANGED <<log, h>>`:                                                                "",
		`[Step]_vars /\ UNCHANGED <<up, h>>`:                                                          "",
		`\E n \in 1..2 : (Write \/ Crash) /\ h' = n /\ UNCHANGED up`:                                  "",
		`Step /\ h' = h /\ (log >= 2 => UNCHANGED up)`:                                                "",
		`Step /\ h' = h /\ (log >= 2 => UNCHANGED vars)`:                                              "",
		`Step /\ IF h < 1 THEN h' = h + 1 ELSE UNCHANGED <<up, h>>`:                                   "",
		`((log = 0 /\ log' = 1 /\ up' = FALSE) \/ (log' = 2 /\ UNCHANGED up)) /\ UNCHANGED <<up, h>>`: "up",
		`(Write \/ Crash) /\ h' = h /\ (log >= 2 => UNCHANGED vars)`:                                  "",
		`Crash /\ UNCHANGED <<up, h>>`:                                                                "up",
		`(Write \/ Slip) /\ UNCHANGED h`:                                                              "up",
		`Step /\ UNCHANGED <<vars, h>>`:                                                               "uplog",
		`(Crash \/ Idle) /\ UNCHANGED <<up, h>>`:                                                      "up",
		`Step /\ UNCHANGED up /\ UNCHANGED <<log, h>>`:                                                "log",
		`(log' = 1 \/ Crash) /\ UNCHANGED <<up, h>>`:                                                  "up",
		`(IF log < 2 THEN Write ELSE Crash) /\ UNCHANGED <<up, h>>`:                                   "up",
	} {
		var got string
		for _, slip := range loadSlip(t, definitions+next, "INIT Init NEXT Next").slips(false) {
			got += slip.Variable
		}
		if got != want {
			t.Errorf("%s: conflicts on %q, want %q", next, got, want)
		}
	}
}

func TestConflictMattersOnlyIfItDiscardsAStep(t *testing.T) {
	const definitions = `VARIABLES x, y
Init == x = 0 /\ y = 0
Post(kind) == IF kind = "count" THEN TRUE ELSE UNCHANGED x
Count == y < 3 /\ y' = y + 1 /\ UNCHANGED x
Next == Count \/ `
	for action, want := range map[string]int{
		`(x' = 1 /\ Post("count") /\ y' = y)`:                        0,
		`(x' = 1 /\ Post("other") /\ y' = y)`:                        1,
		`(y = 4 /\ x' = 1 /\ UNCHANGED <<x, y>>)`:                    0,
		`(y = 3 /\ x' = 1 /\ UNCHANGED <<x, y>>)`:                    1,
		`(x' = 1 /\ UNCHANGED <<x, y>> /\ y = 4)`:                    0,
		`(x' = x * y /\ UNCHANGED <<x, y>>)`:                         0,
		`(UNCHANGED <<x, y>> /\ (x' = x * y \/ (y = 3 /\ x' = 1)))`:  1,
		`(x' = 1 /\ UNCHANGED x /\ y' = 7 /\ UNCHANGED y)`:           2,
		`LET Keep == UNCHANGED <<x, y>> IN y = 4 /\ x' = 1 /\ Keep`:  0,
		`(x' = 1 /\ y' = y /\ \A i \in 1..y : i = 4 => UNCHANGED x)`: 0,
		`(x' = 1 /\ y' = y /\ \A i \in 1..y : i = 3 => UNCHANGED x)`: 1,
	} {
		spec := loadSlip(t, definitions+action, "INIT Init NEXT Next")
		if got := spec.slips(false); len(got) != want || len(spec.suspects) == 0 {
			t.Errorf("%s: got %v of %d suspects, want %d", action, got, len(spec.suspects), want)
		}
	}
}

func TestSharedProcessIdentifiers(t *testing.T) {
	for _, c := range []struct{ first, second, third, want string }{
		{`\in 1..2`, `\in 2..3`, `= 9`, "{2}"},
		{`= 1`, `\in 2..3`, `= 1`, "{1}"},
		{`\in A`, `= 0`, `\in {n + 1 : n \in A}`, "{2}"},
		{`\in {"a"} \X A`, `\in {"b"} \X A`, `= <<"b", 1>>`, `{<<"b", 1>>}`},
		{`\in A \cup {2}`, `\in 3..4`, `= 0`, ""},
		{`\in 1..v`, `= 3`, `= 0`, "{3}"},
		{`= v`, `= 7`, `= 7`, "{7}"},
		{`\in 1..v`, `= v + 1`, `= 0`, ""},
		{`\in {}`, `\in {}`, `= 0`, ""},
	} {
		spec := loadSlip(t, `CONSTANT A
(* --algorithm M
variable v \in 2..3;
process p `+c.first+` begin P: skip; end process;
process q `+c.second+` begin Q: skip; end process;
process r `+c.third+` begin R: skip; end process;
end algorithm; *)`, "CONSTANT A = {1, 2} SPECIFICATION Spec")
		got := spec.resolved.Sources[0].TranslationWarnings
		if c.want == "" && len(got) > 0 || c.want != "" && (len(got) != 1 || !strings.Contains(got[0].Message, "identifiers "+c.want+",")) {
			t.Errorf("%+v: got the warnings %v", c, got)
		}
	}
}

func TestIdentifiersThatCannotBeCompared(t *testing.T) {
	for _, values := range []string{"1..20000", "Nat"} {
		spec := loadSlip(t, `(* --algorithm M
variable v \in `+values+`;
process p = v begin P: skip; end process;
process q = -1 begin Q: skip; end process;
end algorithm; *)`, "SPECIFICATION Spec")
		if got := spec.resolved.Sources[0].TranslationWarnings; len(got) != 1 || !strings.Contains(got[0].Message, "could not compare") {
			t.Errorf("%s: got the warnings %v", values, got)
		}
	}
}
