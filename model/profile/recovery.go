package profile

// Recovery tells a comparison how to continue a replay that ends during an outage.
// Such a replay satisfies most invariants only because nothing is being served.
type Recovery struct {
	// Serving reports whether the system is available. field reads the state's view,
	// and role returns the badge of a lane.
	Serving func(field func(lane, name string) string, role func(lane string) string) bool

	Constants map[string]string // lift the bounds that would prevent a recovery

	// Leader returns the leader that a replica follows or is, or "" if the replica is
	// out of contact or has outdated metadata.
	Leader func(field func(lane, name string) string, role func(lane string) string, replica string) string

	// CatchUp lists the rules by which replicas return and copy the leader's log.
	// The rules in WhenDown apply only to a replica that is down.
	CatchUp, WhenDown []string

	// Remedy has the constants that an operator changes if a replica cannot catch up
	// with a working leader. RemedyNote is the sentence that says so.
	Remedy     map[string]string
	RemedyNote string
}
