package cli

import (
	"fmt"
	"slices"

	"mc/explorer"
	"mc/run/specfile"
)

// warnAbout prints the warnings of a resolved spec.
func (w *world) warnAbout(s *specfile.Spec) {
	for _, warning := range s.Warnings {
		fmt.Fprintf(w.err, "mc: warning: %v\n", warning)
	}
}

// searchFlags handles search flags when every spec is a script. A flag that only
// tunes a search gets a warning. A flag that asks for more results is an error.
func (c *checkCommand) searchFlags(w *world, plans []plan) error {
	if len(plans) == 0 || slices.ContainsFunc(plans, func(p plan) bool { return p.spec.Script() == nil }) {
		return nil
	}
	type flag struct {
		name  string
		given bool
	}
	script := plans[0].spec.Name
	for _, f := range []flag{{"--continue", c.Continue}, {"--coverage", c.Coverage}, {"--widen", c.Widen}} {
		if f.given {
			return usage("%s applies only to searches, but %s is a script with fixed steps; remove the flag", f.name, script)
		}
	}
	for _, f := range []flag{
		{"--workers", c.Workers != 0}, {"--memory", c.Memory != 0}, {"--max-depth", c.MaxDepth != 0},
		{"--max-states", c.MaxStates != 0}, {"--timeout", c.Timeout != 0}, {"--minimize", c.Minimize},
		{"--search", c.Search != ""}, {"--store", c.Store != ""}, {"--dir", c.Dir != ""},
	} {
		if f.given {
			fmt.Fprintf(w.err, "mc: warning: %s has no effect because %s is a script\n", f.name, script)
		}
	}
	c.Search, c.Store, c.Dir, c.Resume, c.Interval, c.Minimize = "", "", "", false, 0, false
	for i := range plans {
		plans[i].job = c.job(w, plans[i].spec)
	}
	return nil
}

// dropUnusedCheckpoint ignores --checkpoint, with a warning, if the store cannot be saved.
func (c *checkCommand) dropUnusedCheckpoint(w *world) {
	for _, store := range explorer.Stores() {
		if store.Name == c.Store && !store.Resumes && c.Interval > 0 && c.Dir != "" {
			fmt.Fprintf(w.err, "mc: warning: --checkpoint has no effect because --store %s does not support checkpoints\n", c.Store)
			c.Interval = 0
		}
	}
}
