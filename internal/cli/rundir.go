package cli

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/suite"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/report/judge"
)

// runCommand is mc run, which reads the directory of a saved search.
type runCommand struct {
	Show    runShowCommand    `cmd:"" help:"Print the progress of a saved run, or its stored result if it has finished."`
	Discard runDiscardCommand `cmd:"" help:"Delete a saved run, even a damaged one. Other files in the directory are kept."`
}

// runShowCommand is mc run show.
type runShowCommand struct {
	Dir string `arg:"" help:"The directory passed to mc check --dir or mc shard init --run."`
	resultFlags
}

// Run prints the stored verdict of the run, or its progress. It leaves the directory unchanged.
func (c *runShowCommand) Run(env *environment) error {
	saved, err := env.readRun(c.Dir)
	if err != nil {
		return exit.RunDir(c.Dir, err)
	}
	manifest, _ := explorer.ReadRun(c.Dir) // Between two searches, a run has none.
	if manifest != nil && manifest.Sharded {
		return showShards(env, c.Dir, c.resultFlags, false)
	}
	if !suite.ReadRunDir(c.Dir).HasVerdict() {
		return c.printProgress(env, manifest, suggest.ResumeSaved(saved))
	}
	check := restoredCheck(saved, c.resultFlags)
	check.asked.Search.Dir = c.Dir
	if err := env.protect(check); err != nil {
		return err
	}
	return check.check(env)
}

func (c *runShowCommand) printProgress(env *environment, manifest *explorer.SavedRun, command string) error {
	advice := "To resume, repeat the command that started the run."
	if command != "" {
		advice = "To resume, run: " + command
	}
	if c.JSON || c.Output != "" {
		return usage("the run in %s is unfinished and has no result yet. %s", c.Dir, advice)
	}
	progress, limit := "", "If a limit stopped the run, first raise that limit.\n"
	switch {
	case manifest == nil, manifest.Begun:
		progress = "its current search has not written a checkpoint yet"
	case manifest.Ended:
		progress = fmt.Sprintf("a search of %s has ended, but this build of mc has saved no verdict", english.Count(manifest.States, "distinct state"))
		limit = ""
	default:
		progress = fmt.Sprintf("it found %s and reached depth %d in %v", english.Count(manifest.States, "distinct state"), manifest.Depth, manifest.Elapsed.Round(time.Millisecond))
	}
	_, err := fmt.Fprintf(env.prose, "The directory %q contains an unfinished run: %s.\n%s%s\n", c.Dir, progress, limit, advice)
	return cmp.Or[error](exit.IO(err), exit.Status(judge.Inconclusive))
}

// readRun returns the check in a run directory.
func (env *environment) readRun(dir string) (*load.SavedRun, error) {
	return env.loader(load.Request{}).ReadRun(dir, env.parseStoredCommand)
}

// parseStoredCommand returns the request of a command line that an earlier release has stored. It returns nil unless that is a check.
func (env *environment) parseStoredCommand(args []string) *load.Request {
	parsed, err := env.parser(&commands{}, args).Parse(args)
	if err != nil {
		return nil
	}
	command, isCheck := parsed.Selected().Target.Addr().Interface().(interface{ newRequest() load.Request })
	if !isCheck {
		return nil
	}
	return new(env.withDefaultMode(command.newRequest()))
}

// restoredCheck returns the check of a saved or a sharded run.
func restoredCheck(saved *load.SavedRun, output resultFlags) *checkCommand {
	return &checkCommand{asked: saved.Restore(), checkFlags: checkFlags{Widen: saved.Request.Widen, Quiet: true, resultFlags: output}}
}

// runDiscardCommand is mc run discard.
type runDiscardCommand struct {
	Dir string `arg:"" help:"The directory passed to mc check --dir or mc shard init --run."`
}

// Run removes the run.
func (c *runDiscardCommand) Run(env *environment) error {
	d, err := explorer.DiscardAll(c.Dir)
	if err != nil {
		return exit.RunDir(c.Dir, err)
	}
	text := fmt.Sprintf("%s: %s removed", c.Dir, english.Count(len(d.Removed), "file"))
	if len(d.Kept) > 0 {
		text += "; unrelated files kept: " + strings.Join(d.Kept, ", ")
	}
	_, err = fmt.Fprintln(env.prose, text)
	return exit.IO(err)
}
