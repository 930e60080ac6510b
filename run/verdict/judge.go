package verdict

import (
	"mc/internal/profile"
	"mc/internal/result/judge"
	"mc/report"
	"mc/run/internal/judgement"
	"mc/run/specfile"
)

// Finding is one property held against its expectation.
type Finding struct {
	Code Code
	Note string // "as expected", "expected violated: 10"; may be empty
}

// Judgement is a run held against its expectations.
type Judgement struct {
	Code     Code
	Findings []Finding // one per property of the outcome, in its order
	Expected bool      // everything was as expected
}

// Judge compares each property of the outcome with what expect says of it.
func Judge(out *report.Outcome, expect map[string]specfile.Expectation, strict bool) Judgement {
	var conjuncts profile.Conjuncts
	if out.Profile != nil {
		conjuncts = out.Profile.Conjuncts
	}
	decided := judgement.Of(out, conjuncts, expect, strict)
	j := Judgement{Code: Code(decided.Code), Expected: decided.Code == judge.OK}
	for _, f := range decided.Findings {
		j.Findings = append(j.Findings, Finding{Code(f.Code), f.Note})
	}
	return j
}

// OfSimulation returns the code for the unexpected violations of a simulation, by their kinds.
func OfSimulation(s *report.Simulation) Code {
	var walks judge.Walks
	for _, p := range s.Properties {
		walks.Properties = append(walks.Properties, judge.Sampled{Kind: p.Kind, Part: p.Part, Found: p.Found, Expected: p.Expected, Forbidden: p.Forbidden})
	}
	return Code(judge.Simulation(walks, judge.Options{}))
}

// Told is the judgement as reports have it.
func (j Judgement) Told() (findings []report.Finding) {
	for _, f := range j.Findings {
		findings = append(findings, report.Finding{Met: f.Code == OK, Open: f.Code == Inconclusive, Note: f.Note})
	}
	return findings
}
