package cli

import (
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Fix 1 creates money, fix 2 does so in one of two outcomes, and fix 3 is right.
const bankModule = `---- MODULE Bank ----
EXTENDS Integers
CONSTANTS Fix, Total, Size, Turns
VARIABLES from, to, n
Init == from = Total /\ to = 0 /\ n = 0
Pay == /\ n < Turns /\ n' = n + 1
       /\ IF Fix > 0 /\ from = 0 THEN from' = 0 /\ to' \in <<{to + 1}, {to, to + 2}, {to}>>[Fix]
          ELSE from' = from - 1 /\ to' = to + 1
Next == Pay
NoOverdraft == from >= 0
Conserved == from + to = Total
Indexed == [i \in 0..Size |-> i][n] >= 0
====
`

const bankConfig = "CONSTANTS Fix = 0 Total = 1 Size = 9 Turns = 4 INIT Init NEXT Next INVARIANTS NoOverdraft Conserved Indexed"

func TestReplayChecksConfiguredProperties(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{"Bank.tla": bankModule, "Bank.cfg": bankConfig,
		"one.yaml": "name: one\nmodel: Bank.tla\ncheck: [NoOverdraft]\n"})
	runLine(t, judge.Safety, "check -q Bank.tla -o t.json")
	runLine(t, judge.Safety, "check -q Bank.tla --no-deadlock -o ends.json")
	runLine(t, judge.Safety, "check -q one.yaml --no-deadlock -o one.json")
	runLine(t, 76, "check -q Bank.tla --set Size=0 -o error.json")
	for _, c := range []struct {
		args, text string
		code       judge.Code
	}{
		{"t.json --strict --set Fix=1", "the steps violate Conserved", judge.Unmet},
		{"t.json --strict --set Fix=2", "after step 2 with another outcome", judge.Unmet},
		{"t.json --strict --set Fix=3", "A trace of 4 steps ends in a deadlock", judge.Inconclusive},
		{"t.json --set Fix=3", "finds no violation", judge.OK},
		{"ends.json --strict --set Fix=3", "also passes its check", judge.OK},
		{"t.json --strict --set Fix=3 --set Turns=2", "violate the deadlock check", judge.Unmet},
		{"t.json --strict --set Fix=3 --set Size=1", "Indexed cannot be evaluated", judge.Inconclusive},
		{"t.json --strict --set Total=2", "still fails with other steps", judge.Unmet},
		{"one.json --strict --set Fix=1", "but not under", judge.OK},
		{"error.json --set Fix=3", "outside the domain", judge.Unmet},
	} {
		out, _ := runLine(t, c.code, "replay "+c.args)
		wantText(t, strings.Join(strings.Fields(out), " "), c.text)
	}
}

func TestStrictReplayStopsAtAnotherViolation(t *testing.T) {
	endless := strings.Replace(bankModule, "n < Turns", "TRUE", 1)
	workspace(t, map[string]string{"Bank.tla": endless, "Bank.cfg": bankConfig})
	runLine(t, judge.Safety, "check -q Bank.tla -o t.json")
	out, _ := runLine(t, judge.Unmet, "replay t.json --strict --set Fix=1")
	if !strings.HasPrefix(out, "Under Fix=1, the steps violate Conserved.") || strings.Contains(out, "inconclusive") {
		t.Errorf("the replay does not lead with the violation:\n%s", out)
	}
	wantText(t, flat(out), "limit of 10000 states")
}

func TestRegressionTraceOfEditedModule(t *testing.T) {
	workspace(t, map[string]string{"s/Bank.tla": bankModule, "s/Bank.cfg": bankConfig + " CHECK_DEADLOCK FALSE"})
	const check, trace = "check -q s --strict --no-cache -o s/testdata/mc/", "s/testdata/mc/Bank.json"
	runLine(t, judge.Safety, check)
	runLine(t, judge.Safety, check)
	saved := readText(t, trace)
	edit := func(code judge.Code, text string, replacements ...string) {
		t.Helper()
		if err := os.WriteFile("s/Bank.tla", []byte(strings.NewReplacer(replacements...).Replace(bankModule)), 0o600); err != nil {
			t.Fatal(err)
		}
		out, stderr := runLine(t, code, check)
		wantText(t, flat(out+stderr), text)
		if readText(t, trace) != saved {
			t.Errorf("the check after the edit %q changed the trace", replacements)
		}
	}
	edit(judge.OK, "not seen: a violation of NoOverdraft", "Fix > 0", "TRUE", "[Fix]", "[3]")
	_, stderr := runLine(t, judge.Fault, "replay "+trace)
	_, suggested, _ := strings.Cut(stderr, "run: ")
	out, _ := runLine(t, judge.OK, strings.Join(strings.Fields(strings.ReplaceAll(suggested, "'", ""))[1:], " "))
	wantText(t, out, "but not under")

	edit(judge.OK, "A complete search finds no violation", "n < Turns", "from > 0")
	edit(judge.OK, "the action Pay is gone", "n < Turns", "from > 0", "Pay", "Transfer")
	edit(judge.Safety, "NoOverdraft (1 step)", "from - 1", "from - 2")
	runLine(t, judge.OK, "replay s/testdata/mc/Bank.2.json")
}

func TestReplayRejectsWeakEvidence(t *testing.T) {
	testtier.Long(t)
	files := counterFiles(`Top == 3
Most == 2
Wide == FALSE
Up == x \in 0..2 /\ x' = IF x = 2 THEN Top ELSE x + 1
Jump == Wide /\ ((x = 0 /\ x' \in -110000..-1) \/ (x < 0 /\ x' = 3))
Next == Up \/ Jump
Inv == x <= Most
Moves == ENABLED Up`)
	files["moves.cfg"] = "INIT Init NEXT Next INVARIANT Moves"
	files["Weak.tla"] = strings.NewReplacer("MODULE M", "MODULE Weak", "x <= Most", "x <= Top").Replace(files["M.tla"])
	files["Live.tla"] = strings.NewReplacer("MODULE M", "MODULE Live", "Up == ", "Up == (x = 3 /\\ x' = 0) \\/ (", "x + 1", "x + 1)").Replace(files["M.tla"])
	workspace(t, files)
	runLine(t, judge.Safety, "check -q M.tla -o t.json")
	runLine(t, judge.Safety, "check -q M.tla --check Moves -o moves.json")
	runLine(t, judge.Safety, "check -q M.tla --check Moves --without Jump -o without.json")
	runLine(t, judge.OK, "replay --strict t.json --set Top=0")
	remaining, _ := runLine(t, judge.Unmet, "replay --strict t.json --set Top=0 --set Wide=TRUE")
	wantText(t, flat(remaining), "still fails with other steps")
	weakened, _ := runLine(t, judge.Inconclusive, "replay --strict t.json --as Weak.tla")
	wantText(t, flat(weakened), "only the meaning of the property")
	runLine(t, judge.OK, "replay --strict without.json --set Top=0")
	runLine(t, judge.OK, "replay --strict moves.json --as Live.tla --config moves.cfg")
}

func TestReplayChecksTheAlgorithmOfAStaleTranslation(t *testing.T) {
	workspace(t, map[string]string{"A.cfg": "CONSTANT Fix = FALSE SPECIFICATION Spec INVARIANT Inv", "A.tla": `---- MODULE A ----
EXTENDS Integers
CONSTANT Fix
(* --algorithm A { variable x = 0; { a: x := IF Fix THEN 1 ELSE 5 } } *)
Inv == x < 3
====
`})
	const replay = "replay t.json --strict --set Fix=TRUE"
	runLine(t, judge.OK, "translate A.tla")
	runLine(t, judge.Safety, "check -q A.tla -o t.json")
	runLine(t, judge.OK, replay)
	if err := os.WriteFile("A.tla", []byte(strings.Replace(readText(t, "A.tla"), "THEN 1", "THEN 7", 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	_, warnings := runLine(t, judge.Unmet, replay)
	wantText(t, warnings, "mc checks the algorithm")
}
