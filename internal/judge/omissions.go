package judge

// Omissions describes what a result leaves out, apart from the states beyond a limit.
// [Options.Strict] does not accept a result with an omission.
type Omissions struct {
	StaleTranslation   bool // a PlusCal translation does not match its algorithm
	AlteredTranslation bool // a PlusCal translation changes the meaning of its algorithm
}

// objection returns the note for a verdict that the options reject because of an omission, or "".
func (m Omissions) objection(o Options) string {
	switch {
	case o.Strict && m.StaleTranslation:
		return "in the stale translation"
	case o.Strict && m.AlteredTranslation:
		return "in a translation that changes the algorithm's meaning"
	}
	return ""
}
