package matrix

// This file finds the constants for a mixture: a version with some rules of other versions.

import (
	"fmt"
	"maps"
	"sync"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/registry"
)

// mixture has the constants to set, and the effective values that result.
// Callers share both maps, and must not modify them.
type mixture struct{ set, values map[string]string }

// mixer finds the mixtures of one cell. It keeps its results, because the search for a
// smallest fix asks for the same mixtures many times, and an invalid one tries every base.
type mixer struct {
	entry  *registry.Entry
	values map[string]string // the cell's effective values
	bases  []func() mixture
	found  map[string]*mixture
}

// newMixer returns a mixer for a cell. The bases are the cell's constants, followed by the row's constants in each version.
// The mixer starts from each base in turn, because a constant that one version rejects may be valid in another.
func newMixer(e *registry.Entry, values map[string]string, bases []map[string]string) *mixer {
	m := &mixer{entry: e, values: values, found: map[string]*mixture{}}
	for _, set := range bases {
		m.bases = append(m.bases, sync.OnceValue(func() mixture { return mixture{set, known.EffectiveValues(e, set)} }))
	}
	return m
}

// with returns the mixture that differs from the cell only by the changes, or nil if the model rejects it.
func (m *mixer) with(changes map[string]string) *mixture {
	key := fmt.Sprintf("%q", changes)
	found, ok := m.found[key]
	if !ok {
		found = m.find(collect.Merged(m.values, changes))
		m.found[key] = found
	}
	return found
}

func (m *mixer) find(want map[string]string) *mixture {
	for _, base := range m.bases {
		if found := m.adjust(base(), want); found != nil {
			if _, err := m.entry.Vocabulary(found.set); err != nil {
				return nil // The values conflict, so no other base can help.
			}
			return found
		}
	}
	return nil
}

// adjust sets the constants whose values differ from the wanted ones. It repeats that,
// because one constant can change the default of another. It returns nil if differences remain.
func (m *mixer) adjust(base mixture, want map[string]string) *mixture {
	const rounds = 4
	set, values := maps.Clone(base.set), base.values
	for round := 0; round < rounds && values != nil; round++ {
		same := true
		for name, value := range want {
			if values[name] != value {
				set[name], same = value, false
			}
		}
		if same {
			return &mixture{set, values}
		}
		values = known.EffectiveValues(m.entry, set)
	}
	return nil
}
