package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// counterFiles returns a module M with the variable x, and its configuration.
func counterFiles(definitions string) map[string]string {
	return map[string]string{
		"M.tla": "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC, Json\nVARIABLE x\nInit == x = 0\n" + definitions + "\n====\n",
		"M.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n",
	}
}

func TestMissingConfigurationIsAnOmission(t *testing.T) {
	files := counterFiles("CONSTANT N\nNext == x' = (x + 1) % N\nInv == x < 3")
	delete(files, "M.cfg")
	workspace(t, files)
	out, _ := runLine(t, judge.Inconclusive, "check M.tla --set N=5 --json")
	wantText(t, out, "missing-configuration", "no invariant was checked", "--check deadlock")
	runLine(t, judge.Inconclusive, "simulate M.tla --set N=5 --walks 2")
	runLine(t, judge.OK, "check M.tla --set N=3 --check Inv --strict")
	runLine(t, judge.OK, "check M.tla --set N=5 --check deadlock --strict")
}

func TestDisabledActionIsNotEnabled(t *testing.T) {
	workspace(t, counterFiles("Lose == x = 0 /\\ x' = 1\nRetry == x = 1 /\\ x' = 2\nNext == Lose \\/ Retry\nInv == x = 2 \\/ ENABLED Next\nSmall == x < 3"))
	runLine(t, judge.Safety, "check M.tla --without Retry")
	runLine(t, judge.Safety, "simulate M.tla --without Retry --walks 2")
	runLine(t, judge.Safety, "check M.tla --set Retry=FALSE")
	runLine(t, judge.OK, "check M.tla --strict")
	runLine(t, judge.OK, "check M.tla --without Retry --check Small --strict")
}

func TestUnfinishedEvaluationIsInconclusive(t *testing.T) {
	testtier.Long(t)
	const slow = `(x < 2 \/ \E s \in SUBSET (1..30) : Cardinality(s) + x < 0)`
	for formula, definitions := range map[string]string{
		"Inv":                     "Next == x' = x + 1\nInv == " + slow,
		"the next-state relation": "Next == (" + slow + " = TRUE) /\\ x' = x + 1\nInv == x >= 0",
	} {
		workspace(t, counterFiles(definitions))
		runToTimeout(t, "simulate M.tla --walks 1000 --workers 1", "no walk finished", "the evaluation of "+formula)
	}
}

func TestStateLimitHidesNoStoredViolation(t *testing.T) {
	workspace(t, counterFiles("Next == x = 0 /\\ x' \\in 1..100\nInv == x # 1"))
	for _, flags := range []string{"", "--dir run", "--store fp64"} {
		runLine(t, judge.Safety, "check M.tla --max-states 100 --expect Inv=holds-within-bounds "+flags)
	}
}

func TestChangedSinceSelectsReadersOfData(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("the test needs git")
	}
	for file, want := range map[string]judge.Code{`ToString(x) \o ".json"`: judge.Safety, `"0.json"`: judge.OK} {
		files := counterFiles("Next == x' = 1 - x\nLimit == JsonDeserialize(" + file + ").limit\nInv == x < Limit")
		files["0.json"], files["1.json"] = `{"limit": 9}`, `{"limit": 9}`
		workspace(t, files)
		for _, args := range []string{"init -q", "add .", "-c user.name=test -c user.email=test@example.org commit -qm start"} {
			if out, err := exec.Command("git", strings.Fields(args)...).CombinedOutput(); err != nil {
				t.Fatalf("git %s: %v\n%s", args, err, out)
			}
		}
		if err := os.WriteFile("1.json", []byte(`{"limit": 0}`), 0o666); err != nil {
			t.Fatal(err)
		}
		if _, notes := runLine(t, want, "check M.tla --changed-since HEAD"); want == judge.OK {
			wantText(t, notes, "0 of 1 specs")
		}
	}
}

// The manual lists both results as differences from TLC.
func TestUnusedErrorAndCurrentAction(t *testing.T) {
	workspace(t, counterFiles(`Up == x = 0 /\ x' = 1
Next == Up
Filtered == {n \in [isr |-> {x}].irs \cup {2} : n > 0}
Inv == (2..x) \subseteq Filtered
Used == {2} \subseteq Filtered
Named == x = 0 \/ TLCGet("action").name = "Up"`))
	runLine(t, judge.OK, "check M.tla --check Inv,Named")
	runLine(t, 76, "check M.tla --check Used")
}

func TestSimulationOmitsControls(t *testing.T) {
	counterWorkspace(t, noFix)
	for flag, code := range map[string]judge.Code{"": judge.OK, "--strict": judge.Inconclusive} {
		out, _ := runLine(t, code, "simulate c.yaml --walks 2 "+flag)
		wantText(t, out, "1 control not checked")
	}
}

func TestControlsShareTheTimeout(t *testing.T) {
	testtier.Long(t)
	counterWorkspace(t, "controls: {a: {set: {Max: 2000000000}}, b: {set: {Max: 2000000001}}}")
	runToTimeout(t, "check c.yaml --json", "earlier searches used up the time limit")
}

func TestExpectedPostcondition(t *testing.T) {
	files := counterFiles("Next == x' = 1 - x\nInv == x < 2\nZero == x = 0\nN == 9\nPost == TLCGet(\"stats\").distinct = N")
	files["M.cfg"] += "POSTCONDITION Post\n"
	workspace(t, files)
	runLine(t, judge.OK, "check M.tla --strict --expect Post=violated")
	runLine(t, judge.OK, "check M.tla --strict --expect Post=holds --set N=2")
	runLine(t, judge.Assumption, "check M.tla --expect Post=holds")
	runLine(t, judge.Unmet, "check M.tla --expect Post=violated --set N=2")
	runLine(t, judge.Inconclusive, "check M.tla --check Zero --expect Zero=violated --expect Post=holds")
}
