package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strings"

	"mc/explorer"
	"mc/internal/program"
	"mc/internal/stateview"
	"mc/model"
	"mc/model/schedule"
	"mc/report"
	"mc/run/cure"
	"mc/run/registry"
	"mc/traces"
	"mc/traces/render"
	"mc/traces/tell"
)

// showCommand is mc show.
type showCommand struct {
	Trace  string `arg:"" help:"A trace file written by mc check -o, or a spec that produces a counterexample. Use - to read the trace from standard input."`
	Format string `placeholder:"FORMAT" help:"Output format: ${formats}. The format \"script\" is a YAML file that replays the same steps. The format \"itf\" is JSON for TLA+ tools such as Apalache. The format \"sequence\" is a Mermaid sequence diagram. The format \"cluster\" lists operations that reproduce the trace on a real cluster. By default, the extension of the -o file selects the format; without -o, the format is text."`
	Output string `short:"o" placeholder:"FILE" help:"Write to this file instead of standard output."`

	Minimize bool        `help:"Search for a simpler counterexample: one that violates the same property with fewer steps, brokers or faults." generic:"Search for a counterexample to the same property with fewer steps, nodes and faults."`
	Memory   report.Size `placeholder:"SIZE" help:"Memory limit for --minimize, such as 512MiB. Default: up to 75% of the available memory."`
	Alone    bool        `help:"Leave the comparison with the fixed protocol out of the HTML report. By default, the report also shows how the same steps play out once the bug is fixed."`

	Watch []string `sep:"none" placeholder:"EXPRESSION" help:"In the HTML page of a TLA+ trace, show the value of this expression at every step. Repeatable."`

	Source bool `help:"Print the text of a built-in spec, TLA+ module or TLC configuration instead of a trace. Name a module or configuration with its extension."`

	elsewhere
	variablesFlag
}

// Run renders the trace, beside what other rules make of it if they are asked
// for.
func (c *showCommand) Run(w *world) error {
	if c.Source {
		return c.printSource(w)
	}
	c.choose()
	format, ok := render.Find(c.Format)
	if names := render.Names(); !ok {
		return usage("--format %s: unknown format%s; use one of %s", c.Format, model.Nearest(c.Format, names), strings.Join(names, ", "))
	}
	if c.asked() && !format.Beside {
		besides := render.Names(func(f render.Format) bool { return f.Beside })
		return usage("--format %s cannot compare protocol versions; use one of %s", c.Format, strings.Join(besides, ", "))
	}
	if c.asked() && c.Alone {
		return usage("--alone disables the comparison that --as and --set request; use only one of them")
	}
	if c.asked() && len(c.Watch) > 0 {
		return usage("--watch does not apply to the comparison that --as and --set request; use only one of them")
	}
	if c.Memory != 0 && !c.Minimize {
		return usage("--memory requires --minimize; add --minimize or remove --memory")
	}
	f, err := w.openTrace(c.Trace)
	if err != nil {
		return err
	}
	if f.Source != nil && format.Name == "script" {
		return usage("--format script does not support TLA+ traces; use --format json, which mc can replay")
	}
	from := c.Trace
	if c.Minimize || isSpecFile(from) {
		from = "" // The new trace is recorded in the working directory.
	}
	if c.Minimize {
		if f, err = c.least(w, f); err != nil {
			return err
		}
	}
	c.present(w, f, !format.ReadsBack)
	o := render.Options{Replay: program.Hint("mc replay ") + quoted(c.Trace), Text: tell.Options{Unicode: true}}
	if o.Watches, err = c.watches(w, f); err != nil {
		return err
	}
	var again recalled
	if f.Source == nil || format.Branches || format.Drives { // A TLA+ trace has all that the other formats show.
		again = recall(w, f)
	}
	again.into(&o)
	if format.Drives {
		if o.Driver, err = again.driver(c.Trace, f); err != nil {
			return err
		}
	}
	if c.asked() {
		if o.Comparison, err = c.compare(w, c.Trace, f, moduleFlags{}); err != nil {
			return refused(c.Trace, err)
		}
	} else if format.Compares && !c.Alone {
		spec := c.Trace
		if _, err := os.Stat(spec); err == nil || spec == "-" {
			spec = "" // a file of a trace says it
		}
		o.Comparison = beside(w, spec, f)
	}
	if c.Output != "" {
		return saveTrace(c.Output, f, from, c.Format, o)
	}
	o.Text.Color, o.Text.Width = bool(w.colors), w.columns
	if c.Format == "text" {
		return written(render.Render(w.prose, f, c.Format, o))
	}
	return written(render.Render(w.out, f, c.Format, o))
}

// watches evaluates the expressions of --watch.
func (c *showCommand) watches(w *world, f *traces.File) (watches []stateview.Watch, err error) {
	if len(c.Watch) == 0 {
		return nil, nil
	}
	if c.Format != "html" {
		return nil, usage("--watch requires the format html; to print the values, use mc eval --trace %s --step all", quoted(c.Trace))
	}
	sys, e, err := w.evaluatorOf(c.Trace, f)
	if err != nil {
		return nil, err
	}
	sys.LimitValues(int64(explorer.DefaultMemory().Bytes))
	for _, text := range c.Watch {
		watch, err := e.Watch(context.Background(), text, 0)
		if err != nil {
			return nil, err
		}
		watches = append(watches, watch)
	}
	return watches, nil
}

// beside is f under the rules that close it; what a spec broke just now may not say of
// which. If none are known, or this mc does not do what f says, f is shown alone.
func beside(w *world, spec string, f *traces.File) *traces.Comparison {
	if f.Source != nil {
		return nil
	}
	own, err := cure.Owner(w.Models, f)
	if err != nil {
		return nil
	}
	if spec != "" && closable(own, f) {
		if f.Closed, err = cure.ClosedBy(w.Models, own, f); err != nil {
			return nil
		}
	}
	c, err := cure.Beside(w.Models, own, f)
	if err != nil {
		return nil
	}
	return c
}

// closable reports whether other rules can close what f shows: a claim of its model
// about states or steps.
func closable(own registry.Entry, f *traces.File) bool {
	words, err := own.Vocabulary(f.Constants)
	if err != nil || f.Verdict != model.Violated || f.Property.Name == model.DeadlockName {
		return false
	}
	p, known := words.Property(f.Property.Name)
	return known && !p.Temporal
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
}

// least is the trace that breaks the same property with the least.
func (c *showCommand) least(w *world, f *traces.File) (*traces.File, error) {
	if f.Property.Name == "" {
		return nil, usage("cannot minimize %s: the trace is not a counterexample to any property; remove --minimize", c.Trace)
	}
	entry, err := owner(w, c.Trace, f)
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(uint64(c.Memory), explorer.DefaultMemory().Bytes)
	defer keepTo(limit)()
	least, short, err := entry.Minimize(f, traces.MinimizeOptions{Memory: limit})
	if err != nil {
		return nil, refused(c.Trace, err)
	}
	fmt.Fprintf(w.err, "mc: the minimized trace has %d steps (originally %d) and replays correctly%s\n", len(least.Steps), len(f.Steps), mayBeLess(short, limit))
	if least.Closed, err = cure.ClosedBy(w.Models, entry, least); err != nil {
		return nil, err
	}
	return least, nil
}

// keepTo has the collector keep the heap to a limit and what the process needs,
// unless it is to keep to less, until the returned function is called. The pages
// of the program itself, 14 MiB of the 20 that it may have, do not count here.
func keepTo(limit uint64) (end func()) {
	const process = 4 << 20
	old := debug.SetMemoryLimit(-1)
	if limit == 0 {
		return func() {}
	}
	debug.SetMemoryLimit(int64(min(uint64(old), limit+process)))
	return func() { debug.SetMemoryLimit(old) }
}

// mayBeLess says why a trace may not be the least.
func mayBeLess(short traces.Shortfall, limit uint64) string {
	switch short {
	case traces.Complete:
		return ""
	case traces.ShortOfMemory:
		return fmt.Sprintf("; a simpler trace may exist: %v; raise --memory above %v to search further", short, report.Size(limit))
	}
	return fmt.Sprintf("; a simpler trace may exist: %v", short)
}

// recalled is a trace that its model was seen to follow; nil if it does not.
type recalled struct{ *registry.Replayed }

// recall finds again what the witness of f speaks of, if the model still does
// what f says. If not, or if this mc does not have the model, f is shown
// without.
func recall(w *world, f *traces.File) recalled {
	entry, err := cure.Owner(w.Models, f)
	if err != nil {
		return recalled{}
	}
	again, err := entry.Replay(f)
	if err != nil {
		return recalled{}
	}
	return recalled{again}
}

// into gives a rendering what only the model knows.
func (r recalled) into(o *render.Options) {
	if r.Replayed != nil {
		o.Named, o.Choices = r.Named, r.Choices
	}
}

// driver is the trace as a driver of a real system.
func (r recalled) driver(file string, f *traces.File) (string, error) {
	if r.Replayed == nil {
		return "", usage("%s: cannot generate a reproduction script: the current model does not allow the trace's steps; run mc replay for details", file)
	}
	if r.Drive == nil {
		return "", usage("%s: cannot generate a reproduction script: model %s does not map its actions to a real system", file, f.Model)
	}
	about := schedule.Course{Title: f.Spec.Title, Property: f.Property.Name, Of: file}
	for i := range f.Steps {
		about.Steps = append(about.Steps, f.Steps[i].Title)
	}
	text, err := r.Drive(about)
	var stands *schedule.Undriven
	if errors.As(err, &stands) {
		return "", usage("%s: cannot generate a reproduction script: %v", file, err)
	}
	return text, err
}

// refused tells a trace that is damaged or foreign from a sound one whose
// steps are not what its model does.
func refused(file string, err error) error {
	var parted *traces.Divergence
	var foreign *traces.FileError
	var broken *explorer.ModelError
	text := ofTrace(err)
	switch {
	case errors.As(err, &parted):
		return &faultError{usage("%s: %s", file, text)}
	case errors.As(err, &foreign):
		return usage("%s: %s", file, text)
	case errors.As(err, &broken):
		return failed(file, err)
	}
	return err
}
