package cli

import (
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
