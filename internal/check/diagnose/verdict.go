package diagnose

// This file decides whether the user's check passes after a fix, and words that verdict.

import (
	"cmp"
	"fmt"

	"mc/internal/base/english"
	"mc/traces"
)

// remaining returns a counterexample of the fixed model, or nil if no search has found one.
func (d *Diagnosis) remaining() *traces.File {
	return cmp.Or(d.counterexample, d.test.check.counterexample, d.test.otherPart)
}

// verdict returns the strongest evidence about the fix. A counterexample overrides a theorem.
func (d *Diagnosis) verdict() traces.FixVerdict {
	switch {
	case d.remaining() != nil:
		return traces.FixFails
	case d.holdsWithinBounds() && !d.test.isOpen:
		return traces.FixPasses
	case d.test.hasTheorem:
		return traces.FixProved
	}
	return traces.FixUndecided
}

// holdsWithinBounds reports whether a complete search with the bounds of the trace has passed.
func (d *Diagnosis) holdsWithinBounds() bool {
	if d.model.timings != nil {
		return d.IsConfirmed()
	}
	return d.test.check.Exhaustive || d.Exhaustive && d.test.check.Verdict == ""
}

func (d *Diagnosis) result() *traces.FixResult {
	r := &traces.FixResult{Verdict: d.verdict()}
	if f := d.remaining(); f != nil {
		r.Remaining = &traces.RemainingViolation{Model: f.Model, Constants: f.Constants, Property: f.Property.Name,
			SameFaults: f == d.counterexample && f.Explored == nil}
	}
	return r
}

// coverage states the verdict.
func (d *Diagnosis) coverage() string {
	subject := "the fix"
	if d.needed != nil && !d.isDesign() { // The version has further changes.
		subject = d.label()
	}
	var text string
	switch verdict := d.verdict(); {
	case verdict == traces.FixFails:
		text = d.failure(subject)
	case d.holdsWithinBounds() && d.model.timings != nil:
		text = "With " + subject + ", no timing of the whole script violates " + invariantOf(d.Replay.File) + "."
	case d.holdsWithinBounds():
		text = "With " + subject + ", no run within these bounds violates " + invariantOf(d.Replay.File) + "."
	case verdict == traces.FixProved:
		text = "A theorem about mc's TLA+ module proves that " + subject + " suffices for these faults."
	default:
		text = "mc tested " + subject + " only with this trace's faults and requests, in the same order."
		if d.limit != "" {
			text = "mc tested " + subject + " only on this trace, because " + d.limit.stopped("the search of other runs") + "."
		}
	}
	if d.unreduced != "" {
		text += " " + english.Capital(d.unreduced.stopped("the search for a smaller change")) + "."
	}
	return text
}

// failure describes the counterexample that remains after the fix.
func (d *Diagnosis) failure(subject string) string {
	rest := d.remaining()
	switch {
	case rest == d.test.otherPart:
		return "Another trace violates " + rest.Property.Name + ", part of the same guarantee."
	case rest != d.counterexample:
		return fmt.Sprintf("The check still fails with %s, in %s.", subject, english.Count(len(rest.Steps), "step"))
	case d.model.timings != nil:
		return "Another timing of the script still violates " + invariantOf(rest) + "."
	case rest.Explored == nil:
		return "Another trace with the same faults still violates " + invariantOf(rest) + "."
	}
	return "Another trace still violates " + invariantOf(rest) + "."
}

// invariantOf names the property of a counterexample. An unnamed predicate has the name of its option, which is no noun.
func invariantOf(f *traces.File) string {
	if f.Property.Name == "never" {
		return "your invariant"
	}
	return f.Property.Name
}
