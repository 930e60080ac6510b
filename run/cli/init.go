package cli

import (
	"fmt"
	"path/filepath"

	"mc/run/cli/internal/exit"
	"mc/run/cli/internal/suggest"
	"mc/run/internal/check"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/internal/starter"
	"mc/run/verdict"
)

// initCommand is mc init.
type initCommand struct {
	Dir     string     `arg:"" optional:"" help:"The root of your repository. Default: the current directory."`
	Mode    singleMode `placeholder:"MODE" help:"The mode to check. ${modes}. Default: the last of these."`
	Release string     `placeholder:"RELEASE" help:"Check this release, with its known bugs, instead of a mode."`
	parameterFlags
}

// Help returns the details for mc help init.
func (c *initCommand) Help() string {
	return "The spec goes into specs, and the workflow into .github/workflows. mc overwrites nothing."
}

// Run writes the spec and the workflow.
func (c *initCommand) Run(env *environment) error {
	if env.modes().Mode(c.Dir) != nil && !isDirectory(c.Dir) {
		return usage("%s is a mode, not a directory; run %s", c.Dir, suggest.Command("init", "--mode", c.Dir))
	}
	if _, _, isVersion := env.loader(load.Request{}).ProtocolVersion(c.Dir); c.Dir != "" && isVersion && !isDirectory(c.Dir) {
		return usage("%s is a release, not a directory; run %s", c.Dir, suggest.Command("init", "--release", c.Dir))
	}
	if err := requireOneRelease(env.args, c.Release); err != nil {
		return err
	}
	q := &modes.Question{Mode: string(c.Mode), Release: c.Release, Values: c.values()}
	ctx, stop := interruptible()
	defer stop()
	loader := env.loader(load.Request{Question: q})
	target, err := loader.One(ctx, "write")
	if err != nil {
		return err
	}
	spec, workflow := starter.Files(c.Dir, target.Scenario, target.Entry.Variants().Key())
	if spec.Exists() {
		return usage("%s already exists, so nothing was written; edit that file, or remove it first", spec.Path)
	}
	if target.Scenario, err = (&check.Checker{Suite: &loader.Suite}).Affordable(ctx, target); err != nil {
		return exit.Search(target.Spec.Name, err)
	}
	if ctx.Err() != nil {
		return exit.Status(verdict.Interrupted)
	}
	spec, _ = starter.Files(c.Dir, target.Scenario, target.Entry.Variants().Key())
	if _, err := spec.Create(); err != nil {
		return exit.IO(err)
	}
	fmt.Fprintf(env.out, "Wrote %s, which checks %s.\n", spec.Path, target.Scenario.Subject())
	for _, note := range target.Scenario.Notes() {
		fmt.Fprintln(env.out, note)
	}
	switch created, err := workflow.Create(); {
	case err != nil:
		return exit.IO(err)
	case created:
		fmt.Fprintf(env.out, "Wrote %s. In that file, set MC_REPOSITORY to the Git URL of mc.\n", workflow.Path)
	default:
		fmt.Fprintf(env.out, "Kept %s, which already exists.\n", workflow.Path)
	}
	fmt.Fprintf(env.out, "Run the check: %s\n", suggest.Command("check", filepath.Dir(spec.Path)))
	return nil
}
