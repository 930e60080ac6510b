// Package errortrace recognizes the trace of an evaluation error.
package errortrace

import (
	"mc/model"
	"mc/traces"
)

// Is reports whether f is a TLA+ trace that leads to the error that ended a check, such as a failed assertion.
// No other trace without a property has digests. Neither has an older trace, which therefore cannot be judged.
func Is(f *traces.File) bool {
	decidesNoProperty := f.Verdict == model.Inconclusive && f.Property.Name == ""
	hasDigests := f.Source != nil && len(f.Source.Properties) > 0
	return decidesNoProperty && hasDigests
}
