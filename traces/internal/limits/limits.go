// Package limits has the sizes above which a trace stores edits instead of whole states.
package limits

// These limits apply to the size of a trace with all its states, in bytes. Only tests change them.
var (
	PlainFile   = 1 << 20  // A larger trace is written with edits.
	PlainMemory = 64 << 20 // A larger TLA+ trace also keeps edits in memory.
)

// Lower replaces both limits, and returns the function that restores them.
func Lower(file, memory int) (restore func()) {
	oldFile, oldMemory := PlainFile, PlainMemory
	PlainFile, PlainMemory = file, memory
	return func() { PlainFile, PlainMemory = oldFile, oldMemory }
}
