package suite

import (
	"path/filepath"

	"mc/internal/check/regression"
	"mc/traces"
)

// SavedIn is where a suite keeps traces of failures, below its directory; tests of
// models in Go keep them there, too.
var SavedIn = filepath.FromSlash(regression.Dir)

// Saved is a trace that a suite keeps.
type Saved struct {
	File  string
	Trace *traces.File
}
