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
	"mc/internal/cli/checkcmd"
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
	checkcmd.ResultFlags
}

// Run prints the stored verdict of the run, or its progress. It leaves the directory unchanged.
func (c *runShowCommand) Run(env *environment) error {
	saved, err := env.ReadRun(c.Dir)
	if err != nil {
		return exit.RunDir(c.Dir, err)
	}
	manifest, _ := explorer.ReadRun(c.Dir) // Between two searches, a run has none.
	if manifest != nil && manifest.Sharded {
		return showShards(env, c.Dir, c.ResultFlags, false)
	}
	if !suite.ReadRunDir(c.Dir).HasVerdict() {
		return c.printProgress(env, manifest, suggest.ResumeSaved(saved))
	}
	check := checkcmd.Restored(saved, c.ResultFlags)
	check.Asked.Search.Dir = c.Dir
	if err := env.Protect(check); err != nil {
		return err
	}
	return check.Execute(env.Environment)
}

func (c *runShowCommand) printProgress(env *environment, manifest *explorer.SavedRun, command string) error {
	advice := "To resume, repeat the command that started the run."
	if command != "" {
		advice = "To resume, run: " + command
	}
	if c.JSON || c.Output != "" {
		return exit.Usage("the run in %s is unfinished and has no result yet. %s", c.Dir, advice)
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
	_, err := fmt.Fprintf(env.Prose, "The directory %q contains an unfinished run: %s.\n%s%s\n", c.Dir, progress, limit, advice)
	return cmp.Or[error](exit.IO(err), exit.Status(judge.Inconclusive))
}

// parseStoredCommand returns the request of a command line that an earlier release has stored. It returns nil unless that is a check.
func (env *environment) parseStoredCommand(args []string) *load.Request {
	parsed, err := env.parser(&commands{}, args).Parse(args)
	if err != nil {
		return nil
	}
	command, isCheck := parsed.Selected().Target.Addr().Interface().(interface{ NewRequest() load.Request })
	if !isCheck {
		return nil
	}
	return new(env.WithDefaultMode(command.NewRequest()))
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
	_, err = fmt.Fprintln(env.Prose, text)
	return exit.IO(err)
}
