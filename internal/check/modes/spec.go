package modes

// This file writes the spec of a scenario.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
)

// Spec returns the unresolved spec that checks every guarantee. key is the model's constant
// for versions, and errors in the spec are reported at place.
func (s *Scenario) Spec(key string, place specfile.Place) *specfile.Spec {
	c := s.Catalog
	spec := specfile.New(c.Model, place)
	spec.Name, spec.Symmetry, spec.Limits.States = s.Name(), specfile.On, c.MaxStates
	if spec.Set[key] = s.Release; s.Mode != nil {
		spec.Set[key] = c.Version
	}
	maps.Copy(spec.Set, s.settings())
	spec.Check, spec.ChecksDefaults = s.Invariants(), true
	if s.Mode == nil { // The diagnosis of a release tries the cited fixes first.
		for _, m := range c.Modes[1:] {
			spec.Refs = append(spec.Refs, m.Ref)
		}
	}
	return spec
}

// ModuleSpec is Spec for a catalog of a module, of which file is the original or a copy.
func (s *Scenario) ModuleSpec(file string) *specfile.Spec {
	spec := specfile.ForModule(file)
	spec.Name, spec.Limits.States = s.Name(), s.Catalog.MaxStates
	maps.Copy(spec.Set, s.settings())
	spec.Check = s.Invariants()
	return spec
}

// Invariants returns the invariants of each guarantee that can fail.
func (s *Scenario) Invariants() (list []string) {
	for _, g := range s.Guarantees() {
		list = append(list, s.Catalog.Profile.Conjuncts.Of(s.Property(g))...)
	}
	return list
}

// SizesOf describes the sizes among some constants, which need not be valid for a search.
func (c *Catalog) SizesOf(e *registry.Entry, set map[string]string) []string {
	return (&Scenario{Catalog: c, Values: c.parameters(Values(e, set))}).Sizes()
}

// AllProperties returns the invariants of every guarantee, in the form that applies to the given constants.
func (c *Catalog) AllProperties(e *registry.Entry, set map[string]string) (list []string) {
	s := &Scenario{Catalog: c, Values: c.parameters(Values(e, set))}
	for _, g := range c.Guarantees {
		list = append(list, c.Profile.Conjuncts.Of(s.Property(g))...)
	}
	return list
}

// Text returns the value of the parameter's constant.
func (p Parameter) Text(n int) string {
	if p.Member == "" {
		return strconv.Itoa(n)
	}
	members := make([]string, n)
	for i := range members {
		members[i] = p.Member + strconv.Itoa(i+1)
	}
	return "{" + strings.Join(members, ", ") + "}"
}

// settings returns the value of each constant that the scenario sets, under the name that the catalog writes.
func (s *Scenario) settings() map[string]string {
	set := map[string]string{}
	for _, setting := range slices.Concat(s.chosen(), s.derived()) {
		set[setting.Name] = setting.Value
	}
	return set
}

// chosen returns the settings that the question determines directly.
func (s *Scenario) chosen() (list []Setting) {
	if s.Mode != nil {
		list = slices.Clone(s.Mode.Set)
	}
	for _, p := range s.Catalog.Parameters {
		list = append(list, Setting{Name: p.Constant, Value: p.Text(s.Values[p.Name])})
	}
	return list
}

// derived returns all other settings.
func (s *Scenario) derived() (list []Setting) {
	for _, b := range s.Catalog.Bounds {
		list = append(list, Setting{b.Name, strconv.Itoa(b.Value(s.Values)), b.Doc})
	}
	if list = append(list, s.Catalog.Search...); s.Mode != nil {
		list = append(list, s.Catalog.design()...)
	}
	return list
}

// Starter returns the text of a commented spec with controls, for users to edit.
// It checks what Spec checks.
func (s *Scenario) Starter() string {
	c := s.Catalog
	var text strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&text, format+"\n", args...) }
	settings := func(list []Setting) {
		for _, setting := range list {
			line("%s", strings.TrimRight(fmt.Sprintf("  %-23s # %s", setting.Name+": "+setting.Value, setting.Doc), " #"))
		}
	}
	line("name: %s\nmodel: %s", c.SpecName, c.Model)
	if s.Mode == nil {
		line("release: %q\nderive_bounds: true\nset:", s.Release)
		settings(s.chosen())
	} else {
		line("mode: %s # one of %s\nset:", s.Mode.Name, strings.Join(c.Names(), ", "))
		settings(s.chosen()[len(s.Mode.Set):])
	}
	line("  # mc derives the other bounds from these. To list them, run mc check with -v.")
	line("symmetry: on\nlimits: {states: %d}\ncheck:", c.MaxStates)
	for _, g := range c.Guarantees {
		switch line("  # %s.", g.Text); {
		case !g.If.Hold(s.Values):
			line("  # %s\n  # - %s", g.Otherwise, g.Property)
		case g.Alias != "":
			line("  # This name means %s, or with %s %s.\n  - %s", g.Property, g.Weaker.Fault(), g.Weaker.Property, g.Alias)
		default:
			for _, property := range c.Profile.Conjuncts.Of(g.Property) {
				line("  - %s", property)
			}
		}
	}
	line("# A control is a change that must cause a violation. It shows that this check can fail.\ncontrols:")
	for _, control := range c.Controls {
		if !control.If.Hold(s.Values) || control.Modes != nil && (s.Mode == nil || !slices.Contains(control.Modes, s.Mode.Name)) {
			continue
		}
		if line("  %s: {set: %s, violates: %s}", control.Name, control.Set, cmp.Or(control.Violates, c.Guarantees[0].Property)); !control.Also {
			break
		}
	}
	return text.String()
}
