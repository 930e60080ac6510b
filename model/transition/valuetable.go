package transition

import "fmt"

// ValueTableBytes is the maximum size of the table that holds the sets and functions to which the
// states of a TLA+ model refer. A reference has 32 bits, so the table cannot be larger. Tests lower
// the value before they load a model.
var ValueTableBytes uint64 = 7680 << 20

// TableFull is the error for a table of TLA+ values that has reached its maximum size, which the
// field Bytes gives. A higher memory limit does not help. See [ValueTableBytes].
type TableFull struct{ Bytes uint64 }

// Error gives the size of the table, and suggests smaller constants.
func (e *TableFull) Error() string {
	return fmt.Sprintf("the table of TLA+ values is full: it holds at most %d MiB, whatever the memory limit; use smaller constants", e.Bytes>>20)
}

// Unwrap returns [ErrMemory], because an evaluation ends in the same way at both limits.
func (e *TableFull) Unwrap() error { return ErrMemory }
