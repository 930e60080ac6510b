package check

// This file has the steps of a check that apply only to scripts.

import (
	"context"
	"slices"

	"mc/report"
	"mc/run/internal/diagnose"
	"mc/run/internal/modes"
)

// diagnoseScript names the fix of a script's violation. In a mode, it tries the later modes first, as a search does.
func (c *Checker) diagnoseScript(ctx context.Context, q Request, out *report.Outcome) error {
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return diagnose.Applies(&p) })
	if i < 0 {
		return nil
	}
	catalog, f := c.modesOf(q), out.Properties[i].Trace
	if mode := catalog.ModeOfTrace(q.Entry, f); mode != nil {
		q.Scenario = &modes.Scenario{Catalog: catalog, Mode: mode}
		if err := diagnoseMode(ctx, q, out); err != nil || f.Closed != nil {
			return err
		}
	}
	return c.diagnoseVersion(ctx, q, out, false)
}
