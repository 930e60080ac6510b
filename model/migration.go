package model

// Migration lets a model replay traces and scripts that were written before its
// state type or its actions changed. Adding or removing a field that is always
// zero needs no migration. All functions must be set.
type Migration[S comparable] struct {
	// Decode converts the JSON of a recorded state. It reports false if the state
	// does not have the earlier layout.
	Decode func(state []byte, into *S) bool

	// Align copies from actual to recorded what the earlier layout could not
	// express. Replay then compares the views of the two states.
	Align func(recorded, actual *S)

	// FormerAction returns the text that a current action had in the earlier version.
	FormerAction func(action string) string

	// Correction describes the model correction that explains why a recorded step
	// from before no longer leads to recorded. If the action is not enabled,
	// actual is nil. Correction returns "" if no known correction applies.
	Correction func(rule string, before, recorded, actual *S) string

	// Properties describes, by name, the corrections to properties.
	Properties map[string]string

	_ struct{}
}
