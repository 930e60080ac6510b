package check

import (
	"slices"

	"mc/internal/check/load"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// firstLoss watches a widening for its first data-loss counterexample.
type firstLoss struct {
	request
	report *report.Report // of the search with the original bounds
	trace  *traces.File   // nil until one is found
}

// watching reports whether the check groups several properties and has found no data loss yet.
func (l *firstLoss) watching() bool {
	return l.trace == nil && l.GroupsCauses() && len(l.report.Outcome.Properties) > 1
}

func (l *firstLoss) wants(p report.Property) bool { return l.watching() && l.severity(p.Impact) == 0 }

// offer keeps the most serious of some violations, if it is the first data loss.
func (l *firstLoss) offer(found ...violation) {
	if !l.watching() || len(found) == 0 {
		return
	}
	if v := l.sorted(found)[0]; l.wants(v.Property) {
		l.trace = v.Trace
	}
}

// quickScenario is the size of the largest scenario that runs ahead of smaller ones.
const quickScenario = 200_000

// likeliestFirst moves to the front the scenario whose data loss this version is best known
// for: the one that the nearest version fixes, or else one that no setting causes.
func (l *firstLoss) likeliestFirst(known []load.Failure) []load.Failure {
	properties, err := l.Entry.Vocabulary(l.Job.Set)
	constants, _ := l.Entry.Constants(l.Job.Set)
	if !l.watching() || err != nil {
		return known
	}
	limit, best, bestRank := uint64(quickScenario), -1, 0
	if given := l.Job.Options.MaxStates; given > 0 {
		limit = min(limit, given/4)
	}
	for i, f := range known {
		if p, _ := properties.Property(f.Property); l.severity(p.Impact) != 0 || f.States == 0 || f.States > limit || len(f.Fix) == 0 {
			continue
		}
		rank := 2 * l.versionsUntil(f.Fix)
		if slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Name == f.Fix[0].Name && c.Role != model.OfVariant }) {
			rank++
		}
		if best < 0 || rank < bestRank {
			best, bestRank = i, rank
		}
	}
	if best <= 0 {
		return known
	}
	return slices.Concat(known[best:best+1], known[:best], known[best+1:])
}
