package releases

// This file moves a counterexample between a release and its patched forms.

import (
	"slices"

	"mc/internal/check/registry"
	"mc/traces"
)

// Transfer records the steps of a counterexample under other constants. It returns
// nil unless every step is possible there, and the property is violated at the end.
func Transfer(e *registry.Entry, f *traces.File, set map[string]string) *traces.File {
	return adapt(e, f, set, 0)
}

// adapt is Transfer with a number of edits, each of which omits an impossible step or inserts an earlier one that enables it.
// For example, a broker without some fix may first have to process a response that the fix discards.
func adapt(e *registry.Entry, f *traces.File, set map[string]string, edits int) *traces.File {
	from, err := e.Begin(f.Constants, f.Without)
	if err != nil {
		return nil
	}
	steps, err := from.Course(f)
	if err != nil {
		return nil
	}
	to, err := e.Begin(set, f.Without)
	if err != nil || !reachesViolation(to, steps, f.Property.Name, edits) {
		return nil
	}
	moved, err := to.File(traces.Meta{MC: f.MC, Spec: f.Spec, Constants: set, Without: f.Without,
		Symmetry: f.Symmetry, Property: f.Property.Name, Verdict: f.Verdict})
	if err != nil {
		return nil
	}
	return moved
}

// reachesViolation reports whether some edits make the steps violate a property. If so, the session has taken those steps.
func reachesViolation(session *registry.Session, steps []string, property string, edits int) bool {
	if session.Follow(steps) == nil {
		judged, err := session.Judge(property)
		return err == nil && judged.Decided
	}
	if edits == 0 {
		return false
	}
	blocked := session.Steps()
	for at := blocked; at >= 0 && session.Follow(steps[:at]) == nil; at-- {
		for _, step := range session.Enabled() {
			edited := slices.Insert(slices.Clone(steps), at, step.Name)
			unblocks := !step.Fault && session.Follow(edited[:blocked+2]) == nil
			if unblocks && reachesViolation(session, edited, property, edits-1) {
				return true
			}
		}
	}
	return reachesViolation(session, slices.Concat(steps[:blocked], steps[blocked+1:]), property, edits-1)
}
