package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/cli/checkcmd"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/flagtype"
	"mc/internal/cli/scheduler"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// shardCommand is mc shard.
type shardCommand struct {
	Init shardInitCommand `cmd:"" help:"Create a sharded run in a directory that all machines can access."`
	Next shardNextCommand `cmd:"" help:"Collect the results of finished tasks, and print a command for each task that remains. If a task is small, mc runs it directly and prints no command for it."`
	Do   shardDoCommand   `cmd:"" help:"Run one task. Repeating a task, even concurrently, is safe."`
	Show shardShowCommand `cmd:"" help:"Print the progress of a sharded run, or its result if it has finished."`

	Drive shardDriveCommand `cmd:"" help:"Print a script that runs the tasks on a job scheduler."`
}

// shardInitCommand is mc shard init.
type shardInitCommand struct {
	Spec  string `arg:"" optional:"" help:"A spec file or the name of a built-in spec (see mc list specs)."`
	Model string `placeholder:"NAME" help:"Check a built-in model with its default settings instead of a spec file (see mc list models)."`
	Dir   string `name:"run" required:"" placeholder:"DIR" help:"Directory for the run. It must be empty or not exist yet."`

	cmdbase.OverrideFlags

	MaxDepth  int           `placeholder:"N" help:"Stop the search at depth N."`
	MaxStates uint64        `placeholder:"N" help:"Stop once the search has found more than N distinct states. mc then reports how many steps deep it searched completely."`
	Timeout   flagtype.Span `placeholder:"D" help:"Limit on the total time spent searching, such as 3h; idle time does not count. mc checks this limit only between depths, so the search can run longer."`
	Continue  bool          `help:"Keep searching after a violation, and count all states or steps that violate each property."`
	Coverage  bool          `help:"Report how often each action was possible, how often it ran, and how often a fault limit blocked it. For each property with a precondition, also report how often the precondition was true."`
	Digests   bool          `help:"Compute one checksum per search depth, for comparing two searches. Add -v or --json to print the checksums."`
}

// NewRequest converts the flags to the request that the tasks perform.
func (c *shardInitCommand) NewRequest() load.Request {
	req := c.Request(c.Model, c.Spec)
	req.Search = explorer.Options{MaxDepth: c.MaxDepth, MaxStates: c.MaxStates, Timeout: time.Duration(c.Timeout),
		Continue: c.Continue, Coverage: c.Coverage, Sums: c.Digests, Keep: true}
	return req
}

// Run begins the run.
func (c *shardInitCommand) Run(env *environment) error {
	if strings.ContainsAny(c.Dir, "\n\r") {
		return exit.Usage("the directory name %q contains a line break, but task commands must fit on one line; choose another name", c.Dir)
	}
	check := &checkcmd.Command{Asked: c.NewRequest()}
	check.Asked.WithControls = true // An invalid control must not wait for the end of the run.
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	env.Suite.WarnsOfMistakes = true
	run, err := openShards(ctx, env, c.Dir, check)
	if err != nil {
		return err
	}
	defer run.Close()
	if err := run.Init(); err != nil {
		return exit.Shard(run.name, err)
	}
	_, err = fmt.Fprintf(env.Err, "mc: created a distributed run in the directory %s\nList its tasks: mc shard next --run %[1]s\nGet a script for a job scheduler: mc shard drive\n", program.Quote(c.Dir))
	if len(run.local) > 0 {
		env.Warn(fmt.Sprintf("the tasks cover only the main search of %s; mc shard show will search its %s on one machine. "+
			"To shard such a search, create another run with its constants in --set", run.name, english.List(run.local, "and")))
	}
	return exit.IO(err)
}

// unshardedSearches counts the further searches of a target, which run when mc prints the result.
func unshardedSearches(t load.Target) (counts []string) {
	if n := len(t.Grid); n > 0 {
		counts = append(counts, english.Count(n, "grid point"))
	}
	if n := len(t.Controls); n > 0 {
		counts = append(counts, english.Count(n, "control"))
	}
	return counts
}

// shardedRun is an open distributed run.
type shardedRun struct {
	explorer.Shards
	check *checkcmd.Command
	name  string   // of the spec
	local []string // the searches that no task covers
}

// openShards loads the spec of a check, and opens its distributed run in dir.
func openShards(ctx context.Context, env *environment, dir string, check *checkcmd.Command) (*shardedRun, error) {
	if err := check.Validate(env.Environment); err != nil {
		return nil, err
	}
	loader := env.Loader(check.Asked)
	target, err := loader.One(ctx, "distribute")
	if err != nil {
		return nil, err
	}
	shards, err := loader.Shards(target, dir)
	if err != nil {
		return nil, exit.Shard(target.Spec.Name, err)
	}
	return &shardedRun{shards, check, target.Spec.Name, unshardedSearches(target)}, nil
}

// reopenShards opens an existing distributed run with the limits of this process. Zero selects a default.
func reopenShards(ctx context.Context, env *environment, dir string, memory report.Size, workers int, withControls bool) (*shardedRun, error) {
	_, err := explorer.ReadShards(dir)
	if errors.As(err, new(*explorer.NothingToResume)) || errors.Is(err, syscall.ENOTDIR) {
		return nil, exit.Usage("%s contains no distributed run; create one with mc shard init", dir)
	} else if err != nil {
		return nil, exit.Shard(dir, err)
	}
	saved, err := env.ReadRun(dir)
	if err != nil {
		return nil, exit.Shard(dir, err)
	}
	if saved.Request == nil {
		return nil, exit.Usage("the run in %s was created by a different program; continue it with that program", dir)
	}
	check := checkcmd.Restored(saved, checkcmd.ResultFlags{})
	check.Asked.Search.Memory, check.Asked.Search.Workers = uint64(memory), workers
	check.Asked.WithControls = withControls
	return openShards(ctx, env, dir, check)
}

// shardNextCommand is mc shard next.
type shardNextCommand struct {
	Dir         string        `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	Inline      uint64        `default:"2000000" placeholder:"N" help:"Do not create tasks when at most N states are waiting to be explored; explore those states in this process."`
	Target      flagtype.Span `default:"30s" placeholder:"D" help:"Target duration of each task."`
	Workers     int           `placeholder:"N" help:"Number of worker threads for the tasks that run locally. Default: one per CPU."`
	Memory      report.Size   `placeholder:"SIZE" help:"Memory limit for the tasks that run locally, such as 4GiB. Default: up to 75% of the available memory."`
	Program     string        `default:"${program}" placeholder:"NAME" help:"Name or path of this program on the machines that run the tasks."`
	TaskMemory  report.Size   `placeholder:"SIZE" help:"Memory limit for each task. Default: 2GiB."`
	TaskWorkers int           `placeholder:"N" help:"Number of worker threads for each task."`
	MaxDepth    int           `placeholder:"N" help:"Change the maximum search depth for this run. If the run stopped at the old limit, a higher limit resumes it."`
	MaxStates   uint64        `placeholder:"N" help:"Change the maximum number of states for this run. If the run stopped at the old limit, a higher limit resumes it."`
	Timeout     flagtype.Span `placeholder:"D" help:"Change the time limit for this run. If the run stopped at the old limit, a higher limit resumes it."`
	Quiet       bool          `short:"q" help:"Do not print progress on standard error."`
}

// Run prints the tasks.
func (c *shardNextCommand) Run(env *environment) error {
	if c.Workers < 0 || c.TaskWorkers < 0 || c.MaxDepth < 0 {
		return exit.Usage("--workers, --task-workers and --max-depth cannot be negative; omit them to use the defaults")
	}
	dir, err := filepath.Abs(c.Dir)
	if err != nil {
		return err
	}
	if strings.ContainsAny(dir+c.Program, "\n\r") {
		return exit.Usage("a task must fit on one line, but the directory %q or the program %q contains a line break; rename it", dir, c.Program)
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	env.Suite.WarnsOfMistakes = true
	run, err := reopenShards(ctx, env, c.Dir, c.Memory, c.Workers, false)
	if err != nil {
		return err
	}
	defer run.Close()
	stand, err := run.Next(ctx, explorer.ShardOptions{States: c.Inline, Target: time.Duration(c.Target),
		MaxDepth: c.MaxDepth, MaxStates: c.MaxStates, Timeout: time.Duration(c.Timeout)})
	if err != nil {
		return notNext(ctx, run.name, err)
	}
	if !c.Quiet {
		fmt.Fprintln(env.Err, "mc: "+cmp.Or(suggest.RaiseShardLimit(c.Dir, stand), howFar(c.Dir, stand)))
	}
	for _, task := range stand.Tasks {
		if _, err := fmt.Fprintln(env.Out, c.line(dir, task)); err != nil {
			return exit.IO(err)
		}
	}
	return nil
}

// notNext words what keeps a run from going on.
func notNext(ctx context.Context, spec string, err error) error {
	var refused *explorer.TaskFailedError
	switch {
	case errors.As(err, &refused):
		return exit.WithCode(err, judge.Code(refused.Code))
	case ctx.Err() != nil && errors.Is(err, ctx.Err()):
		return exit.WithCode(fmt.Errorf("interrupted; repeat the command to continue"), judge.Interrupted)
	}
	return exit.Shard(spec, err)
}

// line is the command line of a task.
func (c *shardNextCommand) line(dir, task string) string {
	words := []string{program.Quote(c.Program), "shard", "do", "--run", program.Quote(dir), task}
	if c.TaskMemory > 0 {
		words = append(words, "--memory", fmt.Sprintf("%dB", uint64(c.TaskMemory)))
	}
	if c.TaskWorkers > 0 {
		words = append(words, "--workers", fmt.Sprint(c.TaskWorkers))
	}
	return strings.Join(words, " ")
}

// howFar is how far a run is, in a line.
func howFar(dir string, s *explorer.ShardStatus) string {
	if s.Ended {
		return fmt.Sprintf(program.Hint("the search has finished: it found %s and reached depth %d. To see the result, run mc shard show --run %s"), english.Count(s.States, "distinct state"), s.Depth, program.Quote(dir))
	}
	what := map[string]string{"expand": "explore", "judge": "check", "merge": "merge", "seek": "trace the counterexample back through"}[s.Work]
	tasks := fmt.Sprintf("%d tasks are left", len(s.Tasks))
	if len(s.Tasks) == 1 {
		tasks = "1 task is left"
	}
	return fmt.Sprintf("%s, which will %s the states at depth %d. So far, the search has found %s and reached depth %d", tasks, what, s.Level, english.Count(s.States, "distinct state"), s.Depth)
}

// shardDoCommand is mc shard do.
type shardDoCommand struct {
	Task    string        `arg:"" help:"A task name printed by mc shard next."`
	Dir     string        `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	Workers int           `default:"1" placeholder:"N" help:"Number of worker threads. Use one thread per CPU."`
	Memory  report.Size   `default:"2GiB" placeholder:"SIZE" help:"Memory limit for the task."`
	Wait    flagtype.Span `default:"60s" placeholder:"D" help:"How long to wait if the task's input file is not yet visible on shared storage."`
}

// Run does the task. What no retry cures is written down for mc shard next.
func (c *shardDoCommand) Run(env *environment) error {
	if c.Workers < 1 {
		return exit.Usage("--workers must be at least 1")
	}
	ctx, stop := cmdbase.StartBudget(budget.Limits{Memory: uint64(c.Memory), Metered: true})
	defer stop()
	run, err := reopenShards(ctx, env, c.Dir, c.Memory, min(c.Workers, 4*runtime.NumCPU()), false)
	if err != nil {
		return err
	}
	defer run.Close()
	var early *explorer.TaskNotReadyError
	var busy *explorer.Busy // Another task is migrating the run.
	until := time.Now().Add(time.Duration(c.Wait))
	for {
		err = run.Do(ctx, c.Task)
		if !errors.As(err, &early) && !errors.As(err, &busy) || time.Now().After(until) || ctx.Err() != nil {
			break
		}
		time.Sleep(200 * time.Millisecond)
	}
	if err == nil {
		return nil
	}
	if ctx.Err() != nil {
		return ctx.Err() // The task can be repeated.
	}
	text := exit.Shard(run.name, err)
	if lasting(err) {
		err := run.Refuse(c.Task, int(exit.Code(text)), text.Error())
		return errors.Join(text, err)
	}
	return text
}

// lasting tells whether a task fails again whoever does it.
func lasting(err error) bool {
	var foreign *explorer.RunMismatchError
	// A plan that this program refuses is still valid for the program that wrote it.
	wrongStates := errors.As(err, &foreign) && filepath.Ext(foreign.Path) == ".run"
	return errors.As(err, new(*explorer.Damaged)) || wrongStates || errors.As(err, new(*explorer.ModelError))
}

// shardShowCommand is mc shard show.
type shardShowCommand struct {
	Dir string `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	checkcmd.ResultFlags
}

// Run prints the result, or how far the run is.
func (c *shardShowCommand) Run(env *environment) error {
	return showShards(env, c.Dir, c.ResultFlags, true)
}

// showShards prints the result of a distributed run. For a run in progress, it prints the progress, and the result is inconclusive.
// Unless maySearch is set, a run is also in progress while the searches of its grid or its controls remain.
func showShards(env *environment, dir string, output checkcmd.ResultFlags, maySearch bool) error {
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	run, err := reopenShards(ctx, env, dir, 0, 0, !maySearch)
	if err != nil {
		return err
	}
	stand, err := run.Stand()
	run.Close()
	if err != nil {
		return exit.Shard(run.name, err)
	}
	if !stand.Ended || !maySearch && run.local != nil {
		progress := howFar(dir, stand)
		if stand.Ended {
			progress = fmt.Sprintf("the main search has ended. To search its %s and see the result, run %s",
				english.List(run.local, "and"), suggest.Command("shard", "show", "--run", dir))
		}
		if output.JSON || output.Output != "" {
			return exit.Usage("the run in %s is unfinished and has no result yet: %s", dir, progress)
		}
		if _, err := fmt.Fprintln(env.Prose, progress); err != nil {
			return exit.IO(err)
		}
		return exit.Status(judge.Inconclusive)
	}
	check := run.check
	check.Asked.AllFixes = output.JSON
	check.ResultFlags, check.ResumeHint = output, suggest.RaiseShardLimit(dir, stand)
	check.Asked.Search.Result, check.Asked.Runtime = stand.Result, cmdbase.EffectFlags{}.Runtime(0, check.Asked.NoDeadlock)
	return check.Execute(env.Environment)
}

// shardDriveCommand is mc shard drive.
type shardDriveCommand struct {
	Name string `arg:"" optional:"" help:"The job scheduler. Omit it to list the supported schedulers."`
}

// Run prints a driver as it is, or what there are.
func (c *shardDriveCommand) Run(env *environment) error {
	if c.Name == "" {
		for _, d := range scheduler.Drivers {
			if _, err := fmt.Fprintf(env.Prose, "%-10s  %s\n", d.Name, d.What); err != nil {
				return exit.IO(err)
			}
		}
		return nil
	}
	driver, found := scheduler.Named(c.Name)
	if !found {
		return exit.Usage("unknown scheduler %q; use one of %s", c.Name, scheduler.Names())
	}
	_, err := fmt.Fprint(env.Out, program.Hint(driver.Text()))
	return exit.IO(err)
}
