package web

// This file builds the place of a mode, and describes a place by its difference from a mode.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/releases"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/traces"
)

// modeKey selects another mode in the Set of a place that has a Mode.
const modeKey = "mode"

// modes returns the program's modes, or nil.
func (e *Engine) modes() *modes.Catalog {
	c, _, _ := load.Host{Suite: *e.suite}.Modes()
	return c
}

// with returns a copy of a place with further constants.
func (at Place) with(constants map[string]string) Place {
	set := collect.Merged(at.Set, constants)
	if at.Set = set; at.Mode != "" {
		at.Mode = cmp.Or(set[modeKey], at.Mode)
		delete(set, modeKey)
	}
	return at
}

// PlaceOfMode returns the place of a question about a mode. It keeps every constant that the flags
// name, even one with its default value, because a check does not raise such a bound.
func PlaceOfMode(t load.Target) Place {
	set, _ := load.ParseAssignments("", t.Overrides.Set) // The target has accepted them.
	for _, parameter := range t.Scenario.Catalog.Parameters {
		if n, isGiven := t.Scenario.Given[parameter.Name]; isGiven {
			set[parameter.Constant] = strconv.Itoa(n)
		}
	}
	return Place{Mode: t.Scenario.Mode.Name, Set: set, Without: t.Spec.Without}
}

// writtenConstants returns the constants that a place sets, also those that it names by a configuration setting.
func (p *place) writtenConstants() map[string]string {
	set := maps.Clone(p.spec.Constants())
	maps.DeleteFunc(set, func(name, _ string) bool { return !slices.Contains(p.target.Written, name) })
	return set
}

// modeSpec returns the spec that mc check uses for the mode of a place. The caller applies the place's constants.
func (e *Engine) modeSpec(asked Place) (*specfile.Spec, error) {
	c := e.modes()
	if c == nil {
		return nil, errors.New("no model in this program has modes; choose a spec on the home page")
	}
	m := c.Mode(asked.Mode)
	if m == nil {
		return nil, fmt.Errorf("the address names the unknown mode %q; use %s", asked.Mode, english.List(c.Names(), "or"))
	}
	spec := specfile.New(c.Model, specfile.Place{Flag: "mode " + m.Name})
	spec.Name, spec.Mode, spec.Limits.States = m.Name+"-mode", m.Name, c.MaxStates

	reduced := spec.Clone() // A constant or a disabled action can rule out symmetry reduction.
	reduced.Symmetry, reduced.Set, reduced.Without, reduced.Init = specfile.On, asked.with(nil).Set, asked.Without, asked.Init
	asked.addQuestions(reduced)
	if _, err := e.suite.Resolve(reduced); err == nil {
		spec.Symmetry = specfile.On
	}
	return spec, nil
}

// mode returns the mode of a place, or nil. The constants decide for a place that names none.
func (p *place) mode() *modes.Mode {
	if m := p.modes.Mode(p.spec.Mode); m != nil {
		return m
	}
	return p.modes.ModeOf(p.entry, p.spec.Constants())
}

// byMode returns the same model as p, named by a mode and the constants that differ from it.
// It returns p if m is nil, or if the mode cannot express it.
func (e *Engine) byMode(p *place, m *modes.Mode) *place {
	if m == nil {
		return p
	}
	changes := p.modes.Differences(p.entry, m, p.spec.Constants())
	if changes == nil {
		return p
	}
	named := p.place
	named.Spec, named.Model, named.Mode = "", "", m.Name
	named.Set, named.Without, named.Init = changes, p.spec.Without, p.spec.Init
	short, err := e.at(named)
	if err != nil {
		return p
	}
	return short
}

// describeVersion names the version of a place. The list of versions then has its release, if it has one.
func (p *place) describeVersion(s *Setting) {
	i := slices.IndexFunc(s.Settings, func(c Constant) bool { return c.Name == s.Variant })
	if i < 0 {
		return
	}
	s.Version = diagnose.VersionName(p.entry, &traces.File{Model: p.entry.Name(), Constants: p.recorded})
	s.Changed = maps.Clone(s.Changed)
	delete(s.Changed, s.Variant)
	if base := slices.Index(s.Variants, s.Settings[i].Value); !slices.Contains(s.Variants, s.Version) {
		s.Variants = slices.Insert(slices.Clone(s.Variants), base+1, s.Version)
	}
	s.Settings[i].Value = s.Version
}

// comparable lists the modes, the versions and every release of a model.
func (p *place) comparable() (groups []VersionGroup) {
	if p.modes != nil {
		groups = []VersionGroup{{"Modes", p.modes.Names()}}
	}
	if variants := p.entry.Variants(); variants != nil {
		for _, family := range variants.Families {
			groups = append(groups, VersionGroup{english.Capital(family.Name), namesOfFamily(family)})
		}
	}
	return groups
}

// namesOfFamily lists the members of a family. A family of releases also has those that the model defines as variations of another release.
func namesOfFamily(family model.Family) (names []string) {
	for _, v := range family.List {
		names = append(names, v.Name)
	}
	if family.Versions {
		for _, v := range family.Also {
			names = append(names, v.Name)
		}
		slices.SortStableFunc(names, releases.CompareNames)
	}
	return names
}

// describeMode adds the mode of a place to its description. If the address names the mode,
// the reader chooses among modes instead of versions.
func (p *place) describeMode(s *Setting) {
	m := p.mode()
	if m == nil {
		return
	}
	if s.Mode = m.Name; p.place.Spec == "" {
		s.Changed = p.modes.Differences(p.entry, m, p.spec.Constants())
	}
	if p.place.Mode == "" {
		return
	}
	defaults := p.modes.Expand(p.entry, m, nil)
	for i, c := range s.Settings {
		if s.Settings[i].Default = cmp.Or(defaults[c.Name], c.Default); c.Name == s.Variant {
			s.Settings[i] = Constant{Name: modeKey, Value: m.Name, Default: m.Name, Doc: p.modes.Caveat + ".", Kind: "choice", Choices: p.modes.Names()}
		}
	}
	s.Variant, s.Variants = modeKey, p.modes.Names()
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
