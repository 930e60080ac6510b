package suggest

// This file builds the commands that follow the results of modes.

import (
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/run/internal/compare"
	"mc/run/internal/modes"
)

// CheckScenario returns the command that checks a scenario.
func CheckScenario(s *modes.Scenario, flags ...string) string {
	return Command(slices.Concat([]string{"check"}, s.Args("--"), flags)...)
}

// Example returns the lines that show a failing cell and replay it under the next mode.
func Example(t compare.Table) string {
	cell, next := t.Example()
	if cell == nil {
		return ""
	}
	file := cell.Report.Saved
	show := Command("show", file)
	if file == "" {
		file = "trace.json"
		show = CheckScenario(cell.Scenario, "-o", file)
	}
	text := "Show a failure: " + show + "\n"
	if cell.Mode == nil && next != nil && next.Mode == nil {
		text += "Then replay it: " + Command("replay", file, "--as", next.Release) + "\n"
	} else if later := cell.Catalog.After(cell.Column()); cell.Mode != nil && len(later) > 0 {
		text += "Then replay it: " + Command("replay", file, "--as", later[0].Name) + "\n"
	}
	return text
}

// Prove returns the command that checks the theorem about a cell, or "".
func Prove(c *compare.Cell) string {
	if p := c.Proof(); p != nil {
		return Command(strings.Fields(p.Command)...)
	}
	return ""
}

// proofs returns a line for each theorem that covers a cell of the table.
func proofs(t compare.Table) (text string) {
	var cited []string
	for _, c := range t.Cells() {
		if p := c.Proof(); p != nil && !slices.Contains(cited, p.Command) {
			cited = append(cited, p.Command)
			text += fmt.Sprintf("Proved in TLA+ for any number of records, in %s:\n  %s\n", p.Text, Prove(c))
		}
	}
	return text
}

// AfterModes returns the last lines of a result: advice on an incomplete search, the proofs, and a pointer to releases.
func AfterModes(t compare.Table, interrupted bool) (text string) {
	first := t[0][0]
	if !t.Complete() && interrupted {
		text = "A search was interrupted. Repeat the command for a verdict.\n"
	} else if !t.Complete() {
		var flags []string
		for _, p := range first.Catalog.Parameters {
			if p.AtMost == "" && first.Values[p.Name] > p.Min {
				flags = append(flags, "--"+p.Name)
			}
		}
		text = "A search stopped early. Raise its limit: --max-states, --memory or --timeout.\n"
		atDepth := func(r explorer.Reason) bool { return r.Kind == explorer.MaxDepth }
		if first.Report != nil && slices.ContainsFunc(first.Report.Outcome.Cut.Reasons, atDepth) {
			text = "A search stopped early. Raise or remove --max-depth.\n"
		} else if flags != nil {
			text += "For a smaller search, lower " + strings.Join(flags, " or ") + ".\n"
		}
	}
	if first.Mode != nil {
		return text + proofs(t) + first.Catalog.Caveat + ": try --release " + first.Catalog.ExampleRelease + ".\n"
	}
	return text + proofs(t) + "For this release's bugs under other faults, run " + Command("check", "--release", first.Release) + "\n"
}

// Start lists the commands with which a new user can begin, one on each line.
func Start(c *modes.Catalog) string {
	var text strings.Builder
	row := func(purpose string, args ...string) { fmt.Fprintf(&text, "\n  %-24s %s", Command(args...), purpose) }
	row("compare the modes under several faults", "compare")
	for _, m := range c.Modes {
		row(m.Summary, "check", "--mode", m.Name)
	}
	row("write a spec and a CI workflow", "init")
	return text.String()
}
