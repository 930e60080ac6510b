package explore

// This file builds the place of a mode, and describes a place by its difference from a mode.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"mc/internal/wording"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/registry"
	"mc/run/specfile"
)

// modeKey selects another mode in the Set of a place that has a Mode.
const modeKey = "mode"

// modes returns the program's modes and their model, or nil.
func (e *Engine) modes() (*modes.Catalog, registry.Entry) {
	c, entry, _ := load.Host{Suite: *e.suite}.Modes()
	return c, entry
}

// with returns a copy of a place with further constants.
func (at Place) with(constants map[string]string) Place {
	set := map[string]string{}
	maps.Copy(set, at.Set)
	maps.Copy(set, constants)
	if at.Set = set; at.Mode != "" {
		at.Mode = cmp.Or(set[modeKey], at.Mode)
		delete(set, modeKey)
	}
	return at
}

// modeSpec returns the spec that mc check uses for the mode of a place. The caller applies the place's constants.
func (e *Engine) modeSpec(asked Place) (*specfile.Spec, error) {
	c, entry := e.modes()
	if c == nil {
		return nil, errors.New("no model in this program has modes; choose a spec on the home page")
	}
	if c.Mode(asked.Mode) == nil {
		return nil, fmt.Errorf("the address names the unknown mode %q; use %s", asked.Mode, wording.List(c.Names(), "or"))
	}
	s, err := c.Scenario(modes.Question{Mode: asked.Mode}, "")
	if err != nil {
		return nil, err
	}
	key, origin := entry.Variants().Key(), specfile.Place{Flag: "mode " + asked.Mode}
	spec := s.Spec(key, origin)
	if spec.Set, err = entry.Current(spec.Set); err != nil {
		return nil, err
	}
	changes, err := entry.Current(asked.Set)
	if err != nil {
		return nil, err
	}
	if own := c.ScenarioOf(entry, Place{Set: spec.Set}.with(changes).Set, "", ""); own != nil {
		spec.Name, spec.Check = own.Name(), own.Spec(key, origin).Check // The guarantees depend on the faults.
	}
	if cmp.Or(changes[key], c.Version) != c.Version { // A version has its own rules in place of the mode's.
		spec.Set, err = c.Without(s.Mode, entry, spec.Set)
	}
	if !e.areBounds(c, changes) || asked.Without != nil || asked.Init != nil { // The change may rule out a reduction.
		spec.Symmetry = specfile.Off
		maps.DeleteFunc(spec.Set, func(name, _ string) bool { return wording.IsTuning(c.Model, name) })
	}
	spec.Title = wording.Capital(s.Subject()) + ": " + s.Mode.Summary
	return spec, err
}

// areBounds reports whether some constants only set the size of the cluster and the number of faults.
func (e *Engine) areBounds(c *modes.Catalog, set map[string]string) bool {
	rules, err := e.playground(c.Model)
	if err != nil {
		return false
	}
	for name := range set {
		shown := wording.Constant(c.Model, name)
		isParameter := slices.ContainsFunc(c.Parameters, func(p modes.Parameter) bool { return p.Constant == shown })
		isBound := slices.ContainsFunc(c.Bounds, func(b modes.Bound) bool { return b.Name == shown })
		if !isParameter && !isBound && rules.Limits[name] == 0 {
			return false
		}
	}
	return true
}

// mode returns the mode of a place, or nil.
func (p *place) mode() *modes.Mode {
	if p.place.Mode != "" && p.spec.Constants()[p.entry.Variants().Key()] == p.modes.Version {
		return p.modes.Mode(p.place.Mode)
	}
	return p.modes.ModeOf(p.entry, p.spec.Constants())
}

// changesFrom returns the constants in which a place differs from the defaults of a mode.
func (e *Engine) changesFrom(m *modes.Mode, p *place) (map[string]string, error) {
	standard, err := e.modeSpec(Place{Mode: m.Name})
	if err != nil {
		return nil, err
	}
	before, err := registry.Values(p.entry, standard.Set)
	if err != nil {
		return nil, err
	}
	after, err := registry.Values(p.entry, p.spec.Constants())
	named := Place{Set: standard.Set}.with(p.spec.Constants()).Set
	maps.DeleteFunc(after, func(name, value string) bool {
		return named[name] == "" || value == before[name] || wording.IsTuning(p.entry.Name(), name)
	})
	return after, err
}

// byMode returns the same model as p, named by its mode and the constants that differ from it.
// It returns p if p has no mode, or if the mode cannot express it.
func (e *Engine) byMode(p *place) *place {
	m := p.mode()
	if m == nil {
		return p
	}
	changes, err := e.changesFrom(m, p)
	if err != nil {
		return p
	}
	short, err := e.at(Place{Mode: m.Name, Set: changes, Without: p.spec.Without, Init: p.spec.Init, Start: p.place.Start, Property: p.place.Property})
	if err != nil {
		return p
	}
	return short
}

// describeMode adds the mode of a place to its description. If the address names the mode,
// the reader chooses among modes instead of versions.
func (e *Engine) describeMode(p *place, s *Setting) (err error) {
	m := p.mode()
	if m == nil {
		return nil
	}
	if s.Mode = m.Name; p.place.Spec == "" {
		s.Changed, err = e.changesFrom(m, p)
	}
	if i := slices.IndexFunc(s.Settings, func(c Constant) bool { return c.Name == s.Variant }); i >= 0 && p.place.Mode != "" {
		s.Variant, s.Variants = modeKey, p.modes.Names()
		s.Settings[i] = Constant{Name: modeKey, Value: m.Name, Default: m.Name, Doc: p.modes.Caveat + ".", Kind: "choice", Choices: s.Variants}
	}
	return err
}

// guaranteeOf returns the guarantee that a property checks, or the zero value.
func (p *place) guaranteeOf(property string) (g modes.Guarantee) {
	if p.modes != nil {
		g, _ = p.modes.GuaranteeOf(property)
	}
	return g
}

// checksMainGuarantee reports whether a property is a part of the first guarantee of the modes.
func (p *place) checksMainGuarantee(property string) bool {
	g := p.guaranteeOf(property)
	return g.Property != "" && g.Property == p.modes.Guarantees[0].Property
}
