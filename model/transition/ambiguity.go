package transition

// Ambiguity describes a module whose PlusCal algorithm and TLA+ translation differ, where the
// module's checksums do not show which of the two the user has edited. A System checks one of these
// two sides, and has a warning about the other.
type Ambiguity struct {
	// File and Line give the location for the warning.
	File string
	Line int

	// Side is the side that this System checks, and OtherSide is the other one. Each is "algorithm"
	// or "translation".
	Side, OtherSide string
	// Difference describes how the sides differ, and Remedy tells the user how to reconcile them.
	Difference, Remedy string

	// IsOnlyOne is true if no other module of the specification is ambiguous.
	IsOnlyOne bool

	// Agree issues the warning that the two sides differ, but have the same verdicts.
	Agree func()
}
