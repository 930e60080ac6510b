package cli

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/base/collect"
	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/check/specfile"
	"mc/internal/cli/exit"
	"mc/internal/report/judge"
	"mc/traces/explanation/page"
)

const (
	helpWidth      = 100 // columns, unless the terminal is narrower
	ungroupedFlags = 9   // the longest list of flags that needs no headings
	flagWidth      = 22  // a longer flag gets a line of its own
)

// helpPage accumulates one page of help.
type helpPage struct{ page.Writer }

func (env *environment) newHelpPage() *helpPage {
	return &helpPage{page.Writer{Width: min(cmp.Or(env.Columns, helpWidth), helpWidth)}}
}

// printHelp prints the help of the selected command, or the overview.
func (env *environment) printHelp(_ kong.HelpOptions, ctx *kong.Context) error {
	p := env.newHelpPage()
	env.adaptHelp(ctx.Model.Node)
	if command := ctx.Selected(); command != nil {
		p.command(command, env.helpText())
	} else {
		p.overview(ctx.Model.Node, env.helpText())
	}
	_, err := io.WriteString(env.Out, p.String())
	return err
}

// helpTopics are the pages of mc help that describe no command.
var helpTopics = map[string]func(*helpPage, helpText){"exit-codes": (*helpPage).exitCodes, "predicates": (*helpPage).predicates,
	"spec-format": (*helpPage).specFormat}

func (env *environment) printTopic(write func(*helpPage, helpText)) error {
	p := env.newHelpPage()
	write(p, env.helpText())
	_, err := io.WriteString(env.Out, p.String())
	return exit.IO(err)
}

func (p *helpPage) predicates(text helpText) {
	p.WriteString("Predicates\n")
	p.paragraph("A predicate is a condition on a state or a step. With --never, mc check fails if the predicate is ever true, so write the negation of an invariant. " +
		"With --goal, it finds a shortest trace that makes the predicate true. A spec has the keys never, goal and eventually_always. For a TLA+ module, write a TLA+ expression.")
	p.paragraph("With --eventually-always, the predicate must become true and stay true in every run that --fairness allows. It describes one state, and each of " +
		"its variables needs a quantifier. Two unknown values are equal, so hw(leader) = leo(leader) is true while there is no leader.")
	p.paragraph("Syntax")
	for _, row := range [][2]string{
		{"= != < <= > >=", "Compare two values."},
		{"+ -", "Add or subtract numbers."},
		{"and, or, not, implies", "Combine conditions. Parentheses group them."},
		{"in, contains, size(S)", "Test or count the members of a set or list."},
		{"any x: P, all x in S: P", "Quantify over participants, or over a set, list or range."},
		{"b, f, l, v, e", "In the Kafka model, these need no quantifier: some broker, running follower, running leader, record or leader epoch."},
		{"T', T falls, rises, changes", "Use the value of a term after the step, or compare it with the value before."},
		{"once A later B", "B is true now, and A is true now or was true earlier."},
	} {
		p.row(row[0], 27, row[1])
	}
	if examples := text.Examples["predicates"]; examples != nil {
		p.paragraph("Examples")
		p.examples(examples)
	}
	p.paragraph("For the terms of each model, run mc list terms.")
}

func (p *helpPage) specFormat(helpText) {
	p.WriteString("Spec format\n")
	p.paragraph("A spec is a YAML file that selects a model, its constants and its properties. mc check DIR runs every spec in a directory. Only name and model are required.")
	p.WriteByte('\n')
	for _, row := range [][2]string{
		{"name: two-faults", "The name in results."},
		{"model: Spec.tla", "A TLA+ module beside the spec, or a built-in model."},
		{"set: {MaxFaults: 2}", "Constants, which replace those of Spec.cfg."},
		{"check: [Safe]", "The properties. Default: those of Spec.cfg."},
		{"grid: [{N: [2, 3]}]", "Other constants with which to repeat the search."},
		{"controls: {old: {set: {Fix: 0}}}", "Changes under which the search must fail."},
	} {
		p.row(row[0], 32, row[1])
	}
	p.paragraph("With prove: {inductive: [IndInv]} and no controls, the spec is a proof instead of a search.")
	p.paragraph("All keys: " + strings.Join(specfile.Keys(), ", ") + ".")
}

func (p *helpPage) exitCodes(helpText) {
	p.WriteString("Exit codes\n")
	for _, code := range exitTerms() {
		p.row(code.Word, 3, code.Means)
	}
	p.paragraph("A spec can declare that a property should be violated. If mc finds that violation, it exits with 0. " +
		"If several codes apply, errors take priority over violations, and violations over an incomplete search. From highest to lowest priority, the main codes are 2, 74, 75, 12, 13, 11, 1 and 3.")
	p.paragraph("If mc cannot write to standard output, it exits with 74. mc ignores failures to write to standard error. " +
		"mc also exits with 74 if a search that uses --dir runs out of system memory. " +
		"To see what that search had found before it failed, use mc run show DIR.")
}

// paragraph writes a blank line and wrapped text.
func (p *helpPage) paragraph(text string) {
	p.WriteByte('\n')
	p.Paragraph("", program.Hint(text))
}

// row writes a name in a column of the given width, and wrapped text beside it.
func (p *helpPage) row(name string, width int, text string) {
	if p.Width-width < 30 {
		width = 4
	}
	if len(name) > width {
		fmt.Fprintf(p, "  %s\n", name)
		name = ""
	}
	p.Paragraph("  "+term.Pad(name, width+2), program.Hint(text))
}

func (p *helpPage) examples(all []example) {
	width := 0
	for _, e := range all {
		width = max(width, len(program.Hint(e.Run)))
	}
	for _, e := range all {
		p.row(program.Hint(e.Run), width, e.Does)
	}
}

func (p *helpPage) overview(root *kong.Node, text helpText) {
	fmt.Fprintf(p, "%s: %s\n\nUsage: %[1]s <command> [flags]\n\n", program.Name(), text.Summary)
	p.examples(text.Examples["mc"])
	p.WriteByte('\n')
	summaries := map[string]string{}
	for _, c := range root.Children {
		if !c.Hidden {
			summaries[c.Name] = strings.TrimSuffix(c.Help, ".")
		}
	}
	for _, group := range []struct{ heading, names string }{
		{"Everyday commands", "compare check replay explore init"},
		{"Model checking", "show graph simulate prove tests eval tlc translate list"},
		{text.Heading, "assess why explain matrix validate learn"},
		{"Advanced", "run shard cert bench"},
		{"Other", "completion man licenses"},
	} {
		fmt.Fprintln(p, group.heading)
		for name := range strings.FieldsSeq(group.names) {
			if summary, listed := summaries[name]; listed {
				p.row(name, len("completion"), summary)
			}
		}
	}
	p.paragraph("Run mc help <command> for its flags. See also mc help predicates, mc help exit-codes, mc --version.")
}

func (p *helpPage) command(c *kong.Node, text helpText) {
	fmt.Fprintf(p, "Usage: %s %s\n", program.Name(), c.Summary())
	p.paragraph(c.Help)
	if c.Detail != "" {
		p.paragraph(c.Detail)
	}
	examples := text.Examples[c.Path()]
	for _, child := range c.Children {
		examples = slices.Concat(examples, text.Examples[child.Path()])
	}
	if len(examples) > 0 {
		p.paragraph("Examples")
		p.examples(examples)
	}
	if len(c.Children) > 0 {
		p.paragraph("Commands")
		for _, child := range c.Children {
			p.row(child.Path(), 12, child.Help)
		}
		p.paragraph("Run mc help " + c.Path() + " <command> for a command's flags, or mc help exit-codes for the exit codes.")
		return
	}
	if len(c.Positional) > 0 {
		p.paragraph("Arguments")
	}
	for _, a := range c.Positional {
		p.row(a.Summary(), flagWidth, a.Help)
	}
	p.groupedFlags(c.Flags)
	if c.Path() != "tlc" {
		p.exits(commandExits[c.Path()])
		return
	}
	p.paragraph("Exit codes")
	for _, exit := range tlcExits {
		p.row(exit[0], 3, exit[1])
	}
}

func (p *helpPage) groupedFlags(all []*kong.Flag) {
	rest := slices.DeleteFunc(slices.Clone(all), func(f *kong.Flag) bool { return f.Hidden })
	if len(rest) <= ungroupedFlags {
		p.flags("Flags", rest)
		return
	}
	groups := flagGroups
	if names := parameterNames(rest); names != "" {
		groups = slices.Concat([]flagGroup{{"Everyday flags", "mode release" + names + " output"}}, groups)
	}
	for _, group := range groups {
		var members []*kong.Flag
		for name := range strings.FieldsSeq(group.names) {
			if i := slices.IndexFunc(rest, func(f *kong.Flag) bool { return f.Name == name }); i >= 0 {
				members = append(members, rest[i])
				rest = slices.Delete(rest, i, i+1)
			}
		}
		p.flags(group.heading, members)
	}
	p.flags("Other flags", rest)
}

// parameterNames lists the flags that the modes supply, each after a space.
func parameterNames(flags []*kong.Flag) (names string) {
	for _, f := range flags {
		if f.Tag.Has("parameter") {
			names += " " + f.Name
		}
	}
	return names
}

func (p *helpPage) flags(heading string, flags []*kong.Flag) {
	if len(flags) > 0 {
		p.paragraph(heading)
	}
	for _, f := range flags {
		name, help := f.String(), f.Help
		if f.Tag.Negatable != "" {
			name = strings.Replace(name, "--", "--[no-]", 1)
		}
		if f.HasDefault && !f.IsBool() && !strings.Contains(help, "Default") {
			help += " Default: " + f.Default + "."
		}
		p.row(name, flagWidth, help)
	}
}

func (p *helpPage) exits(own map[judge.Code]string) {
	labels := collect.Merged(exitLabels, own)
	p.paragraph("Exit codes")
	for _, code := range slices.Sorted(maps.Keys(labels)) {
		p.row(fmt.Sprint(int(code)), 3, labels[code])
	}
	p.paragraph("For all exit codes, run mc help exit-codes.")
}
