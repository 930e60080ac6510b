package modes

// This file converts between all constants and their stored form, which is a mode and the differences from it.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/traces"
)

// scenarioFor returns the scenario in mode m whose parameters are those of set, or else the defaults.
// The parameters may exceed the limits of a question.
func (c *Catalog) scenarioFor(e *registry.Entry, m *Mode, set map[string]string) *Scenario {
	s := &Scenario{Catalog: c, Mode: m, Values: map[string]int{}, Given: map[string]int{}}
	for name, value := range set {
		i := slices.IndexFunc(c.Parameters, func(p Parameter) bool { return p.Constant == name })
		if n, err := strconv.Atoi(value); i >= 0 && err == nil {
			s.Given[c.Parameters[i].Name] = n
		}
	}
	for _, p := range c.Parameters {
		s.Values[p.Name] = s.valueOf(p)
	}
	return s
}

// valueOf returns the given value of a parameter, or its default. The earlier parameters must have their values.
func (s *Scenario) valueOf(p Parameter) int {
	if n, given := s.Given[p.Name]; given {
		return n
	}
	if p.Fault && s.Catalog.NamesFault(Question{Values: s.Given}) {
		return 0
	}
	return min(p.Default, cmp.Or(s.Values[p.AtMost], p.Max))
}

// Expand completes set with the constants that the check of mode m has. If m is nil, it adds only
// the sizes, the bounds and the settings of the search.
func (c *Catalog) Expand(e *registry.Entry, m *Mode, set map[string]string) map[string]string {
	return collect.Merged(c.scenarioFor(e, m, set).constants(e), set)
}

// constants returns the settings of a mode's scenario.
func (s *Scenario) constants(e *registry.Entry) map[string]string {
	version := map[string]string{e.Variants().Key(): s.Catalog.Version}
	return collect.Merged(version, s.settings())
}

// Differences returns the fewest constants that Expand turns into the model of set. It returns nil if set is invalid.
func (c *Catalog) Differences(e *registry.Entry, m *Mode, set map[string]string) map[string]string {
	changes, ok := Fewest(registry.Variant{Entry: e, Set: set}, func(changes map[string]string) map[string]string {
		all := c.Expand(e, m, changes)
		e.Profile(nil).AddImplied(changes, all, "on")
		return all
	})
	if !ok {
		return nil
	}
	return changes
}

// UnchangedMode returns the scenario of set if set differs from a mode only in its parameters, and otherwise nil.
func (c *Catalog) UnchangedMode(e *registry.Entry, set map[string]string) *Scenario {
	m := c.ModeOf(e, set)
	if m == nil {
		return nil
	}
	values := Values(e, set)
	s := c.scenarioFor(e, m, values) // A trace omits the parameters that have the model's default.
	if !areAlike(e, values, Values(e, s.constants(e))) {
		return nil
	}
	return s
}

// UnchangedRelease is UnchangedMode for a release. The catalog may be nil.
func (c *Catalog) UnchangedRelease(e *registry.Entry, set map[string]string) *Scenario {
	if c == nil {
		return nil
	}
	key, versionKey := e.Variants().Key(), e.Variants().VersionKey()
	s := c.ScenarioOf(e, set, set[versionKey], "")
	if s == nil || s.Mode != nil {
		return nil
	}
	standard := s.constants(e)
	if standard[key] = set[key]; set[versionKey] != "" {
		standard[versionKey] = set[versionKey]
	}
	if !areAlike(e, Values(e, set), Values(e, standard)) {
		return nil
	}
	return s
}

// areAlike reports whether two results of Values differ only in constants that change no result.
func areAlike(e *registry.Entry, values, standard map[string]string) bool {
	for name, value := range values {
		if value != standard[name] && !e.Profile(nil).IsTuning(name) {
			return false
		}
	}
	return true
}

// Fewest returns the fewest assignments that complete turns into the constants of m.
func Fewest(m registry.Variant, complete func(changes map[string]string) map[string]string) (changes map[string]string, ok bool) {
	want, err := registry.Values(m.Entry, m.Set)
	if err != nil {
		return nil, false
	}
	changes = map[string]string{}
	for name := range complete(m.Set) {
		changes[name] = cmp.Or(want[name], m.Set[name])
	}
	suffices := func() bool {
		got, err := registry.Values(m.Entry, complete(changes))
		return err == nil && areAlike(m.Entry, got, want)
	}
	for before := 0; before != len(changes); { // One assignment can change the default of another.
		before = len(changes)
		for _, name := range slices.Sorted(maps.Keys(changes)) {
			value := changes[name]
			if delete(changes, name); !suffices() {
				changes[name] = value
			}
		}
	}
	return changes, suffices()
}

// Properties returns the invariants of the guarantees that can fail with the given constants.
func (c *Catalog) Properties(e *registry.Entry, set map[string]string) []string {
	return (&Scenario{Catalog: c, Values: c.parameters(Values(e, set))}).Invariants()
}

// ModeOfTrace returns the mode of a trace, or nil. The constants decide if they are those of a mode,
// because a replay can change the mode, and because the traces of earlier releases store none.
func (c *Catalog) ModeOfTrace(e *registry.Entry, f *traces.File) *Mode {
	if c == nil || f.Source != nil || Values(e, f.Constants)[e.Variants().Key()] != c.Version {
		return nil
	}
	return cmp.Or(c.ModeOf(e, f.Constants), c.Mode(f.Spec.Mode))
}

// Annotate sets f.Mode if the trace has a mode. Both c and f may be nil.
func (c *Catalog) Annotate(e *registry.Entry, f *traces.File) {
	if f == nil {
		return
	}
	m := c.ModeOfTrace(e, f)
	if m == nil {
		return
	}
	if set := c.Differences(e, m, f.Constants); set != nil {
		f.Mode = &traces.ModeSetup{Name: m.Name, Set: set}
	}
}
