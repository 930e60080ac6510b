package transition

import "mc/model"

// UserFamily is the family of every predicate, and of each invariant that a Go test adds.
const UserFamily = "asked"

// IsProgressKind reports whether the kind of a predicate, as a trace names it, is that of a progress claim.
func IsLivenessKind(kind string) bool {
	return kind == model.EventuallyAlways.String() || kind == model.TemporalFormula.String()
}
