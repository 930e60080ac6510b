package diagnose

// This file gives short names to the sides of a replay that changes several constants.

import (
	"cmp"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/traces"
)

// AddTitles sets the titles of c, which replays a trace of own with r, if r assigns several constants.
func AddTitles(c *traces.Comparison, r Rules, own *registry.Entry) {
	f := c.File
	if r, _ = r.current(own, f); len(r.Set) < 2 { // The replay has accepted the rules.
		return
	}
	base := baseName(own, f)
	c.Titles = [2]string{base, "the changed model"}
	if base == "" {
		c.Titles[0], base = "the recorded model", "the model"
	}
	if f.Closed != nil && f.Closed.Ref != "" && f.Closed.Rules == r.String() {
		c.Titles[1] = base + " with " + f.Closed.Ref
	}
}

// baseName returns the mode or the release of a trace, or "" if its check changed anything but the sizes and the faults.
func baseName(own *registry.Entry, f *traces.File) string {
	c := modes.Of(own)
	if s := cmp.Or(c.UnchangedMode(own, f.Constants), c.UnchangedRelease(own, f.Constants)); s != nil {
		return s.Subject()
	}
	return ""
}
