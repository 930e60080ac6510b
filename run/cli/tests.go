package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"mc/internal/budget"
	"mc/internal/core"
	"mc/internal/testgen"
	"mc/internal/wording"
	"mc/report"
	"mc/run/cli/form"
	"mc/run/cli/internal/exit"
	"mc/run/cli/outfile"
	"mc/run/internal/load"
	"mc/run/internal/ownfile"
	"mc/run/registry"
	"mc/run/verdict"
)

// testsCommand is mc tests.
type testsCommand struct {
	Spec  string `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module, or the name of a built-in spec (see mc list specs)."`
	Model string `placeholder:"NAME" help:"Use a built-in model with its default settings instead of a spec file (see mc list models)."`
	modelFlags

	Walks *int    `placeholder:"N" help:"Write N random walks instead of tests of every transition."`
	Seed  *uint64 `placeholder:"N" help:"Random seed for --walks. Default: 1."`
	Depth *int    `placeholder:"N" help:"End a test after N steps. A test is longer only if no shorter one reaches its last transition. Default: 100."`

	MaxStates *int        `placeholder:"N" help:"Take only the transitions of the first N states, in breadth-first order. Default: 100000."`
	MaxTests  *int        `placeholder:"N" help:"Write only the N shortest tests."`
	Timeout   form.Span   `placeholder:"D" help:"Time limit, such as 60s. mc explores for at most half of it, and then writes tests."`
	Memory    report.Size `placeholder:"SIZE" help:"Memory limit for the state graph, such as 4GiB. Default: up to 75% of the available memory."`

	Output string `short:"o" placeholder:"FILE" help:"Write to FILE instead of standard output. If FILE is a directory or ends in a slash, mc replaces the files test-N.itf.json there, with one file for each test."`
}

// Help describes the output.
func (c *testsCommand) Help() string {
	return "The tests together take every transition of the model, shortest first. Each test is one line of JSON in the Informal Trace Format (ITF), with the action and its arguments at each step. This command checks no properties."
}

func (c *testsCommand) files() outfile.Plan {
	plan := singleOutput(c.Output, c.Spec)
	if isDirectory(c.Output) {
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
			return usage("%s must be at least 1, got %d", flag.name, n)
		}
	}
	switch {
	case c.Walks != nil && (c.MaxStates != nil || c.MaxTests != nil):
		return usage("--max-states and --max-tests do not apply to random walks; limit them with --walks and --depth")
	case c.Walks == nil && c.Seed != nil:
		return usage("--seed requires --walks; add --walks N or remove --seed")
	}
	return nil
}

// testExport is a run of mc tests.
type testExport struct {
	*testsCommand
	model  *testgen.Model
	writer *testgen.Writer
	memory uint64

	tests, steps int    // written so far
	coverage     string // the end of the summary
	stopped      error  // the limit that left tests out

	taken map[string]bool // the names of the actions in those tests
}

var errMaxTests = errors.New("the test limit was reached")

// Run writes the tests.
func (c *testsCommand) Run(env *environment) error {
	if err := c.validate(); err != nil {
		return err
	}
	ctx, stop := startBudget(budget.Limits{Time: time.Duration(c.Timeout), Memory: uint64(c.Memory), Metered: true})
	defer stop()
	exploring, stopExploring := budget.Start(ctx, budget.Limits{Time: time.Duration(c.Timeout), Spent: time.Duration(c.Timeout) / 2, Metered: true})
	defer stopExploring()
	req := overrideFlags{modelFlags: c.modelFlags}.request(c.Model, c.Spec)
	req.Search.Timeout, req.Search.Memory = time.Duration(c.Timeout), uint64(c.Memory)
	p, err := env.loadOne(ctx, "write tests for", req)
	if err != nil {
		return err
	}
	if c.Output != "" && !isDirectory(c.Output) {
		if err := writable(c.Output); err != nil {
			return err
		}
	}
	e := &testExport{testsCommand: c, taken: map[string]bool{}, memory: budget.Memory(ctx)}
	if e.model, err = testModel(p); err != nil {
		return err
	}
	generate, err := e.prepare(ctx, exploring)
	if errors.Is(err, context.Canceled) {
		return exit.Status(verdict.Interrupted)
	} else if err != nil {
		return exit.Search(p.Spec.Name, err)
	}
	if err := e.write(ctx, env, generate); errors.Is(err, errKeepEarlier) {
		return e.explainKept()
	} else if err != nil {
		return err
	}
	return e.conclude(env, p.Spec.Name)
}

// A generator passes each test to accept, until that returns false.
type generator func(accept func(*testgen.Behavior) bool) error

// testModel builds the model of a plan.
func testModel(p load.Target) (*testgen.Model, error) {
	builder, ok := p.Entry.(interface {
		System(registry.Job) (*core.System, error)
	})
	if !ok {
		return nil, usage("%s: cannot generate tests for this model; register it with run.Of", p.Spec.Name)
	}
	sys, err := builder.System(p.Job)
	if err != nil {
		return nil, exit.Search(p.Spec.Name, err)
	}
	m, err := testgen.NewModel(sys)
	if err != nil {
		return nil, usage("%s: %v", p.Spec.Name, err)
	}
	return m, nil
}

// prepare explores the model until exploring ends, and shows the writer every value of the tests.
func (e *testExport) prepare(ctx, exploring context.Context) (generator, error) {
	e.writer = testgen.NewWriter(e.model)
	if e.Walks != nil {
		return e.prepareWalks(ctx, exploring)
	}
	g, err := testgen.Explore(exploring, e.model, testgen.Limits{MaxStates: given(e.MaxStates, testgen.DefaultMaxStates), Memory: e.memory, Writer: e.writer})
	if err != nil {
		return nil, err
	}
	e.stopped = g.Stopped
	cover := g.Cover(exploring, given(e.Depth, testgen.DefaultDepth))
	return func(accept func(*testgen.Behavior) bool) error {
		e.coverage = coverageOf(g, cover.Visit(accept))
		return nil
	}, e.writer.ObserveGraph(ctx, g)
}

// prepareWalks takes the walks once for the writer. The generator takes them again, so none is stored.
func (e *testExport) prepareWalks(ctx, exploring context.Context) (generator, error) {
	walks := testgen.Walks{Count: *e.Walks, Depth: given(e.Depth, testgen.DefaultDepth), Seed: 1, Memory: e.memory}
	if e.Seed != nil {
		walks.Seed = *e.Seed
	}
	var finished int
	var failure error
	err := walks.Run(exploring, e.model, func(path *testgen.Behavior) bool {
		failure = e.writer.Observe(path)
		finished++
		return failure == nil
	})
	if load.IsLimit(err) && finished > 0 {
		e.stopped, err = err, nil
	}
	walks.Count, walks.Memory = finished, 0
	e.coverage = fmt.Sprintf(", of %s with seed %d", wording.Count(*e.Walks, "random walk"), walks.Seed)
	return func(accept func(*testgen.Behavior) bool) error {
		return walks.Run(context.WithoutCancel(ctx), e.model, accept)
	}, cmp.Or(failure, err)
}

func coverageOf(g *testgen.Graph, taken int) string {
	text := fmt.Sprintf(", which take %d of the %s of %s", taken, wording.Count(g.Transitions(), "transition"), wording.Count(g.Explored, "state"))
	if g.Reduced() {
		text += " (equivalent states count as one)"
	}
	if g.States > g.Explored {
		text += fmt.Sprintf("; mc did not explore %s", wording.Count(g.States-g.Explored, "more known state"))
	}
	return text
}

// write sends the tests to the output.
func (e *testExport) write(ctx context.Context, env *environment, generate generator) error {
	lines := func(out io.Writer) error {
		buffer := bufio.NewWriterSize(out, 1<<16)
		err := e.emit(ctx, generate, func(test []byte) error {
			_, err := buffer.Write(test)
			return err
		})
		return cmp.Or(err, exit.IO(buffer.Flush()))
	}
	switch {
	case e.Output == "":
		return lines(env.out)
	case !isDirectory(e.Output):
		replaces := ownfile.Test.Matches(e.Output)
		return create(e.Output, func(out io.Writer) error { return cmp.Or(lines(out), e.checkFinished(replaces)) })
	}
	return e.writeDirectory(ctx, generate)
}

// writeDirectory writes a file for each test. It removes the earlier tests, which a driver would otherwise still run.
func (e *testExport) writeDirectory(ctx context.Context, generate generator) error {
	path := func(number int) string { return filepath.Join(e.Output, fmt.Sprintf("test-%06d.itf.json", number)) }
	series, err := ownfile.Test.NewSeries(path)
	if err != nil {
		return exit.IO(err)
	}
	defer series.Discard()
	err = e.emit(ctx, generate, func(test []byte) error {
		file := path(e.tests + 1)
		if info, err := os.Lstat(file); err == nil && !info.Mode().IsRegular() {
			return fmt.Errorf("%s is not a regular file; remove it, or choose another directory", file)
		}
		return series.Write(file, func(out io.Writer) error {
			_, err := out.Write(test)
			return err
		})
	})
	if err = cmp.Or(err, e.checkFinished(series.Replaces)); err != nil {
		return err
	}
	return exit.IO(series.Commit())
}

var errKeepEarlier = errors.New("the earlier tests are unchanged")

// checkFinished keeps a run that was cut short from replacing earlier tests.
func (e *testExport) checkFinished(replaces bool) error {
	if replaces && e.cutShort() {
		return errKeepEarlier
	}
	return nil
}

// cutShort reports whether an interrupt, the time limit or the memory limit stopped the run.
// The limits on states and tests are different, because they select the same tests in every run.
func (e *testExport) cutShort() bool {
	return e.stopped != nil && e.stopped != testgen.ErrMaxStates && e.stopped != errMaxTests
}

// explainKept returns the error of a run that kept the earlier tests.
func (e *testExport) explainKept() error {
	if errors.Is(e.stopped, context.Canceled) {
		return exit.WithCode(fmt.Errorf("interrupted; %v", errKeepEarlier), verdict.Interrupted)
	}
	return exit.WithCode(fmt.Errorf("%s: the new tests are incomplete, so %v; raise %s, or choose another output",
		e.Output, errKeepEarlier, e.limitFlag()), verdict.Inconclusive)
}

// limitFlag returns the flag of the limit that stopped the run.
func (e *testExport) limitFlag() string {
	switch {
	case e.stopped == testgen.ErrMaxStates:
		return "--max-states"
	case e.stopped == errMaxTests:
		return "--max-tests"
	case errors.Is(e.stopped, core.ErrMemory):
		return "--memory"
	}
	return "--timeout"
}

// emit formats each test and passes it to put.
func (e *testExport) emit(ctx context.Context, generate generator, put func(test []byte) error) error {
	var test []byte
	var failure error
	err := generate(func(path *testgen.Behavior) bool {
		if ctx.Err() != nil || e.MaxTests != nil && e.tests == *e.MaxTests {
			if ctx.Err() != nil || !e.cutShort() {
				e.stopped = cmp.Or(ctx.Err(), errMaxTests)
			}
			return false
		}
		if test, failure = e.writer.Append(test[:0], e.tests+1, path); failure == nil {
			failure = exit.IO(put(test))
		}
		if failure == nil {
			e.tests, e.steps = e.tests+1, e.steps+len(path.Steps)
			for _, step := range path.Steps {
				e.taken[e.model.ActionName(step.Action)] = true
			}
		}
		return failure == nil
	})
	return cmp.Or(failure, err)
}

// conclude prints the summary. It goes to standard error if the tests are on standard output.
func (e *testExport) conclude(env *environment, name string) error {
	code, remark := verdict.Inconclusive, ""
	switch {
	case errors.Is(e.stopped, context.Canceled):
		code, remark = verdict.Interrupted, "The tests are incomplete, because mc was interrupted.\n"
	case e.stopped != nil:
		remark = "The tests are incomplete; raise " + e.limitFlag() + ", or use smaller constants.\n"
	case e.steps == 0:
		remark = "No test takes a step, because no action is enabled in its initial state.\n"
	default:
		code = verdict.OK
	}
	if note := e.model.Untaken(e.taken); note != "" && e.steps > 0 {
		remark += note + "\n"
	}
	out := env.prose
	if e.Output == "" || e.Output == os.Stdout.Name() {
		out = env.err
	}
	fmt.Fprintf(out, "%s: wrote %s with %s%s (exit %d)\n%s", name, wording.Count(e.tests, "test"), wording.Count(e.steps, "step"), e.coverage, code, remark)
	if code != verdict.OK {
		return exit.Status(code)
	}
	return nil
}
