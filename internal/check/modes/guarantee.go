package modes

// This file decides a guarantee that a model states as several invariants, its parts.
//
// The guarantee is violated if any part is, and holds only if every part was checked and holds.
// The first part is the main one, whose counterexample is preferred. Every other property is
// its own only part, so callers need no special case.

import (
	"slices"

	"mc/internal/report"
	"mc/model"
	"mc/model/profile"
)

// DecideGuarantee returns the result that decides the guarantee of p, which is one of the results.
// That is the weakest result of any part, and of equal ones the first.
func DecideGuarantee(conjuncts profile.Conjuncts, results []report.Property, p report.Property) report.Property {
	for _, part := range slices.Backward(conjuncts.Of(p.Name)) {
		i := slices.IndexFunc(results, func(other report.Property) bool { return other.Name == part })
		if i >= 0 && severity(results[i]) >= severity(p) {
			p = results[i]
		}
	}
	return p
}

// severity orders the verdicts of invariants, the weakest last.
func severity(p report.Property) int {
	return slices.Index([]model.Verdict{model.Holds, model.HoldsWithinBounds, model.Vacuous, model.Inconclusive, model.Violated}, p.Verdict)
}

// GuaranteeSelection says how a check asks for the guarantees of its model.
type GuaranteeSelection struct {
	Conjuncts profile.Conjuncts
	Checked   []string // the properties of the check

	// Separate lists the parts that have their own verdict, because the user asks about each part.
	Separate []string
}

// Missing returns the parts of the guarantee of a property that the check leaves out.
func (s GuaranteeSelection) Missing(property string) []string {
	return slices.DeleteFunc(s.Conjuncts.Of(property), func(part string) bool {
		return part == property || slices.Contains(s.Checked, part)
	})
}

// IsWhole reports whether the check has one verdict on the whole guarantee of a property.
func (s GuaranteeSelection) IsWhole(property string) bool {
	return len(s.Missing(property)) == 0 && !slices.Contains(s.Separate, property)
}

// Result returns the result that decides the guarantee of p, or p if it has its own verdict.
func (s GuaranteeSelection) Result(results []report.Property, p report.Property) report.Property {
	if !s.IsWhole(p.Name) {
		return p
	}
	return DecideGuarantee(s.Conjuncts, results, p)
}
