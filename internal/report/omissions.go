package report

// This file lists what a result leaves out.

import (
	"fmt"
	"strings"

	"mc/internal/base/program"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/profile/wording"
)

// Omissions returns everything that the result leaves out.
func (o *Outcome) Omissions() (list judge.Omissions) {
	for _, p := range o.Properties {
		list = append(list, judge.OfWaiver(p.Name, p.Waived, !p.Unasked)...)
		list = append(list, judge.OfFairness(p.Name, p.SkippedFairness)...)
		list = append(list, judge.OfView(p.Name, p.ViewLimit)...)
		if p.Own && len(p.Lacks) > 0 && p.Verdict != model.Vacuous { // The property has a trace, or a limit has left it open.
			list = append(list, judge.Omission{Kind: judge.UnmetNeed, Scope: judge.UnlessStrict, Property: p.Name, Text: p.unmetNeed(o.words())})
		}
	}
	return append(list, o.Omitted...)
}

// Omissions returns everything that the walks leave out.
func (s *Simulation) Omissions() judge.Omissions {
	var list judge.Omissions
	for _, p := range s.Properties {
		if p.Undecided() {
			list = append(list, judge.OfSkippedLiveness(p.Name, !p.Unasked))
		}
		list = append(list, judge.OfWaiver(p.Name, p.Waived, !p.Unasked)...)
		if p.Own && p.Lacks != nil {
			m := judge.Omission{Kind: judge.UnmetNeed, Scope: judge.UnlessStrict, Property: p.Name, Text: p.property().unmetNeed(s.words())}
			if !p.Found { // The vacuous verdict decides.
				m.Scope = judge.Chosen
			}
			list = append(list, m)
		}
	}
	return append(list, s.Omitted...)
}

// unmetNeed says which settings a user's property lacks.
func (p *Property) unmetNeed(vocab *wording.Vocabulary) string {
	return fmt.Sprintf("%q reads a value that the model does not update without %s", p.Name, p.needs(vocab))
}

// waiver qualifies the verdict of a property that did not apply in some state.
func (p *Property) waiver() string {
	if p.Waived == "" {
		return ""
	}
	return " but is waived " + p.Waived
}

// qualifiedWitness returns the witness of a JSON result, which also mentions skipped fairness conditions.
func (p *Property) qualifiedWitness() string {
	if !p.SkippedFairness {
		return p.Witness
	}
	return strings.TrimPrefix(p.Witness+"; "+program.Hint(judge.FairnessNote), "; ")
}
