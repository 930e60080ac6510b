package diagnose

// This file gives short names to the sides of a replay that changes several constants.

import (
	"cmp"
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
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
	isNamedFix := f.Closed != nil && f.Closed.Ref != "" && f.Closed.Rules == r.String()
	if isNamedFix && !hasPartOf(own, f, f.Closed.Ref) {
		c.Titles[1] = base + " with " + f.Closed.Ref
	}
}

// hasPartOf reports whether the model of a trace already has a protection of a proposal, which then does not tell the sides apart.
func hasPartOf(own *registry.Entry, f *traces.File, proposal string) bool {
	constants, _ := own.Constants(f.Constants) // The replay has accepted these constants.
	values := modes.Values(own, f.Constants)
	return slices.ContainsFunc(constants, func(c model.Constant) bool {
		isProtective := !c.NotThere && c.Prevents.By != "" && values[c.Name] == c.Prevents.By
		return isProtective && slices.Contains(references(c.Ref), proposal)
	})
}

// baseName returns the mode or the release of a trace, or "" if its check changed anything but the sizes and the faults.
func baseName(own *registry.Entry, f *traces.File) string {
	c := modes.Of(own)
	if s := cmp.Or(c.UnchangedMode(own, f.Constants), c.UnchangedRelease(own, f.Constants)); s != nil {
		return s.Subject()
	}
	return ""
}
