package page

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestCount(t *testing.T) {
	invariant := func(v Verdict) Row { return Row{Verdict: v, Noun: "invariant"} }
	for want, rows := range map[string][]Row{
		"":                                     {invariant(Incomplete), {Verdict: OK}},
		"1 of 1 invariant holds, no deadlock":  {invariant(Holds), {Verdict: Holds, Noun: Deadlock}},
		"deadlock found":                       {invariant(Incomplete), {Verdict: Fails, Noun: Deadlock}},
		"1 of 2 properties violated":           {invariant(Holds), {Verdict: Fails, Noun: "guarantee"}},
		"2 of 3 invariants hold, 1 vacuous":    {invariant(Holds), invariant(Vacuous), invariant(Holds)},
		"2 of 2 invariants hold within bounds": {invariant(HoldsInBounds), invariant(HoldsInBounds)},

		"no violation seen, 1 of 2 goals reached, 1 not seen": {invariant(NotSeen), {Verdict: Reached, Noun: Goal}, {Verdict: NotSeen, Noun: Goal}},
	} {
		if got := Count(rows); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPrint(t *testing.T) {
	p := Page{Subject: "lock\x1b[2J", Answer: "1 of 2 invariants violated", Exit: new(12), Scope: []string{"", "Bounds: 2 clients"},
		Rows:  []Row{{Verdict: Fails, Length: "1 step", Text: "Mutex"}, {Verdict: Holds, Text: "Every client has a number of its own", Below: []string{"a detail"}}},
		Steps: "  1  Enter\n", Fix: "Fixed by a lock.", Omissions: []string{"Not explored: crashes\n  mc check --crashes 1 --replicas 3 --records 2 lock"},
		Warnings: []string{"Leave is never possible"}, Details: "3 states\n", Next: "Replay: mc replay lock\n"}
	const want = `lock\x1b[2J: 1 of 2 invariants violated (exit 12)
Bounds: 2 clients

  FAILS (1 step)  Mutex
  holds           Every client has a number of
                  its own
                    a detail

  1  Enter
Fixed by a lock.
Not explored: crashes
  mc check --crashes 1 --replicas 3 --records 2 lock
warning: Leave is never possible
3 states
Replay: mc replay lock
`
	var out strings.Builder
	if err := p.Print(&out, false, 48); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Error(diff)
	}
}
