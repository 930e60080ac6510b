package suite

// This file turns on the history that the properties of a spec read.

import (
	"maps"
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/transition"
)

// neededHistory returns the setting that meets a need of a checked property without changing the
// model's behavior, or nil. It never replaces a value that the resolved spec sets.
func (s *Suite) neededHistory(spec *specfile.Spec, entry *registry.Entry) *modes.Setting {
	key := entry.Variants().Key()
	if key == "" || len(spec.Check) == 0 || spec.KeepsHistory {
		return nil
	}
	history := modes.TrackingOf(entry)
	if history == nil || spec.Set[history.Name] != "" {
		return nil
	}
	set := spec.Constants()
	needs := checkedNeeds(spec, entry, set[key] != "")
	if needs == nil {
		return nil
	}
	tracked := maps.Clone(set)
	tracked[history.Name] = history.Value
	if _, err := entry.Vocabulary(tracked); err != nil { // Another setting excludes the history, so the need stays unmet.
		return nil
	}
	if countUnmet(entry, tracked, needs) == countUnmet(entry, set, needs) {
		return nil
	}
	return history
}

// checkedNeeds returns the needs of the user's properties, and with builtin those of the model's too.
// It skips a property that is expected to be vacuous.
func checkedNeeds(spec *specfile.Spec, entry *registry.Entry, builtin bool) (needs []string) {
	m, err := entry.System(registry.Job{Set: spec.Constants()})
	if err != nil { // The search reports the error.
		return nil
	}
	for _, p := range m.Properties {
		isTested := slices.Contains(spec.Check, p.Name) && spec.Expect[p.Name].Verdict != model.Vacuous
		if isTested && (builtin || p.Family == transition.UserFamily) {
			needs = append(needs, p.Needs...)
		}
	}
	return needs
}

// countUnmet returns the number of needs that some valid constants do not meet.
func countUnmet(entry *registry.Entry, set map[string]string, needs []string) int {
	constants, _ := entry.Constants(set)
	values, _ := model.Resolve(constants, set)
	return len(model.Unmet(constants, values, needs))
}
