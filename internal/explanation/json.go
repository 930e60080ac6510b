package explanation

// This file has the parts of an explanation that JSON results share.

import (
	"mc/traces"
)

// CauseJSON is the cause of a violation.
type CauseJSON struct {
	Step int    `json:"step,omitempty"` // 0 if no single step is known to be at fault
	Text string `json:"text"`
}

// FixJSON is the change that mc names as the fix of a trace.
type FixJSON struct {
	Change string `json:"change"` // a version, or settings of constants
	Ref    string `json:"ref,omitempty"`
	Step   int    `json:"step,omitempty"` // the first step that the change affects
	Text   string `json:"text"`
}

// JSON returns the cause and the fix of a trace, which may be nil. Each result is nil if mc names none.
func JSON(f *traces.File) (cause *CauseJSON, fix *FixJSON) {
	if f == nil {
		return nil, nil
	}
	t := OfTrace(f)
	if t.Cause.Text != "" {
		cause = &CauseJSON{t.Cause.Step, t.Cause.Text}
	}
	if t.Fix != nil {
		fix = &FixJSON{t.Fix.Rules, t.Fix.Ref, t.Fix.Step, t.Fix.Words}
	}
	return cause, fix
}
