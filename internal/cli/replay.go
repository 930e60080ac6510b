package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
	"mc/traces/tell"
)

// replayCommand is mc replay.
type replayCommand struct {
	Trace string `arg:"" help:"A trace file written by mc check -o, or a spec that produces a counterexample. Use - to read the trace from standard input."`

	compareFlags
	cmdbase.ModuleFlags
	cmdbase.VariablesFlag
	watchFlag
	cmdbase.ExecFlag
	cmdbase.LimitFlags

	From  int `placeholder:"N" help:"Print the trace from step N."`
	Until int `placeholder:"N" help:"Print the trace up to step N."`

	Verbose     bool `short:"v" help:"Print every step in detail. A comparison also prints the final states and the evidence of its search."`
	Interactive bool `short:"i" help:"Step through the trace interactively."`
	JSON        bool `name:"json" help:"Print the result as one JSON object (schema mc.replay/2)."`

	Strict bool          `help:"Also require that a mode, a changed constant or an edited module passes its ordinary check. Without --as, --set or --config, test whether the current model fixes the trace."`
	Expect model.Verdict `placeholder:"VERDICT" help:"With FAILS, fail unless the violation remains. With holds-within-bounds, also accept a change that stops the steps, but that mc cannot confirm as a fix. By default, a change must fix the trace."`
	Output string        `short:"o" placeholder:"FILE" help:"If the changed model still fails, write its counterexample to FILE. For an incident on a module, write the run that the result shows."`
}

// Run replays the trace. With a change, it compares the recorded run with the new one.
func (c *replayCommand) Run(env *environment) error {
	var prompt *walk
	err := c.WithinLimits(func(ctx context.Context) (err error) {
		prompt, err = c.replay(ctx, env)
		return err
	})
	if prompt == nil {
		return err
	}
	return prompt.stroll() // The prompt has no limits, and Ctrl-C ends the process.
}

// replay prints the result, or returns the prompt of an interactive replay.
func (c *replayCommand) replay(ctx context.Context, env *environment) (*walk, error) {
	if c.JSON && c.Interactive {
		return nil, exit.Usage("cannot use both --json and --interactive; remove one of them")
	}
	if c.JSON && len(c.Watch) > 0 {
		return nil, exit.Usage("cannot use both --json and --watch; to print only the values, run: %s", suggest.Command("eval", "--trace", c.Trace, "--step", "all", c.Watch[0]))
	}
	if err := c.readExpect(); err != nil {
		return nil, err
	}
	req := load.Request{Overrides: c.Overrides(), Runtime: c.Runtime(), Search: c.Search()}
	req.Set = c.Set
	loader := env.Loader(req)
	changed := c.compares() || req.ChangesCheck() || c.Strict || c.Expect != ""
	if err := loader.RefuseModeAsVersion(); err != nil {
		return nil, exit.Usage("%v", err)
	}
	module := replay.ModuleNamed(loader, c.As)
	if module != "" && replay.IsGoScript(loader, c.Trace) {
		return nil, c.replayIncident(ctx, env, loader, nil, module)
	}
	f, err := replay.Open(ctx, loader, c.Trace)
	if err != nil {
		return nil, exit.Trace(c.Trace, err)
	}
	if module != "" && f.Source == nil {
		return nil, c.replayIncident(ctx, env, loader, f, module)
	}
	if f.Source == nil && c.Overrides().ChangesCheck() {
		flag, _, _ := strings.Cut(suggest.Flags(c.Overrides()), " ")
		return nil, exit.Usage("%s applies only to the trace of a TLA+ specification; remove the flag", flag)
	}
	if err := cmp.Or(checkWindow(c.From, c.Until, len(f.Steps)), c.checkStrict(cmp.Or(f.Violation, f), changed)); err != nil {
		return nil, err
	}
	c.PrepareTrace(ctx, loader, f, changed) // Any other replay adds the diagram itself.
	replay.AddRemainingCommand(loader, f, suggest.RemainingOf(suggest.CompareSaved(c.Trace, f)))
	var comparison *traces.Comparison
	if changed {
		if comparison, err = replay.Compare(ctx, loader, f, c.Trace, c.As, c.Strict); err != nil {
			return nil, exit.Trace(c.Trace, err)
		}
	}
	o := c.text(env)
	if changed {
		if o.Watched, err = c.watched(ctx, loader, f, comparison); err != nil {
			return nil, err
		}
	}
	if changed && !c.Interactive {
		return nil, c.printComparison(env, loader, comparison, o)
	}
	if changed && f.Violation != nil { // The prompt needs a comparison of every step.
		comparison = cmp.Or(comparison.Script, comparison)
	}
	replayed, err := replay.Run(ctx, loader, f)
	if err != nil {
		return nil, exit.Trace(c.Trace, c.suggestComparison(f, err))
	}
	if c.JSON {
		return nil, exit.IO(env.printReplayJSON(document.OfTrace(c.Trace, f)))
	}
	if !changed {
		o.Script = replay.Script(loader, f, c.Trace)
		if o.Watched, err = c.watched(ctx, loader, cmp.Or(o.Script, f), nil); err != nil {
			return nil, err
		}
	}
	if !c.Interactive {
		return nil, c.printSuccess(ctx, env, loader, f, o)
	}
	k := &walk{env: env, suite: &loader.Suite, f: f, name: c.Trace, r: replayed, other: comparison, text: o, from: c.From, until: cmp.Or(c.Until, len(f.Steps))}
	return k, nil
}

// watched returns the columns of --watch, or nil. The comparison may be nil.
func (c *replayCommand) watched(ctx context.Context, loader *load.Loader, f *traces.File, comparison *traces.Comparison) (*explanation.Watched, error) {
	watches, err := c.watches(ctx, loader, c.Trace, f, comparison)
	return explanation.Watch(watches, comparison), err
}

// printComparison prints the result of a replay with a change, and returns its exit status.
func (c *replayCommand) printComparison(env *environment, loader *load.Loader, comparison *traces.Comparison, o tell.Options) (err error) {
	j, advice := replay.Judge(comparison, c.Expect), env.Prose
	if c.JSON {
		advice = io.Discard
	} else if err := tell.Comparison(env.Prose, comparison, o); err != nil {
		return exit.IO(err)
	}
	if mode := env.Modes().Mode(c.As); mode != nil && mode.Warning != nil && j.Code == judge.OK {
		env.Notify("warning: " + mode.Warning.Text + "; see " + suggest.Command("check", "--mode", mode.Name))
	}
	if err := c.offerCounterexample(env, advice, loader, comparison); err != nil {
		return err
	}
	if c.JSON {
		err = env.printReplayJSON(document.OfComparison(c.Trace, comparison, int(j.Code)))
	} else if remedies := j.Remedies(nil); remedies != nil && c.Expect == "" {
		_, err = fmt.Fprintln(advice, strings.Join(remedies, "\n"))
	}
	return cmp.Or[error](exit.IO(err), exit.Status(j.Code))
}

func (env *environment) printReplayJSON(d *document.Replay) error {
	d.Warnings = env.Warnings.Texts()
	return page.JSON(env.Out, d, "")
}

// offerCounterexample saves the counterexample of a change that still fails, or prints the command that does.
func (c *replayCommand) offerCounterexample(env *environment, advice io.Writer, loader *load.Loader, comparison *traces.Comparison) (err error) {
	f := comparison.Remaining
	if c.Output != "" && comparison.Broken[1] {
		if f, err = comparison.Counterexample(); err != nil {
			return exit.Trace(c.Trace, err)
		}
	}
	return c.saveCounterexample(env, advice, loader, f)
}

// saveCounterexample writes f, which may be nil, to the file of -o. Without that flag, it prints the command that does.
func (c *replayCommand) saveCounterexample(env *environment, advice io.Writer, loader *load.Loader, f *traces.File) (err error) {
	switch {
	case f == nil && c.Output != "":
		loader.Notifyf("mc did not write %s, because it has no counterexample to save", program.Quote(c.Output))
	case f == nil:
	case c.Output == "":
		_, err = fmt.Fprintf(advice, "Save that counterexample: %s\n", suggest.Command(append(c.arguments(), "-o", unusedName("remaining", ".json"))...))
	default:
		return c.saveRun(env, advice, "counterexample", f)
	}
	return exit.IO(err)
}

// saveRun writes f to the file of -o, if that flag is set, and prints the command that opens it.
func (c *replayCommand) saveRun(env *environment, advice io.Writer, noun string, f *traces.File) error {
	if c.Output == "" {
		return nil
	}
	if err := env.SaveTrace(c.Output, f, c.Trace, cmdbase.FormatOf(c.Output).Name, cmdbase.RenderOptions(cmdbase.ReplayHint(c.Output))); err != nil || !cmdbase.CanReadBack(c.Output) {
		return err
	}
	_, err := fmt.Fprintf(advice, "Open the %s: %s\n", noun, suggest.Command("show", c.Output))
	return exit.IO(err)
}

// unusedName returns the name of a file that does not exist in the current directory.
func unusedName(stem, extension string) string {
	name := stem + extension
	for i := 2; filetree.Existing(name) != ""; i++ {
		name = fmt.Sprint(stem, "-", i, extension)
	}
	return name
}

// arguments returns the arguments that repeat the comparison.
func (c *replayCommand) arguments() []string {
	args := []string{"replay", c.Trace}
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				args = append(args, flag, value)
			}
		}
	}
	add("--as", c.As)
	add("--set", c.Set...)
	add("--config", c.Overrides().Config)
	if c.Expect == model.Violated {
		add("--expect", string(page.Fails))
	} else {
		add("--expect", string(c.Expect))
	}
	add("--library", c.Overrides().Library...)
	if c.Runtime().AllowExec {
		args = append(args, "--allow-exec")
	}
	if c.Strict {
		args = append(args, "--strict")
	}
	return args
}

// suggestComparison adds to the divergence of a trace the command that tests the edited model as a fix.
func (c *replayCommand) suggestComparison(f *traces.File, err error) error {
	divergence, diverged := errors.AsType[*traces.Divergence](err)
	switch {
	case !diverged || divergence.Correction != "":
		return err
	case f.Verdict == model.Violated && f.Property.Name != "", diagnose.EndsInError(f):
		return fmt.Errorf("%w\nTo test whether the current model fixes the trace, run: %s", err, suggest.Command(append(c.arguments(), "--strict")...))
	case f.Source == nil:
		return err
	}
	source, missing := f.Source.Find()
	if missing != nil {
		return err
	}
	args := []string{"replay", c.Trace, "--as", source.Module}
	if source.Config != "" && source.Config != strings.TrimSuffix(source.Module, ".tla")+".cfg" {
		args = append(args, "--config", source.Config)
	}
	return fmt.Errorf("%w\nTo take the same actions on the edited module, run: %s", err, suggest.Command(args...))
}

// readExpect replaces the text of --expect by its verdict, and refuses an expectation that the replay cannot test.
func (c *replayCommand) readExpect() error {
	if c.Expect == "" {
		return nil
	}
	e, err := specfile.ParseExpectation(string(c.Expect))
	switch {
	case err != nil || e.Verdict != model.Violated && e.Verdict != model.HoldsWithinBounds:
		return exit.Usage("--expect must be FAILS or holds-within-bounds, not %q; to require a fix, omit the flag", c.Expect)
	case e.Length > 0:
		return exit.Usage("a replay does not test the length of a trace; write only --expect FAILS")
	case c.Interactive:
		return exit.Usage("cannot use both --expect and --interactive; remove one of them")
	}
	c.Expect = e.Verdict
	return nil
}

// checkStrict refuses --strict and -o if the replay has no verdict for them to report.
func (c *replayCommand) checkStrict(f *traces.File, changed bool) error {
	switch {
	case c.Output != "" && (!changed || c.Interactive):
		return exit.Usage("-o saves the counterexample of a comparison with --strict, --as, --set or --config; to export this trace, use %s", suggest.Command("show", c.Trace, "-o", c.Output))
	case !c.Strict:
	case c.Interactive:
		return exit.Usage("cannot use both --strict and --interactive; remove one of them")
	case diagnose.EndsInError(f):
	case f.Verdict != model.Violated || f.Property.Name == "":
		return exit.Usage("--strict needs a counterexample to a property, and %s is not one; remove the flag", c.Trace)
	}
	return nil
}

func (c *replayCommand) text(env *environment) tell.Options {
	o := tell.Options{Color: bool(env.Colors), Width: env.Columns, Unicode: true, From: c.From, Until: c.Until,
		Unfolded: true, Replay: program.Hint("mc replay ") + program.Quote(c.Trace)}
	o.Short, o.Width = !c.Verbose && !c.Interactive && c.From == 0 && c.Until == 0, cmp.Or(o.Width, 100)
	return o
}

func (c *replayCommand) printSuccess(ctx context.Context, env *environment, loader *load.Loader, f *traces.File, o tell.Options) error {
	write := tell.Text
	if o.Short {
		write, o.Replayed = tell.Brief, replay.Subject(loader, f)
	}
	var next explanation.Commands
	if o.Short && c.Trace != "-" {
		if next.Whole = suggest.Command("show", c.Trace); f.Closed != nil {
			next.Compare = suggest.CompareSaved(c.Trace, f)
			next.StillFails = replay.FailsWithFix(ctx, loader, f)
		}
	}
	if err := write(env.Prose, f, o); err != nil {
		return exit.IO(err)
	}
	end := "the trace names no property"
	if v := f.Violation; v != nil {
		end = fmt.Sprintf("%s is violated in step %d", v.Property.Name, len(v.Steps))
	} else if f.Property.Name != "" {
		end = fmt.Sprintf("%s is %s in the last state, as in the saved trace", f.Property.Name, f.Verdict)
		if o.Script != nil {
			end = fmt.Sprintf("%s is %s in step %d, as in the saved trace", f.Property.Name, f.Verdict, len(f.Steps))
		} else if f.Loop != nil && f.Source != nil {
			end = fmt.Sprintf("the trace meets the fairness assumptions and still violates %s", f.Property.Name)
		} else if f.Loop != nil && f.Loop.Fairness != "" {
			end = fmt.Sprintf("%s is %s under fairness assumption %q, as in the saved trace", f.Property.Name, f.Verdict, f.Loop.Fairness)
		}
	}
	matched := fmt.Sprintf("all %d states", f.States())
	if f.States() == 1 {
		matched = "the trace's only state"
	}
	age := "current"
	if replay.UsesEarlierModule(f) {
		age = "earlier"
	}
	_, err := fmt.Fprintf(env.Prose, "%s\nReplay succeeded: the %s %s model reproduces %s. Result: %s.\n", next.Lines(false), age, f.Model, matched, end)
	return exit.IO(err)
}

// compareFlags select a changed model on which to take the steps of a trace.
type compareFlags struct {
	As  string   `aliases:"mode" placeholder:"VERSION" help:"Run the trace's steps on another version and compare the results. The version can be a mode (legacy, epoch or elr), a Kafka release, a protocol version such as kip-101, another model or a TLA+ module. On a copy of the Kafka module, a trace or script of the Go model runs with every timing." generic:"Run the same steps on another protocol version, compatible model or TLA+ module, and compare the results."`
	Set []string `sep:"none" placeholder:"NAME=VALUE" help:"Run the same steps with a constant changed, and compare the results. Repeatable."`
}

func (f compareFlags) compares() bool { return f.As != "" || len(f.Set) > 0 }
