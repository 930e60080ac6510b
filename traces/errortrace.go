package traces

// This file recognizes the trace of an evaluation error.

import (
	"mc/model"
)

// EndsInError reports whether f is a TLA+ trace that leads to the error that ended a check, such as a failed assertion.
// No other trace without a property has digests. Neither has an older trace, which therefore cannot be judged.
func EndsInError(f *File) bool {
	decidesNoProperty := f.Verdict == model.Inconclusive && f.Property.Name == ""
	hasDigests := f.Source != nil && len(f.Source.Properties) > 0
	return decidesNoProperty && hasDigests
}
