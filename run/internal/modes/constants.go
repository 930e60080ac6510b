package modes

// This file recognizes and changes the mode in the constants of a spec or a trace.

import (
	"maps"
	"slices"

	"mc/internal/wording"
	"mc/run/registry"
)

// Values returns the value of every constant, under the name that users and catalogs write.
// It returns nil if the constants are invalid.
func Values(e registry.Entry, set map[string]string) map[string]string {
	own, err := registry.Values(e, set)
	if err != nil {
		return nil
	}
	values := map[string]string{}
	for name, value := range own {
		values[wording.Constant(e.Name(), name)] = value
	}
	return values
}

// ModeOf returns the mode that some constants select, or nil.
func (c *Catalog) ModeOf(e registry.Entry, set map[string]string) *Mode {
	if c == nil || e.Name() != c.Model {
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

// Apply returns a copy of set in mode m. A constant that has its default gets the default of m.
func (m *Mode) Apply(e registry.Entry, set map[string]string) (map[string]string, error) {
	constants, err := e.Constants(set)
	if err != nil {
		return nil, err
	}
	changed := maps.Clone(set)
	for _, c := range constants {
		if c.Name != e.Variants().Key() && changed[c.Name] == c.Default {
			delete(changed, c.Name)
		}
		if i := slices.IndexFunc(m.Set, func(s Setting) bool { return s.Name == c.Display() }); i >= 0 {
			changed[c.Name] = m.Set[i].Value
		}
	}
	return changed, nil
}
