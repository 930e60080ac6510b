package traces

// This file describes the constants of a trace by their difference from a mode.

// ModeSetup is what a spec must say to get the constants of a trace.
type ModeSetup struct {
	Name string            // the mode
	Set  map[string]string // the constants that differ from it, under the model's own names
}
