package modes_test

import (
	"testing"

	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
)

const leader, somewhere = "committed-on-leader", "committed-somewhere"

// For every pair of verdicts, in either order, the guarantee is the conjunction of its parts.
func TestDecide(t *testing.T) {
	parts := []string{leader, somewhere}
	conjuncts := profile.Conjuncts{leader: parts, somewhere: parts}
	verdicts := []model.Verdict{model.Holds, model.HoldsWithinBounds, model.Vacuous, model.Inconclusive, model.Violated}
	unrelated := report.Property{Name: "log-matching-below-hw", Verdict: model.Violated}
	for _, a := range verdicts {
		for _, b := range verdicts {
			first, second := report.Property{Name: leader, Verdict: a}, report.Property{Name: somewhere, Verdict: b}
			got := modes.DecideGuarantee(conjuncts, []report.Property{unrelated, first, second}, first)
			reversed := modes.DecideGuarantee(conjuncts, []report.Property{second, first, unrelated}, second)
			holds, violated := a == model.Holds && b == model.Holds, a == model.Violated || b == model.Violated
			if (got.Verdict == model.Holds) != holds || (got.Verdict == model.Violated) != violated {
				t.Errorf("%s and %s: got %s", a, b, got.Verdict)
			}
			if got.Name != reversed.Name || a == b && got.Name != leader {
				t.Errorf("%s and %s: %s decides, and in reverse order %s", a, b, got.Name, reversed.Name)
			}
		}
	}
}
