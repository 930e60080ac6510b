package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"

	"mc/explorer"
	"mc/internal/program"
	"mc/report"
	"mc/run/cli/form"
	"mc/run/drive"
	"mc/run/registry"
	"mc/run/suite"
	"mc/run/verdict"
)

// shardCommand is mc shard.
type shardCommand struct {
	Init shardInitCommand `cmd:"" help:"Create a distributed run in a directory that all machines can access."`
	Next shardNextCommand `cmd:"" help:"Collect the results of finished tasks, and print a command for each task that remains. If a task is small, mc runs it directly and prints no command for it."`
	Do   shardDoCommand   `cmd:"" help:"Run one task. Repeating a task, even concurrently, is safe."`
	Show shardShowCommand `cmd:"" help:"Print the progress of a distributed run, or its result if it has finished."`

	Drive shardDriveCommand `cmd:"" help:"Print a script that runs the tasks on a job scheduler."`
}

// shardInitCommand is mc shard init.
type shardInitCommand struct {
	Spec  string `arg:"" optional:"" help:"A spec file or the name of a built-in spec (see mc list specs)."`
	Model string `placeholder:"NAME" help:"Check a built-in model with its default settings instead of a spec file (see mc list models)."`
	Dir   string `name:"run" required:"" placeholder:"DIR" help:"Directory for the run. It must be empty or not exist yet."`

	overrides

	MaxDepth  int       `placeholder:"N" help:"Stop the search at depth N."`
	MaxStates uint64    `placeholder:"N" help:"Stop once the search has found more than N distinct states. mc then reports how many steps deep it searched completely."`
	Timeout   form.Span `placeholder:"D" help:"Limit on the total time spent searching, such as 3h; idle time does not count. mc checks this limit only between depths, so the search can run longer."`
	Continue  bool      `help:"Keep searching after a violation, and count all states or steps that violate each property."`
	Coverage  bool      `help:"Report how often each action was possible, how often it ran, and how often a fault limit blocked it. For each property with a precondition, also report how often the precondition was true."`
	Digests   bool      `help:"Compute one checksum per search depth, for comparing two searches. Add -v or --json to print the checksums."`
}

// check is the check that is carried out in tasks.
func (c *shardInitCommand) check() *checkCommand {
	check := &checkCommand{Model: c.Model, overrides: c.overrides, MaxDepth: c.MaxDepth, MaxStates: c.MaxStates, Timeout: c.Timeout,
		Continue: c.Continue, Coverage: c.Coverage, Digests: c.Digests, Quiet: true}
	if c.Spec != "" {
		check.Specs = []string{c.Spec}
	}
	return check
}

// Run begins the run.
func (c *shardInitCommand) Run(w *world) error {
	if strings.ContainsAny(c.Dir, "\n\r") {
		return usage("the directory name %q contains a line break, but task commands must fit on one line; choose another name", c.Dir)
	}
	check := c.check()
	check.withControls = true // An invalid control must not wait for the end of the run.
	p, err := check.sharded(w)
	if err != nil {
		return check.tellMistakes(w, err)
	}
	run, err := openShards(w, p, c.Dir, check, share{}, check.shardNote(w, p))
	if err != nil {
		return shardFailed(p.spec.Name, err)
	}
	defer run.Close()
	if err := run.Init(); err != nil {
		return shardFailed(p.spec.Name, err)
	}
	_, err = fmt.Fprintf(w.err, "mc: created a distributed run in the directory %s. To list its tasks, run mc shard next --run %[1]s. To get a script for a job scheduler, run mc shard drive.\n", quoted(c.Dir))
	return written(err)
}

// shardNote is the note of a sharded run, which names its copies of a module and configuration.
func (c *checkCommand) shardNote(w *world, p plan) string {
	n := c.newNote(w, p.spec)
	if module := registry.Module(p.entry); module != nil {
		n.Module, n.Config = filepath.Base(module.Files()[0]), filepath.Base(module.Config())
	}
	return n.String()
}

// sharded is the one plan of a check that is carried out in tasks.
func (c *checkCommand) sharded(w *world) (plan, error) {
	if err := c.contradictions(); err != nil {
		return plan{}, err
	}
	plans, err := c.plans(w)
	switch {
	case err != nil:
		return plan{}, err
	case len(plans) != 1:
		return plan{}, usage("%s matches %d specs, but a distributed run checks one; name a single spec", c.Specs[0], len(plans))
	case plans[0].spec.Script() != nil:
		return plan{}, usage("%s is a script, which runs fixed steps instead of a search; run it with mc check", plans[0].spec.Name)
	}
	return plans[0], nil
}

// share is what one process takes of a machine; nothing is the default.
type share struct {
	memory  uint64
	workers int
}

// openShards is the search of a plan in tasks.
func openShards(w *world, p plan, dir string, check *checkCommand, s share, note string) (explorer.Shards, error) {
	o := check.options(w, p.spec)
	o.Dir = dir // it is saved, and so has an identity
	job := suite.Job(p.spec, o, version())
	job.Options.Dir, job.Options.Note = "", note
	job.Options.Workers, job.Options.Warn = s.workers, w.warnAboutRun
	override(&job.Options.Memory, s.memory)
	return p.entry.Shards(job, dir)
}

// begun is the check that a directory holds in tasks.
func begun(w *world, dir string) (*checkCommand, plan, error) {
	text, err := explorer.ReadShards(dir)
	var nothing *explorer.NothingToResume
	if errors.As(err, &nothing) || errors.Is(err, syscall.ENOTDIR) {
		return nil, plan{}, usage("%s contains no distributed run; create one with mc shard init", dir)
	} else if err != nil {
		return nil, plan{}, shardFailed(dir, err)
	}
	var n note
	var again commands
	if err := json.Unmarshal([]byte(text), &n); err != nil || len(n.Args) == 0 {
		return nil, plan{}, usage("the run in %s was created by a different program; continue it with that program", dir)
	}
	if _, err := w.parser(&again, n.Args).Parse(n.Args); err != nil {
		return nil, plan{}, usage("the run in %s was saved by a different version of mc (%v); use that version", dir, err)
	}
	check := again.Shard.Init.check()
	check.looking, n.dir = &n, dir
	p, err := check.sharded(w)
	if err != nil {
		return nil, plan{}, check.tellMistakes(w, err)
	}
	return check, p, nil
}

// shardNextCommand is mc shard next.
type shardNextCommand struct {
	Dir         string      `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	Inline      uint64      `default:"2000000" placeholder:"N" help:"Do not create tasks when at most N states are waiting to be explored; explore those states in this process."`
	Target      form.Span   `default:"30s" placeholder:"D" help:"Target duration of each task."`
	Workers     int         `placeholder:"N" help:"Number of worker threads for the tasks that run locally. Default: one per CPU."`
	Memory      report.Size `placeholder:"SIZE" help:"Memory limit for the tasks that run locally, such as 4GiB. Default: up to 75% of the available memory."`
	Program     string      `default:"${program}" placeholder:"NAME" help:"Name or path of this program on the machines that run the tasks."`
	TaskMemory  report.Size `placeholder:"SIZE" help:"Memory limit for each task."`
	TaskWorkers int         `placeholder:"N" help:"Number of worker threads for each task."`
	MaxDepth    int         `placeholder:"N" help:"Change the maximum search depth for this run. If the run stopped at the old limit, a higher limit resumes it."`
	MaxStates   uint64      `placeholder:"N" help:"Change the maximum number of states for this run. If the run stopped at the old limit, a higher limit resumes it."`
	Timeout     form.Span   `placeholder:"D" help:"Change the time limit for this run. If the run stopped at the old limit, a higher limit resumes it."`
	Quiet       bool        `short:"q" help:"Do not print progress on standard error."`
}

// Run prints the tasks.
func (c *shardNextCommand) Run(w *world) error {
	if c.Workers < 0 || c.TaskWorkers < 0 || c.MaxDepth < 0 {
		return usage("--workers, --task-workers and --max-depth cannot be negative; omit them to use the defaults")
	}
	dir, err := filepath.Abs(c.Dir)
	if err != nil {
		return err
	}
	if strings.ContainsAny(dir+c.Program, "\n\r") {
		return usage("a task must fit on one line, but the directory %q or the program %q contains a line break; rename it", dir, c.Program)
	}
	check, p, err := begun(w, c.Dir)
	if err != nil {
		return err
	}
	run, err := openShards(w, p, c.Dir, check, share{uint64(c.Memory), c.Workers}, "")
	if err != nil {
		return shardFailed(p.spec.Name, err)
	}
	defer run.Close()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	stand, err := run.Next(ctx, explorer.Inline{States: c.Inline, Target: time.Duration(c.Target),
		MaxDepth: c.MaxDepth, MaxStates: c.MaxStates, Timeout: time.Duration(c.Timeout)})
	if err != nil {
		return notNext(ctx, p.spec.Name, err)
	}
	if !c.Quiet {
		fmt.Fprintln(w.err, "mc: "+cmp.Or(howToContinue(c.Dir, stand), howFar(c.Dir, stand)))
	}
	for _, task := range stand.Tasks {
		if _, err := fmt.Fprintln(w.out, c.line(dir, task)); err != nil {
			return written(err)
		}
	}
	return nil
}

// notNext words what keeps a run from going on.
func notNext(ctx context.Context, spec string, err error) error {
	var refused *explorer.Refused
	switch {
	case errors.As(err, &refused):
		return &codedError{err, verdict.Code(refused.Code)}
	case ctx.Err() != nil && errors.Is(err, ctx.Err()):
		return &codedError{fmt.Errorf("interrupted; repeat the command to continue"), verdict.Interrupted}
	}
	return shardFailed(spec, err)
}

// shardFailed is failed with remedies that apply to a sharded run.
func shardFailed(spec string, err error) error {
	var (
		nothing *explorer.NothingToResume
		taken   *explorer.Taken
		busy    *explorer.Busy
		none    *explorer.NoDirectory
		foreign *explorer.Foreign
		damaged *explorer.Damaged
		text    string
	)
	switch {
	case errors.As(err, &nothing):
		text = fmt.Sprintf("%s has no plan because mc shard init did not finish; repeat that command", nothing.Dir)
	case errors.As(err, &taken):
		text = fmt.Sprintf("%s is not empty: it contains %s; give a --run directory that is empty or does not exist", taken.Dir, explorer.Named(taken.Names))
	case errors.As(err, &busy):
		text = fmt.Sprintf("another process is using %s; repeat the command when it has finished", busy.Dir)
	case errors.As(err, &none):
		text = fmt.Sprintf("--run %s is not a usable directory (%v); give one that is empty or does not exist", quoted(none.Dir), none.Err)
	case errors.As(err, &foreign):
		text = fmt.Sprintf("%s does not match this run: %s; use the program that wrote it, or start a new run with mc shard init", foreign.Path, foreign.What)
	case errors.As(err, &damaged):
		text = fmt.Sprintf("%s is damaged at byte %d: %s; restore the file, or start a new run with mc shard init", damaged.Path, damaged.Offset, damaged.What)
	default:
		return failed(spec, err)
	}
	return coded(err, fmt.Errorf("%s: %s", spec, text))
}

// codedError ends a command with a code that somebody else has given it.
type codedError struct {
	error
	code verdict.Code
}

// line is the command line of a task.
func (c *shardNextCommand) line(dir, task string) string {
	words := []string{quoted(c.Program), "shard", "do", "--run", quoted(dir), task}
	if c.TaskMemory > 0 {
		words = append(words, "--memory", fmt.Sprintf("%dB", uint64(c.TaskMemory)))
	}
	if c.TaskWorkers > 0 {
		words = append(words, "--workers", fmt.Sprint(c.TaskWorkers))
	}
	return strings.Join(words, " ")
}

// howToContinue gives the command that continues a run which a limit stopped.
// It returns "" for other runs.
func howToContinue(dir string, s *explorer.Stand) string {
	var flag string
	switch twice := 2 * max(s.Used, s.Stopped.Limit); s.Stopped.Kind {
	case explorer.MaxDepth:
		flag = fmt.Sprintf("--max-depth %d", twice)
	case explorer.MaxStates:
		flag = fmt.Sprintf("--max-states %d", twice)
	case explorer.Timeout:
		flag = fmt.Sprintf("--timeout %v", time.Duration(twice).Truncate(time.Minute)+time.Minute)
	default:
		return ""
	}
	return fmt.Sprintf(program.Hint("the run stopped at %s and its progress is saved; continue with a higher limit: mc shard next --run %s %s"), s.Stopped, quoted(dir), flag)
}

// howFar is how far a run is, in a line.
func howFar(dir string, s *explorer.Stand) string {
	if s.Ended {
		return fmt.Sprintf(program.Hint("the search has finished: it found %s and reached depth %d. To see the result, run mc shard show --run %s"), distinctStates(s.States), s.Depth, quoted(dir))
	}
	what := map[string]string{"expand": "explore", "judge": "check", "merge": "merge", "seek": "trace the counterexample back through"}[s.Work]
	tasks := fmt.Sprintf("%d tasks are left", len(s.Tasks))
	if len(s.Tasks) == 1 {
		tasks = "1 task is left"
	}
	return fmt.Sprintf("%s, which will %s the states at depth %d. So far, the search has found %s and reached depth %d", tasks, what, s.Level, distinctStates(s.States), s.Depth)
}

// distinctStates returns "1 distinct state" or "2 distinct states".
func distinctStates(n uint64) string {
	if n == 1 {
		return "1 distinct state"
	}
	return fmt.Sprintf("%d distinct states", n)
}

// shardDoCommand is mc shard do.
type shardDoCommand struct {
	Task    string      `arg:"" help:"A task name printed by mc shard next."`
	Dir     string      `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	Workers int         `default:"1" placeholder:"N" help:"Number of worker threads. Use one thread per CPU."`
	Memory  report.Size `default:"2GiB" placeholder:"SIZE" help:"Memory limit for the task."`
	Wait    form.Span   `default:"60s" placeholder:"D" help:"How long to wait if the task's input file is not yet visible on shared storage."`
}

// Run does the task. What no retry cures is written down for mc shard next.
func (c *shardDoCommand) Run(w *world) error {
	if c.Workers < 1 {
		return usage("--workers must be at least 1")
	}
	check, p, err := begun(w, c.Dir)
	if err != nil {
		return err
	}
	run, err := openShards(w, p, c.Dir, check, share{uint64(c.Memory), min(c.Workers, 4*runtime.NumCPU())}, "")
	if err != nil {
		return shardFailed(p.spec.Name, err)
	}
	defer run.Close()
	var early *explorer.TooEarly
	var busy *explorer.Busy // Another task is migrating the run.
	until := time.Now().Add(time.Duration(c.Wait))
	for {
		err = run.Do(context.Background(), c.Task)
		if !errors.As(err, &early) && !errors.As(err, &busy) || time.Now().After(until) {
			break
		}
		time.Sleep(200 * time.Millisecond)
	}
	if err == nil {
		return nil
	}
	text := shardFailed(p.spec.Name, err)
	if lasting(err) {
		err := run.Refuse(c.Task, int(codeOf(text)), text.Error())
		return errors.Join(text, err)
	}
	return text
}

// lasting tells whether a task fails again whoever does it.
func lasting(err error) bool {
	var damaged *explorer.Damaged
	var foreign *explorer.Foreign
	var broken *explorer.ModelError
	// A plan that this program refuses is still valid for the program that wrote it.
	wrongStates := errors.As(err, &foreign) && filepath.Ext(foreign.Path) == ".run"
	return errors.As(err, &damaged) || wrongStates || errors.As(err, &broken)
}

// shardShowCommand is mc shard show.
type shardShowCommand struct {
	Dir     string `name:"run" required:"" placeholder:"DIR" help:"The run directory created by mc shard init."`
	JSON    bool   `name:"json" help:"Print the result as JSON (schema mc.result/1)."`
	Output  string `short:"o" placeholder:"FILE" help:"Write the first counterexample to this file."`
	Full    bool   `help:"Print every step of the counterexample in detail."`
	Verbose bool   `short:"v" help:"Also print action statistics, state counts and checksums per depth, and the full counterexample."`
}

// Run prints the result, or how far the run is.
func (c *shardShowCommand) Run(w *world) error { return c.show(w, ended{verdict.Inconclusive}) }

// show prints the result. For a run in progress it prints the progress and returns unfinished.
func (c *shardShowCommand) show(w *world, unfinished error) error {
	check, p, err := begun(w, c.Dir)
	if err != nil {
		return err
	}
	run, err := openShards(w, p, c.Dir, check, share{}, "")
	if err != nil {
		return shardFailed(p.spec.Name, err)
	}
	stand, err := run.Stand()
	run.Close()
	if err != nil {
		return shardFailed(p.spec.Name, err)
	}
	if !stand.Ended {
		if c.JSON || c.Output != "" {
			return usage("the run in %s is unfinished and has no result yet: %s", c.Dir, howFar(c.Dir, stand))
		}
		if _, err := fmt.Fprintln(w.prose, howFar(c.Dir, stand)); err != nil {
			return written(err)
		}
		return unfinished
	}
	check.result, check.stopped = stand.Result, howToContinue(c.Dir, stand)
	check.JSON, check.Output, check.Full, check.Verbose = c.JSON, c.Output, c.Full, c.Verbose
	return check.Run(w)
}

// shardDriveCommand is mc shard drive.
type shardDriveCommand struct {
	Name string `arg:"" optional:"" help:"The job scheduler. Omit it to list the supported schedulers."`
}

// Run prints a driver as it is, or what there are.
func (c *shardDriveCommand) Run(w *world) error {
	if c.Name == "" {
		for _, d := range drive.Drivers {
			if _, err := fmt.Fprintf(w.prose, "%-10s  %s\n", d.Name, d.What); err != nil {
				return written(err)
			}
		}
		return nil
	}
	driver, found := drive.Named(c.Name)
	if !found {
		return usage("unknown scheduler %q; use one of %s", c.Name, drive.Names())
	}
	_, err := fmt.Fprint(w.out, program.Hint(driver.Text()))
	return written(err)
}
