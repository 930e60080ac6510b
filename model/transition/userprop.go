package transition

import "mc/model"

// UserFamily is the value of Property.Family for a property that the user has added to a Go model.
// Such a property is either a predicate that was given as text, or an invariant that a Go test
// adds.
const UserFamily = "asked"

// IsLivenessKind reports whether kind, the name that a saved trace records for the kind of a user's
// predicate, denotes a liveness property. The two such kinds are model.EventuallyAlways and
// model.TemporalFormula.
func IsLivenessKind(kind string) bool {
	return kind == model.EventuallyAlways.String() || kind == model.TemporalFormula.String()
}
