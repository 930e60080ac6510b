package traces

// This file describes the constants of a trace by their difference from a mode.

// ModeSetup is a short form of a trace's constants: a mode, and the constants that differ from it.
// A mode is a named set of constants, such as Kafka's "legacy" or "epoch". See [File.Mode].
type ModeSetup struct {
	Name string            // the mode's name
	Set  map[string]string // the constants that differ from the mode, under the model's own names
}
