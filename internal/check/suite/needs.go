package suite

// This file turns on the history and the events that the properties of a spec read.

import (
	"maps"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/transition"
)

// neededSettings returns the settings that meet the needs of the checked properties, and only add history or events.
// It never replaces a value that the resolved spec sets. A script gets no events, because its steps determine them.
func neededSettings(spec *specfile.Spec, entry *registry.Entry) map[string]string {
	key := entry.Variants().Key()
	if key == "" || len(spec.Check) == 0 {
		return nil
	}
	set := spec.Constants()
	history, events := modes.OnDemand(entry)
	isFixed := func(s modes.Setting) bool {
		return spec.Set[s.Name] != "" || spec.MayTurnOn != nil && !slices.Contains(spec.MayTurnOn, s.Name)
	}
	if history = slices.DeleteFunc(history, isFixed); spec.Script() != nil {
		events = nil
	}
	if len(history)+len(events) == 0 {
		return nil
	}
	raised := set
	for _, needs := range checkedNeeds(spec, entry, set[key] != "") {
		raised = meet(entry, raised, needs, history)
		withEvents := raised
		for _, need := range needs {
			alternatives := slices.DeleteFunc(slices.Clone(events), func(s modes.Setting) bool { return !slices.Contains(model.ConstantsOf(need), s.Name) })
			if !slices.ContainsFunc(alternatives, isFixed) { // A user who turns one off wants no substitute.
				withEvents = meet(entry, withEvents, []string{need}, alternatives)
			}
		}
		if countUnmet(entry, withEvents, needs) == 0 { // Otherwise the larger search would still not test the property.
			raised = withEvents
		}
	}
	added := maps.Clone(raised)
	maps.DeleteFunc(added, func(name, value string) bool { return set[name] == value })
	return added
}

// meet returns set with each of the candidates that meets a further need.
func meet(entry *registry.Entry, set map[string]string, needs []string, candidates []modes.Setting) map[string]string {
	unmet := countUnmet(entry, set, needs)
	for _, s := range candidates {
		if unmet == 0 {
			break
		}
		raised := collect.Merged(set, map[string]string{s.Name: s.Value})
		if n := countUnmet(entry, raised, needs); n < unmet {
			if _, err := entry.Vocabulary(raised); err == nil { // Another setting may exclude this one.
				set, unmet = raised, n
			}
		}
	}
	return set
}

// checkedNeeds returns the needs of each property of the user's, and with builtin of the model's too.
// It skips a property that is expected to be vacuous.
func checkedNeeds(spec *specfile.Spec, entry *registry.Entry, builtin bool) (needs [][]string) {
	m, err := entry.System(registry.Job{Set: spec.Constants()})
	if err != nil { // The search reports the error.
		return nil
	}
	for _, p := range m.Properties {
		isTested := slices.Contains(spec.Check, p.Name) && spec.Expect[p.Name].Verdict != model.Vacuous
		if isTested && p.Needs != nil && (builtin || p.Family == transition.UserFamily) {
			needs = append(needs, p.Needs)
		}
	}
	return needs
}

// countUnmet returns the number of needs that some constants do not meet.
func countUnmet(entry *registry.Entry, set map[string]string, needs []string) int {
	constants, _ := entry.Constants(set)
	values, _ := model.Resolve(constants, set)
	return len(model.Unmet(constants, values, needs))
}
