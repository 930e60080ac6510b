package explore

// This file chooses the property to show if a trace violates several.

import (
	"slices"

	"mc/internal/judge"
	"mc/run/internal/modes"
	"mc/run/registry"
)

// mostImportant chooses among the properties that a trace violates or reaches. It returns nil if there are none.
// Unless the place names a property, the result is the violation that mc check prints for the spec.
func (p *place) mostImportant(decided []registry.Property) *registry.Property {
	if i := slices.IndexFunc(decided, func(c registry.Property) bool { return c.Name == p.place.Property }); i >= 0 {
		return &decided[i]
	}
	listed := p.listedProperties()
	slices.SortStableFunc(decided, func(a, b registry.Property) int { return slices.Compare(p.rank(a, listed), p.rank(b, listed)) })
	var candidates []judge.Candidate[registry.Property]
	for _, c := range decided {
		isExpected := goal(c)
		if e, ok := p.spec.Expect[c.Name]; ok {
			isExpected = e.HasTrace()
		}
		isFailure := !isExpected && slices.Contains(listed, c.Name)
		candidates = append(candidates, judge.Candidate[registry.Property]{Trace: &c, Unmet: isFailure})
	}
	return judge.Trace(candidates, judge.InOrder)
}

// listedProperties returns the properties that the report of mc check lists for the spec, in that report's order.
// It returns nil for a search without expectations, whose report starts with the worst impact.
func (p *place) listedProperties() (names []string) {
	isScript := p.spec.Script() != nil
	switch {
	case !isScript && len(p.spec.Expect) == 0:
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

// rank returns the sort key of a property. The listed invariants come first, then the guarantees that
// mc check observes along a script, and then the worst impact. No impact is worse than the main guarantee's.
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
	return []uint{uint(position), uint(observed), uint(impact), firstIf(slices.Contains(p.spec.Check, c.Name)), firstIf(isMain)}
}

func firstIf(condition bool) uint {
	if condition {
		return 0
	}
	return 1
}
