package explanation

// The verdicts.
const (
	Fixed          = "fixed"
	StillFails     = "still-fails"     // with the faults of the trace
	FailsOtherwise = "fails-otherwise" // the change fails its ordinary check, with other faults or another property
	SwitchedOff    = "switched-off"    // the change removes a fault, the writes or the property
	Inconclusive   = "inconclusive"    // because of a limit, a waiver or a changed property
)

// VerdictLabel returns the short form of a verdict that rejects a change, and otherwise "".
func VerdictLabel(verdict string) string {
	return map[string]string{StillFails: "still fails", FailsOtherwise: "fails otherwise", SwitchedOff: "no fix", Inconclusive: "inconclusive"}[verdict]
}
