package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func ownersFiles(header string) map[string]string {
	return map[string]string{"M.cfg": "INIT Init NEXT Next INVARIANT Inv CONSTANTS P = {p1, p2, p3} V = {v1, v2} Max = 3\n",
		"M.tla": "---- MODULE M ----\nEXTENDS Integers, FiniteSets" + header + `
CONSTANTS P, V, Max
VARIABLE has
Init == has = [p \in P |-> {}]
Next == \E p \in P, v \in V : has' = [has EXCEPT ![p] = @ \cup {v}]
Inv == Cardinality({p \in P : has[p] = V}) <= Max
====
`}
}

func TestSymmetryHintCanBePasted(t *testing.T) {
	testtier.Long(t)
	for _, header := range []string{"", ", TLC", "\nPermutations(S) == {}  Print == 1  Symmetry == 1  Symmetry2 == 2  SymmetryTLC == 3"} {
		files := ownersFiles(header)
		workspace(t, files)
		verdicts := func(states string) {
			stdout, stderr := runLine(t, judge.OK, "check M.tla")
			if wantText(t, stdout, states+" distinct"); stderr != "" {
				t.Errorf("a short search prints %s", stderr)
			}
			runLine(t, 12, "check M.tla --set Max=2")
		}
		verdicts("64")
		stdout, hint := runLine(t, judge.Inconclusive, "check M.tla --max-states 5 --json")
		if wantText(t, hint, "up to 12 times"); !json.Valid([]byte(stdout)) || strings.Contains(hint, "INSTANCE") == (header == ", TLC") {
			t.Errorf("unexpected output for %q:\n%s%s", header, stdout, hint)
		}
		for line := range strings.Lines(hint) {
			if strings.HasPrefix(line, "    SYMMETRY") {
				files["M.cfg"] += line
			} else if strings.HasPrefix(line, "    ") {
				files["M.tla"] = strings.Replace(files["M.tla"], "====", line+"====", 1)
			}
		}
		workspace(t, files)
		verdicts("13")
		if _, again := runLine(t, judge.Inconclusive, "check M.tla --max-states 5"); again != "" {
			t.Errorf("the hint remains: %s", again)
		}
	}
}

func TestSymmetryHintNamesAnEmbeddedConfiguration(t *testing.T) {
	files := ownersFiles("")
	workspace(t, map[string]string{"M.tla": files["M.tla"] + "---- CONFIG M ----\n" + files["M.cfg"] + "====\n"})
	_, hint := runLine(t, judge.Inconclusive, "check M.tla --max-states 5")
	wantText(t, hint, "Add to the CONFIG section of M.tla:")
	wantText(t, hint, "can hide an evaluation error")
}

func TestSymmetryHintFollowsTheCommand(t *testing.T) {
	workspace(t, ownersFiles(""))
	for _, flags := range []string{"-q", "--symmetry off", "--check deadlock", "--never has[p1]={1}"} {
		if _, stderr := runLine(t, judge.Inconclusive, "check M.tla --max-states 5 "+flags); strings.Contains(stderr, "SYMMETRY") {
			t.Errorf("%s prints %s", flags, stderr)
		}
	}
	stdout, _ := runLine(t, judge.OK, "tlc -tool -dfid 2 M")
	wantText(t, stdout, ":0 @!@!@\nHint: the model values within P and within V")
}
