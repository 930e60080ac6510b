package replay

// This file finds the properties that a change of a TLA+ specification may have weakened.

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// moduleObjection returns why no search of the changed specification can confirm a fix, or "".
func moduleObjection(sys *transition.System, c *traces.Comparison) string {
	f, changed := c.File, sys.Source
	discarded := judge.OfSlipsInActions(changed).OfKind(judge.AssignedUnchanged)
	if omitted := append(judge.OfTranslations(changed.TranslationWarnings), discarded...); len(omitted) > 0 {
		return omitted[0].Text
	}
	if changed.Draws {
		return "a search follows only some results of the random operators"
	}
	if len(f.Steps) > 0 && slices.Contains(f.Source.Changed(sys), changed.Config) {
		for _, name := range append([]string{f.Property.Name}, f.Spec.Checked...) { // An INVARIANT may have become a PROPERTY.
			if parts := sys.Parts(name); len(parts) == 1 && sys.PartKind(parts[0]) == transition.InitialPart {
				return "the changed configuration checks " + name + " only in the initial states"
			}
		}
	}
	return ""
}

// changedMeaning returns an objection if the recorded states remain and no longer violate the property, or "".
func changedMeaning(changed *transition.Source, c *traces.Comparison) string {
	if c.File.Loop != nil || !reachesSameStates(changed, c) {
		return ""
	}
	return "the steps reach the same states, and only the meaning of the property has changed"
}

// reachesSameStates reports whether the change leaves everything that the property of the trace reads as it was.
func reachesSameStates(changed *transition.Source, c *traces.Comparison) bool {
	f := c.File
	if c.Parting >= 0 || f.Property.Name == model.DeadlockName || f.Property.Name == "" || startsAnywhere(f) {
		return false
	}
	// A constant of the property can be a capacity, and a new action can make ENABLED true in the same states.
	return maps.Equal(changed.Set, f.Source.Set) && !changed.UsesEnabled(f.Property.Name)
}

// weakened returns an objection if the violated property or a limit of the search may require less in the
// changed specification, or "". It warns of the other changed properties, which cannot hide this violation.
func (m *moduleChange) weakened(ctx context.Context, c *traces.Comparison, checked recordedCheck, source *traces.Source) string {
	f, changed := m.trace, checked.entry.Module()
	if startsAnywhere(f) && m.isEdited(checked.entry) { // A failed proof needs other lemmas.
		return ""
	}
	var originals, parameters []string
	for _, file := range f.Source.Files {
		if original := tlaload.Original(m.loader.Suite.Specs.Files, file.Path); specfile.IsModule(original) {
			originals = append(originals, original)
		}
	}
	before, now := f.Source.Properties, changed.Constants()
	names := slices.DeleteFunc(append([]string{f.Property.Name}, checked.recorded...), func(name string) bool { return name == "" || name == model.DeadlockName })
	if len(before) == 0 && len(names) > 0 {
		if before = m.recomputeDigests(ctx, source, originals, names); before == nil {
			return "the trace has no digests of its properties, and its files have changed, so a property may have been weakened"
		}
	}
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(now)), maps.Keys(f.Constants)) {
		if now[name] != f.Constants[name] && c.Parting >= 0 { // In the same states, a constant can only have changed the property.
			parameters = append(parameters, name)
		}
	}
	same := map[string][]string{f.Property.Name: sameVariables(c)}
	for _, property := range slices.Sorted(maps.Keys(before)) {
		name := changed.System().Source.Weakened(property, before[property], parameters, same[property], originals)
		if name == "" {
			continue
		}
		text := "the change redefines " + name
		if name != property {
			text += ", which " + property + " uses"
		}
		if property == f.Property.Name || !slices.Contains(checked.names, property) {
			m.redefinesViolated = property == f.Property.Name
			return text
		}
		m.loader.Warnings.Warnf("%s", text)
		m.redefined = append(m.redefined, property)
	}
	return ""
}

// sameVariables returns the variables that have the same values throughout both runs.
// It returns nil if the runs differ in a part of a diagram, which may show any variable.
func sameVariables(c *traces.Comparison) []string {
	var all map[string]json.RawMessage
	if json.Unmarshal(c.File.Start.State, &all) != nil {
		return nil
	}
	same := maps.Clone(all)
	for _, p := range c.Pairs {
		for _, change := range p.Changes {
			name := change.Field[:strings.IndexAny(change.Field+".", "[.")]
			if all[name] == nil {
				return nil
			}
			delete(same, name)
		}
	}
	return slices.Collect(maps.Keys(same))
}

// isEdited reports whether a specification has a module that the recorded one did not have.
func (m *moduleChange) isEdited(entry *registry.Entry) bool {
	return slices.ContainsFunc(m.trace.Source.Changed(entry.Module().System()), specfile.IsModule)
}

// recomputeDigests returns the digests that an older trace lacks. It needs the recorded text of the
// modules: in their own place, in the changed specification, or built in. Otherwise it returns nil.
func (m *moduleChange) recomputeDigests(ctx context.Context, changed *traces.Source, originals, names []string) map[string][]transition.PropertyDigest {
	f, candidates := m.trace, []traces.Source{*changed}
	if recorded, err := f.Source.Find(); err == nil {
		candidates = []traces.Source{*recorded, *changed}
	}
	for _, module := range builtin.InAllReleases(originals...) {
		candidates = append(candidates, traces.Source{Module: module})
	}
	for _, source := range candidates {
		source.Set = f.Constants
		entry, err := m.loader.ModuleFor(ctx, &source, f, names...)
		if err == nil && !m.isEdited(entry) && maps.Equal(entry.Module().Constants(), f.Constants) {
			return entry.Module().System().Source.PropertyDigests()
		}
	}
	return nil
}
