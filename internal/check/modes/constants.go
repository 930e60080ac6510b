package modes

// This file recognizes and changes the mode in the constants of a spec or a trace.

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/check/registry"
	"mc/model"
)

// Values returns the value of every constant. It returns nil if the constants are invalid.
func Values(e *registry.Entry, set map[string]string) map[string]string {
	values, _ := registry.Values(e, set)
	return values
}

// ModeOf returns the mode that some constants select, or nil.
func (c *Catalog) ModeOf(e *registry.Entry, set map[string]string) *Mode {
	if c == nil {
		return nil
	}
	values := Values(e, set)
	differs := func(s Setting) bool { return values[s.Name] != s.Value }
	for i, m := range c.Modes {
		if values[e.Variants().Key()] == c.Version && !slices.ContainsFunc(slices.Concat(c.Design, m.Set), differs) {
			return &c.Modes[i]
		}
	}
	return nil
}

// ScenarioOf returns the scenario whose mode or release and whose parameters some constants
// have, or nil. release is the name under which the constants select their version,
// and prefix precedes the name of an option.
func (c *Catalog) ScenarioOf(e *registry.Entry, set map[string]string, release, prefix string) *Scenario {
	values := Values(e, set)
	q := Question{Values: c.parameters(values)}
	differs := func(s Setting) bool { return values[s.Name] != s.Value }
	if version := values[e.Variants().Key()]; version != c.Version {
		q.Release = cmp.Or(release, version)
	} else if i := slices.IndexFunc(c.Modes, func(m Mode) bool { return !slices.ContainsFunc(m.Set, differs) }); i >= 0 {
		q.Mode = c.Modes[i].Name
	} else {
		return nil
	}
	s, _ := c.Scenario(q, prefix) // Values outside the limits of the parameters have no scenario.
	return s
}

// ScenarioIn is ScenarioOf for the constants of a spec that names its mode.
func (c *Catalog) ScenarioIn(mode string, e *registry.Entry, set map[string]string, prefix string) *Scenario {
	s, _ := c.Scenario(Question{Mode: mode, Values: c.parameters(Values(e, set))}, prefix) // As in ScenarioOf.
	return s
}

// parameters returns the parameters among a result of Values.
func (c *Catalog) parameters(values map[string]string) map[string]int {
	parameters := map[string]int{}
	for _, p := range c.Parameters {
		parameters[p.Name], _ = strconv.Atoi(values[p.Constant]) // Every parameter is a number.
	}
	return parameters
}

// PropertiesOf returns the main invariants that a spec with the given name and constants checks,
// if it is the spec of a scenario in any mode or release. Otherwise it returns nil.
func (c *Catalog) PropertiesOf(e *registry.Entry, name string, set map[string]string) []string {
	s := Scenario{Catalog: c, Mode: &Mode{}, Values: c.parameters(Values(e, set))}
	if !strings.HasSuffix(name, "-"+s.Name()) { // Without the name of a mode, s.Name has only the faults.
		return nil
	}
	return slices.DeleteFunc(s.Invariants(), c.IsSecondary)
}

// Apply returns a copy of set in mode m. A constant that has its default gets the default of m.
func (m *Mode) Apply(e *registry.Entry, set map[string]string) (map[string]string, error) {
	constants, err := e.Constants(set)
	if err != nil {
		return nil, err
	}
	changed := maps.Clone(set)
	for _, c := range constants {
		if c.Name != e.Variants().Key() && changed[c.Name] == c.Default {
			delete(changed, c.Name)
		}
		if i := slices.IndexFunc(m.Set, func(s Setting) bool { return s.Name == c.Name }); i >= 0 {
			changed[c.Name] = m.Set[i].Value
		}
	}
	return changed, nil
}

// Constants returns the constants that turn the catalog's version into mode m, under the model's own names.
func (c *Catalog) Constants(e *registry.Entry, m *Mode) map[string]string {
	set := map[string]string{}
	for _, s := range slices.Concat(c.design(), m.Set) {
		set[s.Name] = s.Value
	}
	return set
}

// ModeOfSpec returns the mode of the scenario that has the given name, or nil.
func (c *Catalog) ModeOfSpec(name string) *Mode {
	if i := slices.IndexFunc(c.Modes, func(m Mode) bool { return strings.HasPrefix(name, m.Name+"-") }); i >= 0 {
		return &c.Modes[i]
	}
	return nil
}

// Without returns the constants of set, apart from those that have the value that mode m gives them.
func (c *Catalog) Without(m *Mode, e *registry.Entry, set map[string]string) (map[string]string, error) {
	constants, err := e.Constants(set)
	rest, settings := maps.Clone(set), slices.Concat(c.design(), m.Set)
	for _, constant := range constants {
		implied := constant.Role == model.OfVariant && constant.Name != e.Variants().Key() && set[constant.Name] == constant.Default
		if implied || slices.ContainsFunc(settings, func(s Setting) bool { return s.Name == constant.Name && s.Value == set[constant.Name] }) {
			delete(rest, constant.Name)
		}
	}
	return rest, err
}
