package eval

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// grammar generates integers (I), sets (S), predicates (P), actions (A) and
// assignments (X, Y, Z). In a rule, $ is a fresh name, a lower-case symbol may
// use that name, and ? is a name in scope. The first three rules of a symbol terminate.
var grammar = map[byte][]string{
	'I': {"?", "1", "z[1 + (? % 2)]", "z[2]", "(`I + `I) % 3", "IF `P THEN `I ELSE `I", "Cardinality(`S)",
		"LET $ == `I IN `i * `i", "Sum(`S) % 3", "[$ \\in Nat |-> `i][`I]", "<<0, 2, 1>>[1 + `I]",
		"LET f$[$ \\in Nat] == IF $ = 0 THEN `I ELSE (f$[$ - 1] + `i) % 3 IN f$[`I]",
		"LET RECURSIVE R$(_) R$($) == IF $ = 0 THEN `I ELSE (`i + R$($ - 1)) % 3 IN R$(`I)",
		"Len(SelectSeq(z, LAMBDA $ : `p))"},
	'S': {"0..2", "{?, 1}", "1..?", "`S \\cup `S", "`S \\ {`I}", "{$ \\in `S : `p}", "{`i : $ \\in `S}", "UNION {`s : $ \\in `S}"},
	'P': {"? # 1", "? <= ?", "z[1] # ?", "`I \\in `S", "`P /\\ `P", "`P \\/ `P", "`I # `I",
		"\\A $ \\in `S : `p", "\\E $ \\in `S : `p", "ENABLED (`X /\\ x' > `I)"},
	'X': {"x' = x", "x' = 1", "x' = ?", "x' \\in `S", "x' = `I", "`X \\/ `X", "`X /\\ `X", "`P /\\ `X",
		"\\E $ \\in `S : `p /\\ `x", "\\A $ \\in {0, ?} : `x", "IF `P THEN `X ELSE `X"},
	'Y': {"y' = y", "y' = x'", "y' = 0", "LET $ == Sum({x', ?}) IN `p /\\ y' = `i", "`Y \\/ `Y"},
	'Z': {"z' = z", "UNCHANGED z", "z' = <<?, 0>>", "z' = [z EXCEPT ![1] = @ + `I]", "`Z /\\ z'[1] # `I", "`Z /\\ `P", "`Z /\\ `X"},
	'A': {"`X /\\ `Y /\\ `Z", "`X /\\ UNCHANGED <<y, z>>", "`P /\\ `X /\\ `Y /\\ `Z", "`A \\/ `A", "\\E $ \\in `S : `a"},
}

func derive(r *rand.Rand, grammar map[byte][]string, symbol byte, depth int, names []string) string {
	rules := grammar[symbol]
	if depth <= 0 {
		rules = rules[:3]
	}
	fresh := fmt.Sprint("v", depth)
	rule, text := strings.ReplaceAll(rules[r.IntN(len(rules))], "$", fresh), "("
	for i := 0; i < len(rule); i++ {
		switch rule[i] {
		case '?':
			text += names[r.IntN(len(names))]
		case '`':
			if i++; rule[i] >= 'a' {
				text += derive(r, grammar, rule[i]-'a'+'A', depth-1, append(slices.Clip(names), fresh, fresh))
			} else {
				text += derive(r, grammar, rule[i], depth-1, names)
			}
		default:
			text += rule[i : i+1]
		}
	}
	return text + ")"
}

// transitions lists the successors or the error of each of 81 states.
func transitions(m *Machine) []string {
	var lines []string
	h, s := m.heap, make(State, 3)
	for i := range 81 {
		s[variableIndex(m, "x")], s[variableIndex(m, "y")] = h.Int(i%3), h.Int(i/3%3)
		s[variableIndex(m, "z")] = h.Intern(h.Tuple(h.Int(i/9%3), h.Int(i/27)))
		var successors []string
		err := m.Next(s, func(_ int, t State) bool {
			if text := h.Format(h.Tuple(t...)); !slices.Contains(successors, text) {
				successors = append(successors, text)
			}
			return true
		})
		lines = append(lines, fmt.Sprint(successors, err))
	}
	return lines
}

// FuzzOptimizations checks that optimized and plain code agree on random actions.
func FuzzOptimizations(f *testing.F) {
	testtier.Long(f)
	for seed := range uint64(40) {
		f.Add(seed)
	}
	f.Fuzz(compareCompilations)
}

func compareCompilations(t *testing.T, seed uint64) {
	const sum = "RECURSIVE Sum(_)\nSum(s) == IF s = {} THEN 0 ELSE LET e == CHOOSE e \\in s : TRUE IN e + Sum(s \\ {e})\n"
	next := derive(rand.New(rand.NewPCG(seed, 0)), grammar, 'A', 3+int(seed%4), []string{"x", "y", "2"})
	var runs [][]string
	inBothModes(modelOf(sum+"Next == "+next, ""), func(_ *Program, m *Machine) { runs = append(runs, transitions(m)) })
	for i, want := range runs[1] {
		if got := runs[0][i]; got != want {
			t.Fatalf("seed %d, state %d of %s\noptimized: %s\nplain: %s", seed, i, next, got, want)
		}
	}
}
