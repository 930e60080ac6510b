package suggest

// This file builds the commands that follow the bugs of a release.

import (
	"maps"
	"slices"
	"strings"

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

// AfterBugs returns the last lines of a report that lists the bugs of a release.
func (c Check) AfterBugs(r *report.Report) string {
	check := Repeat(c.Loader.Args)
	text := "Save every trace: " + check + " -o traces/\n"
	if file := r.Causes[0].File; file != "" {
		text = "Show a trace: " + Command("show", file) + "\n"
	}
	if r.Release.Stopped != "" {
		text = RaiseLimit + text
	}
	return text + "Try other faults and settings: " + check + " --widen\n"
}

// RaiseLimit is the advice on an incomplete list of bugs.
const RaiseLimit = "To complete the searches, repeat the command, and raise any --max-states, --memory or --timeout.\n"
