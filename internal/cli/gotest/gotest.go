// Package gotest connects a Go test to mc check without adding to the API of package cli.
package gotest

import (
	"strings"
	"sync"
)

// Run collects the output of a command. If its standard output is a Run, mc check
// uses no result cache and leaves signals to the test binary.
type Run struct {
	// Invariants, if set, replaces the properties to check. The test has added
	// them to the named Model, so no command line can repeat the check.
	Invariants []string
	Model      string

	mu     sync.Mutex
	output strings.Builder
}

// HasInvariants reports whether a test checks its own invariants. r may be nil.
func (r *Run) HasInvariants() bool { return r != nil && len(r.Invariants) > 0 }

// Write appends to the output. It may be called concurrently.
func (r *Run) Write(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.output.Write(p)
}

// Output returns the text that the finished command printed.
func (r *Run) Output() string { return strings.TrimRight(r.output.String(), "\n") }
