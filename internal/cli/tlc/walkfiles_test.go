package tlc

import (
	"strings"
	"testing"
)

// TestWalkFilesDoNotChangeSimulation runs specifications whose steps count, print and draw.
func TestWalkFilesDoNotChangeSimulation(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "S.cfg", "INIT Init NEXT Next INVARIANT Inv")
	for _, c := range []struct {
		conjunct, invariant string
		exit                int
	}{
		{`TLCSet(1, TLCGet(1) + 1) /\ PrintT(<<"at", TLCGet(1)>>)`, "TLCGet(1) # 5", 12},
		{`PrintT(<<"at", n>>)`, "TRUE", 0},
		{`PrintT(<<"at", RandomElement(1..1000)>>)`, "TRUE", 0},
	} {
		write(t, "S.tla", "---- MODULE S ----\nEXTENDS Integers, TLC\nVARIABLE n\nASSUME TLCSet(1, 0)\nInit == n = 0\n"+
			"Next == n' = n + 1 /\\ "+c.conjunct+"\nInv == n >= 0 /\\ "+c.invariant+"\n====")
		printed := func(settings string) (lines string) {
			for line := range strings.Lines(expect(t, Checker, "-simulate "+settings+" -seed 1 -depth 3 S", c.exit)) {
				if strings.HasPrefix(line, `<<"at"`) {
					lines += line
				}
			}
			return lines
		}
		if want, got := printed("num=3"), printed("file=walk,num=3"); got != want || want == "" {
			t.Errorf("%s printed\n%swith file=, and\n%swithout it", c.conjunct, got, want)
		}
	}
}
