package batch

import (
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// Result is the result of one item of a batch. It has a Report, a Proof or an Err.
type Result struct {
	Name    string
	Target  *load.Target // nil for a regression trace or an unmatched configuration
	Report  *report.Report
	Proof   *prove.Report
	Skipped bool // the spec was not checked because another one failed, or the trace because of an interrupt
	Err     error
	Code    judge.Code

	// TraceWarnings has the warnings of the module of a regression trace.
	TraceWarnings []warning.Warning

	// Fatal is set if Err ends the batch. In a batch of several specs, an error in a
	// TLA+ specification is only the result of that spec.
	Fatal bool

	// Cause is the Err of a saved trace without the name of its file. It is nil for any other result.
	Cause error
}
