package load

// This file resolves the specs of modes: those of questions, and the files that name one.

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
)

// hasScenario reports whether the spec of a target is the search of a mode or a release, as flags would ask for it.
// Such a spec names a mode or derives its bounds. Its name and its constants do not matter.
// The answer selects the layout of the result and the theorems, and lets mc turn off a symmetry that it chose.
func (t *Target) hasScenario() bool {
	s := t.Spec
	return s.Script() == nil && s.Init == nil && (s.Mode != "" || s.DerivesBounds)
}

// resolveWithModes is resolve. The catalog is nil if the model has no modes. For the spec of a mode or a release, it also
// sets Scenario, and turns off symmetry reduction if a property or a constant forbids it, unless a flag asks for it.
// A saved run may have begun without that reduction, whatever its spec says.
func (l *Loader) resolveWithModes(ctx context.Context, t *Target, c *modes.Catalog, entry *registry.Entry) error {
	hasScenario := t.Scenario != nil || t.hasScenario()
	if c == nil || !hasScenario && l.Continues == nil {
		return l.resolve(ctx, t)
	}
	plain, unresolved := *t, t.Spec.Clone()
	plain.Spec = t.Spec.Clone()
	plain.Spec.Symmetry = specfile.Off
	err := l.resolve(ctx, t)
	if err != nil && t.Overrides.Symmetry != "" {
		return err
	}
	disablesOneInstance := slices.ContainsFunc(t.Job.Without, func(action string) bool { return len(strings.Fields(action)) > 1 })
	if err != nil || disablesOneInstance && t.Overrides.Symmetry == "" {
		if err := l.resolve(ctx, &plain); err != nil {
			return err
		}
		*t = plain
	}
	if !hasScenario {
		return nil
	}
	if t.Scenario == nil {
		t.Scenario = c.ScenarioOf(entry, t.Job.Set, t.Spec.Asked, l.OptionPrefix)
	}
	if t.Scenario == nil && t.Spec.Mode != "" {
		t.Scenario = c.ScenarioIn(t.Spec.Mode, entry, t.Job.Set, l.OptionPrefix)
	}
	if t.Scenario == nil {
		return nil
	}
	standard := l.specOf(t.Scenario, entry)
	standard.Uncorrected = t.Spec.Uncorrected
	if _, err := l.Suite.Resolve(standard); err != nil { // The file has another version, which the modes do not support.
		t.Scenario = nil
		return nil
	}
	if m := t.Scenario.Mode; m != nil {
		t.Job.Spec.Mode = m.Name
	}
	t.selectGuarantees(unresolved) // The scenario of a spec file is known only now.
	t.Scenario.Changes = changes(c, entry, standard.Constants(), t.Job.Set)
	t.Scenario.Raised = raised(t.Scenario.Changes, modes.Values(entry, standard.Constants()))
	for _, action := range t.Job.Without {
		t.Scenario.Changes = append(t.Scenario.Changes, "no "+action)
	}
	return nil
}

// raised returns the changes that may add states: all but those that lower a number or turn something off.
func raised(changes []string, standard map[string]string) []string {
	return slices.DeleteFunc(slices.Clone(changes), func(change string) bool {
		name, value, _ := strings.Cut(change, "=")
		now, errNow := strconv.Atoi(value)
		before, errBefore := strconv.Atoi(standard[name])
		return value == "off" || errNow == nil && errBefore == nil && now < before
	})
}

// changes lists the constants that either set names, and whose value in the second one differs.
// It omits corrections that have no effect, and history.
func changes(c *modes.Catalog, entry *registry.Entry, standard, set map[string]string) (list []string) {
	before, after := modes.Values(entry, standard), modes.Values(entry, set)
	named := collect.Merged(standard, set)
	for _, name := range entry.Profile(nil).ImpliedSwitches(set) {
		before[name] = "on"
	}
	for _, fix := range c.Corrections {
		if after[fix.Affects.Name] != fix.Affects.Value {
			delete(named, fix.Name)
		}
	}
	if history := c.Tracking; history != nil && after[history.Name] == history.Value {
		delete(named, history.Name)
	}
	for name := range named {
		if before[name] != after[name] && !entry.Profile(nil).IsTuning(name) {
			list = append(list, name+"="+after[name])
		}
	}
	slices.Sort(list)
	return list
}
