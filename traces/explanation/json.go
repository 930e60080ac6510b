package explanation

// This file has the parts of an explanation that JSON results share.

import (
	"strings"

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

	// A trace that an earlier release recorded has neither of these fields.
	Check   traces.FixVerdict `json:"check,omitempty"`
	Command string            `json:"command,omitempty"` // shows the violation that remains
}

// TraceJSON explains a trace. Every document that has a trace embeds it.
type TraceJSON struct {
	Cause      *CauseJSON      `json:"cause,omitempty"`
	Fix        *FixJSON        `json:"fix,omitempty"`
	Disallowed *DisallowedJSON `json:"disallowed,omitempty"` // by the original of an edited copy
}

// JSON explains a trace, which may be nil.
func JSON(f *traces.File) (out TraceJSON) {
	if f == nil {
		return out
	}
	t := OfTrace(f)
	if t.Cause.Text != "" {
		out.Cause = &CauseJSON{t.Cause.Step, t.Cause.Text}
	}
	if t.Fix != nil {
		out.Fix = &FixJSON{Change: t.Fix.Rules, Ref: t.Fix.Ref, Step: t.Fix.Step, Text: t.Fix.Words, Command: t.Fix.Check.Command()}
		if t.Fix.Check != nil {
			out.Fix.Check = t.Fix.Check.Verdict
		}
	}
	out.Disallowed = t.Disallowed.JSON()
	return out
}

// DisallowedJSON has the steps of a trace that another module does not allow.
type DisallowedJSON struct {
	By    string `json:"by"`
	Steps []int  `json:"steps"`          // 0 is the initial state
	Text  string `json:"text,omitempty"` // empty if the cause describes the only step

	Untested bool `json:"untested,omitempty"`
}

// JSON returns the JSON form of d, or nil if d is nil.
func (d *Disallowed) JSON() *DisallowedJSON {
	if d == nil {
		return nil
	}
	return &DisallowedJSON{By: d.By, Steps: append([]int{}, d.Steps...), Text: strings.Join(d.Paragraphs, " "), Untested: d.Untested}
}
