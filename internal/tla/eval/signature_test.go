package eval

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/source"
)

// scanGrammar generates predicates (P) and actions (A) that scan the history z, the bag y and the matrix w, with
// guards (G) on their items. Some items have the wrong type, so an optimization must also keep the order of errors.
var scanGrammar = map[byte][]string{
	'G': {"z[?] = 1", "? > 1", "z[?] > x", "y[?] > 0", "z[?] + ? = 2", "z[?] \\in {0, 2}", "4 \\div z[?] > 2", "z[?] = y[?]", "z[?] < z[?]",
		"w[?][?] = 1", "Cardinality({$ \\in 1..3 : w[$][?] = 1}) > 1", "2 \\in {w[$][?] : $ \\in 1..3}", "IF `G THEN `G ELSE TRUE",
		"~`G", "`G /\\ `G", "`G /\\ `G /\\ `G", "`G \\/ `G", "`G => `G", "IF `G THEN `G ELSE FALSE", "`G /\\ `P", "`P"},
	'S': {"1..Len(z)", "?..Len(z)", "DOMAIN y", "{$ \\in `S : `g}", "DOMAIN (y @@ (? :> 1))"},
	'P': {"Before(?, ?)", "\\E $ \\in `S : `g", "\\A $ \\in `S : `g", "\\E $ \\in `S : `g /\\ `p", "\\A $ \\in `S : `g => `p",
		"(CHOOSE $ \\in `S : `g) = 2", "Cardinality({$ \\in `S : `g}) = 1", "ENABLED `A", "\\E $ \\in `S : Before($, ?) # Before(?, $)"},
	'A': {"x' = ?", "`G /\\ x' = ?", "\\E $ \\in `S : `g /\\ x' = $", "\\E $ \\in `S : `a \\/ `a", "\\E $ \\in `S : `g /\\ `a", "`P /\\ `A"},
}

// similarScans has pairs of predicates that differ in one detail, on which a signature depends.
var similarScans = [][2]string{
	{`\A i \in 1..Len(z) : Cardinality({j \in 1..3 : w[j][i] = 1}) < 3`, `\E i \in 1..Len(z) : [j \in 1..3 |-> w[j][i]] = <<1, 1, 1>>`},
	{`\E i \in 1..Len(z) : z[i] = i`, `\E i \in 1..Len(z) : z[i] = w[2][i]`},
	{`\E i \in 1..Len(z) : (i > 1 /\ x \div z[i] > 0) /\ z[i] = 2`, `\E i \in 1..Len(z) : ~(i < 2 \/ x \div z[i] = 0) /\ z[i] = 2`},
	{`\E i \in 1..Len(z) : IF z[i] = 1 THEN i = x ELSE TRUE`, `\E i \in 1..Len(z) : IF z[i] = 1 THEN i = x ELSE FALSE`},
	{`\A i \in 1..Len(z) : \A j \in i..Len(z) : z[i] <= z[j]`, `\A i \in 1..Len(z) : \A j \in i..Len(z) : z[j] <= z[i]`},
	{`\A i \in 1..Len(z) : \A j \in i..Len(z) : z[i] <= z[j]`, `\A i \in 1..Len(z) : \A j \in i..Len(z) : z[i] >= z[j]`},
	{`\E i \in 1..Len(z) : z[i] + i = 2`, `\E i \in 1..Len(z) : z[i] + i = 3`},
	{`\E p \in {<<x, z[1]>>, <<3, z[2]>>} : p[2] = 1`, `\E p \in {<<x, z[1]>>, <<3, z[2]>>} : p[2] = 2`},
	{`\E i \in 1..Len(z) : 2 \div z[i] = 1`, `\A i \in 1..Len(z) : z[i] = 0 \/ x \div z[i] = 1`},
	{`\E j \in 1..Len(z) : z[j] + j = 3`, `\A i \in 1..Len(z) : \E j \in 1..Len(z) : z[i] + i = 3`},
	{`\E j \in 1..Len(z) : z[j] + j = 4`, `\A i \in 1..Len(z) : i > 1 => \E j \in 1..Len(z) : z[i] + i = 4`},
	{`\E i \in DOMAIN y : i \notin DOMAIN z`, `\E i \in DOMAIN z : i \notin DOMAIN y`},
}

func TestScansMatchPlainCode(t *testing.T) {
	testtier.Long(t)
	const definitions = `Before(a, b) == \E i \in 1..Len(z) : z[i] = a /\ \E j \in i..Len(z) : z[j] = b /\ j > i
States == (1..2) \X {<<1>>, 2 :> 1, 1 :> 0 @@ 3 :> 2} \X ([1..3 -> 0..2] \cup {<<>>, <<1, 2, 1, "a">>})
`
	var results, failures int
	var bodies []string
	for _, p := range similarScans {
		bodies = append(bodies, fmt.Sprintf("P == %s\nQ == %s\nR == P = Q\nNext == P /\\ UNCHANGED <<x, y, z, w>>\n", p[0], p[1]))
	}
	for seed := range uint64(testtier.Pick(60, 3000)) {
		r := rand.New(rand.NewPCG(seed, 0))
		random := func(symbol byte) string { return derive(r, scanGrammar, symbol, 3, []string{"1"}) }
		bodies = append(bodies, fmt.Sprintf("Next == %s /\\ UNCHANGED <<y, z, w>>\nP == %s\nQ == %s\nR == %s\n", random('A'), random('P'), random('P'), random('P')))
	}
	for _, body := range bodies {
		spec := specOf("VARIABLES x, y, z, w\n"+definitions+"Init == \\E s \\in States : x = s[1] /\\ y = s[2] /\\ z = s[3] /\\ w = <<z, <<x, 1, 0>>, <<1, 1, 2>>>>\n"+body,
			"INIT Init NEXT Next INVARIANTS P Q R")
		var runs [][]string
		inBothModes(spec, func(p *Program, m *Machine) {
			var formulas []*Formula
			for _, f := range spec.Invariants {
				formulas = append(formulas, must(p.Formula(f.Expr)))
			}
			runs = append(runs, outcomes(p, m, formulas))
		})
		for i, want := range runs[1] {
			if got := runs[0][i]; got != want {
				t.Fatalf("\n%soptimized: %s\nplain: %s", body, got, want)
			}
			if results++; !strings.HasSuffix(want, "<nil>") {
				failures++
			}
		}
	}
	if t.Logf("%d results, %d errors", results, failures); failures == 0 || 2*failures > results {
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

func TestEqualExpressionsWarnSeparately(t *testing.T) {
	const scan = ` == \A i \in x..x+9 : [z EXCEPT ![i + 9] = 0] = z`
	spec, warnings := modelOf("Next == UNCHANGED <<x, y, z>>\nP"+scan+"\nQ"+scan, "INVARIANTS P Q"), 0
	p := must(Compile(spec, Options{Warn: func(source.Span, string) { warnings++ }}))
	m := p.NewMachine()
	for _, f := range spec.Invariants {
		must(m.Holds(must(p.Formula(f.Expr)), initial(m), nil))
	}
	if warnings != 2 {
		t.Errorf("got %d warnings, want one for each place", warnings)
	}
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
