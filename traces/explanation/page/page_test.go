package page

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"text/tabwriter"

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
		Steps: "  1  Enter\nFixed by a lock.\n", Omissions: []string{"Not explored: crashes\n  mc check --crashes 1 --replicas 3 --records 2 lock"},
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

func TestTableAgreesWithTabwriter(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 200 {
		columns, numeric, indent, flags := 2+r.IntN(4), 0, "", uint(0)
		if i%2 == 0 {
			numeric, indent, flags = columns, "  ", tabwriter.AlignRight
		}
		var got, want Writer
		table, reference := make(Table, 1+r.IntN(5)), tabwriter.NewWriter(&want, 0, 0, 2, ' ', flags)
		for row := range table {
			for range columns {
				table[row] = append(table[row], strings.Repeat("é", r.IntN(6)))
			}
			fmt.Fprintln(reference, strings.Join(table[row], "\t")+"\t")
		}
		if err := reference.Flush(); err != nil {
			t.Fatal(err)
		}
		got.Table(indent, table, numeric)
		if diff := cmp.Diff(regexp.MustCompile(" +\n").ReplaceAllString(want.String(), "\n"), got.String()); diff != "" {
			t.Fatal(diff)
		}
	}
}

func TestHeadingsAndColorsWidenNoColumn(t *testing.T) {
	w := Writer{Color: true}
	failure := w.Paint(Fails.Color(), "FAILS")
	table := Table{{"a long heading"}, {failure, "a"}, {}, {"ok", "b"}}
	w.Table("", table, 1)
	if _, width := table.Widths(); width != 8 || w.String() != "a long heading\n"+failure+"  a\n\n   ok  b\n" {
		t.Errorf("the table has width %d:\n%s", width, w.String())
	}
}
