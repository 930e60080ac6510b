package check

// This file keeps the evidence against a pass that is not a counterexample: a violation in a
// reduced model, or a failed audit of a reduction.
// The property stays undecided until a search of at least the same size settles it.

import (
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// A suspicion is a reason to think that a question may violate a property.
type suspicion struct {
	property string
	bounds   map[string]int // those of the search that raised it
	omission judge.Omission
}

// isCoveredBy reports whether s searches every trace that the suspicion is about.
func (x suspicion) isCoveredBy(s search) bool {
	return maps.Equal(s.bounds, x.bounds) || s.concludes == anyVerdict
}

// FailedAudit reports whether a step of the model has contradicted an assumption of a reduction.
// That happens only if the model was edited.
func (p *Plan) FailedAudit() bool { return p.doubts.Coarse != nil }

// updateSuspicions draws the conclusions of a search. The plan had the earlier doubts before it.
func (p *Plan) updateSuspicions(s search, earlier transition.ReductionFindings, out *report.Outcome) {
	for _, name := range p.doubts.Suspected {
		if s.concludes != violationBeyondBounds { // That trial runs again after the plan.
			p.suspicions = append(p.suspicions, suspicion{property: name, bounds: s.bounds, omission: unconfirmed(name, s.bounds)})
		}
	}
	switch {
	case earlier.Abstract == nil && p.doubts.Abstract != nil: // Earlier passes have relied on the reduction.
		p.suspectAll(p.doubts.Abstract, append(p.requested.Properties(), namesOf(out.Properties)...))
	case earlier.Coarse != nil || p.doubts.Coarse == nil:
	case s.bounds == nil: // Other searches have decided the other properties.
		p.suspectAll(p.doubts.Coarse, namesOf(out.Properties))
	default:
		p.suspectAll(p.doubts.Coarse, p.requested.Properties())
	}
	p.settle(s, out)
}

// unconfirmed returns the omission of a property that a reduced model violates with some changed bounds.
func unconfirmed(property string, bounds map[string]int) judge.Omission {
	evidence := "A reduced model suggests a violation of " + property
	if len(bounds) > 0 {
		evidence += " with " + verdict.Assignments(bounds)
	}
	return judge.Omission{Kind: judge.SuspectedViolation, Property: property, Text: "a suspected violation is unconfirmed",
		Detail: evidence + ". No search has confirmed it or ruled it out."}
}

// failedAudit returns the omission of a state reduction whose assumptions the model contradicts.
func failedAudit(audit error) judge.Omission {
	return judge.Omission{Kind: judge.SuspectedViolation, Text: "a state reduction failed its audit",
		Detail: fmt.Sprintf("The model contradicts an assumption of a state reduction (%v). Only a complete search without that reduction can pass.", audit)}
}

// suspectAll suspects some properties because of a failed audit. That failure is about the
// rules of the model, so it concerns the requested question whichever search found it.
func (p *Plan) suspectAll(audit error, properties []string) {
	for _, name := range properties {
		p.suspicions = append(p.suspicions, suspicion{property: name, omission: failedAudit(audit)})
	}
}

// settle removes the suspicions that a search has confirmed or ruled out.
func (p *Plan) settle(s search, out *report.Outcome) {
	isComplete := s.method != restricted && len(out.Cut.Reasons) == 0
	p.suspicions = slices.DeleteFunc(p.suspicions, func(x suspicion) bool {
		result := out.Result(x.property)
		return result != nil && x.isCoveredBy(s) && (result.Trace != nil || isComplete && result.Verdict != model.Inconclusive)
	})
}

// openSuspicions returns the suspicions for which an outcome has no counterexample, nor one that supersedes it.
func (p *Plan) openSuspicions(out *report.Outcome) []suspicion {
	return slices.DeleteFunc(slices.Clone(p.suspicions), func(x suspicion) bool {
		return out.HasTrace(x.property) || out.HasTrace(p.requested.Job.Options.SupersededBy[x.property])
	})
}

// recordSuspicions leaves each suspected property undecided.
func (p *Plan) recordSuspicions() {
	for _, x := range p.openSuspicions(p.requested.out) {
		p.requested.record(verdict.Doubt{Property: x.property}, verdict.Omissions{x.omission})
	}
}
