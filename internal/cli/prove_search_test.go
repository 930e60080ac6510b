package cli

import (
	"encoding/json"
	"testing"

	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// stairsWorkspace has a counter that takes the even values up to Top.
func stairsWorkspace(t *testing.T) {
	t.Helper()
	const config = "CONSTANT Top = 6 INIT Init NEXT Next INVARIANT Safe\n"
	workspace(t, map[string]string{
		"Stairs.cfg": config, "Constraint.cfg": config + "CONSTRAINT Low", "View.cfg": config + "VIEW Low",
		"Divide.cfg": "CONSTANT Top = 6 INIT Init NEXT Divide", "Pick.cfg": "CONSTANT Top = 6 INIT Init NEXT Pick INVARIANT Safe",
		"Action.cfg": config + "ACTION_CONSTRAINT Low",
		"grid.yaml":  "name: grid\nmodel: Stairs.tla\ngrid: [{Top: [4, 12]}]\n",
		"Post.cfg":   config + "POSTCONDITION Undefined",
		"short.yaml": "name: short\nmodel: Stairs.tla\nset: {Top: 12}\nlimits: {depth: 3}\n",
		"few.yaml":   "name: few\nmodel: Stairs.tla\nlimits: {states: 2}\n",
		"s/a.yaml":   "name: a\nmodel: ../Stairs.tla\nprove: {inductive: [TypeOK, Low]}\n",
		"s/b.yaml":   "name: b\nmodel: ../Stairs.tla\nset: {Top: 12}\nprove: {inductive: [TypeOK, Low]}\n",
		"Other.tla":  "---- MODULE Other ----\nVARIABLE x\nSafe == x # 2\n====\n",
		"Stairs.tla": `---- MODULE Stairs ----
EXTENDS Integers
CONSTANT Top
VARIABLE x
Init == x = 0
Next == x < Top /\ x' = x + 2
TypeOK == x \in 0..20
Safe == x # 10
Low == x < 4
NotThree == x # 3
Divides == 4 \div ((x - 2) * (x - 2)) # 100
Divide == Divides /\ Next
Pick == \E n \in Nat : x' = n % 2
Undefined == 1 \div (Top - 6) = 0
Ind == TypeOK /\ Low
Inline == TypeOK /\ x < 6
O == INSTANCE Other
Mixed == TypeOK /\ O!Safe
====
`})
}

func TestProofCountsAnInductiveConjunction(t *testing.T) {
	stairsWorkspace(t)
	out, _ := runLine(t, judge.OK, "prove Stairs.tla --set Top=2 --check TypeOK,Inline --invariant TypeOK --invariant Inline")
	wantText(t, flat(out), "2 of 2 invariants proved", "proved Inline")
}

func TestFailedProofIsSearched(t *testing.T) {
	testtier.Long(t)
	stairsWorkspace(t)
	const typed = "Stairs.tla --invariant TypeOK "
	for _, c := range []struct{ line, outcome, want string }{
		{typed + "--set Top=12", document.Violated, "the invariant Safe is violated after 5 steps"},
		{typed + "--set Top=12 --invariant Safe", document.Violated, "correct the module"},
		{typed + "--set Top=12 --invariant Low", document.Violated, "Safe is violated"},
		{typed + "--set Top=12 --invariant Divides", document.Violated, "Safe is violated"},
		{"Stairs.tla --invariant Ind --check Ind", document.Violated, "Ind is violated"},
		{"Stairs.tla --invariant Ind --check Ind,Safe", document.FalseLemma, "the lemma Low is false after 2 steps. Weaken"},
		{"Stairs.tla --invariant Inline", document.FalseLemma, "false after 3 steps"},
		{"Stairs.tla --invariant Mixed", document.FalseLemma, "false after 1 step"},
		{typed + "--invariant x<4", document.FalseLemma, "the lemma x<4 is false after 2 steps"},
		{typed + "--invariant x>0 --check none", document.FalseLemma, "false in an initial state"},
		{typed + "--invariant NotThree", document.NotReached, "all 4 reachable states found no failure, so a lemma is missing"},
		{typed + "--invariant Divides", document.EvaluationError, "a reachable state has an evaluation error"},
		{typed + "--config Divide.cfg", document.EvaluationError, "Correct this expression"},
		{typed + "--config Pick.cfg", document.NotReached, "The search of the reachable states stopped"},
		{typed + "--config Post.cfg", document.NotReached, "a lemma is missing"},
		{"Stairs.tla --invariant Ind --invariant NotThree --check Ind,Safe", document.FalseLemma, "the lemma Low"},
		{typed + "--set Top=12 --config Constraint.cfg", document.Violated, "Safe is violated after 5 steps"},
		{typed + "--set Top=12 --config Action.cfg", document.Violated, "Safe is violated after 5 steps"},
		{typed + "--config Constraint.cfg", document.NotReached, "all 4 reachable states"},
		{typed + "--set Top=12 --config View.cfg", document.Violated, "Safe is violated after 5 steps"},
		{"few.yaml --invariant TypeOK --set Top=12", document.Violated, "Safe is violated after 5 steps"},
		{"few.yaml --invariant TypeOK --invariant x<2 --set Top=12", document.Violated, "Safe is violated after 5 steps"},
		{"few.yaml --invariant TypeOK --invariant x<8 --set Top=8", document.FalseLemma, "the lemma x<8 is false after 4 steps"},
		{"few.yaml --invariant TypeOK", document.NotReached, "random walks found no failure, so a lemma may be missing"},
		{"short.yaml --invariant TypeOK", document.NotReached, "(up to 2 steps) found no failure, so a lemma may be missing"},
	} {
		stdout, _ := runLine(t, judge.Safety, "prove "+c.line)
		wantText(t, flat(stdout), c.want)
		stdout, _ = runLine(t, judge.Safety, "prove --json -o out/ "+c.line)
		var d document.Proof
		if err := json.Unmarshal([]byte(stdout), &d); err != nil || d.Search == nil || d.Search.Outcome != c.outcome {
			t.Errorf("%s: got %+v and the error %v, want %s", c.line, d.Search, err, c.outcome)
		} else if c.outcome == document.Violated || c.outcome == document.FalseLemma {
			runLine(t, judge.OK, "replay "+d.Search.Trace)
			stdout, _ = runLine(t, judge.OK, "eval --step 0 x=0 --trace "+d.Search.Trace)
			wantText(t, stdout, "TRUE")
		}
	}
}

func TestProofReportsASkippedGrid(t *testing.T) {
	stairsWorkspace(t)
	runLine(t, judge.Safety, "check grid.yaml --no-deadlock")
	for flags, code := range map[string]judge.Code{"": judge.OK, " --strict": judge.Inconclusive} {
		stdout, _ := runLine(t, code, "prove grid.yaml --invariant TypeOK --invariant Safe"+flags)
		wantText(t, flat(stdout), "proved; the proof skipped 2 grid points")
	}
}

func TestSuiteExplainsItsWorstProof(t *testing.T) {
	stairsWorkspace(t)
	stdout, _ := runLine(t, judge.Safety, "check s --report junit=r.xml")
	wantText(t, flat(stdout), "do not prove b.", "x' = 10", "FAILS a not proved, because the lemma Low is false", "FAILS b not proved, because the invariant Safe is violated")
	wantText(t, readText(t, "r.xml"), "Weaken that lemma", "Safe is violated after 5 steps")
}

func TestUnfinishedFollowUpDoesNotPass(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Pool.cfg":     "INIT Init NEXT Next INVARIANT Fits",
		"accepts.yaml": "name: accepts\nmodel: Pool.tla\nexpect: {Fits: holds-within-bounds}\n",
		"Pool.tla": `---- MODULE Pool ----
EXTENDS Naturals
VARIABLES a, b
Cube(n) == n * n * n
Fits == a + b <= Cube(Cube(3))
Init == a = 0 /\ b = 0
Next == Fits /\ \E n \in 0..1 : a' = a + n /\ b' = b + 1 - n
Ind == a \in Nat /\ b \in Nat /\ Fits
====
`})
	stdout, _ := runLine(t, judge.Inconclusive, "prove Pool.tla --invariant Ind")
	wantText(t, flat(stdout), "choose them with --max-int")
	runLine(t, judge.OK, "prove Pool.tla --invariant Ind --max-int 3")
	runLine(t, judge.OK, "prove accepts.yaml --invariant Ind")
}
