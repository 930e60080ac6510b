package diagnose

// This file moves a trace from one mode to another.

import (
	"maps"
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
	"mc/traces"
)

// modeChange returns the mode of f and the mode with the given name. Either may be nil.
func modeChange(own *registry.Entry, f *traces.File, name string) (c *modes.Catalog, from, to *modes.Mode) {
	if c = modes.Of(own); c == nil || name == "" {
		return nil, nil, nil
	}
	return c, c.ModeOfTrace(own, f), c.Mode(name)
}

// variantFor returns the model of f under the named mode or protocol version.
func variantFor(models registry.Models, own *registry.Entry, f *traces.File, name string) (registry.Variant, error) {
	c, from, to := modeChange(own, f, name)
	switch {
	case to != nil && from != nil:
		set, err := to.Apply(own, f.Constants)
		return registry.Variant{Entry: own, Set: set}, err
	case to != nil:
		return inMode(models, own, f, to)
	}
	if from == nil && c != nil && f.Spec.Hash == "" { // The check may have changed some constants of a mode.
		from = c.ModeOfSpec(f.Spec.Name)
	}
	if from == nil {
		return models.As(own, name, f.Constants)
	}
	set, err := c.Without(from, own, f.Constants) // The version has its own rules in place of the mode's.
	if err != nil {
		return registry.Variant{}, err
	}
	return models.As(own, name, set)
}

// inMode returns the model of a trace that no mode has recorded in mode m. The trace keeps
// its sizes, faults and settings, and the mode replaces every rule of its protocol.
func inMode(models registry.Models, own *registry.Entry, f *traces.File, m *modes.Mode) (registry.Variant, error) {
	constants, err := own.Constants(f.Constants)
	if err != nil {
		return registry.Variant{}, err
	}
	c, set := modes.Of(own), maps.Clone(f.Constants)
	for _, k := range constants {
		if k.Role == model.OfVariant && k.Name != own.Variants().Key() {
			delete(set, k.Name)
		}
	}
	v, err := models.As(own, c.Version, set)
	if err == nil {
		maps.Copy(v.Set, c.Constants(own, m))
	}
	return v, err
}

// designs returns the modes after that of a finite trace, the nearest first, and then the proposal.
// For a trace without a mode, the proposal is a last resort.
func (m *catalog) designs() (fixes []Fix) {
	if m.Trace.Loop != nil {
		return nil
	}
	last := ""
	if m.mode != nil {
		for _, later := range m.modes.After(m.mode.Name) {
			last = later.Name
			fixes = append(fixes, Fix{Rules: m.changeTo(later), Kind: Released, Tickets: []string{later.Ref}, Preferred: true,
				name: later.Ref, rule: later.Rule})
		}
	}
	if p := m.modes.Proposal; p != nil && m.values[p.Constant] != p.Value {
		change := Rules{As: last, Set: []Value{{p.Constant, p.Value}}}
		fixes = append(fixes, Fix{Rules: change, Kind: Unreleased, Tickets: []string{p.Ref}, Preferred: m.mode != nil, LastResort: m.mode == nil,
			name: p.Name, rule: m.modes.Profile.Words.Fix(p.Constant, p.Value)})
	}
	return fixes
}

// changeTo returns the change from the trace's mode to a later one. If the user's settings have turned
// a later mode into the trace's, they would override any mode, so the change sets the constants instead.
func (m *catalog) changeTo(to modes.Mode) (change Rules) {
	isRequested := func(mode modes.Mode) bool { return mode.Name == m.Trace.Spec.Mode }
	if !slices.ContainsFunc(m.modes.After(m.mode.Name), isRequested) {
		return Rules{As: to.Name}
	}
	values := modes.Values(m.Entry, m.Trace.Constants)
	for _, s := range to.Set {
		if values[s.Name] != s.Value {
			change.Set = append(change.Set, Value{s.Name, s.Value})
		}
	}
	return change
}

// isSwitched reports whether the user has replaced a rule of the trace's mode or version, which makes that rule a suspect.
// A spec file without a mode has no such suspects, because its rules often reconstruct a release.
func (m *catalog) isSwitched(c model.Constant) bool {
	spec, current := m.Trace.Spec, m.values[c.Name]
	hasOwnRules := spec.Hash != "" && spec.Mode == ""
	isChanged := !c.NotThere && current != c.Default && current != m.modeValues[c.Name]
	isProtective := c.Switch && current == c.Prevents.By
	return c.Role == model.OfVariant && c.Ref != "" && isChanged && !isProtective && !hasOwnRules
}

// restoresMode reports whether a fix only restores a rule of the trace's mode.
// The mode's safeguard does not count, because it only hides the bug that the next mode fixes.
func (m *catalog) restoresMode(f Fix) bool {
	if m.mode == nil || len(f.Rules.Set) != 1 || f.isDesign() {
		return false
	}
	c := m.constant(f.Rules.Set[0].Name)
	return m.isSwitched(c) && (m.mode.Safeguard == nil || m.mode.Safeguard.Name != c.Name)
}
