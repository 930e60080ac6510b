// Package tracewords returns the display text for a trace.
package tracewords

import (
	"mc/internal/profile/wording"
	"mc/traces"
)

// Of returns the vocabulary of the model that recorded or replayed f.
// A trace that was only read gets the vocabulary that is stored for its model's name.
func Of(f *traces.File) *wording.Vocabulary { return wording.Of(f, f.Model) }
