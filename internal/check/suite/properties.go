package suite

// This file decides which properties a spec checks.
//
// Only a list, under the key check or from a flag, removes a property. A spec without a list checks
// the default properties, whether it is a search or a script. Its predicates and expectations add to them.

import (
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/tla"
	"mc/model"
)

// selectProperties resolves the properties and the expectations of a spec of a Go model.
func (r *resolver) selectProperties(entry *registry.Entry) {
	if r.spec.Check == nil {
		r.selectDefaults(entry)
	}
	r.check()
	r.expect()
}

// selectDefaults gives a spec without a list its predicates and the default properties.
func (r *resolver) selectDefaults(entry *registry.Entry) {
	spec := r.spec
	spec.ChecksDefaults = true
	defaults, isModelsChoice := r.defaultProperties(entry)
	if isModelsChoice && len(spec.Questions) == 0 { // The search selects the same properties.
		r.checkExpectedGuarantee()
		return
	}
	spec.Check = append(r.known(spec.PredicateNames()), defaults...)
	if spec.Script() != nil {
		r.expectWholeGuarantees(defaults)
	}
}

// noteUnlisted records the default properties that a resolved spec leaves out.
func (r *resolver) noteUnlisted(entry *registry.Entry) {
	defaults, _ := r.defaultProperties(entry)
	r.spec.Unlisted = slices.DeleteFunc(defaults, r.checksVariantOf)
}

// defaultProperties returns the properties that a spec checks without a list, apart from its predicates.
// They are the guarantees for a mode, a release with derived bounds, or a script. Otherwise the model chooses them.
func (r *resolver) defaultProperties(entry *registry.Entry) (names []string, isModelsChoice bool) {
	spec, isScript := r.spec, r.spec.Script() != nil
	catalog := modes.Of(entry)
	switch hasGuarantees := catalog != nil && (isScript || r.derivesBounds); {
	case !hasGuarantees || len(r.problems) > 0:
	case isScript && (!spec.AnyTiming || spec.Init != nil): // The number of records does not show what can fail.
		return r.known(catalog.AllProperties(entry, spec.Constants())), false
	default:
		return r.known(catalog.Properties(entry, spec.Constants())), false
	}
	for _, p := range r.vocabulary.Properties {
		needsSearch := isScript && p.Temporal
		if !p.OnRequest && !needsSearch && !slices.Contains(spec.PredicateNames(), p.Name) {
			names = append(names, p.Name)
		}
	}
	return names, !isScript
}

// known removes the names that the model lacks. A predicate may be invalid, and a program may register the model without its properties.
func (r *resolver) known(names []string) []string {
	return slices.DeleteFunc(names, func(name string) bool { return r.index().Properties(name) == nil })
}

// expectWholeGuarantees lets a script expect the violation of a guarantee that mc has selected by the name of its main part.
// The result has one row for the guarantee, so the violation of any part meets that expectation.
func (r *resolver) expectWholeGuarantees(selected []string) {
	spec := r.spec
	isExpected := func(part string) bool { return spec.Expect[part].Verdict != "" }
	for _, name := range slices.Sorted(maps.Keys(spec.Expect)) {
		p, _ := r.vocabulary.Property(name)
		parts, e := r.profile.Conjuncts.Of(p.Name), spec.Expect[name]
		isMainPart := len(parts) > 1 && parts[0] == p.Name && slices.Contains(selected, p.Name)
		if !isMainPart || !e.HasTrace() || slices.ContainsFunc(parts[1:], isExpected) {
			continue
		}
		e.AnyPart = true
		for _, part := range slices.Concat(parts[1:], []string{name}) {
			spec.Expect[part] = e
		}
	}
}

// checksVariantOf reports whether the spec checks a property, or another form of the same invariant.
func (r *resolver) checksVariantOf(name string) bool {
	isChecked := func(p registry.Property) bool {
		isOtherPart := p.Name != name && slices.Contains(r.profile.Conjuncts.Of(name), p.Name)
		return r.checked(p) && !isOtherPart
	}
	return slices.ContainsFunc(r.index().Related(name), isChecked) || slices.ContainsFunc(r.index().Properties(name), isChecked)
}

// selectModuleProperties gives a spec without a list the properties of its configuration.
// It notes those that a script cannot check.
func selectModuleProperties(spec *specfile.Spec, module *tla.Spec) {
	isScript := spec.Steps != nil
	if spec.Check == nil {
		if spec.Check = module.Checks(); isScript {
			leaveToSearch(spec, module)
		}
	}
	if source := module.System().Source; isScript {
		spec.Dropped = slices.Concat(spec.Dropped, source.Postconditions, source.Possible)
	}
	// In a search, a list of properties replaces INVARIANT and PROPERTY, but not CHECK_DEADLOCK.
	keepsDeadlock := module.ChecksDeadlock() && len(spec.Check) > len(spec.Questions) && !isScript
	if _, expected := spec.Expect[model.DeadlockName]; expected || keepsDeadlock {
		spec.Check = collect.AppendNew(spec.Check, model.DeadlockName)
	}
}

// leaveToSearch moves the temporal properties of a configuration from the checks of a spec to those that need a search.
func leaveToSearch(spec *specfile.Spec, module *tla.Spec) {
	for _, name := range module.Properties() {
		parts := module.System().Parts(name)
		if isTemporal := len(parts) == 1 && parts[0].Kind.Temporal(); isTemporal && !slices.Contains(spec.PredicateNames(), name) {
			spec.NeedsSearch = append(spec.NeedsSearch, name)
		}
	}
	spec.Check = slices.DeleteFunc(spec.Check, func(name string) bool { return slices.Contains(spec.NeedsSearch, name) })
}
