package registry

// This file applies the needs of a property to its result.

import (
	"slices"
	"strings"

	"mc/internal/report"
	"mc/model"
	"mc/model/transition"
)

// unmetNeeds returns the needs of a property that the values do not meet, and whether a user added that property.
func unmetNeeds(m *transition.System, property string, constants []model.Constant, values model.Values) (unmet []string, own bool) {
	i := slices.IndexFunc(m.Properties, func(p transition.Property) bool { return p.Name == property })
	if i < 0 {
		return nil, false
	}
	return model.Unmet(constants, values, m.Properties[i].Needs), m.Properties[i].Family == transition.UserFamily
}

// newlyUnmet returns the unmet needs that a change has added. A trace has violated its property
// despite the earlier ones. A need stays the same if a release only adds or removes an alternative.
func newlyUnmet(earlier, unmet []string) []string {
	return slices.DeleteFunc(slices.Clone(unmet), func(need string) bool {
		return slices.ContainsFunc(earlier, func(old string) bool { return hasAlternatives(need, old) || hasAlternatives(old, need) })
	})
}

// hasAlternatives reports whether a need has every alternative of another.
func hasAlternatives(need, other string) bool {
	alternatives := strings.Split(need, " or ")
	return !slices.ContainsFunc(strings.Split(other, " or "), func(one string) bool { return !slices.Contains(alternatives, one) })
}

// applyNeeds records the unmet needs of a result. They make a user's property vacuous if it has no trace,
// because that property has read a value that the model does not track. A model's own property has a premise for this.
func applyNeeds(p *report.Property, m *transition.System, constants []model.Constant, values model.Values) {
	p.Lacks, p.Own = unmetNeeds(m, p.Name, constants, values)
	foundNothing := p.Verdict == model.Holds || p.Verdict == model.HoldsWithinBounds || p.Verdict == model.Unreachable
	if foundNothing && p.Own && p.Lacks != nil {
		p.Verdict = model.Vacuous
	}
}

// reviseVerdict updates the verdict of a passing search after applyNeeds.
func reviseVerdict(out *report.Outcome) {
	if out.Verdict != model.Holds {
		return
	}
	var verdicts []model.Verdict
	for _, p := range out.Properties {
		verdicts = append(verdicts, p.Verdict)
	}
	if slices.Contains(verdicts, model.Vacuous) {
		out.Verdict = model.OverallVerdict(verdicts, out.Exhaustive)
	}
}
