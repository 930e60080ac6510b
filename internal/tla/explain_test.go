package tla_test

import (
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla"
)

const explained = `EXTENDS FiniteSets, SequencesExt
CONSTANTS P, Flag, None
VARIABLES n, up, y
Init == n = [p \in P |-> IF p = "a" THEN 1 ELSE 5] /\ up = [p \in P |-> TRUE] /\ y = 0
Next == y' = y + 1 /\ UNCHANGED <<n, up>>
Small(p) == n[p] < 3
Size(p) == n[p] + y
Other(p) == CHOOSE q \in P : q # p
Twice == y > 0 \/ y < 0
Positive(v) == (v > 0)'
`

func writeExplained(t *testing.T, formula, config string) string {
	module := "---- MODULE Test ----\n" + strings.Replace(explained, "EXTENDS", "EXTENDS Integers, Sequences, TLC,", 1) + formula + "\n====\n"
	return writeSpec(t, "Test", module, `CONSTANTS P = {"a", "b"} Flag = FALSE None = None INIT Init NEXT Next `+config)
}

func TestFalseInvariantsShowPremisesAndValues(t *testing.T) {
	testtier.Long(t)
	for formula, want := range map[string]string{
		`LET used == n["b"] * 2  quota == 7 IN used <= quota`: `used <= quota is false, where used = 10, quota = 7`,
		`\A p \in P : up[p] => Small(p)`:                      `n[p] < 3 is false for p = "b", where n[p] = 5, although up[p] is true`,
		`\A p, q \in P : up[p] = up[q] => p = q`:              `p = q is false for p = "b", q = "a", although up[p] = up[q] is true, where up[p] = TRUE, up[q] = TRUE`,
		`y = 0 => (y < 9 => y > 3)`:                           `y > 3 is false, where y = 0, although y = 0 is true, and y < 9 is true`,
		`y < 1 => FALSE`:                                      `y < 1 => FALSE is false, where y = 0`,

		// The two identifiers p have different values.
		`\A p \in P : n[p] = y + 1 => Small(Other(p))`: `n[p] < 3 is false for p = "b", where n[p] = 5, although n[p] = y + 1 is true, where p = "a", n[p] = 1, y + 1 = 1`,

		// A negation has a witness.
		`~\E p, q \in P : n[p] < n[q]`: `n[p] < n[q] is true for p = "a", q = "b", where n[p] = 1, n[q] = 5`,
		`~(y > 5 \/ Small("a"))`:       `n[p] < 3 is true for p = "a", where n[p] = 1`,
		`~~(y > 5)`:                    `y > 5 is false, where y = 0`,
		`~(y < 5 => y < 1)`:            `y < 1 is true, where y = 0, although y < 5 is true`,
		`~(y > 5 => y > 6)`:            `y > 5 => y > 6 is true, where y = 0`,

		// No value repeats the formula.
		`~(up["a"] /\ y = 0)`:             `up["a"] /\ y = 0 is true`,
		`y # 0`:                           `y # 0 is false`,
		`y \in 1..3`:                      `y \in 1..3 is false, where y = 0`,
		`y = -1`:                          `y = -1 is false, where y = 0`,
		`y = None`:                        `y = None is false, where y = 0`,
		`y = 0 /\ Flag`:                   `Flag is false`,
		`up["a"] <=> Flag`:                `up["a"] <=> Flag is false, where up["a"] = TRUE, Flag = FALSE`,
		`Flag \/ Twice`:                   `Flag \/ Twice is false, where y = 0`,
		`\E p \in P : Size(p) > 7`:        `\E p \in P : Size(p) > 7 is false, where P = {"a", "b"}, n = [a |-> 1, b |-> 5], y = 0`,
		`\A p \in P : Small(p) \/ Flag`:   `Small(p) \/ Flag is false for p = "b", where n[p] = 5`,
		`y = 0 /\ IsPrefix(<<y>>, <<1>>)`: `IsPrefix(<<y>>, <<1>>) is false, where y = 0`,

		// A second evaluation could choose another element.
		`y > RandomElement({7, 8})`: `y > RandomElement({7, 8}) is false, where y = 0`,
	} {
		got, _, _ := strings.Cut(counterexample(t, writeExplained(t, "Inv == "+formula, "INVARIANT Inv")).Property.Witness, " (Test.tla:")
		if got != want {
			t.Errorf("%s:\n got %s\nwant %s", formula, got, want)
		}
	}
}

func TestFalseActionPropertiesReadTheRightState(t *testing.T) {
	for formula, want := range map[string]string{
		`y' < y`:                    `y' < y is false, where y' = 1, y = 0`,
		`y = 0 => (y + 1 < 2)'`:     `y + 1 < 2 is false in the next state, where y + 1 = 2, although y = 0 is true`,
		`~Positive(y)`:              `v > 0 is true in the next state for v = 1`,
		`\A p \in P : Size(p)' < 6`: `Size(p)' < 6 is false for p = "b"`,
	} {
		witness := counterexample(t, writeExplained(t, "Prop == []["+formula+"]_y", "PROPERTY Prop")).Property.Witness
		if got, _, _ := strings.Cut(witness, " (Test.tla:"); got != "for the last step, "+want {
			t.Errorf("%s:\n got %s\nwant %s", formula, got, want)
		}
	}
}

func TestFalseAssumptionsShowPremisesAndValues(t *testing.T) {
	for formula, want := range map[string]string{
		`Cardinality(P) > 2`:                        `Cardinality(P) > 2 is false, where Cardinality(P) = 2, P = {"a", "b"}`,
		`Cardinality(P) > 1 => Flag`:                `Cardinality(P) > 1 => Flag is false, where Cardinality(P) = 2, P = {"a", "b"}, Flag = FALSE`,
		`~\E p \in P : Len(p) + 1 = Cardinality(P)`: `Len(p) + 1 = Cardinality(P) is true for p = "a", where Len(p) + 1 = 2, Cardinality(P) = 2, P = {"a", "b"}`,
	} {
		_, err := tla.Load(writeExplained(t, "ASSUME "+formula, ""), tla.Options{})
		if e, ok := err.(*tla.Error); !ok || e.Message != want {
			t.Errorf("%s:\n got %v\nwant %s", formula, err, want)
		}
	}
}
