package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"runtime/pprof"
	"slices"

	"mc/explorer"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/cli/bench"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/progress"
	"mc/internal/report/judge"
)

// benchCommand is mc bench.
type benchCommand struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"Specs to benchmark. Each spec is measured with one worker thread and again with two. Default: the built-in benchmarks."`
	Set   []string `sep:"none" placeholder:"NAME=VALUE" help:"Set a constant in the benchmarked specs. Repeatable."`
	Runs  int      `default:"3" placeholder:"N" help:"Number of runs per benchmark, each in a new process. The report shows medians. Default: 3."`
	Large bool     `help:"Include the largest models. Each of those benchmarks needs about 30 seconds and 3 GB of memory."`
	Only  string   `placeholder:"TEXT" help:"Run only the benchmarks whose name contains TEXT."`
	JSON  bool     `name:"json" help:"Print JSON with the measurements of every run (schema mc.bench/1)."`
	Quiet bool     `short:"q" help:"Do not print progress on standard error."`

	Profile string `placeholder:"FILE" help:"Instead of running the benchmarks, write a CPU profile to FILE for Go's profile-guided optimization (go build -pgo)."`

	One string `hidden:"" help:"Run the named benchmark in this process and print the sample."`
}

// Run measures the cases and prints a report.
func (c *benchCommand) Run(env *environment) error {
	set, err := load.ParseAssignments("--set", c.Set)
	if err != nil {
		return err
	}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	cases, err := c.cases(ctx, env, set)
	if err != nil {
		return err
	}
	switch {
	case c.One != "":
		return c.measure(ctx, env, cases)
	case c.Profile != "":
		if err := env.Writable(c.Profile); err != nil {
			return err
		}
		return c.profile(ctx, env)
	}
	line := &progress.Line{Out: env.Err, Terminal: env.ErrIsTerminal}
	plan := bench.Plan{Cases: cases, Runs: c.Runs, Command: c.process(env), Version: cmdbase.Version(), Fixed: len(c.Specs) == 0,
		Say: func(round int, name string) {
			if !c.Quiet {
				line.Step(fmt.Sprintf("%s: round %d of %d: %s", program.Name(), round, c.Runs, name))
			}
		}}
	report, err := plan.Run(ctx)
	switch {
	case ctx.Err() != nil:
		fmt.Fprintln(env.Err, "mc: interrupted; the incomplete measurements were discarded")
		return exit.Status(judge.Interrupted)
	case err != nil:
		return exit.Fault(err)
	case c.JSON:
		return exit.IO(report.JSON(env.Out))
	}
	return exit.IO(report.Text(env.Out))
}

// cases are what to measure; those of specs are looked at before anything
// runs.
func (c *benchCommand) cases(ctx context.Context, env *environment, set map[string]string) ([]bench.Case, error) {
	switch {
	case c.Runs < 1:
		return nil, exit.Usage("--runs must be 1 or more, got %d", c.Runs)
	case len(c.Specs) == 0 && len(set) > 0:
		return nil, exit.Usage("--set needs a spec to apply to; name one (see mc list specs)")
	}
	cases := bench.Fixed(c.Large || c.One != "")
	if len(c.Specs) > 0 {
		cases = bench.Given(c.Specs, set)
	}
	if c.Only != "" {
		if cases = bench.Only(cases, c.Only); len(cases) == 1 {
			return nil, exit.Usage("no benchmark name contains %q; run mc bench without --only to see the names", c.Only)
		}
	}
	if c.One != "" {
		return cases, nil // the process that started this one has looked at them
	}
	for _, k := range cases {
		if _, _, err := prepare(ctx, env, k); err != nil {
			return nil, err
		}
	}
	return cases, nil
}

// process is this program, told to measure one case.
func (c *benchCommand) process(env *environment) func(bench.Case) *exec.Cmd {
	return func(k bench.Case) *exec.Cmd {
		self, err := os.Executable()
		if err != nil {
			self = os.Args[0]
		}
		return exec.Command(self, append(slices.Clone(env.Args), "--one", k.Name)...)
	}
}

// measure is the work of such a process.
func (c *benchCommand) measure(ctx context.Context, env *environment, cases []bench.Case) error {
	i := slices.IndexFunc(cases, func(k bench.Case) bool { return k.Name == c.One })
	if i < 0 {
		return exit.Usage("unknown benchmark %q", c.One)
	}
	entry, job, err := prepare(ctx, env, cases[i])
	if err != nil {
		return err
	}
	s, err := bench.Measure(ctx, cases[i], func(ctx context.Context, _ bench.Case) (bench.Counts, error) {
		out, err := entry.Check(ctx, job)
		if err != nil {
			return bench.Counts{}, err
		}
		return bench.CountsOf(out.States), nil
	})
	if err != nil {
		return exit.Search(c.One, err)
	}
	return exit.IO(json.NewEncoder(env.Out).Encode(s))
}

// profile explores what stands for all runs, and records where the time goes.
func (c *benchCommand) profile(ctx context.Context, env *environment) error {
	var samples bytes.Buffer
	if err := pprof.StartCPUProfile(&samples); err != nil {
		return exit.Fault(fmt.Errorf("bench: %w", err))
	}
	for _, k := range bench.Typical() {
		entry, job, err := prepare(ctx, env, k)
		if err == nil {
			_, err = entry.Check(ctx, job)
		}
		if err != nil {
			pprof.StopCPUProfile()
			return exit.Search(k.Name, err)
		}
	}
	pprof.StopCPUProfile()
	if err := env.CreateVerbatim(c.Profile, samples.Bytes()); err != nil {
		return exit.Fault(fmt.Errorf("bench: cannot write the profile: %w", err))
	}
	return nil
}

// prepare makes the job of a case that runs a model; others need none.
func prepare(ctx context.Context, env *environment, k bench.Case) (entry *registry.Entry, job registry.Job, err error) {
	if k.Kind != bench.Engine {
		return nil, job, nil
	}
	flags := cmdbase.OverrideFlags{Check: k.Check}
	if k.Check != nil && len(k.Check) == 0 {
		flags.Check = []string{"none"}
	}
	for _, name := range slices.Sorted(maps.Keys(k.Set)) {
		flags.Set = append(flags.Set, name+"="+k.Set[name])
	}
	t, err := env.LoadOne(ctx, "benchmark", flags.Request(k.Model, k.Spec))
	o := t.Job.Options // A benchmark ignores the limits of its spec.
	t.Job.Options = explorer.Options{Workers: k.Workers, Store: k.Store, Check: o.Check, Symmetry: o.Symmetry}
	return t.Entry, t.Job, err
}
