package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"mc/internal/base/budget"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/replay"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/outfile"
	"mc/internal/cli/testfiles"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/testgen"
	"mc/model/transition"
	"mc/traces"
)

// testsCommand is mc tests.
type testsCommand struct {
	Spec  string `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module, or the name of a built-in spec (see mc list specs)."`
	Model string `placeholder:"NAME" help:"Use a built-in model with its default settings instead of a spec file (see mc list models)."`
	cmdbase.ModelFlags

	Trace string `placeholder:"TRACE" help:"Write one test with the steps of a trace: a file, or a name from mc list traces. The model must have the fix. A step that the fix disables is marked as with --refusals."`

	Walks *int    `placeholder:"N" help:"Write N random walks instead of tests of every transition."`
	Seed  *uint64 `placeholder:"N" help:"Random seed for --walks. Default: 1."`
	Depth *int    `placeholder:"N" help:"End a test after N steps. A test is longer only if no shorter one reaches its last transition. Default: 100."`

	Refusals bool     `help:"At the first visit to each state, add a step for each disabled action. Such a step leaves the state unchanged, so it finds a missing guard."`
	Except   []string `placeholder:"ACTION" help:"Comma-separated actions that --refusals omits, because their guard is only a bound or an assumption."`
	Format   string   `placeholder:"itf|quint" help:"The form of ITF: itf for the Python library itf-py, or quint for the Rust library quint-connect. Default: itf."`

	MaxStates *int          `placeholder:"N" help:"Take only the transitions of the first N states, in breadth-first order. Default: 100000."`
	MaxTests  *int          `placeholder:"N" help:"Write only the N shortest tests. Without --max-states, mc explores only as many states as N tests can visit."`
	MaxSize   report.Size   `placeholder:"SIZE" help:"Stop before the tests together exceed this size. Default: 1GiB."`
	Timeout   flagtype.Span `placeholder:"D" help:"Time limit, such as 60s. mc explores for at most half of it, and then writes tests."`
	Memory    report.Size   `placeholder:"SIZE" help:"Memory limit for the state graph, such as 4GiB. Default: up to 75% of the available memory."`

	Output string `short:"o" placeholder:"FILE" help:"Write to FILE instead of standard output. If FILE is a directory or ends in a slash, mc replaces the files test-N.itf.json there, with one file for each test. With --trace, it adds test-TRACE.itf.json instead."`
}

// Help describes the output.
func (c *testsCommand) Help() string {
	return "The tests together take every transition of the model, shortest first. Each test is one line of JSON in the Informal Trace Format (ITF), with the action and its arguments at each step. This command checks no properties."
}

func (c *testsCommand) Files() outfile.Plan {
	plan := cmdbase.SingleOutput(c.Output, c.Spec, c.Trace)
	if cmdbase.IsDirectory(c.Output) {
		plan.Outputs, plan.Dirs = nil, []string{c.Output}
	}
	return plan
}

func (c *testsCommand) validate() error {
	for _, flag := range []struct {
		name  string
		value *int
	}{{"--walks", c.Walks}, {"--depth", c.Depth}, {"--max-states", c.MaxStates}, {"--max-tests", c.MaxTests}} {
		if n := given(flag.value, 1); n < 1 {
			return exit.Usage("%s must be at least 1, got %d", flag.name, n)
		}
	}
	hasLimit := c.Depth != nil || c.MaxStates != nil || c.MaxTests != nil
	switch {
	case c.Trace != "" && (c.Walks != nil || hasLimit || c.Refusals):
		return exit.Usage("--trace selects the only test; remove --walks, --depth, --max-states, --max-tests and --refusals")
	case c.Walks != nil && (c.MaxStates != nil || c.MaxTests != nil):
		return exit.Usage("--max-states and --max-tests do not apply to random walks; limit them with --walks and --depth")
	case !slices.Contains([]string{"", "itf", "quint"}, strings.ToLower(c.Format)):
		return exit.Usage("unknown format %q; use --format itf or --format quint", c.Format)
	case len(c.Except) > 0 && !c.Refusals:
		return exit.Usage("--except requires --refusals; add --refusals, or disable an action with --without")
	case c.Walks == nil && c.Seed != nil:
		return exit.Usage("--seed requires --walks; add --walks N or remove --seed")
	}
	return nil
}

func (c *testsCommand) options(ctx context.Context) testgen.ExportOptions {
	o := testgen.ExportOptions{
		Walks: given(c.Walks, 0), Seed: 1, Depth: given(c.Depth, 0), MaxStates: given(c.MaxStates, 0), MaxTests: given(c.MaxTests, 0),
		MaxSize: uint64(c.MaxSize), Memory: budget.Memory(ctx), Quint: strings.EqualFold(c.Format, "quint"), Refusals: c.Refusals, Except: c.Except,
	}
	if c.Seed != nil {
		o.Seed = *c.Seed
	}
	return o
}

// Run writes the tests.
func (c *testsCommand) Run(env *environment) error {
	if err := c.validate(); err != nil {
		return err
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Time: time.Duration(c.Timeout), Memory: uint64(c.Memory), Metered: true})
	defer stop()
	exploring, stopExploring := budget.Start(ctx, budget.Limits{Time: time.Duration(c.Timeout), Spent: time.Duration(c.Timeout) / 2, Metered: true})
	defer stopExploring()
	env.Suite.WarnsOfMistakes = true
	req := cmdbase.OverrideFlags{ModelFlags: c.ModelFlags}.Request(c.Model, c.Spec)
	req.Search.Timeout, req.Search.Memory = time.Duration(c.Timeout), uint64(c.Memory)
	p, err := env.LoadOne(ctx, "write tests for", req)
	if err != nil {
		return err
	}
	if c.Output != "" && !cmdbase.IsDirectory(c.Output) {
		if err := env.Writable(c.Output); err != nil {
			return err
		}
	}
	var trace *traces.File
	if c.Trace != "" {
		if trace, err = replay.Open(ctx, env.Loader(load.Request{Search: req.Search}), c.Trace); err != nil {
			return exit.Trace(c.Trace, err)
		}
	}
	o := c.options(ctx)
	m, err := testModel(p, trace, &o)
	if err != nil {
		return err
	}
	e, err := testgen.NewExport(m, o)
	if err != nil {
		return exit.Usage("%s: %v", p.Spec.Name, err)
	}
	if err := e.Prepare(ctx, exploring); errors.Is(err, context.Canceled) {
		return exit.Status(judge.Interrupted)
	} else if err != nil {
		return exit.Search(p.Spec.Name, err)
	}
	switch err := c.write(ctx, env, e); {
	case errors.Is(err, testfiles.ErrKeptEarlier):
		return c.explainKept(e.Stopped)
	case errors.As(err, new(*transition.Error)):
		return exit.Search(p.Spec.Name, err)
	case err != nil:
		return exit.IO(err)
	}
	return c.conclude(env, p.Spec.Name, m, e)
}

// testModel builds the model of a plan. For a trace, it also makes that trace the only test of o.
func testModel(p load.Target, trace *traces.File, o *testgen.ExportOptions) (m *testgen.Model, _ error) {
	if trace != nil && trace.Source == nil && trace.Model == p.Entry.Name() {
		p.Entry = p.Entry.Starting(trace.Init).Asking(registry.PredicatesOf(trace))
	}
	sys, err := p.Entry.System(p.Job)
	if err != nil {
		return nil, exit.Search(p.Spec.Name, err)
	}
	for _, action := range p.Spec.Without {
		if trace != nil && !slices.Contains(trace.Without, action) {
			return nil, exit.Usage("%s: the model omits %s, so the test could demand that code refuses it; remove --without or the spec key without", p.Spec.Name, action)
		}
	}
	if trace == nil {
		m, err = testgen.NewModel(sys)
	} else {
		m, err = o.SelectTrace(sys, trace)
	}
	if err != nil {
		return nil, exit.Usage("%s: %v", p.Spec.Name, err)
	}
	return m, nil
}

// write sends the tests to the output.
func (c *testsCommand) write(ctx context.Context, env *environment, e *testgen.Export) error {
	switch {
	case c.Output == "":
		return testfiles.WriteLines(ctx, e, env.Out)
	case cmdbase.IsDirectory(c.Output) && c.Trace != "":
		replaced, err := testfiles.WriteTraceTest(ctx, e, c.Output, c.Trace)
		if replaced != "" {
			env.Notify("replaced the earlier test " + replaced)
		}
		return err
	case cmdbase.IsDirectory(c.Output):
		removed, err := testfiles.WriteDirectory(ctx, e, c.Output)
		cmdbase.NotifyRemoved(env.Notify, removed)
		return err
	}
	return testfiles.WriteFile(ctx, e, env.Outputs, c.Output)
}

// explainKept returns the error of a run that kept the earlier tests.
func (c *testsCommand) explainKept(stopped error) error {
	if errors.Is(stopped, context.Canceled) {
		return exit.WithCode(fmt.Errorf("interrupted; %v", testfiles.ErrKeptEarlier), judge.Interrupted)
	}
	return exit.WithCode(fmt.Errorf("%s: the new tests are incomplete, so %v; raise %s, or choose another output",
		c.Output, testfiles.ErrKeptEarlier, c.limitFlag(stopped)), judge.Inconclusive)
}

// limitFlag returns the flag of the limit that stopped the run.
func (c *testsCommand) limitFlag(stopped error) string {
	switch {
	case errors.Is(stopped, testgen.ErrMaxStates):
		return "--max-states"
	case errors.Is(stopped, testgen.ErrMaxTests):
		return "--max-tests"
	case errors.Is(stopped, testgen.ErrMaxSize):
		return fmt.Sprintf("--max-size, which limits their total size to %v", cmp.Or(c.MaxSize, testgen.DefaultMaxSize))
	case errors.Is(stopped, transition.ErrMemory):
		return "--memory"
	}
	return "--timeout"
}

// conclude prints the summary. It goes to standard error if the tests are on standard output.
func (c *testsCommand) conclude(env *environment, name string, m *testgen.Model, e *testgen.Export) error {
	code, remark := judge.Inconclusive, ""
	switch {
	case errors.Is(e.Stopped, context.Canceled):
		code, remark = judge.Interrupted, "The tests are incomplete, because mc was interrupted.\n"
	case e.Stopped != nil:
		remark = "The tests are incomplete; raise " + c.limitFlag(e.Stopped) + ", or use smaller constants.\n"
	case e.Steps == 0 && c.Trace == "": // The test of a trace may consist of disabled steps.
		remark = "No test takes a step, because no action is enabled in its initial state.\n"
	default:
		code = judge.OK
	}
	for _, note := range e.Notes() {
		remark += note + "\n"
	}
	out := env.Prose
	if c.Output == "" || outfile.IsStdout(c.Output) {
		out = env.Err
	}
	fmt.Fprintf(out, "%s: wrote %s with %s%s (exit %d)\n%s", name, english.Count(e.Tests, "test"), english.Count(e.Steps, "step"), e.Coverage, code, remark)
	if code != judge.OK {
		return exit.Status(code)
	}
	return nil
}
