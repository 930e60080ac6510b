package suite

// This file resolves the mode key of a spec.

import (
	"strings"

	"mc/model"
	"mc/run/internal/modes"
	"mc/run/registry"
)

// mode adds the constants of the spec's mode, and its guarantees if a search names no property.
// If an override has selected another version, the spec keeps only the sizes and bounds of its mode.
func (r *resolver) mode(entry registry.Entry) {
	spec, key := r.spec, entry.Variants().Key()
	if spec.Mode == "" {
		return
	}
	c, err := modes.Read(r.suite.Specs.Data)
	m := c.Mode(spec.Mode)
	switch {
	case err != nil:
		r.complain("mode", "%v", err)
	case c == nil || c.Model != entry.Name():
		r.complain("mode", "model %s has no modes; remove mode", entry.Name())
	case m == nil:
		r.complain("mode", "there is no mode %q%s; use one of %s, or name a version with the key release",
			spec.Mode, model.Nearest(spec.Mode, c.Names()), strings.Join(c.Names(), ", "))
	case spec.Variant.Constant != "" || spec.Line("set."+key) > 0:
		r.complain("mode", "the spec selects both a mode and a version; remove one of them")
	default:
		spec.Mode = m.Name
		if version := spec.Set[key]; version != "" && version != c.Version {
			spec.Mode, m = "", nil
		}
		spec.Set = c.Expand(entry, m, spec.Set)
		if spec.Check == nil && spec.Script() == nil {
			spec.Check = c.Properties(entry, spec.Set)
		}
	}
}
