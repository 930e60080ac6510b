package transition

import "fmt"

// ValueTableBytes is the room for the sets and functions that the states of an interpreted model
// refer to. The 32 bits of a reference allow no more. Tests lower it before they load a model.
var ValueTableBytes uint64 = 7680 << 20

// TableFull reports that a table of values has reached its fixed size, which more memory does not raise.
type TableFull struct{ Bytes uint64 }

func (e *TableFull) Error() string {
	return fmt.Sprintf("the table of TLA+ values is full: it holds at most %d MiB, whatever the memory limit; use smaller constants", e.Bytes>>20)
}

// Unwrap returns ErrMemory, because an evaluation ends in the same way at both limits.
func (e *TableFull) Unwrap() error { return ErrMemory }
