package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"runtime/pprof"
	"slices"
	"syscall"

	"mc/explorer"
	"mc/internal/program"
	"mc/run/bench"
	"mc/run/cli/progress"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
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
func (c *benchCommand) Run(w *world) error {
	set, err := pairs("--set", c.Set)
	if err != nil {
		return err
	}
	cases, err := c.cases(w, set)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	switch {
	case c.One != "":
		return c.measure(ctx, w, cases)
	case c.Profile != "":
		return c.profile(ctx, w)
	}
	line := &progress.Line{Out: w.err, Terminal: w.errTTY}
	plan := bench.Plan{Cases: cases, Runs: c.Runs, Command: c.process(w), Version: version(), Fixed: len(c.Specs) == 0,
		Say: func(round int, name string) {
			if !c.Quiet {
				line.Step(fmt.Sprintf("%s: round %d of %d: %s", program.Name(), round, c.Runs, name))
			}
		}}
	report, err := plan.Run(ctx)
	switch {
	case ctx.Err() != nil:
		fmt.Fprintln(w.err, "mc: interrupted; the incomplete measurements were discarded")
		return ended{verdict.Interrupted}
	case err != nil:
		return &faultError{err}
	case c.JSON:
		return written(report.JSON(w.out))
	}
	return written(report.Text(w.out))
}

// cases are what to measure; those of specs are looked at before anything
// runs.
func (c *benchCommand) cases(w *world, set map[string]string) ([]bench.Case, error) {
	switch {
	case c.Runs < 1:
		return nil, usage("--runs must be 1 or more, got %d", c.Runs)
	case len(c.Specs) == 0 && len(set) > 0:
		return nil, usage("--set needs a spec to apply to; name one (see mc list specs)")
	}
	cases := bench.Fixed(c.Large || c.One != "")
	if len(c.Specs) > 0 {
		cases = bench.Given(c.Specs, set)
	}
	if c.Only != "" {
		if cases = bench.Only(cases, c.Only); len(cases) == 1 {
			return nil, usage("no benchmark name contains %q; run mc bench without --only to see the names", c.Only)
		}
	}
	if c.One != "" {
		return cases, nil // the process that started this one has looked at them
	}
	for _, k := range cases {
		if _, _, err := prepare(w, k); err != nil {
			return nil, err
		}
	}
	return cases, nil
}

// process is this program, told to measure one case.
func (c *benchCommand) process(w *world) func(bench.Case) *exec.Cmd {
	return func(k bench.Case) *exec.Cmd {
		self, err := os.Executable()
		if err != nil {
			self = os.Args[0]
		}
		return exec.Command(self, append(slices.Clone(w.args), "--one", k.Name)...)
	}
}

// measure is the work of such a process.
func (c *benchCommand) measure(ctx context.Context, w *world, cases []bench.Case) error {
	i := slices.IndexFunc(cases, func(k bench.Case) bool { return k.Name == c.One })
	if i < 0 {
		return usage("unknown benchmark %q", c.One)
	}
	entry, job, err := prepare(w, cases[i])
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
		return failed(c.One, err)
	}
	return written(json.NewEncoder(w.out).Encode(s))
}

// profile explores what stands for all runs, and records where the time goes.
func (c *benchCommand) profile(ctx context.Context, w *world) error {
	var samples bytes.Buffer
	if err := pprof.StartCPUProfile(&samples); err != nil {
		return &faultError{fmt.Errorf("bench: %w", err)}
	}
	for _, k := range bench.Typical() {
		entry, job, err := prepare(w, k)
		if err == nil {
			_, err = entry.Check(ctx, job)
		}
		if err != nil {
			pprof.StopCPUProfile()
			return failed(k.Name, err)
		}
	}
	pprof.StopCPUProfile()
	if err := create(c.Profile, func(f io.Writer) error { _, err := samples.WriteTo(f); return err }); err != nil {
		return &faultError{fmt.Errorf("bench: cannot write the profile: %w", err)}
	}
	return nil
}

// prepare makes the job of a case that runs a model; others need none.
func prepare(w *world, k bench.Case) (entry registry.Entry, job registry.Job, err error) {
	if k.Kind != bench.Engine {
		return nil, job, nil
	}
	spec := specfile.New(k.Model, specfile.Place{Flag: "--model " + k.Model})
	if k.Spec != "" {
		found, err := w.Find(k.Spec)
		if err != nil {
			return nil, job, err
		}
		if len(found) != 1 {
			return nil, job, usage("%s is a directory; name the specs to measure one by one", k.Spec)
		}
		spec = found[0]
	}
	if spec.Script() != nil {
		return nil, job, usage("cannot benchmark %s: it is a script, which runs fixed steps instead of a search", k.Spec)
	}
	if err := w.Override(spec, k.Set, setFlag(k.Set)); err != nil {
		return nil, job, usage("--set %v", err)
	}
	if k.Check != nil {
		spec.Check = k.Check
	}
	if entry, err = w.Resolve(spec); err != nil {
		return nil, job, err
	}
	w.warnAbout(spec)
	return entry, registry.Job{Set: spec.Constants(), Without: spec.Without, Options: explorer.Options{
		Workers: k.Workers, Store: k.Store, Check: spec.Check, Symmetry: spec.Symmetry == specfile.On,
	}}, nil
}
