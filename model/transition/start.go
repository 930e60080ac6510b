package transition

// StartSetting is a key of Source.Set that no TLA+ name can equal. Its value is a state
// predicate that replaces the initial predicate. The example of a failed proof obligation
// has this setting, so every command that loads its trace starts in the same state.
const StartSetting = "start state"

// StartNote explains a trace that has the StartSetting.
const StartNote = "This trace starts in a state that mc prove chose, not in an initial state. " +
	"That state may be unreachable, so the trace is not a counterexample of the model."

// HasOwnStart reports whether the settings of a TLA+ specification replace its initial predicate.
func HasOwnStart(set map[string]string) bool { return set[StartSetting] != "" }
