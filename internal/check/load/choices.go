package load

import "time"

// Choices say how thoroughly a check searches, and how it judges. The zero value keeps the bounds of the spec.
type Choices struct {
	Strict bool     // holds-within-bounds and vacuous are failures
	Widen  Widening // when to repeat the search with wider bounds

	// AcceptsOwnBounds makes a strict check accept the known violations beyond the bounds that a spec sets itself.
	// A Go test needs it, because it cannot choose a check that is not strict.
	AcceptsOwnBounds bool

	// ListsBugs lets a check that selects only a release list its bugs; see package releases.
	ListsBugs bool

	// AllFixes asks for the fix of each counterexample of a mode, and not only of the printed one.
	AllFixes bool

	// AnyTrace says that the caller neither prints nor saves a counterexample, so that it need not be the shortest.
	AnyTrace bool

	// NoFixes says that the caller needs only the verdicts.
	NoFixes bool

	// Confirm allows short searches that confirm recorded violations with the settings of
	// this check. Timeout, if positive, limits them and the controls together with the main search.
	Confirm bool
	Timeout time.Duration

	MaxStates uint64 // the user's limit, which replaces those of the catalog
}

// Widening selects when a check repeats its search with wider bounds.
type Widening int

const (
	// Never keeps the bounds of the spec.
	Never Widening = iota
	// Always widens every search that has fault bounds.
	Always
	// BareModel widens the search of a model that was named without a spec or a fault bound.
	BareModel
	// BareModelIfPassed is BareModel, unless the check has already failed.
	BareModelIfPassed
)
