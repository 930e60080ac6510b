package suggest

// This file builds the commands that follow the results of modes.

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/compare"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/cli/starter"
	"mc/internal/report"
)

// CheckScenario returns the command that checks a scenario.
func CheckScenario(s *modes.Scenario, flags ...string) string {
	return Command(slices.Concat([]string{"check"}, s.Args("--"), flags)...)
}

// CheckCell returns the command that repeats the search of a cell.
func CheckCell(c *compare.Cell, flags ...string) string {
	if c.Module == "" {
		return CheckScenario(c.Scenario, append(overrideArgs(c.Predicates), flags...)...)
	}
	args := []string{"check", c.Module}
	for _, name := range slices.Sorted(maps.Keys(c.Settings)) {
		args = append(args, "--set", name+"="+c.Settings[name])
	}
	if !slices.Contains(flags, "--check") {
		args = append(args, "--check", strings.Join(c.Target.Spec.Check, ","))
	}
	return Command(append(args, flags...)...)
}

// newFailure returns the lines that show the first guarantee that an edit breaks, and replay it on the original.
func newFailure(t compare.Table) (show, replay string) {
	for _, g := range t[0][0].Catalog.Guarantees {
		for _, c := range t.Cells() {
			if p := c.Result(g); c.Changed(g) && p.Trace != nil {
				name := strings.TrimSuffix(c.Catalog.Model, ".tla")
				return "Show a new failure: " + CheckCell(c, "--check", p.Name, "-o", "trace.json") + "\n",
					"Then replay it on the original: " + Command("replay", "trace.json", "--as", name) + "\n"
			}
		}
	}
	return "", ""
}

// fixedCell returns the lines that check the last cell that an edit fixes, or "".
func fixedCell(t compare.Table) string {
	for _, c := range slices.Backward(t.Cells()) {
		if slices.ContainsFunc(c.Guarantees(), c.Changed) {
			return "Check a fixed cell: " + CheckCell(c) + "\nTo check it in CI, write its constants into a spec: " + Command("help", "spec-format") + "\n"
		}
	}
	return ""
}

// example returns the lines that show a failing cell, and replay it under the next mode.
func example(t compare.Table) (show, replay string) {
	cell, next := t.Example()
	if cell == nil {
		return "", ""
	}
	file := cell.Report.Saved
	show = Command("show", file)
	if file == "" {
		file = "trace.json"
		show = CheckCell(cell, "-o", file)
	}
	if cell.Mode == nil && next != nil && next.Mode == nil {
		replay = "Then replay it: " + Command("replay", file, "--as", next.Release) + "\n"
	} else if later := cell.Catalog.After(cell.Column()); cell.Mode != nil && len(later) > 0 {
		replay = "Then replay it: " + Command("replay", file, "--as", later[0].Name) + "\n"
	}
	return "Show a failure: " + show + "\n", replay
}

// Prove returns the command that checks the theorem about a cell, or "".
func Prove(c *compare.Cell) string {
	if p := c.Proof(); p != nil {
		return c.Catalog.ProofCommand(p, "--")
	}
	return ""
}

// proofs returns a line for each theorem that a cell of the table may cite, and for each objection.
func proofs(t compare.Table) (text string) {
	var cited []string
	for _, c := range t.Cells() {
		if p := c.Proof(); p != nil && !slices.Contains(cited, p.Text) {
			cited = append(cited, p.Text)
			text += fmt.Sprintf("Proved in TLA+ at any size, for %s:\n  %s\n", p.Text, Prove(c))
		} else if c.Objection != "" && !slices.Contains(cited, c.Objection) {
			cited = append(cited, c.Objection)
			text += c.Objection + "\n"
		}
	}
	return text
}

// AfterTable returns the next step after mc compare. With details, it returns all of them, and the proofs.
func AfterTable(t compare.Table, interrupted, details bool) string {
	first, limit := t[0][0], incomplete(t, interrupted)
	if first.Module != "" {
		return afterModule(t, limit, details)
	}
	var setting, theorems string
	if t.HasUntestedProperty() && slices.ContainsFunc(t.Cells(), (*compare.Cell).LacksSetting) {
		setting = "To change a setting, add --set NAME=VALUE.\n"
	}
	if details && !first.HasPredicates() {
		theorems = proofs(t)
	}
	show, replay := example(t)
	return theorems + nextSteps(details, limit, setting, show, replay, releases(first))
}

// afterModule is AfterTable for the table of a module. limit is the advice on its incomplete cells.
func afterModule(t compare.Table, limit string, details bool) string {
	first := t[0][0]
	show, replay := newFailure(t)
	if !details {
		return cmp.Or(show, limit, fullCheck(first))
	}
	return cmp.Or(show+replay, fixedCell(t)) + limit + first.Catalog.Caveat + ".\n" + fullCheck(first)
}

// strongerCluster returns a line with the check of a stronger cluster, if a setting fixes a guarantee that fails by design.
// A result whose fix leaves a violation has the command for that violation instead.
func strongerCluster(c *compare.Cell) string {
	f := c.Report.Trace()
	isFixedBySetting := func(p report.Property) bool {
		_, isGuarantee := c.Catalog.GuaranteeOf(p.Name)
		fixIsSetting := p.Diagnosis != nil && p.Diagnosis.Kind == string(diagnose.Setting)
		return p.Trace == f && isGuarantee && fixIsSetting
	}
	if f == nil || f.Closed == nil || !slices.ContainsFunc(c.Report.Outcome.Properties, isFixedBySetting) {
		return ""
	}
	isStandard := len(c.Changes)+len(f.Without)+len(f.Init)+len(f.Asked) == 0
	stronger, change := c.Strengthened()
	if stronger == nil || !isStandard || f.Closed.Check.Command() != "" {
		return ""
	}
	return "Another fix is " + change + ": " + CheckScenario(stronger) + "\n"
}

// releases returns the line that points to the bugs of a release.
func releases(c *compare.Cell) string {
	if c.Mode != nil {
		return c.Catalog.Caveat + ": " + Command("check", "--release", c.Catalog.ExampleRelease) + "\n"
	}
	difference := "under other faults"
	if sizes := c.OtherDefaults(); sizes != nil {
		difference = "with " + english.List(sizes, "and")
	}
	return "For this release's bugs " + difference + ", run " + Command("check", "--release", c.Release) + "\n"
}

// incomplete returns the advice on a search that has no verdict, or "".
func incomplete(t compare.Table, interrupted bool) (text string) {
	first := t[0][0]
	if !t.Complete() && interrupted {
		text = "A search was interrupted. Repeat the command for a verdict.\n"
	} else if constraints := constraintsOf(first); !t.Complete() && constraints != nil {
		text = "A search left out states. Remove " + strings.Join(constraints, " and ") + " from the configuration, and raise any limit that you gave.\n"
	} else if t.Stopped() {
		text = "A search stopped early. Raise its limit: --max-states, --memory or --timeout.\n"
		atDepth := func(r explorer.Reason) bool { return r.Kind == explorer.MaxDepth }
		if first.Report != nil && slices.ContainsFunc(first.Report.Outcome.Cut.Reasons, atDepth) {
			text = "A search stopped early. Raise or remove --max-depth.\n"
		} else {
			text += smallerSearch(first.Scenario)
		}
	}
	return text
}

// smallerSearch returns a line with the settings that the user has added or raised. If there are none, it has every size that can be lower.
func smallerSearch(s *modes.Scenario) string {
	var flags, raised, remedies []string
	for _, p := range s.Catalog.Parameters {
		if n := s.Values[p.Name]; p.AtMost == "" && n > p.Min {
			if flags = append(flags, "--"+p.Name); n > p.Default {
				raised = append(raised, "--"+p.Name)
			}
		}
	}
	if len(s.Raised) > 0 {
		remedies = []string{"remove " + english.List(s.Raised, "and")}
	}
	if len(s.Raised)+len(raised) > 0 {
		flags = raised
	}
	if flags != nil {
		remedies = append(remedies, "lower "+english.List(flags, "or"))
	}
	if remedies == nil {
		return ""
	}
	return "For a smaller search, " + strings.Join(remedies, ", or ") + ".\n"
}

// constraintsOf returns the constraints in the configuration of a cell's module.
func constraintsOf(c *compare.Cell) []string {
	if c.Module == "" {
		return nil
	}
	module := c.Target.Entry.Module()
	return slices.Concat(module.Constraints(), module.ActionConstraints())
}

// fullCheck returns the line that points from the table of a module to its suite.
func fullCheck(c *compare.Cell) string {
	dir := filepath.Dir(c.Module)
	if len(starter.SpecsBeside(c.Module, c.Catalog)) == 0 {
		return "To get the specs that check these too, run: " + Command("init", "--module") + "\n"
	}
	return "To check these too, run: " + Command("check", dir) + "\n"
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
	row("check your own change to the protocol", "init", "--module")
	return text.String()
}
