package conclude

import (
	"slices"

	"mc/model"
)

// partSeverity orders the verdicts of the parts of a TLA+ PROPERTY, the worst last.
var partSeverity = []model.Verdict{model.Holds, model.HoldsWithinBounds, model.Vacuous, model.Inconclusive, model.Violated}

// PartReplaces reports whether a later part of a TLA+ PROPERTY replaces an earlier one as the
// result of the whole property.
func PartReplaces(later, earlier model.Verdict) bool {
	return earlier != model.Violated && slices.Index(partSeverity, later) >= slices.Index(partSeverity, earlier)
}
