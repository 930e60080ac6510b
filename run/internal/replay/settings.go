package replay

// This file applies the recorded settings of a trace to a module whose constants have changed.

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"mc/run/registry"
	"mc/traces"
)

// updateSettings replaces m.trace if its settings no longer load. A new constant takes its value from the
// trace's spec. If one recorded setting is gone and one constant is new, that constant takes the recorded value.
// The result has a sentence for each such setting. If neither helps, the replay reports the error.
func (m *moduleChange) updateSettings(ctx context.Context) (notes []string) {
	f := m.trace
	if _, err := m.loader.ModuleFor(ctx, nil, f); !isConfigError(err) {
		return nil
	}
	added := map[string]string{}
	if m.spec != nil {
		maps.Copy(added, m.spec.Constants())
		maps.DeleteFunc(added, func(name, _ string) bool { return f.Constants[name] != "" })
	}
	for _, gone := range append([]string{""}, slices.Sorted(maps.Keys(f.Source.Set))...) {
		entry, err := m.loader.ModuleFor(ctx, nil, withSettings(f, gone, added))
		if err != nil {
			continue
		}
		if gone != "" {
			module := registry.Module(entry)
			fresh := slices.DeleteFunc(slices.Sorted(maps.Keys(module.Constants())), func(name string) bool { return f.Constants[name] != "" })
			if len(fresh) != 1 || module.System().Source.Defines(gone) {
				return nil
			}
			added[fresh[0]] = f.Source.Set[gone]
			notes = append(notes, fmt.Sprintf("The constant %s is gone.", gone))
		}
		for _, name := range slices.Sorted(maps.Keys(added)) {
			notes = append(notes, fmt.Sprintf("The replay sets the new constant %s to %s.", name, added[name]))
		}
		m.trace = withSettings(f, gone, added)
		return notes
	}
	return nil
}

// withSettings returns a copy of f without the setting gone, and with further settings.
func withSettings(f *traces.File, gone string, added map[string]string) *traces.File {
	update := func(recorded map[string]string) map[string]string {
		values := maps.Clone(added)
		maps.Copy(values, recorded)
		delete(values, gone)
		return values
	}
	updated, source := *f, *f.Source
	source.Set = update(source.Set)
	updated.Source, updated.Constants = &source, update(f.Constants)
	return &updated
}
