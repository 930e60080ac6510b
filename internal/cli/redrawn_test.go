package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
)

func TestRandomConstantNamesItsRemedy(t *testing.T) {
	for choice, warnings := range map[string]int{"RandomElement(1..9)": 1, "TLCEval(RandomElement(1..9))": 0, "3": 0} {
		workspace(t, map[string]string{"M.cfg": "CONSTANT Links <- R INIT Init NEXT Next INVARIANT Inv", "M.tla": `---- MODULE M ----
EXTENDS Naturals, TLC
CONSTANT Links
VARIABLE x
R == ` + choice + `
Init == x = Links
Next == x' = x
Inv == x + Links > 0
====`})
		_, stderr := runLine(t, judge.OK, "check -q M.tla")
		if strings.Count(flat(stderr), "Links gets another random value at each use, as in TLC; to choose it once, wrap the body of R in TLCEval") != warnings {
			t.Errorf("%s: want %d warnings in:\n%s", choice, warnings, stderr)
		}
	}
}
