package load

// This file decides whether the liveness properties of a request are those of a mode or a release.

import (
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model/transition"
)

// livenessOf returns the liveness check of a resolved target, or nil if it has no liveness property
// or names no mode or release. unresolved is its spec before that step.
func (l *Loader) livenessOf(t *Target, c *modes.Catalog, unresolved *specfile.Spec) *modes.LivenessCheck {
	isSearch := c != nil && t.Spec.Script() == nil && t.Proof == nil
	if !isSearch || c.Liveness.Bounds == nil {
		return nil
	}
	properties := t.LivenessProperties()
	if properties == nil {
		return nil
	}
	release := t.namedRelease()
	namesVersion := t.Spec.Mode != "" || release != ""
	if t.Scenario == nil && (t.Origin.IsBuiltin() || !namesVersion) {
		return nil
	}
	expectsCount := slices.ContainsFunc(properties, func(name string) bool { return t.Spec.Expect[name].Length > 0 })
	check := &modes.LivenessCheck{Catalog: c, Scenario: t.Scenario, Fixed: t.fixedConstants(unresolved),
		OptionPrefix: l.OptionPrefix,
		KeepsBounds:  expectsCount,
		AsksSymmetry: unresolved.Symmetry == specfile.On}
	namesOnlyRelease := t.Origin == FromModel && l.Model == "" && release != ""
	if t.Scenario == nil && namesOnlyRelease {
		check.Scenario = l.scenarioOfRelease(t, c, release, check.Fixed)
		check.LacksScenario = check.Scenario != nil
	}
	return check
}

// storedLiveness is livenessOf for a spec that repeats a stored search, of which only the constants show a mode or a release.
func (l *Loader) storedLiveness(t *Target) *modes.LivenessCheck {
	c, entry := l.ModesOf(t.Spec.Model)
	if c == nil || c.Liveness.Bounds == nil {
		return nil
	}
	if c.ModeOf(entry, t.Job.Set) == nil && t.namedRelease() == "" {
		return nil
	}
	check := &modes.LivenessCheck{Catalog: c, KeepsBounds: true}
	own := c.Liveness.Set
	if isPlanned := len(own) > 0 && modes.Values(t.Entry, t.Job.Set)[own[0].Name] == own[0].Value; isPlanned { // The catalog has planned that search.
		for _, s := range own {
			check.Fixed = append(check.Fixed, s.Name)
		}
	}
	return check
}

// scenarioOfRelease returns the scenario of a release with the parameters that the user has set.
// It returns nil if those are outside the limits of a question.
func (l *Loader) scenarioOfRelease(t *Target, c *modes.Catalog, release string, fixed []string) *modes.Scenario {
	q, values := modes.Question{Release: release, Values: map[string]int{}}, modes.Values(t.Entry, t.Job.Set)
	for _, p := range c.Parameters {
		if n, err := strconv.Atoi(values[p.Constant]); err == nil && slices.Contains(fixed, p.Constant) {
			q.Values[p.Name] = n
		}
	}
	s, _ := c.Scenario(q, l.OptionPrefix)
	return s
}

// LivenessProperties returns the liveness properties that a resolved target checks, under the names that results use.
func (t *Target) LivenessProperties() (list []string) {
	for _, p := range t.LookUp(t.Job.Options.Check) { // No liveness property of a mode is a default.
		if p.Temporal {
			list = append(list, p.Name)
		}
	}
	return list
}

// namedRelease returns the release that the request or the spec of a resolved target names, or "".
func (t *Target) namedRelease() string {
	if t.Overrides.Release != "" {
		return t.Overrides.Release
	}
	key := t.Entry.Variants().VersionKey()
	if version := modes.Values(t.Entry, t.Job.Set)[key]; version != modes.Values(t.Entry, nil)[key] {
		return version
	}
	return ""
}

// writtenConstants returns the constants of a resolved target that the user has set, under the names that users write.
func (t *Target) writtenConstants(entry *registry.Entry, unresolved *specfile.Spec) (list []string) {
	written := unresolved.Set
	if t.IsQuestion() { // mc has written the other constants of this spec.
		written, _ = ParseAssignments("", t.Overrides.Set) // The target has accepted them.
		for _, parameter := range t.Scenario.Catalog.Parameters {
			if _, isGiven := t.Scenario.Given[parameter.Name]; isGiven {
				list = append(list, parameter.Constant)
			}
		}
	}
	release := t.namedRelease()
	for name, value := range written {
		assignments, _ := names.Constants(entry, release, map[string]string{name: value}) // As above.
		for _, a := range assignments {
			list = append(list, a.Constant)
		}
	}
	slices.Sort(list)
	return list
}

// fixedConstants returns the written constants that a liveness check keeps. It omits those that have the values of a question.
func (t *Target) fixedConstants(unresolved *specfile.Spec) []string {
	s := t.Scenario
	if s == nil || t.IsQuestion() || t.Spec.Mode != "" || t.Spec.DerivesBounds {
		return t.Written
	}
	return slices.DeleteFunc(slices.Clone(t.Written), func(name string) bool {
		return slices.ContainsFunc(s.Catalog.Bounds, func(b modes.Bound) bool {
			return b.Name == name && unresolved.Set[name] == strconv.Itoa(b.Value(s.Values))
		})
	})
}

// PlansLiveness reports whether the searches of the catalog check the target's liveness properties.
func (t *Target) PlansLiveness() bool { return t.Liveness != nil && !t.Liveness.KeepsBounds }

// Model returns the constants of a resolved target, as the catalog's liveness check needs them.
func (t *Target) Model() modes.Model {
	m := modes.Model{Values: modes.Values(t.Entry, t.Job.Set), Accepts: func(changes map[string]string) bool {
		_, err := t.Entry.Vocabulary(t.WithConstants(changes))
		return err == nil
	}}
	if sys := t.System(); sys != nil {
		checked, _ := sys.Select(t.Job.Options.Check) // The search reports the error.
		for _, p := range checked {
			if r := transition.ReadSetOf(p); r != nil {
				m.Read = append(m.Read, r.Constants...)
			}
		}
	}
	return m
}

// System returns the model of a resolved target, or nil. The search reports the error.
func (t *Target) System() *transition.System {
	if t.Entry == nil {
		return nil
	}
	m, _ := t.Entry.System(t.Job)
	return m
}

// WithConstants returns the constants of a target with some changes.
func (t *Target) WithConstants(changes map[string]string) map[string]string {
	return collect.Merged(t.Job.Set, changes)
}
