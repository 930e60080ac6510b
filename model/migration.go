package model

// Migration lets a model replay traces and scripts that were written before its
// state type or its actions changed. Adding or removing a field that is always
// zero needs no migration. All functions must be set.
type Migration[S comparable] struct {
	// Decode converts the JSON of a recorded state to the current state type. It reports false if
	// the state does not have the earlier layout.
	Decode func(state []byte, into *S) bool

	// Align copies the values that the earlier layout could not express from the replayed state,
	// actual, to the decoded state, recorded. Replay then compares the views of the two states.
	Align func(recorded, actual *S)

	// FormerAction returns the text that a current action had in the earlier version.
	FormerAction func(action string) string

	// Correction describes the model correction that explains why a recorded step
	// from before no longer leads to recorded. If the action is not enabled,
	// actual is nil. Correction returns "" if no known correction applies.
	Correction func(rule string, before, recorded, actual *S) string

	// Properties maps the name of each corrected property to a description of the correction.
	Properties map[string]string

	_ struct{}
}
