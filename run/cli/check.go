package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"mc/explorer"
	"mc/internal/program"
	"mc/report"
	"mc/run/cli/form"
	"mc/run/internal/check"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/traces"
)

// checkCommand is mc check.
type checkCommand struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module (Spec.tla), a directory of spec files and TLC configurations, or the name of a built-in spec (see mc list specs)."`
	Model string   `placeholder:"NAME" help:"Check a built-in model with its default settings instead of a spec file (see mc list models)."`

	overrides

	Workers   int         `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory    report.Size `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`
	MaxDepth  int         `placeholder:"N" help:"Stop the search at depth N."`
	MaxStates uint64      `placeholder:"N" help:"Stop once the search has found more than N distinct states. mc then reports how many steps deep it searched completely."`
	Timeout   form.Span   `placeholder:"D" help:"Time limit, such as 60s. Built-in specs have a default limit on the number of states, which this flag removes."`
	Continue  bool        `help:"Keep searching after a violation, and count all states or steps that violate each property."`
	Coverage  bool        `help:"Report how often each action was possible, how often it ran, and how often a fault limit blocked it. For each property with a precondition, also report how often the precondition was true. For a TLA+ module, also count each conjunct of each action."`
	Digests   bool        `help:"Compute one checksum per search depth, for comparing two searches. Add -v or --json to print the checksums."`
	Minimize  bool        `help:"If several counterexamples are equally short, show the one with the fewest brokers and faults." generic:"Among the shortest counterexamples, show the one that involves the fewest nodes and faults."`
	Search    string      `placeholder:"ORDER" help:"Search order: ${searches}."`
	Store     string      `placeholder:"NAME" help:"How to store visited states. ${stores}."`
	Dir       string      `placeholder:"DIR" help:"Save the search's progress in DIR so that you can resume it. mc also moves states to DIR when they no longer fit in --memory. A search that uses --store fp64 or fp128 cannot be resumed."`
	Resume    bool        `help:"Resume from the checkpoint in --dir."`
	Interval  form.Span   `name:"checkpoint" placeholder:"D" help:"Time between checkpoints, such as 5m. Default: 1m."`
	Widen     bool        `help:"Look for violations that need more faults than the spec allows. mc first tries the scenarios of known bugs, then repeats the search with more faults each time. mc stops when it has found a violation of every property, or at --timeout or --max-states. With this flag, --max-states defaults to 30,000,000."`
	Strict    bool        `help:"Fail if a property was checked only in part (verdict holds-within-bounds). Also fail if a property was never tested, because its precondition was never true, or if a PlusCal translation is stale or changes the algorithm's meaning. Evaluate every TLA+ fairness condition in every state."`

	compileFlag
	effectFlags
	variablesFlag
	Seed uint64 `placeholder:"N" help:"Seed for the random operators of a TLA+ specification, such as RandomElement. Default: 0."`

	Jobs         int        `placeholder:"N" help:"Number of specs to check in parallel. Parallel specs share the CPUs and the memory limit. A spec that runs out of memory is retried with no other spec running. Default: one per CPU."`
	Shard        form.Shard `placeholder:"I/N" help:"Split the specs into N groups and check group I (1 to N), for parallel CI jobs."`
	ChangedSince string     `placeholder:"REV" help:"Check only the specs changed since this Git revision. Models are written in Go, so a change to any Go file makes mc check all specs."`

	results

	Report  []string `sep:"none" placeholder:"FORMAT[=FILE]" help:"Also write a CI report, such as junit=FILE. Repeatable. ${reports}."`
	JSON    bool     `name:"json" help:"Print one JSON object per spec (schema mc.result/1)."`
	Output  string   `short:"o" placeholder:"FILE" help:"Write the first counterexample to FILE; the extension (.json, .html, ...) selects the format. If FILE is a directory or ends in a slash, mc writes a trace and an HTML report there for each failing spec."`
	Quiet   bool     `short:"q" help:"Do not print progress on standard error."`
	Full    bool     `help:"Print every step of the counterexample in detail."`
	Verbose bool     `short:"v" help:"Also print action statistics, states per depth, memory use and the full counterexample."`

	allConfigs bool     // a directory also selects the TLC configurations that no spec names
	unmatched  []string // those of the configurations whose module is not known

	withControls bool // the plans include the controls of their specs

	// selectSpecs, if set, may replace or refuse the specs before they are resolved.
	selectSpecs func([]*specfile.Spec) ([]*specfile.Spec, error)

	narrowed bool   // to the specs that have changed
	looking  *note  // the command is given again, by one who looks at its result
	result   string // the file that has it, of a run in tasks
	stopped  string // how to continue that run, if a limit stopped it
}

// plan is one spec, ready to run.
type plan struct {
	spec  *specfile.Spec
	entry registry.Entry
	job   registry.Job

	controls     []check.Control
	skipControls string // why the controls of the spec do not apply, if they do not
	builtin      bool   // the spec has controls and is built in
}

// Run checks the specs, several at a time.
func (c *checkCommand) Run(w *world) error {
	defer collectOften(uint64(c.Memory))()
	c.dropUnusedCheckpoint(w)
	w.NoCompile, w.Runtime = c.NoCompile, c.runtime(c.Seed, c.NoDeadlock)
	if err := c.contradictions(); err != nil {
		return err
	}
	if !c.JSON {
		w.connectModules(w.out)
	}
	c.allConfigs, w.limits = true, specfile.Limits{Time: time.Duration(c.Timeout), Memory: c.Memory}
	c.withControls = true
	plans, err := c.plans(w)
	if err != nil {
		return c.tellMistakes(w, err)
	}
	if plans, err = c.changed(w, plans); err != nil {
		return err
	}
	plans = form.Of(plans, c.Shard)
	switch {
	case c.Output != "" && len(plans) > 1 && !c.manyTraces():
		return usage("-o FILE stores one trace, but %d specs are selected; check one spec, or name a directory (-o traces/) to save the trace of each failing spec", len(plans))
	case c.Coverage && len(plans) > 1 && !c.JSON && !c.Verbose:
		return usage("the summary of %d specs cannot show --coverage; check one spec, or add -v or --json", len(plans))
	case c.Dir != "" && len(plans) > 1:
		return usage("--dir stores one run, but %d specs are selected; check one spec", len(plans))
	}
	if err := c.matchOldRun(w, plans); err != nil {
		return err
	}
	if !c.Quiet {
		w.tellApart(c.Specs, plans)
		w.announceNames(c.Specs)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // a second Ctrl-C ends the process at once
	if err := c.outputsWritable(plans); err != nil {
		return err
	}
	all, err := c.checking(w, plans)
	if err != nil {
		return c.tellMistakes(w, err)
	}
	c.warnUnsaved(w.err)
	return c.handOut(ctx, w, all.told, all.run(ctx))
}

// contradictions refuses flags that cannot both be meant.
func (c *checkCommand) contradictions() error {
	switch {
	case c.Model != "" && len(c.Specs) > 0:
		return usage("cannot use both --model and the spec %s; remove one of them", c.Specs[0])
	case c.Model == "" && len(c.Specs) == 0 && c.Release == "":
		return usage("nothing to check; name a spec (mc list specs) or a model (--model, mc list models)")
	case c.Workers < 0 || c.Jobs < 0 || c.MaxDepth < 0 || c.Timeout < 0 || c.Interval < 0:
		return usage("--workers, --jobs, --max-depth, --timeout and --checkpoint cannot be negative; omit them to use the defaults")
	}
	asked := explorer.Options{Workers: c.Workers, Search: c.Search, Store: c.Store, Dir: c.Dir, Resume: c.Resume, Checkpoint: time.Duration(c.Interval)}
	if err := refusal(asked.Validate()); err != nil {
		return err
	}
	if err := c.reportsContradict(); err != nil {
		return err
	}
	if err := c.results.contradictions(); err != nil {
		return err
	}
	return c.overrides.contradictions()
}

// dives reports whether the search gives up shortest traces.
func (c *checkCommand) dives() bool { return !explorer.Options{Search: c.Search}.Shortest() }

// advise adds the parts of a report that name flags.
func (c *checkCommand) advise(w *world, p plan, r *report.Report) {
	r.Subject.Changed, r.GoOn, r.Advice = c.overrides.words(), c.goOn(r.Outcome, w.resumeCommand()), advice
	disk := onDisk(p.job.Options.Search, r.Outcome.Run.Store)
	r.Advice.Spill = fmt.Sprintf("use %s to spill states to disk", disk)
	r.Advice.Limit = fmt.Sprintf("use a lower --memory and %s to spill states to disk", disk)
}

// onDisk are the flags with which a run has its states on disk: saved, and
// moved there when memory is short.
func onDisk(search, store string) (flags string) {
	for _, s := range explorer.Searches() {
		if s.Name == search && !(s.Spills && s.Resumes) {
			flags += "--search " + explorer.BreadthFirst + " "
		}
	}
	for _, s := range explorer.Stores() {
		if s.Name == store && !(s.Spills && s.Resumes) {
			flags += "--store " + explorer.StoreExact + " "
		}
	}
	return flags + "--dir DIR"
}

// advice is what a reader of a report may do next on this command line.
var advice = report.Advice{
	Exact:    "use --store exact to rule out hash collisions",
	Rules:    "-v lists them",
	Script:   "use -v to print the trace or -o to save it",
	Traces:   "to see a counterexample, check one spec or add -v",
	Replay:   again,
	Continue: "use --continue to check the rest",
	Whole:    whole,
}

// whole shows all steps of a trace. For the diagram of a TLA+ trace, a second line shows the variables.
func whole(r *report.Report, f *traces.File) string {
	text := fullTrace(r, f)
	if drawn, _ := f.Diagram(); drawn != f {
		text += "\nVariables: " + text + " --variables"
	}
	return text
}

func fullTrace(r *report.Report, f *traces.File) string {
	switch {
	case r.Saved != "":
		return program.Hint("mc show ") + quoted(r.Saved)
	case r.Again != "":
		return r.Again + " --full"
	case f.Spec.Name != "" && f.Source == nil:
		return program.Hint("mc check ") + f.Spec.Name + " --full"
	}
	return "repeat the command with --full"
}

// again takes the steps of a trace again, after writing it to a file if
// it is in none.
func again(r *report.Report, f *traces.File) string {
	keep := program.Hint("%s -o trace.json, then mc replay trace.json")
	switch {
	case r.Saved != "":
		return program.Hint("mc replay ") + quoted(r.Saved)
	case r.Again != "":
		return fmt.Sprintf(keep, r.Again)
	case f.Spec.Name != "" && f.Spec.Name != f.Model && f.Source == nil:
		return fmt.Sprintf(keep, program.Hint("mc check ")+f.Spec.Name)
	}
	return program.Hint("write the trace with -o trace.json, then mc replay trace.json")
}

func (c *checkCommand) print(w *world, r *report.Report, plans []plan) error {
	style := w.style(c.Verbose)
	style.Whole = c.Full
	switch {
	case c.JSON:
		return r.JSON(w.out)
	case len(plans) == 1:
		r.Again = c.again(w, r.Outcome.Run.Checkpoint != "")
		for _, q := range r.Outcome.Properties {
			if q.Wider != nil && q.Trace == r.Trace() {
				r.Again = q.Wider.Command
			}
		}
		if !r.Grouped() {
			return r.Text(w.prose, style)
		}
		grouped := *r
		if c.looking == nil && c.result == "" {
			grouped.Again = r.Causes[0].Command
		}
		if !c.Widen && !c.Verbose {
			grouped.Widened = nil // The causes summarize its tables.
		}
		return grouped.Text(w.prose, style)
	case c.Verbose:
		for _, p := range plans {
			if _, err := os.Stat(p.spec.File()); err == nil && p.spec.Name == r.Subject.Name {
				r.Again = strings.TrimSpace(program.Hint("mc check ") + specArguments(p.spec) + " " + c.overrides.words())
			}
		}
		return r.Text(w.prose, style)
	}
	width := 0
	for _, p := range plans {
		width = max(width, len(p.spec.Name))
	}
	return r.Line(w.prose, style, width)
}

// options are the limits of the spec where no flag gives others.
func (c *checkCommand) options(w *world, s *specfile.Spec) explorer.Options {
	o := suite.Options(s)
	if c.Timeout > 0 && w.guarded(s) {
		o.MaxStates = 0
	}
	o.Workers, o.Search, o.Store = c.Workers, c.Search, c.Store
	o.Keep, o.Continue, o.Coverage, o.Sums = true, c.Continue, c.Coverage, c.Digests
	o.Result = c.result
	o.Dir, o.Resume, o.Checkpoint = c.Dir, c.Resume, time.Duration(c.Interval)
	override(&o.MaxDepth, c.MaxDepth)
	override(&o.MaxStates, c.MaxStates)
	override(&o.Timeout, time.Duration(c.Timeout))
	override(&o.Memory, uint64(c.Memory))
	return o
}

// guarded reports whether s is a built-in spec whose state limit only guards
// against runaway searches. --timeout replaces such a limit.
func (w *world) guarded(s *specfile.Spec) bool {
	if s.Limits.States < guardStates {
		return false
	}
	embedded, err := w.Embedded(s.Name)
	return err == nil && embedded.Hash == s.Hash
}

// guardStates is the smallest state limit that counts as such a guard.
const guardStates = 50_000_000

func override[T comparable](to *T, by T) {
	var none T
	if by != none {
		*to = by
	}
}
