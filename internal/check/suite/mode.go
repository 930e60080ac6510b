package suite

// This file resolves the keys mode and derive_bounds of a spec.

import (
	"slices"
	"strings"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/schedule"
)

// mode adds the constants of the spec's mode.
// If an override has selected a version, the spec keeps only the sizes and bounds of its mode.
func (r *resolver) mode(entry *registry.Entry) {
	spec, key := r.spec, entry.Variants().Key()
	if spec.Mode == "" {
		r.deriveBounds(entry)
		return
	}
	c, err := modes.Read(entry)
	m := c.Mode(spec.Mode)
	switch {
	case err != nil:
		r.complain("mode", "%v", err)
	case c == nil:
		r.complain("mode", "model %s has no modes; remove mode", entry.Name())
	case m == nil:
		r.complain("mode", "there is no mode %q%s; use one of %s, or name a version with the key release",
			spec.Mode, model.Nearest(spec.Mode, c.Names()), strings.Join(c.Names(), ", "))
	case spec.Variant.Constant != "" || spec.Line("set."+key) > 0:
		r.complain("mode", "the spec selects both a mode and a version; remove one of them")
	default:
		spec.Mode = m.Name
		// A spec that was resolved before also has the version of the modes, but no place for it.
		hasOwnPlace := spec.Complain("set."+key, "").Place != spec.Complain("set", "").Place
		if version := spec.Set[key]; version != "" && (version != c.Version || hasOwnPlace) {
			spec.Mode, m = "", nil
		}
		r.expand(c, entry, m)
	}
}

// deriveBounds adds the constants that the flags of a release would supply, if the spec asks for them.
func (r *resolver) deriveBounds(entry *registry.Entry) {
	if !r.spec.DerivesBounds {
		return
	}
	c, key := modes.Of(entry), entry.Variants().Key()
	if c == nil {
		r.complain("derive_bounds", "model %s has no modes, so mc cannot derive its bounds; remove derive_bounds", entry.Name())
		return
	}
	_, hasVersion := r.spec.Set[key]
	if r.expand(c, entry, nil); !hasVersion {
		delete(r.spec.Set, key)
	}
}

// expand adds the constants of a scenario in mode m, which may be nil.
func (r *resolver) expand(c *modes.Catalog, entry *registry.Entry, m *modes.Mode) {
	r.spec.Set, r.derivesBounds = c.Expand(entry, m, r.spec.Set), true
}

// renameCommands gives the commands of a script the meaning that they have with the mode key.
// Without that key, it warns at the first use of each such command.
func (r *resolver) renameCommands(entry *registry.Entry) {
	c := modes.Of(entry)
	if c == nil {
		return
	}
	r.spec.Steps = slices.Clone(r.spec.Steps) // Clones of the spec share them.
	for _, renamed := range c.Renamed {
		for i, step := range r.spec.Steps {
			if step.Command.Name != renamed.Command {
				continue
			}
			if r.spec.Mode == "" {
				r.warn(specfile.StepPath(i+1), "%s", renamed.Warning)
				break
			}
			step.Command.Name = renamed.InMode
			if entry.CheckScript(schedule.Script{Steps: []schedule.Step{{Command: step.Command}}}) != nil {
				r.complain(specfile.StepPath(i+1), "%s", renamed.Misuse)
			} else {
				r.spec.Steps[i] = step
			}
		}
	}
}
