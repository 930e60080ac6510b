package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/fileguard"
	"mc/internal/program"
	"mc/model"
	"mc/run/cure"
	"mc/run/internal/diagnose"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/traces"
	"mc/traces/render"
	"mc/traces/tell"
)

// replayCommand is mc replay.
type replayCommand struct {
	Trace string `arg:"" help:"A trace file written by mc check -o, or a spec that produces a counterexample. Use - to read the trace from standard input."`

	elsewhere
	moduleFlags
	variablesFlag

	From  int `placeholder:"N" help:"Print the trace from step N."`
	Until int `placeholder:"N" help:"Print the trace up to step N."`

	Interactive bool `short:"i" help:"Step through the trace interactively."`

	Strict bool `help:"With --as, --set or --config, fail if the steps still violate the property, or if the replay is inconclusive. By default, every comparison exits with code 0."`
}

// Run replays the trace and tells its story; under other rules, where and why
// the schedule parts from it.
func (c *replayCommand) Run(w *world) error {
	f, err := w.openTrace(c.Trace)
	if err != nil {
		return err
	}
	if err := c.window(f); err != nil {
		return err
	}
	words := c.moduleFlags.words()
	if f.Source == nil && len(words) > 0 {
		return usage("%s applies only to the trace of a TLA+ specification; remove the flag", words[0])
	}
	changed := c.asked() || len(words) > 0
	if err := c.checkStrict(f, changed); err != nil {
		return err
	}
	c.present(w, f, changed) // Any other replay adds the diagram itself.
	if changed {
		comparison, err := c.compare(w, c.Trace, f, c.moduleFlags)
		if err != nil {
			return refused(c.Trace, err)
		}
		if c.Interactive {
			return c.walk(w, f, comparison)
		}
		if err := tell.Comparison(w.prose, comparison, c.text(w)); err != nil || !c.Strict {
			return written(err)
		}
		return strictResult(comparison)
	}
	if c.Interactive {
		return c.walk(w, f, nil)
	}
	entry, err := owner(w, c.Trace, f)
	if err != nil {
		return err
	}
	w.noteEdits(entry, f)
	replayed, err := entry.Replay(f)
	if err != nil {
		return refused(c.Trace, err)
	}
	return c.agreed(w, f, replayed)
}

// checkStrict refuses --strict if the replay has no verdict for it to report.
func (c *replayCommand) checkStrict(f *traces.File, changed bool) error {
	switch {
	case !c.Strict:
	case !changed:
		return usage("--strict tests a fix; name the fix with --as, --set or --config")
	case c.Interactive:
		return usage("cannot use both --strict and --interactive; remove one of them")
	case f.Verdict != model.Violated || f.Property.Name == "":
		return usage("--strict needs a counterexample to a property, and %s is not one; remove the flag", c.Trace)
	}
	return nil
}

// strictResult returns the exit code of a comparison under --strict.
func strictResult(c *traces.Comparison) error {
	switch {
	case c.Inconclusive():
		return ended{verdict.Inconclusive}
	case c.Broken[1]:
		return ended{verdict.Unmet}
	}
	return nil
}

// walk replays the trace and lets the reader go through it.
func (c *replayCommand) walk(w *world, f *traces.File, other *traces.Comparison) error {
	entry, err := owner(w, c.Trace, f)
	if err != nil {
		return err
	}
	replayed, err := entry.Replay(f)
	if err != nil {
		return refused(c.Trace, err)
	}
	until := len(f.Steps)
	if c.Until > 0 {
		until = c.Until
	}
	k := &walk{w: w, f: f, r: replayed, other: other, text: c.text(w), from: c.From, until: until}
	return k.stroll()
}

func (c *replayCommand) window(f *traces.File) error {
	last := len(f.Steps)
	switch {
	case c.From < 0 || c.From > last:
		return usage("--from %d: the trace has steps 1 to %d", c.From, last)
	case c.Until < 0 || c.Until > last:
		return usage("--until %d: the trace has steps 1 to %d", c.Until, last)
	case c.Until > 0 && c.From > c.Until:
		return usage("--from %d is after --until %d; swap them", c.From, c.Until)
	}
	return nil
}

func (c *replayCommand) text(w *world) tell.Options {
	return tell.Options{Color: bool(w.colors), Width: w.columns, Unicode: true, From: c.From, Until: c.Until,
		Unfolded: true, Replay: program.Hint("mc replay ") + quoted(c.Trace)}
}

func (c *replayCommand) agreed(w *world, f *traces.File, r *registry.Replayed) error {
	if err := tell.Text(w.prose, f, c.text(w)); err != nil {
		return written(err)
	}
	end := "the trace names no property"
	if f.Property.Name != "" {
		end = fmt.Sprintf("%s is %s in the last state, as in the saved trace", f.Property.Name, f.Verdict)
		if f.Loop != nil && f.Source != nil {
			end = fmt.Sprintf("the trace meets the fairness assumptions and still violates %s", f.Property.Name)
		} else if f.Loop != nil && f.Loop.Fairness != "" {
			end = fmt.Sprintf("%s is %s under fairness assumption %q, as in the saved trace", f.Property.Name, f.Verdict, f.Loop.Fairness)
		}
	}
	matched := fmt.Sprintf("all %d states", f.States())
	if f.States() == 1 {
		matched = "the trace's only state"
	}
	_, err := fmt.Fprintf(w.prose, "\nReplay succeeded: the %s %s model reproduces %s. Result: %s.\n", modelAge(f), f.Model, matched, end)
	return written(err)
}

// openTrace reads a trace: a file, standard input ("-"), or that of the first
// property that a spec breaks or reaches.
func (w *world) openTrace(name string) (*traces.File, error) {
	if name == "-" {
		return w.readTrace(name, os.Stdin)
	}
	if specfile.IsModule(name) {
		return nil, usage("%s is a TLA+ module, not a trace; save its counterexample with mc check %s -o trace.json", name, quoted(name))
	}
	f, err := fileguard.Open(name)
	if err != nil {
		if _, embedded := w.Path(name); embedded {
			return w.traceOf(name, w.Embedded)
		}
		return nil, specfile.Unreadable(name, err)
	}
	defer f.Close()
	if isSpecFile(name) {
		return w.traceOf(name, specfile.Read)
	}
	return w.readTrace(name, f)
}

// isSpecFile reports whether a file has the extension of a spec and does not hold a trace.
func isSpecFile(name string) bool {
	if ext := strings.ToLower(filepath.Ext(name)); ext != ".yaml" && ext != ".yml" {
		return false
	}
	f, err := fileguard.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	_, err = render.Read(f)
	return err != nil
}

func (w *world) readTrace(name string, in io.Reader) (*traces.File, error) {
	t, err := render.Read(in)
	var path *fs.PathError
	if errors.As(err, &path) {
		return nil, specfile.Unreadable(name, err)
	}
	if err != nil {
		return nil, usage("%s: %s", name, ofTrace(err))
	}
	t.SetPath(name)
	return t, w.protectSources(t)
}

// traceOf runs a spec for its trace.
func (w *world) traceOf(name string, read func(string) (*specfile.Spec, error)) (*traces.File, error) {
	spec, err := read(name)
	if err != nil {
		return nil, err
	}
	entry, err := w.Resolve(spec)
	if err != nil {
		return nil, err
	}
	w.warnAbout(spec)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	out, err := suite.Run(ctx, entry, spec, suite.Job(spec, suite.Options(spec), version()))
	if err != nil {
		return nil, failed(name, err)
	}
	for _, p := range out.Properties {
		if p.Trace != nil {
			return p.Trace, w.protectSources(p.Trace)
		}
	}
	if out.Script != nil {
		return out.Script.Trace, nil
	}
	if len(out.Cut.Reasons) > 0 {
		return nil, usage("%s has no trace, because %s stopped its search first; see mc check %[1]s", name, out.Cut.Reasons[0])
	}
	return nil, usage("%s has no trace, because its search finds no counterexample or example; see mc check %[1]s", name)
}

// elsewhere are the flags that take a trace's schedule to other rules.
type elsewhere struct {
	As  string   `placeholder:"VARIANT" help:"Run the trace's steps on another version and compare the results. The version can be a Kafka release, a protocol version such as kip-101, legacy or epoch, another model or a TLA+ module." generic:"Run the same steps on another protocol version, compatible model or TLA+ module, and compare the results."`
	Set []string `sep:"none" placeholder:"NAME=VALUE" help:"Run the same steps with a constant changed, and compare the results. Repeatable."`
}

// asked reports whether there are other rules.
func (e *elsewhere) asked() bool { return e.As != "" || len(e.Set) > 0 }

// compare takes the schedule of f, which was read from file, to the other
// rules.
func (e *elsewhere) compare(w *world, file string, f *traces.File, flags moduleFlags) (*traces.Comparison, error) {
	if f.Source != nil {
		return e.compareModule(w, file, f, flags)
	}
	own, err := owner(w, file, f)
	if err != nil {
		return nil, err
	}
	rules, err := e.rules(w, own)
	if err != nil {
		return nil, err
	}
	c, err := rules.Compare(w.Models, f)
	var unknown *registry.NoVariant
	if errors.As(err, &unknown) {
		return nil, usage("--as %s: %s", unknown.Name, unknown.Reason)
	} else if err != nil {
		return nil, err
	}
	return c, diagnose.Confirm(context.Background(), w.Models, rules, c)
}

// rules are the other rules; a constant is given once.
func (e *elsewhere) rules(w *world, own registry.Entry) (r cure.Rules, err error) {
	set, err := pairs("--set", e.Set)
	if err != nil {
		return r, err
	}
	r.As = e.As
	if meant, err := own.Variants().Resolve(e.As); err == nil && meant.Said != "" {
		fmt.Fprintf(w.err, "mc: %s: %s\n", e.As, meant.Said)
	}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		if e.As != "" && name == own.Variants().Key() && set[name] != e.As {
			return r, usage("--as %s contradicts --set %s=%s; give one of them", e.As, name, set[name])
		}
		r.Set = append(r.Set, cure.Value{Name: name, Text: set[name]})
	}
	return r, nil
}

// owner is the model that the trace in file is of.
func owner(w *world, file string, f *traces.File) (registry.Entry, error) {
	entry, err := cure.Owner(w.Models, f)
	if err != nil {
		return nil, cmp.Or(asModuleError(err), usage("%s: %s", file, ofTrace(err)))
	}
	return entry, nil
}
