package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/report/judge"
)

// runCommand is mc run, which reads the directory of a saved search.
type runCommand struct {
	Show    runShowCommand    `cmd:"" help:"Print the progress of a saved run, or its result if it has finished."`
	Discard runDiscardCommand `cmd:"" help:"Delete a saved run, even a damaged one. Other files in the directory are kept."`
}

// runShowCommand is mc run show.
type runShowCommand struct {
	Dir string `arg:"" help:"The directory passed to mc check --dir or mc shard init --run."`
	resultFlags
}

// Run prints the result of the run, or its progress. It leaves the directory unchanged.
func (c *runShowCommand) Run(env *environment) error {
	manifest, err := explorer.ReadRun(c.Dir)
	if err != nil {
		return exit.RunDir(c.Dir, err)
	}
	output := c.resultFlags
	if manifest.Sharded {
		return showShards(env, c.Dir, output)
	}
	if manifest.Note == "" && !manifest.Ended { // Older manifests do not record the command.
		return c.printProgress(env, manifest, []string{"check", "SPEC", "--dir", c.Dir})
	}
	saved, ok := load.ParseSavedRun(env.Specs, c.Dir, manifest.Note)
	if !ok {
		return usage("the run in %s was saved by a different program; open it with that program, or delete it with mc run discard %s", c.Dir, program.Quote(c.Dir))
	}
	if !manifest.Ended {
		return c.printProgress(env, manifest, suggest.SavedArgs(saved))
	}
	check, err := env.parseSavedCommand(saved)
	if err != nil {
		return err
	}
	if check.withheld != "" {
		env.Warn(check.withheld)
	}
	output.Variables = output.Variables || check.Variables
	check.resultFlags, check.request.Search.Resume = output, true
	if err := env.protect(check); err != nil {
		return err
	}
	return check.run(env)
}

func (c *runShowCommand) printProgress(env *environment, manifest *explorer.SavedRun, args []string) error {
	if c.JSON || c.Output != "" {
		return usage("the run in %s is unfinished and has no result yet; resume it with: %s", c.Dir, suggest.Resume(args))
	}
	progress := "it has not written a checkpoint yet"
	if !manifest.Begun {
		progress = fmt.Sprintf("it found %s and reached depth %d in %v", english.Count(manifest.States, "distinct state"), manifest.Depth, manifest.Elapsed.Round(time.Millisecond))
	}
	_, err := fmt.Fprintf(env.prose, "The directory %q contains an unfinished run: %s.\n"+
		"If a limit stopped the run, first raise that limit in the command below.\nTo resume, run: %s\n", c.Dir, progress, suggest.Resume(args))
	return cmp.Or[error](exit.IO(err), exit.Status(judge.Inconclusive))
}

// parseSavedCommand converts the command line of a saved or distributed run to the check that it describes.
func (env *environment) parseSavedCommand(saved *load.SavedRun) (*checkRun, error) {
	args := suggest.SavedArgs(saved)
	parsed, err := env.parser(&commands{}, args).Parse(args)
	if err != nil {
		return nil, usage("the run in %s was saved by a different version of mc (%v); use that version", saved.Dir, err)
	}
	command, ok := parsed.Selected().Target.Addr().Interface().(interface{ newRun([]string) *checkRun })
	if !ok {
		return nil, usage("the run in %s was saved by mc %s, which is not a check; start a new run", saved.Dir, args[0])
	}
	check := command.newRun(args)
	check.request.Saved, check.Quiet = saved, true
	// The directory may come from someone else, so it grants no permission and names no output.
	if len(check.Report) > 0 || check.request.Runtime.AllowExec {
		check.withheld = "mc does not repeat the --report and --allow-exec flags of a saved run. To use them, run: " + suggest.Resume(args)
	}
	check.Report, check.Cache, check.request.Runtime.AllowExec = nil, "", false
	return check, nil
}

// matchOldRun refuses to resume an older run as a different check. An older
// manifest lists no constants or properties, but it records the command and the
// spec, which give them. Where it does not, the engine's recomputation decides.
func (env *environment) matchOldRun(ctx context.Context, dir string, current load.Target) error {
	manifest, err := explorer.ReadRun(dir)
	if err != nil || manifest.Model != "" || manifest.Sharded {
		return nil
	}
	saved, ok := load.ParseSavedRun(env.Specs, dir, manifest.Note)
	if !ok {
		return nil
	}
	check, err := env.parseSavedCommand(saved)
	if err != nil {
		return nil
	}
	old, err := env.loader(check.request).One(ctx, "resume")
	if err != nil {
		return nil
	}
	if difference := load.Mismatch(old, current); difference != "" {
		return exit.Search(current.Spec.Name, &explorer.Foreign{Path: filepath.Join(dir, "run.json"), What: difference})
	}
	return nil
}

// runDiscardCommand is mc run discard.
type runDiscardCommand struct {
	Dir string `arg:"" help:"The directory passed to mc check --dir or mc shard init --run."`
}

// Run removes the run.
func (c *runDiscardCommand) Run(env *environment) error {
	d, err := explorer.Discard(c.Dir)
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
