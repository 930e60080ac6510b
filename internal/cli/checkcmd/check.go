// Package checkcmd implements mc check. Package kafkatest runs it without the other commands.
package checkcmd

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/ahead"
	"mc/internal/base/budget"
	"mc/internal/base/filetree"
	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/outfile"
	"mc/internal/cli/suggest"
	"mc/internal/matrix"
	"mc/internal/report"
)

// Command holds the flags of mc check.
type Command struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module (Spec.tla), a directory of spec files and TLC configurations, or the name of a built-in spec (see mc list specs). To write a spec, see mc help spec-format."`
	Model string   `placeholder:"NAME" help:"Check a built-in model with its default settings instead of a spec file (see mc list models)."`

	cmdbase.OverrideFlags
	AnyTiming bool `help:"For a script, search every run that has its writes and faults in their order, instead of running its one timing."`

	Workers   int           `placeholder:"N" help:"Number of worker threads. Results are the same for any number. Default: one per CPU."`
	Memory    report.Size   `placeholder:"SIZE" help:"Memory limit, such as 4GiB. Default: up to 75% of the available memory."`
	MaxDepth  int           `placeholder:"N" help:"Stop the search at depth N."`
	MaxStates uint64        `placeholder:"N" help:"Stop once the search has found more than N distinct states. mc then reports how many steps deep it searched completely."`
	Timeout   flagtype.Span `placeholder:"D" help:"Time limit, such as 60s. Built-in specs have a default limit on the number of states, which this flag removes."`
	Continue  bool          `help:"Keep searching after a violation, and count all states or steps that violate each property."`
	Coverage  bool          `help:"Report how often each action was possible, how often it ran, and how often a bound blocked it. For each property with a precondition, also report how often the precondition was true. For a TLA+ module, also count each conjunct of each action."`
	Digests   bool          `help:"Compute one checksum per search depth, for comparing two searches. Add -v or --json to print the checksums."`
	Minimize  bool          `help:"If several counterexamples are equally short, show the one with the fewest brokers and faults." generic:"Among the shortest counterexamples, show the one that involves the fewest nodes and faults."`
	Search    string        `placeholder:"ORDER" help:"Search order: ${searches}."`
	Store     string        `placeholder:"NAME" help:"How to store visited states. ${stores}."`
	Dir       string        `placeholder:"DIR" help:"Save the check's progress in DIR so that you can resume it. mc also moves states to DIR when they no longer fit in --memory. A search that uses --store fp64 or fp128 cannot be resumed."`
	Resume    bool          `help:"Resume the run in --dir. mc skips the searches that have finished."`
	Interval  flagtype.Span `name:"checkpoint" placeholder:"D" help:"Time between checkpoints, such as 5m. Default: 1m."`

	cmdbase.CompileFlag
	cmdbase.EffectFlags
	Seed uint64 `placeholder:"N" help:"Seed for the random operators of a TLA+ module, such as RandomElement. Default: 0."`

	checkFlags

	// The commands that show a saved run set these fields, and no flags but Flags.
	// A ResumeHint replaces the advice on how to continue the search.
	Asked      load.Request `kong:"-"`
	ResumeHint string       `kong:"-"`
}

// Flags are the flags of mc check that the loader does not need.
type checkFlags struct {
	Widen  bool `help:"Look for violations that need more faults than the spec allows. mc first tries the scenarios of known bugs, then repeats the search with more faults each time. mc stops when it has found a violation of every property, or at --timeout or --max-states. With this flag, --max-states defaults to 30,000,000."`
	Strict bool `help:"Also reject a CONSTRAINT, skipped controls, known violations beyond the bounds, and default properties that are vacuous or waived. Evaluate every TLA+ fairness condition in every state."`

	Jobs         int            `placeholder:"N" help:"Number of specs, grid points and other searches to run in parallel. They share the workers and the memory limit, and one that needs more runs again alone. Default: one per worker."`
	Shard        flagtype.Shard `placeholder:"I/N" help:"Split the specs into N groups and check group I (1 to N), for parallel CI jobs."`
	ChangedSince string         `placeholder:"REV" help:"Check only the specs changed since this Git revision. A change to Go code other than tests selects all specs."`

	cmdbase.CacheFlags

	Report []string `sep:"none" placeholder:"FORMAT[=FILE]" help:"Also write a CI report, such as junit=FILE. Repeatable. ${reports}."`
	Quiet  bool     `short:"q" help:"Do not print progress on standard error."`
	ResultFlags
}

// ResultFlags select the form of a result.
type ResultFlags struct {
	cmdbase.VariablesFlag
	JSON    bool   `name:"json" help:"Print one JSON object per spec (schema mc.result/2)."`
	Output  string `short:"o" placeholder:"FILE" help:"Write the first counterexample to FILE; the extension (.json, .html, ...) selects the format. If FILE is a directory or ends in a slash, mc writes a trace and an HTML report there for each failing spec, or for each bug of a release."`
	Full    bool   `help:"Print every step of the counterexample in detail."`
	Verbose bool   `short:"v" help:"Also print action statistics, states per depth, memory use and the full counterexample."`
}

// Run checks the specs.
func (c *Command) Run(env *cmdbase.Environment) error {
	c.Asked = c.NewRequest()
	c.Asked.Args = env.Args
	if err := cmdbase.RequireOneRelease(env.Args, c.Release); err != nil {
		return err
	}
	if c.Resume && c.Dir != "" {
		c.Asked.Continues, _ = env.ReadRun(c.Dir) // Opening the directory reports the error.
	}
	return c.Execute(env)
}

// NewRequest converts the flags to a request.
func (c *Command) NewRequest() load.Request {
	req := c.Request(c.Model, c.Specs...)
	req.Search = explorer.Options{Workers: c.Workers, Search: c.Search, Store: c.Store,
		Memory: uint64(c.Memory), MaxDepth: c.MaxDepth, MaxStates: c.MaxStates, Timeout: time.Duration(c.Timeout),
		Continue: c.Continue, Coverage: c.Coverage, Sums: c.Digests,
		Dir: c.Dir, Resume: c.Resume, Checkpoint: time.Duration(c.Interval), Keep: true}
	req.AnyTiming = c.AnyTiming
	req.Runtime, req.NoCompile, req.Minimize = c.Runtime(c.Seed, c.NoDeadlock), c.NoCompile, c.Minimize
	req.Choices = load.Choices{Strict: c.Strict, AllFixes: c.JSON || len(c.Report) > 0 || c.Dir != ""} // A saved verdict serves every view.
	req.ChooseWidening(c.Widen)
	return req
}

// Execute loads the specs, checks them and prints the results.
func (c *Command) Execute(env *cmdbase.Environment) error {
	if err := c.Validate(env); err != nil {
		return err
	}
	start := cmdbase.StartBudget
	if env.Test != nil {
		c.adaptToTest(env.Test)
		start = cmdbase.StartTestBudget
	}
	ctx, stop := start(budget.Limits{Memory: c.Asked.Search.Memory, Metered: true})
	defer stop()

	loader, b, subset, err := c.load(ctx, env)
	if err != nil {
		return err
	}
	printer := newCheckPrinter(env, c, loader, &b)
	checker, err := c.newChecker(env, loader, b, printer)
	if err != nil {
		return err
	}
	defer checker.RunDir.Close()
	if o := c.Asked.Search; o.Dir == "" { // A run directory saves one search at a time.
		ctx = ahead.Within(ctx, ahead.Limits{Workers: o.Workers, Tasks: c.Jobs, Memory: budget.Memory(ctx)})
	}
	summary, err := b.Run(ctx, loader, checker, func(r batch.Result) error { return printer.result(ctx, r) })
	summary.Totals.Part = subset
	if err := printer.finish(summary, err); err != nil {
		return err
	}
	isDelivered := env.Stdout.Err == nil && ctx.Err() == nil && !printer.isUnfinished
	if checker.RunDir != nil && isDelivered && !c.Asked.IsRestored {
		if err := checker.RunDir.Remove(); err != nil {
			return exit.IO(err)
		}
	}
	return exit.Status(summary.Code)
}

// load returns the specs and the saved traces to check. subset describes the flags that have narrowed the selection.
func (c *Command) load(ctx context.Context, env *cmdbase.Environment) (loader *load.Loader, b batch.Batch, subset string, err error) {
	req := &c.Asked
	req.WithConfigs, req.WithControls, req.WithProofs, req.Releases, req.Print = true, true, true, true, env.PrintToStdout()
	req.Timeout, req.MaxStates = req.Search.Timeout, req.Search.MaxStates
	req.WarnsLater = func(t load.Target) bool { return t.SurveyedRelease() != "" }
	loader = env.Loader(*req)
	loader.Folders = new(regression.Folders)
	selection, err := loader.Specs(ctx)
	if err != nil {
		return nil, b, "", env.ReportLoadError(c.Report, err)
	}
	named := len(selection.Targets)
	if subset, err = c.narrow(ctx, loader, selection); err != nil {
		return nil, b, "", err
	}
	targets := selection.Targets
	isNewName := c.Output != "" && !outfile.IsStream(c.Output) && filetree.Existing(c.Output) == "" && !cmdbase.IsDirectory(c.Output)
	if len(targets) > 1 && isNewName && filepath.Ext(c.Output) == "" {
		c.Output += "/" // A new name without an extension can only mean a directory here.
	}
	if err := c.validateTargets(env, targets); err != nil {
		return nil, b, "", err
	}
	if env.WarnIfBuiltin("check", targets); !c.Quiet {
		env.AnnounceNames(loader, targets)
	}
	if err := c.outputs().Prepare(env, targets); err != nil {
		return nil, b, "", err
	}
	regressions, err := loader.RegressionTraces()
	if err != nil {
		return nil, b, "", env.ReportLoadError(c.Report, err)
	}
	for i := range targets {
		targets[i].Confirm = len(targets) == 1
	}
	b = batch.Batch{Targets: targets, Traces: flagtype.Of(regressions, c.Shard), Unmatched: selection.Unmatched,
		Strict: req.Strict, IsPart: len(targets) < named}
	return loader, b, subset, nil
}

// newChecker returns the checker of a batch, with its run directory or its cache.
func (c *Command) newChecker(env *cmdbase.Environment, loader *load.Loader, b batch.Batch, printer *checkPrinter) (_ *check.Checker, err error) {
	history := matrix.NewHistory(&loader.Suite, func(s matrix.Story) string { return suggest.Cell(env.Specs, s) })
	checker := &check.Checker{Suite: &loader.Suite, History: history, Notify: printer.notice}
	if !env.Test.HasInvariants() {
		checker.Commands = func(t load.Target) check.Commands { return printer.suggestions(t) }
	}
	o := c.Asked.Search
	isSaved := o.Dir != "" && len(b.Targets) == 1 && suggest.NoCheckpoints(o) == ""
	isCached := c.Cache != "" || len(b.Targets)+len(b.Traces) > 1 // A single spec is searched every time, unless the user names a cache.
	switch {
	case isSaved:
		if checker.RunDir, err = loader.OpenRun(b.Targets[0]); err != nil {
			return nil, env.ReportLoadError(c.Report, exit.Search(b.Targets[0].Spec.Name, err))
		}
	case isCached && o.Dir == "" && c.Asked.Widen != load.Always:
		loader.Cache, err = c.OpenCache(env)
		checker.Cache = loader.Cache
	}
	return checker, err
}

// narrow applies --changed-since and --shard. It describes the subset, or returns "" if no flag narrowed the selection.
func (c *Command) narrow(ctx context.Context, loader *load.Loader, s *load.Selection) (string, error) {
	var filters []string
	if c.ChangedSince != "" {
		changed, filtered, err := loader.ChangedSince(ctx, c.ChangedSince, s.Targets)
		if err != nil {
			return "", exit.Usage("--changed-since: %w", err)
		}
		if s.Targets = changed; filtered {
			filters = append(filters, "changed since "+c.ChangedSince)
		}
	}
	if !c.Shard.Whole() {
		s.Targets, s.Unmatched = flagtype.Of(s.Targets, c.Shard), flagtype.Of(s.Unmatched, c.Shard)
		filters = append(filters, fmt.Sprintf("shard %v", c.Shard))
	}
	return strings.Join(filters, ", "), nil
}

func (c *Command) outputs() cmdbase.SuiteOutputs {
	return cmdbase.SuiteOutputs{Request: c.Asked, Traces: cmdbase.TraceOutput(c.Output), Reports: c.Report}
}

// Files returns the files that the check reads and writes.
func (c *Command) Files() outfile.Plan {
	outputs := c.outputs()
	if !c.Asked.IsRestored {
		outputs.Request = c.NewRequest()
	}
	plan := outputs.Plan(nil)
	plan.Inputs = append(plan.Inputs, outputs.RegressionTraces()...)
	return plan
}

// Restored returns the check of a saved or a sharded run.
func Restored(saved *load.SavedRun, output ResultFlags) *Command {
	return &Command{Asked: saved.Restore(), checkFlags: checkFlags{Widen: saved.Request.Widen, Quiet: true, ResultFlags: output}}
}
