package report

import (
	"slices"

	"mc/model/profile/wording"
)

// WorstFirst puts the properties into the order of what they mean to users, the
// worst first; those that mean the same stay as they are.
func (o *Outcome) WorstFirst() {
	slices.SortStableFunc(o.Properties, func(a, b Property) int {
		return o.Impacts.Rank(a.Impact) - o.Impacts.Rank(b.Impact)
	})
}

// Impact is the worst that came of the run: of the claims that are broken, and of
// the goals that are reached. It is empty where nothing did, or nobody says.
func (o *Outcome) Impact() string {
	var names []string
	for _, p := range o.Properties {
		if p.Impact != "" && p.Verdict.HasTrace() {
			names = append(names, p.Impact)
		}
	}
	return o.Impacts.Worst(names...)
}

// impact is what is said of a property that is broken or reached.
func (p *Property) impact(vocab *wording.Vocabulary) string {
	if p.Impact == "" || !p.Verdict.HasTrace() {
		return ""
	}
	return " (impact: " + vocab.Impact(p.Impact) + ")"
}
