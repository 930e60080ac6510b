package traces

// This file recognizes the trace of an evaluation error.

import (
	"mc/model"
)

// EndsInError reports whether f is a TLA+ trace that leads to an evaluation error, such as a failed
// assertion, and not to a violation. It recognizes such a trace by its property digests
// ([Source.Properties]). It therefore returns false for an older trace that has no digests.
func EndsInError(f *File) bool {
	decidesNoProperty := f.Verdict == model.Inconclusive && f.Property.Name == ""
	hasDigests := f.Source != nil && len(f.Source.Properties) > 0
	return decidesNoProperty && hasDigests
}
