package replay

// This file finds the properties that an edit of a TLA+ module may have weakened.

import (
	"context"
	"slices"

	"mc/internal/builtin"
	"mc/internal/core"
	"mc/run/registry"
	"mc/run/specfile"
)

// weakened returns a caveat if the changed specification lacks a conjunct that one of the named
// properties had, and otherwise "". A trace has only digests of its modules, so the comparison needs the recorded files.
func (m *moduleChange) weakened(ctx context.Context, entry registry.Entry, names []string) string {
	f, changed := m.trace, registry.Module(entry).System()
	isEdited := func(sys *core.System) bool { return slices.ContainsFunc(f.Source.Changed(sys), specfile.IsModule) }
	if !isEdited(changed) || builtin.Is(f.Source.Module) && builtin.Is(changed.Source.Module) {
		return ""
	}
	var recorded *core.System
	if original, err := m.recordedModule(ctx, names); err == nil && !isEdited(registry.Module(original).System()) {
		recorded = registry.Module(original).System()
	} else {
		m.loader.Notifyf("warning: the recorded module has changed or is missing, so the replay cannot tell whether the change weakens a property; " +
			"to compare the properties, keep that module and edit a copy")
	}
	for _, name := range names {
		now, known := changed.Source.PropertyDigests(name, f.Constants)
		if known && len(now) == 0 && recorded == nil {
			return "the changed module defines " + name + " as TRUE"
		}
		if !known || recorded == nil {
			continue
		}
		before, _ := recorded.Source.PropertyDigests(name, registry.Module(entry).Constants())
		if slices.ContainsFunc(before, func(conjunct string) bool { return !slices.Contains(now, conjunct) }) {
			return "the change edits " + name + " or a definition that it uses"
		}
	}
	return ""
}

// recordedModule loads the current form of the files that recorded the trace, with the named properties.
func (m *moduleChange) recordedModule(ctx context.Context, names []string) (registry.Entry, error) {
	source, err := m.trace.Source.Find()
	if err != nil {
		return nil, err
	}
	return m.loader.ModuleFor(ctx, source, m.trace, names...)
}
