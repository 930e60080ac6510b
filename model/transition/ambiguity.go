package transition

// Ambiguity describes a module whose PlusCal algorithm and translation differ, although its checksums
// do not show which of these sides the user means. A System has one side, and a warning about the other.
type Ambiguity struct {
	File string
	Line int

	Side, OtherSide    string // "algorithm" or "translation"
	Difference, Remedy string

	// IsOnlyOne reports whether no other module of the specification is ambiguous.
	IsOnlyOne bool

	// Agree warns that the two sides differ, but have the same verdicts.
	Agree func()
}
