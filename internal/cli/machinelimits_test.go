package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// The counter has no bound, so only a limit ends its search or its walks.
func TestTimeLimitMeetsNoExpectation(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Up.tla": "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nInv == x >= 0\n====\n",
		"Up.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\n",
	})
	const check = "check -q Up.tla --no-deadlock --expect Inv=holds-within-bounds"
	runLine(t, judge.OK, check+" --max-depth 9")
	runToTimeout(t, check, "incomplete", "Inv")
	runToTimeout(t, "simulate -q Up.tla --strict --walks 1000000000", "of 1000000000 walks")
}

// The search of each ring is short, so a limit stops only a later phase.
func TestCacheKeepsNoLivenessCheckThatALimitStopped(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Ring.tla": `---- MODULE Ring ----
EXTENDS Naturals
CONSTANT Size
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % Size
Spec == Init /\ [][Next]_n /\ WF_n(Next)
Settles == <>[](n > 2)
Endless == <>[](\A a, b, c \in 1..100000 : a + b + c > n)
====
`,
		"Ring.cfg": "CONSTANT Size = 2\nSPECIFICATION Spec\n",
	})
	const check = "check -q Ring.tla --workers 1 --cache cache --json "
	const settles = check + "--check Settles --set Size=20000"
	stdout, _ := runLine(t, judge.Inconclusive, settles+" --memory 1MiB")
	wantText(t, stdout, "not enough memory for the state graph", `"reasons":["memory 1048576 bytes"]`)
	runLine(t, judge.Liveness, settles)

	runToTimeout(t, check+"--check Endless", "stopped before the liveness check", `"reasons":["timeout `)
	if stdout, _ := runLine(t, judge.Inconclusive, check+"--check Endless --timeout 51ms"); strings.Contains(stdout, `"cached"`) {
		t.Errorf("the cache has the result of a stopped check:\n%s", stdout)
	}
}
