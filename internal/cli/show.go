package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/budget"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/render"
)

// showCommand is mc show.
type showCommand struct {
	Trace  string `arg:"" help:"A trace file written by mc check -o, or a spec that produces a counterexample. Use - to read the trace from standard input."`
	Format string `placeholder:"FORMAT" help:"Output format: ${formats}. The format \"script\" is a YAML file that replays the same steps. The format \"itf\" is JSON for test drivers and libraries such as itf-py. The format \"sequence\" is a Mermaid sequence diagram. The format \"cluster\" lists operations that reproduce the trace on a real cluster. By default, the extension of the -o file selects the format; without -o, the format is text."`
	Output string `short:"o" placeholder:"PATH" help:"Write to this file instead of standard output. A directory, such as deck/, receives a deck of SVG slides with the question, the steps, the fix and the conclusion, and an index.html that presents them."`

	Minimize bool `help:"Search for a simpler counterexample: one that violates the same property with fewer steps, brokers or faults." generic:"Search for a counterexample to the same property with fewer steps, nodes and faults."`
	Alone    bool `help:"Leave the comparison with the fixed protocol out of the HTML report. By default, the report also shows how the same steps play out once the bug is fixed."`

	From  *int `placeholder:"N" help:"Start the text or the SVG image at step N."`
	Until *int `placeholder:"N" help:"End the text or the SVG image at step N. The image of a single step is a 16:9 slide."`

	Source bool `help:"Print the text of a built-in spec, TLA+ module or TLC configuration instead of a trace. Name a module or configuration with its extension."`

	compareFlags
	cmdbase.ExecFlag
	cmdbase.LimitFlags
	cmdbase.VariablesFlag
	watchFlag
}

// Run renders the trace, beside what other rules make of it if they are asked
// for.
func (c *showCommand) Run(env *environment) error {
	if c.Source {
		return c.printSource(env)
	}
	mayMeanDeck := c.Format == "" && c.Output != "" && filepath.Ext(c.Output) == "" && !cmdbase.IsDirectory(c.Output) && !outfile.IsStream(c.Output)
	c.choose()
	format, ok := render.Find(c.Format)
	if names := render.Names(); !ok {
		return unknownFormat(c.Format, names)
	}
	if cmdbase.IsDirectory(c.Output) && c.Format != "svg" {
		return exit.Usage("-o %s is a directory, which receives SVG slides; remove --format, or name a file", c.Output)
	}
	if c.compares() && !format.Beside {
		besides := render.Names(func(f render.Format) bool { return f.Beside })
		return exit.Usage("--format %s cannot compare protocol versions; use one of %s", c.Format, strings.Join(besides, ", "))
	}
	if c.compares() && c.Alone {
		return exit.Usage("--alone disables the comparison that --as and --set request; use only one of them")
	}
	if len(c.Watch) > 0 && !slices.Contains([]string{"text", "markdown", "html"}, c.Format) {
		return exit.Usage("--format %s cannot show the values of --watch; use text, markdown or html", c.Format)
	}
	if c.selectsSteps() && c.Format != "text" && c.Format != "svg" {
		return exit.Usage("--format %s always has the whole trace; use --from and --until with text or svg", c.Format)
	}
	if mayMeanDeck {
		env.Notify(fmt.Sprintf("%s has no extension, so it receives text; for a deck of slides, name a directory, such as -o slides/", c.Output))
	}
	limits := c.LimitFlags
	if c.Minimize && c.Memory > 0 { // The limit is for the minimization, and the program needs memory beside it.
		limits.Memory += 32 << 20
	}
	return limits.WithinLimits(func(ctx context.Context) error {
		if err := c.render(ctx, env, format); err != nil || ctx.Err() == nil {
			return err
		}
		env.Notify("warning: the output may lack details that only the model provides")
		return budget.Err(ctx)
	})
}

// render loads the trace and writes it in a format.
func (c *showCommand) render(ctx context.Context, env *environment, format render.Format) error {
	loader := env.Loader(load.Request{Overrides: load.Overrides{Set: c.Set}, Runtime: c.Runtime(), Search: c.Search()})
	f, err := replay.Open(ctx, loader, c.Trace)
	if err != nil {
		return exit.Trace(c.Trace, err)
	}
	from := c.Trace
	if c.Minimize || load.IsSpecFile(from) {
		from = "" // The new trace is recorded in the working directory.
	}
	if c.Minimize {
		if f, err = c.least(ctx, env, loader, f); err != nil {
			return err
		}
	}
	c.PrepareTrace(ctx, loader, f, !format.ReadsBack)
	compare := suggest.CompareSaved(c.Trace, f)
	if c.Minimize || len(c.Set) > 0 { // A replay would take other steps.
		compare = ""
	}
	replay.AddRemainingCommand(loader, f, suggest.RemainingOf(compare))
	o := cmdbase.RenderOptions(suggest.Command("replay", c.Trace))
	if f.Source == nil || format.Name == "script" || format.Branches || format.Drives { // A TLA+ trace has all that the other formats show.
		if err := replay.AddDetails(ctx, loader, f, c.Trace, format, &o); err != nil {
			return err
		}
	}
	if format.Name == "svg" && !c.Minimize {
		o.Outline = replay.Outline(loader, f, c.Trace)
	}
	if c.compares() {
		if o.Comparison, err = replay.Compare(ctx, loader, f, c.Trace, c.As, false); err != nil {
			return exit.Trace(c.Trace, err)
		}
	} else if format.Compares && !c.Alone {
		o.Comparison = replay.WithFix(ctx, loader, f)
	}
	if format.Compares || cmdbase.IsDirectory(c.Output) {
		o.Background = replay.Background(loader, f)
	}
	if cmdbase.IsDirectory(c.Output) {
		replay.AddFix(ctx, loader, f, o.Comparison, c.As, &o.Background)
	}
	if c.compares() && format.Name != "text" {
		replay.OmitOtherFix(ctx, loader, f, o.Comparison)
	}
	if err := c.selectSteps(f, &o); err != nil {
		return err
	}
	o.Watches, err = c.watches(ctx, loader, c.Trace, f, o.Comparison)
	if err != nil && o.Comparison != nil && !c.compares() { // The fix may lack a term.
		o.Watches, err = c.watches(ctx, loader, c.Trace, f, nil)
	}
	if err != nil {
		return err
	}
	if cmdbase.IsDirectory(c.Output) {
		return env.writeDeck(c.Output, render.Deck(f, o))
	}
	if c.Output != "" {
		return env.SaveTrace(c.Output, f, from, c.Format, o)
	}
	o.Text.Color, o.Text.Width = bool(env.Colors), env.Columns
	if c.Format == "text" {
		return exit.IO(render.Render(env.Prose, f, c.Format, o))
	}
	return exit.IO(render.Render(env.Out, f, c.Format, o))
}

func (c *showCommand) selectsSteps() bool { return c.From != nil || c.Until != nil }

// selectSteps adds --from and --until to the options.
func (c *showCommand) selectSteps(f *traces.File, o *render.Options) error {
	if !c.selectsSteps() {
		return nil
	}
	last := len(f.Steps)
	if c.Format == "svg" && o.Comparison != nil && f.Violation == nil { // The image continues the runs.
		last += o.Comparison.PlayedOut().Added
	}
	from, until := *cmp.Or(c.From, new(0)), *cmp.Or(c.Until, &last)
	if err := checkWindow(from, until, last); err != nil {
		return err
	}
	if until == 0 && last > 0 && (from > 0 || c.Format != "svg") {
		return exit.Usage("--until 0 selects the initial state for an SVG image, and allows no later --from; the trace has steps 1 to %d", last)
	}
	o.Steps, o.Text.From, o.Text.Until = &stateview.Range{From: from, Until: until}, from, until
	return nil
}

// choose fills in the format that is asked for by no name.
func (c *showCommand) choose() {
	if c.Format != "" {
		return
	}
	c.Format = "text"
	if f, known := render.For(c.Output); known {
		c.Format = f.Name
	}
	if cmdbase.IsDirectory(c.Output) {
		c.Format = "svg"
	}
}

// least is the trace that breaks the same property with the least.
func (c *showCommand) least(ctx context.Context, env *environment, loader *load.Loader, f *traces.File) (*traces.File, error) {
	if f.Property.Name == "" {
		return nil, exit.Usage("cannot minimize %s: the trace is not a counterexample to any property; remove --minimize", c.Trace)
	}
	entry, err := loader.ModelOf(ctx, f)
	if err != nil {
		return nil, exit.Trace(c.Trace, err)
	}
	limit := cmp.Or(uint64(c.Memory), budget.Memory(ctx))
	least, short, err := entry.Minimize(f, traces.MinimizeOptions{Memory: limit, Context: ctx})
	if err != nil {
		return nil, exit.Trace(c.Trace, err)
	}
	fmt.Fprintf(env.Err, "mc: the minimized trace has %d steps (originally %d) and replays correctly%s\n", len(least.Steps), len(f.Steps), mayBeLess(short, limit))
	if least.Closed, err = diagnose.FindFix(ctx, env.Models, entry, least); err != nil && ctx.Err() == nil {
		return nil, err
	}
	return least, nil
}

// mayBeLess says why a trace may not be the least.
func mayBeLess(short traces.StopReason, limit uint64) string {
	switch short {
	case traces.Complete:
		return ""
	case traces.MemoryLimit:
		return fmt.Sprintf("; a simpler trace may exist: %v; raise --memory above %v to search further", short, report.Size(limit))
	}
	return fmt.Sprintf("; a simpler trace may exist: %v", short)
}
