package suggest

// This file builds the commands that follow the bugs of a release.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/check"
	"mc/internal/check/compare"
	"mc/internal/check/modes"
	"mc/internal/report"
)

// Question returns the command that checks some properties of a scenario with further constants.
func (Check) Question(s *modes.Scenario, set map[string]string, properties []string) string {
	var flags []string
	for _, name := range slices.Sorted(maps.Keys(set)) {
		flags = append(flags, "--set", name+"="+set[name])
	}
	return CheckScenario(s, append(flags, "--check", strings.Join(properties, ","))...)
}

// AfterBugs returns the next command of a report that lists the bugs of a release. With details, it returns all of them.
func (c Check) AfterBugs(r *report.Report, details bool) string {
	again := Repeat(c.Loader.Args)
	var limit, traces string
	if r.Release.Stopped != "" {
		limit = raiseLimit
	}
	switch {
	case !check.ListsBugs(r):
	case r.Causes[0].File != "":
		traces = "Show a trace: " + Command("show", r.Causes[0].File) + "\n"
	default:
		traces = "Save the traces: " + again + " -o traces/\n"
	}
	return nextSteps(details, limit, traces, "Try other faults and settings: "+again+" --widen\n")
}

// AfterFixes returns the next step after a comparison of the fixes that some releases need.
func AfterFixes(all compare.Releases) string {
	if !all.Complete() {
		return raiseLimit
	}
	return "Show the effect and the fixed releases of each bug: " + Command("check", "--release", all[0].Release) + "\n"
}

// raiseLimit is the advice on an incomplete list of bugs.
const raiseLimit = "To complete the searches, repeat the command, and raise any --max-states, --memory or --timeout.\n"

// nextSteps returns the first step that is not empty. With details, it returns all of them.
func nextSteps(details bool, steps ...string) string {
	if details {
		return strings.Join(steps, "")
	}
	return cmp.Or(steps...)
}
