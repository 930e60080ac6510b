package web

// This file chooses the property to show if a trace violates several.

import (
	"cmp"
	"maps"
	"slices"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report/judge"
	"mc/model"
)

// findProperty returns the most important property that the session violates or reaches from firstStep onward,
// and the first step that does so. As in a search, an evaluation error is the result if it precedes every such property.
func (p *place) findProperty(properties []registry.Property, firstStep int) (*registry.Property, int, error) {
	properties = slices.Clone(properties)
	slices.SortStableFunc(properties, func(a, b registry.Property) int { return cmp.Compare(p.kindOrder(a), p.kindOrder(b)) })
	steps := map[string]int{}
	isUndecided := func(c registry.Property) bool { _, ok := steps[c.Name]; return !ok }
	for n := firstStep; n <= p.session.Steps(); n++ {
		for _, c := range properties {
			if !isUndecided(c) {
				continue
			}
			switch judged, err := p.session.JudgeAt(c.Name, n); {
			case err != nil && len(steps) == 0:
				return nil, 0, err
			case err == nil && judged.Decided:
				steps[c.Name] = n
			}
		}
	}
	if len(steps) == 0 {
		return nil, 0, nil
	}
	c := p.mostImportant(slices.DeleteFunc(properties, isUndecided), steps)
	return c, steps[c.Name], nil
}

// mostImportant returns the property that the place names, or else the one that judge.Trace prefers.
// The map steps has the first step that violates or reaches each property. The function reorders the slice.
func (p *place) mostImportant(decided []registry.Property, steps map[string]int) *registry.Property {
	if i := slices.IndexFunc(decided, func(c registry.Property) bool { return c.Name == p.place.Property }); i >= 0 {
		return &decided[i]
	}
	listed, earliest := p.listedProperties(), slices.Min(slices.Collect(maps.Values(steps)))
	slices.SortStableFunc(decided, func(a, b registry.Property) int { return slices.Compare(p.rank(a, listed), p.rank(b, listed)) })
	var candidates []judge.Candidate[registry.Property]
	for _, c := range decided {
		isExpected := goal(c)
		if e, ok := p.spec.Expect[c.Name]; ok {
			isExpected = e.HasTrace()
		}
		candidates = append(candidates, judge.Candidate[registry.Property]{
			Trace:    &c,
			Unmet:    !isExpected && slices.Contains(listed, c.Name),
			Earliest: p.isModule() && steps[c.Name] == earliest,
		})
	}
	return judge.Trace(candidates, judge.InOrder)
}

// listedProperties returns the properties that the report of mc check lists for the spec, in that report's order.
// It returns nil if the report lists causes instead, so that the worst impact comes first.
func (p *place) listedProperties() (names []string) {
	isScript := p.spec.Script() != nil
	switch {
	case load.GroupsByCause(p.entry, p.spec):
		return nil
	case !isScript && p.spec.Check != nil:
		return p.spec.Check
	}
	properties := slices.Clone(p.words.Properties)
	if !isScript {
		impacts := p.entry.Impacts()
		slices.SortStableFunc(properties, func(a, b registry.Property) int { return impacts.Rank(a.Impact) - impacts.Rank(b.Impact) })
	}
	for _, c := range properties {
		if isDefault := !isScript && !c.OnRequest; isDefault || slices.Contains(p.spec.Check, c.Name) {
			names = append(names, c.Name)
		}
	}
	return names
}

// rank returns the sort key of a property. Within kindOrder, the listed invariants come first, then the guarantees that
// mc check observes along a script, and then the worst impact. The main guarantee counts as the worst impact.
// Among equal impacts, a checked property comes first, and then the main guarantee.
func (p *place) rank(c registry.Property, listed []string) []uint {
	position, observed := -1, -1
	if !goal(c) {
		position = slices.Index(listed, c.Name)
	}
	if g := p.guaranteeOf(c.Name); g.Property != "" && p.spec.Script() != nil {
		observed = slices.IndexFunc(p.modes.Guarantees, func(other modes.Guarantee) bool { return other.Property == g.Property })
	}
	isMain, impact := p.checksMainGuarantee(c.Name), p.entry.Impacts().Rank(c.Impact)
	if isMain {
		impact = 0
	}
	// As an unsigned number, the index -1 sorts last.
	return []uint{p.kindOrder(c), uint(position), uint(observed), uint(impact), firstIf(slices.Contains(p.spec.Check, c.Name)), firstIf(isMain)}
}

// kindOrder returns a sort key that puts the action properties of a module last, as a search does within one step.
func (p *place) kindOrder(c registry.Property) uint {
	return firstIf(!p.isModule() || c.Kind != model.Step.String())
}

// firstIf returns a sort key that puts true before false.
func firstIf(condition bool) uint {
	if condition {
		return 0
	}
	return 1
}
