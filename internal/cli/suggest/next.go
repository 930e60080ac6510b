package suggest

// This file chooses the command that follows the result of a check.

import (
	"slices"

	"mc/explorer"
	"mc/internal/check/compare"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// AfterCell returns the last lines of the check of a mode or a release.
// Only a verbose result has more than the most useful of them.
func AfterCell(c *compare.Cell, interrupted, verbose bool) string {
	t := compare.Table{{c}}
	text := strongerCluster(c) + incomplete(t, interrupted)
	if verbose || c.Report.Outcome.Cited || c.Objection != "" {
		text += proofs(t)
	}
	if c.Mode != nil && c.Report.Trace() != nil {
		return text
	}
	isProved, hasRoom := c.IsCovered() && t.Complete(), verbose || text == ""
	if next := c.Unproved(); next != nil && isProved && hasRoom {
		text += "Other faults lose a record: " + CheckScenario(next) + "\n"
	}
	if verbose || text == "" && !warnsOfMode(c) {
		text += releases(c)
	}
	return text
}

// warnsOfMode reports whether a result has the warning of its mode, which ends in a command.
func warnsOfMode(c *compare.Cell) bool {
	if c.Mode == nil || c.Mode.Warning == nil {
		return false
	}
	return slices.ContainsFunc(c.Report.Outcome.Omissions(), func(m judge.Omission) bool { return m.Text == c.Mode.Warning.Text })
}

// AfterSpec returns the last line of a result without a trace, if its subject is no mode or release.
func AfterSpec(r *report.Report, verbose bool) string {
	hidesKnownViolations := len(r.Beyond) > 0 && !verbose
	switch {
	case r.Trace() != nil:
	case !r.Met() && r.GoOn == "":
		return AfterLimit(r)
	case r.Met() && hidesKnownViolations && r.Again != "":
		return "List them: " + r.Again + " -v\n"
	}
	return ""
}

// AfterLimit returns a line with the flag that lets a stopped search go further.
// It returns "" for the limits whose warnings have their own advice.
func AfterLimit(r *report.Report) string {
	switch cut := r.Outcome.Cut; {
	case r.Outcome.Timing != nil:
	case cut.By(explorer.MaxDepth):
		return "To search further, raise --max-depth.\n"
	case cut.By(explorer.MaxStates):
		return "To search further, raise --max-states.\n"
	case cut.By(explorer.Timeout):
		return "To search further, raise --timeout.\n"
	}
	return ""
}
