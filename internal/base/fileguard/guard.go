// Package fileguard keeps a command from replacing or removing a user's file. [Permit] decides
// each case, and [Write], [Append], [Update], [Remove], [Author], [Set] and [Series] obey it.
//
// Code that reads a user's file calls [Open], which records the file as an input.
// The comparison is between files, so it does not depend on the spelling of a path
// or on symbolic and hard links. A stream ([IsStream]) is only added to, so it is
// protected only if it leads to an input.
//
// The record belongs to the process, so that readers need no extra argument. It is
// kept only between [Begin] and the end of the command. If commands overlap in one
// process, the end of a command also releases the files that the others have opened
// since it began.
package fileguard

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"

	"mc/internal/base/builtin"
)

// record holds the files of the running commands. Each map gives the value of
// begun at the time of the entry.
var record = struct {
	sync.Mutex
	begun, running             int
	inputs, updatable, written map[string]int
}{inputs: map[string]int{}, updatable: map[string]int{}, written: map[string]int{}}

// Begin starts to record the inputs of a command, until end is called.
func Begin() (end func()) {
	record.Lock()
	defer record.Unlock()
	record.begun++
	record.running++
	own := record.begun
	return func() {
		record.Lock()
		defer record.Unlock()
		record.running--
		released := func(_ string, begun int) bool { return begun >= own || record.running == 0 }
		maps.DeleteFunc(record.inputs, released)
		maps.DeleteFunc(record.updatable, released)
		maps.DeleteFunc(record.written, released)
	}
}

func add(set map[string]int, names []string) {
	record.Lock()
	defer record.Unlock()
	for _, name := range names {
		if _, known := set[name]; !known && name != "" && !builtin.Is(name) && record.running > 0 {
			set[name] = record.begun
		}
	}
}

// Open opens a file for reading and records it as an input, even if it is unreadable.
func Open(name string) (*os.File, error) {
	f, err := os.Open(name)
	if !os.IsNotExist(err) {
		Protect(name)
	}
	return f, err
}

// Protect records inputs that the command has not opened yet, or may never open.
func Protect(names ...string) { add(record.inputs, names) }

// AllowUpdate exempts files that the command is meant to read and then change.
// A file that the command has written is exempt from then on.
func AllowUpdate(names ...string) { add(record.updatable, names) }

// noteWritten records that the content of a file is an output of the running command.
func noteWritten(name string) {
	AllowUpdate(name)
	add(record.written, []string{name})
}

func wasWritten(info os.FileInfo) bool {
	record.Lock()
	defer record.Unlock()
	_, written := find(record.written, info)
	return written
}

// ConflictError reports an output that is also an input.
type ConflictError struct{ Output, Input string }

func (e *ConflictError) Error() string {
	return fmt.Sprintf("output %s would replace the input %s; choose another output path", e.Output, e.Input)
}

// Check returns a *ConflictError if output is an input.
func Check(output string) error {
	if info, err := os.Stat(output); err == nil {
		if input, ok := inputOf(info); ok {
			return &ConflictError{output, input}
		}
	}
	return nil
}

func inputOf(info os.FileInfo) (name string, ok bool) {
	if !info.Mode().IsRegular() {
		return "", false
	}
	record.Lock()
	defer record.Unlock()
	if _, exempt := find(record.updatable, info); exempt {
		return "", false
	}
	return find(record.inputs, info)
}

func find(set map[string]int, file os.FileInfo) (string, bool) {
	for _, name := range slices.Sorted(maps.Keys(set)) {
		if info, err := os.Stat(name); err == nil && os.SameFile(info, file) {
			return name, true
		}
	}
	return "", false
}
