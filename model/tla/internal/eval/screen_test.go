package eval

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"mc/internal/testtier"
)

// scanGrammar generates predicates (P) and actions (A) that scan the history z and the bag y, with guards (G) on
// their items. Some items have the wrong type, so an optimization must also keep the order of errors.
var scanGrammar = map[byte][]string{
	'G': {"z[?] = 1", "? > 1", "z[?] > x", "y[?] > 0", "z[?] + ? = 2", "z[?] \\in {0, 2}", "4 \\div z[?] > 2", "z[?] = y[?]", "z[?] < z[?]",
		"~`G", "`G /\\ `G", "`G /\\ `G /\\ `G", "`G \\/ `G", "`G => `G", "IF `G THEN `G ELSE FALSE", "`G /\\ `P", "`P"},
	'S': {"1..Len(z)", "?..Len(z)", "DOMAIN y", "{$ \\in `S : `g}", "DOMAIN (y @@ (? :> 1))"},
	'P': {"Before(?, ?)", "\\E $ \\in `S : `g", "\\A $ \\in `S : `g", "\\E $ \\in `S : `g /\\ `p", "\\A $ \\in `S : `g => `p",
		"(CHOOSE $ \\in `S : `g) = 2", "Cardinality({$ \\in `S : `g}) = 1", "ENABLED `A", "\\E $ \\in `S : Before($, ?) # Before(?, $)"},
	'A': {"x' = ?", "`G /\\ x' = ?", "\\E $ \\in `S : `g /\\ x' = $", "\\E $ \\in `S : `a \\/ `a", "\\E $ \\in `S : `g /\\ `a", "`P /\\ `A"},
}

func TestScansMatchPlainCode(t *testing.T) {
	const definitions = `Before(a, b) == \E i \in 1..Len(z) : z[i] = a /\ \E j \in i..Len(z) : z[j] = b /\ j > i
States == (1..2) \X {<<1>>, 2 :> 1, 1 :> 0 @@ 3 :> 2} \X ([1..3 -> 0..2] \cup {<<>>, <<1, 2, 1, "a">>})
`
	var results, failures, skipped int
	for seed := range uint64(testtier.Pick(60, 3000)) {
		r := rand.New(rand.NewPCG(seed, 0))
		random := func(symbol byte) string { return derive(r, scanGrammar, symbol, 3, []string{"1"}) }
		body := fmt.Sprintf("Next == %s /\\ UNCHANGED <<y, z>>\nP == %s\nQ == %s\nR == %s\n", random('A'), random('P'), random('P'), random('P'))
		spec := specOf("VARIABLES x, y, z\n"+definitions+"Init == \\E s \\in States : x = s[1] /\\ y = s[2] /\\ z = s[3]\n"+body, "INIT Init NEXT Next INVARIANTS P Q R")
		var runs [][]string
		inBothModes(spec, func(p *Program, m *Machine) {
			var formulas []*Formula
			for _, f := range spec.Invariants {
				formulas = append(formulas, must(p.Formula(f.Expr)))
			}
			runs = append(runs, outcomes(p, m, formulas))
			for _, table := range m.memos {
				if table.screened != nil {
					skipped += int(table.hits)
				}
			}
		})
		for i, want := range runs[1] {
			if got := runs[0][i]; got != want {
				t.Fatalf("seed %d:\n%soptimized: %s\nplain: %s", seed, body, got, want)
			}
			if results++; !strings.HasSuffix(want, "<nil>") {
				failures++
			}
		}
	}
	if t.Logf("%d results, %d errors, %d skipped elements", results, failures, skipped); failures == 0 || 2*failures > results || skipped == 0 {
		t.Error("the specifications are too uniform for a useful comparison")
	}
}

// outcomes lists the successors of each initial state, and the values of some formulas in it.
func outcomes(p *Program, m *Machine, formulas []*Formula) (lines []string) {
	format := func(s State) string { return strings.Join(transform(s, m.heap.Format), " ") }
	must(0, p.NewMachine().Init(func(s State) bool {
		state, successors := format(s), map[string]int{}
		err := m.Next(s, func(_ int, next State) bool {
			if text := format(next); successors[text] == 0 {
				successors[text] = len(successors) + 1
			}
			return true
		})
		lines = append(lines, fmt.Sprint(state, successors, err))
		for i, f := range formulas {
			holds, err := m.Holds(f, s, nil)
			lines = append(lines, fmt.Sprint(state, ": formula ", i, holds, err))
		}
		return true
	}))
	return lines
}

func TestFormulasShareADefinition(t *testing.T) {
	spec := modelOf(`Next == UNCHANGED <<x, y, z>>
Pairs == \A i, j \in x..x+99 : i + j >= z[1]
P == Pairs /\ x = 0
Q == x < 1 /\ Pairs`, "INVARIANTS P Q")
	p := must(Compile(spec, Options{}))
	m := p.NewMachine()
	var work []int64
	for _, f := range spec.Invariants {
		s, before := initial(m), m.Work()
		if !must(m.Holds(must(p.Formula(f.Expr)), s, nil)) {
			t.Errorf("%s is false", f.Name)
		}
		work = append(work, m.Work()-before)
	}
	if 10*work[1] > work[0] {
		t.Errorf("the formulas took the work %d", work)
	}
}
