package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestFlagsKeepAGoalUnreachable(t *testing.T) {
	workspace(t, map[string]string{
		"C.tla":  "---- MODULE C ----\nEXTENDS Integers\nCONSTANT N\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % N\nInv == x >= 0\n====",
		"C.cfg":  "CONSTANT N = 3 INIT Init NEXT Next INVARIANT Inv",
		"c.yaml": "name: c\nmodel: C.tla\ngoal: {overflow: x = 3}\nexpect: {overflow: unreachable}\n",
	})
	for flags, code := range map[string]judge.Code{
		"--set N=3":                             judge.OK,
		"--set N=4":                             judge.Unmet,
		"--check overflow":                      judge.OK,
		"--set N=4 --check overflow":            judge.Unmet,
		"--set N=4 --check Inv":                 judge.OK,
		"--never x=9":                           judge.OK,
		"--set N=4 --expect overflow=reachable": judge.OK,
	} {
		runLine(t, code, "check -q --strict c.yaml "+flags)
	}
	runLine(t, judge.OK, "simulate -q --walks 5 c.yaml")
	if out, _ := runLine(t, judge.Unmet, "simulate -q --walks 5 c.yaml --set N=4"); !strings.Contains(out, "expected unreachable") {
		t.Errorf("the result does not name the expectation:\n%s", out)
	}
}

// The symmetry hides every state in which CHOOSE picks a node without the write.
func TestSymmetryIsAuditedEverywhere(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Y.tla": `---- MODULE Y ----
EXTENDS TLC
CONSTANTS Node, Check, None
VARIABLES fresh, leader
Init == fresh = {} /\ leader = None
Write(n) == fresh = {} /\ fresh' = {n} /\ UNCHANGED leader
Elect == fresh # {} /\ leader' = (CHOOSE n \in Node : Check => n \in fresh) /\ UNCHANGED fresh
Next == Elect \/ \E n \in Node : Write(n)
Safe == leader # None => leader \in fresh
Perms == Permutations(Node)
====`,
		"Y.cfg":     "CONSTANTS Node = {a, b, c} None = None Check = FALSE INIT Init NEXT Next INVARIANT Safe SYMMETRY Perms",
		"y.yaml":    "name: y\nmodel: Y.tla\nset: {Check: TRUE}\ncontrols: {bug: {set: {Check: FALSE}}}\n",
		"grid.yaml": "name: grid\nmodel: Y.tla\nset: {Check: TRUE}\ngrid: [{Check: [TRUE, FALSE]}]\n",
	})
	for args, code := range map[string]judge.Code{
		"Y.tla":                        judge.Safety,
		"Y.tla --expect Safe=violated": judge.OK,
		"y.yaml":                       judge.OK,
		"grid.yaml":                    judge.Safety,
	} {
		runLine(t, code, "check -q --cache cache "+args)
		runLine(t, code, "check -q --cache cache --strict "+args)
	}
}
