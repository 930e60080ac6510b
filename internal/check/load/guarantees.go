package load

// This file reads how a spec asks for each guarantee that has several parts.

import (
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
)

// selectGuarantees sets t.Guarantees, and lets the search drop a part that can no longer change a verdict.
func (t *Target) selectGuarantees(unresolved *specfile.Spec) {
	t.Guarantees = modes.GuaranteeSelection{Conjuncts: t.Entry.Profile(nil).Conjuncts}
	if specfile.IsModule(t.Spec.Model) {
		return // A module states each guarantee as one invariant.
	}
	t.Guarantees.Checked, _ = checkedProperties(t.Entry, t.Spec) // The search reports the error.
	supersededBy := map[string]string{}
	for _, part := range t.Guarantees.Checked {
		parts := t.Entry.Profile(nil).Conjuncts.Of(part)
		if part == parts[0] {
			continue
		}
		if t.lists(t.Overrides.Check, part) || slices.ContainsFunc(parts, t.expectsOwnVerdict) {
			t.Guarantees.Separate = append(t.Guarantees.Separate, parts...)
		}
		if !t.needsResult(unresolved, part) {
			supersededBy[part] = parts[0]
		}
	}
	if len(supersededBy) > 0 {
		t.Job.Options.SupersededBy = supersededBy
	}
}

// expectsOwnVerdict reports whether the spec expects a result for a part that the verdict on its guarantee cannot show.
func (t *Target) expectsOwnVerdict(part string) bool {
	e, expected := t.Spec.Expect[part]
	return expected && e.Verdict != model.Holds && !e.AnyPart
}

// needsResult reports whether the search must decide a part even after the main part has failed.
// That can take far more states, but a JSON result lists every invariant that the user selects.
func (t *Target) needsResult(unresolved *specfile.Spec, part string) bool {
	e, expected := t.Spec.Expect[part]
	isRequiredBy := func(c specfile.Control) bool { return t.lists(c.Violates, part) }
	switch {
	case expected && !e.AnyPart, slices.ContainsFunc(t.Spec.Controls, isRequiredBy):
		return true
	case t.ChecksMode():
		return false
	}
	return !e.AnyPart || unresolved.Check == nil || t.lists(unresolved.Check, part)
}

// ChecksMode reports whether the target checks the guarantees of a mode or a release, and no flag selects other properties.
func (t *Target) ChecksMode() bool { return t.Scenario != nil && len(t.Overrides.Check) == 0 }

// lists reports whether one of the names is that of a property, or an alias. The sentence of its guarantee does not count.
func (t *Target) lists(names []string, property string) bool {
	return slices.ContainsFunc(t.LookUp(names), func(p registry.Property) bool { return p.Name == property })
}
