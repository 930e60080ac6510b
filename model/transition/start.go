package transition

// StartSetting is a special key of [Source.Set], whose value is a state predicate that replaces the
// specification's initial predicate. No TLA+ name can equal this key. The trace that illustrates a
// failed proof obligation has this setting, so that every command that loads the trace starts in
// the same state.
const StartSetting = "start state"

// StartNote is the warning that mc shows with a trace that has the [StartSetting].
const StartNote = "This trace starts in a state that mc prove chose, not in an initial state. " +
	"That state may be unreachable, so the trace is not a counterexample of the model."

// HasOwnStart reports whether the settings of a TLA+ specification contain the [StartSetting], and
// so replace its initial predicate.
func HasOwnStart(set map[string]string) bool { return set[StartSetting] != "" }
