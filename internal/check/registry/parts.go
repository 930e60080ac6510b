package registry

// The engine checks each kind of conjunct of a TLA+ PROPERTY separately. This file
// joins those parts, so that users see one property under its own name.

import (
	"cmp"

	"mc/explorer"
	"mc/internal/report"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
)

// addPart adds the property that p belongs to. The parts of a property are adjacent.
func (v *Vocabulary) addPart(m *transition.System, p *transition.Property) {
	if n := len(v.Properties); n > 0 && v.Properties[n-1].Name == p.Family {
		v.Properties[n-1].Kind = model.TemporalFormula.String()
		return
	}
	v.Properties = append(v.Properties, Property{Name: m.WholeName(p), Kind: p.Kind.String(), Doc: p.Doc, Ref: p.Ref, Temporal: p.Kind.Temporal()})
}

// mergeParts replaces the results of parts by one result for each property.
func mergeParts(m *transition.System, out *report.Outcome) {
	var merged []report.Property
	for _, part := range out.Properties {
		isFirst := part.Name == out.First
		if p, known := m.Property(part.Name); known {
			part.Name = m.WholeName(p)
		}
		if isFirst {
			out.First = part.Name
		}
		n := len(merged)
		if n == 0 || part.Part == "" || part.Part == transition.PostconditionPart || merged[n-1].Name != part.Name {
			merged = append(merged, part)
			continue
		}
		whole := &merged[n-1]
		limit := joinViewLimits(*whole, part)
		if isFirst || conclude.PartReplaces(part.Verdict, whole.Verdict) {
			*whole = part
		}
		whole.ViewLimit = limit
		if whole.Verdict != model.Violated {
			whole.Kind, whole.Part = model.TemporalFormula, "property"
		}
	}
	out.Properties = merged
}

// joinViewLimits returns the limit of the property that consists of two parts, or nil.
func joinViewLimits(a, b report.Property) *explorer.ViewLimit {
	limit := cmp.Or(a.ViewLimit, b.ViewLimit)
	if limit == nil || a.Trace != nil || b.Trace != nil {
		return nil
	}
	holdsOtherwise := func(p report.Property) bool {
		return p.Verdict == model.Holds || p.ViewLimit != nil && p.ViewLimit.IsOnlyBound
	}
	joined := *limit
	joined.IsOnlyBound = holdsOtherwise(a) && holdsOtherwise(b)
	return &joined
}
