package profile

// History answers questions from a model's release history.
type History interface {
	// Bug returns the bug behind the first of refs that the history cites, or nil.
	// It considers only the constants for which has accepts a faulty value.
	Bug(refs []string, has func(constant, value string) bool) *Bug

	// Undoes returns the tickets and proposals that changing a constant from one value
	// to another would undo. It returns nil if the change does not restore older behavior.
	Undoes(constant, from, to string) []string
}

// Bug is what the release history records about one ticket or proposal.
type Bug struct {
	Constants []string                  // the constants that model the bug
	Releases  string                    // sentences that name the affected releases and the fixes
	Affects   func(version string) bool // for a release or a protocol version
}

// noHistory is the history of a model without releases.
type noHistory struct{}

func (noHistory) Bug([]string, func(string, string) bool) *Bug { return nil }
func (noHistory) Undoes(_, _, _ string) []string               { return nil }
