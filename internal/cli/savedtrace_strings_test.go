package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

var votesSuite = map[string]string{
	"s/votes.yaml": "name: votes\nmodel: Votes.tla\n",
	"s/Votes.cfg":  "CONSTANTS Nodes = {n1, n2, n3} First = n1 Flags = {} INIT Init NEXT Next INVARIANT Majority",
	"s/Votes.tla": `---- MODULE Votes ----
EXTENDS Naturals, FiniteSets
CONSTANTS Nodes, First, Flags
VARIABLES votes, decided, flags
Init == votes = {} /\ decided = FALSE /\ flags = Flags
Vote(n) == votes' = votes \cup {n} /\ UNCHANGED <<decided, flags>>
Needed == IF "hasty" \in flags /\ "slow" # "quiet" THEN 1 ELSE 2
Decide == Cardinality(votes) >= Needed /\ decided' = TRUE /\ UNCHANGED <<votes, flags>>
Next == Decide \/ \E n \in Nodes : Vote(n)
Majority == decided => 2 * Cardinality(votes) > Cardinality(Nodes)
====`,
}

func TestOnlyStringsThatSelectABehaviorAreDoubted(t *testing.T) {
	testtier.Long(t)
	const fix, rename, hasty = "THEN 1|THEN 2", "hasty|eager", `--set Flags={"hasty"}`
	for name, c := range map[string]struct {
		before, flags, edit string
		want                judge.Code
	}{
		"nodes":                   {"", hasty, fix, judge.OK},
		"one of the nodes":        {"", hasty + ` --set First="c"`, fix, judge.OK},
		"a further node":          {`n1, n2, n3|"a", "b"`, hasty, fix, judge.OK},
		"a flag in a variable":    {"", hasty, rename, judge.Inconclusive},
		"a flag beside a second":  {"", `--set Flags={"hasty","quiet"}`, rename, judge.Inconclusive},
		"two flags in a variable": {`"slow" # "quiet"|"quiet" \in flags`, `--set Flags={"hasty","quiet"}`, rename + "|quiet|silent", judge.Inconclusive},
		"an argument of a step":   {`"hasty" \in flags|"hasty" \in votes`, `--set Nodes={"hasty","b","c"}`, rename, judge.Inconclusive},
		"a field of a record":     {`"hasty" \in flags|[f \in flags ↦ 1] = [hasty ↦ 1]`, hasty, rename, judge.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			workspace(t, votesSuite)
			if c.before != "" {
				editFiles(t, votesSuite, c.before)
			}
			if !strings.Contains(c.flags, "Nodes") {
				c.flags += ` --set Nodes={"a","b","c"}`
			}
			runLine(t, judge.Safety, "check -q s -o s/testdata/mc/ "+c.flags)
			editFiles(t, votesSuite, c.edit)
			runLine(t, c.want, "replay s/testdata/mc/votes.json --strict")
			json, _ := runLine(t, c.want, "check s --strict --json")
			wantText(t, json, `"trace":{`)
			for _, flag := range []string{"", "-v", "--report github"} {
				out, _ := runLine(t, c.want, "check s --strict "+flag)
				if strings.Contains(out, "still fails") || strings.Contains(out, "<- violation") {
					t.Errorf("%s: a trace without a violation is printed as a failure:\n%s", flag, out)
				}
			}
		})
	}
}

func TestRenamedElseBranchIsNoFix(t *testing.T) {
	files := map[string]string{
		"M.tla": "---- MODULE M ----\nCONSTANT C\nVARIABLE x\nI == x = 0\nN == x' = IF C = \"safe\" THEN 1 ELSE 2\nP == x # 2\n====\n",
		"M.cfg": `CONSTANT C = "safe" INIT I NEXT N INVARIANT P`,
	}
	workspace(t, files)
	runLine(t, judge.Safety, `check -q M.tla --set C="fast" -o t.json`)
	editFiles(t, files, `"safe" THEN 1 ELSE 2|"unsafe" THEN 2 ELSE 1`)
	runLine(t, judge.Inconclusive, "replay t.json --strict")
}
