package cli

import (
	"cmp"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"

	"mc/internal/base/filetree"
	"mc/internal/base/term"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/cli/cireport"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/starter"
	"mc/internal/cli/suggest"
)

// initCommand is mc init.
type initCommand struct {
	Dir     string             `arg:"" optional:"" help:"The root of your repository. Default: the current directory."`
	Mode    cmdbase.SingleMode `placeholder:"MODE" help:"The mode to check. ${modes}. Default: the last of these."`
	Release string             `placeholder:"RELEASE" help:"Check this release, with its known bugs, instead of a mode."`
	Module  bool               `help:"Write the protocol as a TLA+ module that you can edit, with the searches and the proofs that check it."`
	cmdbase.ParameterFlags
}

// Help returns the details for mc help init.
func (c *initCommand) Help() string {
	return "The specs go into specs, and the workflow into .github/workflows. mc overwrites nothing."
}

// Run writes the spec and the workflow.
func (c *initCommand) Run(env *environment) error {
	if env.Modes().Mode(c.Dir) != nil && !cmdbase.IsDirectory(c.Dir) {
		return exit.Usage("%s is a mode, not a directory; run %s", c.Dir, suggest.Command("init", "--mode", c.Dir))
	}
	if _, _, isVersion := env.Loader(load.Request{}).ProtocolVersion(c.Dir); c.Dir != "" && isVersion && !cmdbase.IsDirectory(c.Dir) {
		return exit.Usage("%s is a release, not a directory; run %s", c.Dir, suggest.Command("init", "--release", c.Dir))
	}
	if c.Module {
		return c.writeModule(env)
	}
	if err := cmp.Or(cmdbase.RequireOneRelease(env.Args, c.Release), env.RefuseModes("--release", c.Release)); err != nil {
		return err
	}
	q := &modes.Question{Mode: string(c.Mode), Release: c.Release, Values: c.Values()}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	loader := env.Loader(load.Request{Question: q})
	target, err := loader.One(ctx, "write")
	if err != nil {
		return err
	}
	spec := starter.Spec(c.Dir, target.Scenario)
	if spec.Exists() {
		return exit.Usage("%s already exists, so nothing was written; edit that file, or remove it first", spec.Path)
	}
	if _, err := spec.Create(); err != nil {
		return exit.IO(err)
	}
	fmt.Fprintf(env.Out, "Wrote %s, which checks %s.\n", spec.Path, target.Scenario.Subject())
	for _, note := range target.Scenario.Untested() {
		fmt.Fprintln(env.Out, note)
	}
	return c.writeWorkflow(env)
}

// writeModule writes the module, its specs and the workflow. It keeps the files that exist.
func (c *initCommand) writeModule(env *environment) error {
	if c.Mode != "" || c.Release != "" || len(c.Values()) > 0 {
		return exit.Usage("--module takes no mode, release or size; set the constants in the files that it writes")
	}
	if specfile.IsModule(c.Dir) {
		return exit.Usage("--module takes no file name; name a directory, or none for the current one")
	}
	host := env.Loader(load.Request{}).Host
	catalog, err := host.ModuleModes()
	if err != nil {
		return err
	}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	files, err := starter.ModuleFiles(ctx, host, c.Dir, catalog)
	if err != nil {
		return err
	}
	module := filepath.Join(c.Dir, starter.SpecDir, catalog.Model)
	if !slices.ContainsFunc(files, func(f starter.File) bool { return !f.Exists() }) {
		return exit.Usage("%s and its specs already exist, so nothing was written; edit those files, or remove them first", module)
	}
	isUpgrade := files[0].Exists()
	for _, f := range files {
		switch created, err := f.Create(); {
		case err != nil:
			return exit.IO(err)
		case created && isUpgrade && filepath.Ext(f.Path) == ".cfg":
			fmt.Fprintf(env.Out, "Wrote %s. Copy into it any constants that you have added to the other configurations.\n", f.Path)
		case created:
			fmt.Fprintf(env.Out, "Wrote %s\n", f.Path)
		default:
			fmt.Fprintf(env.Out, "Kept %s, which already exists.\n", f.Path)
		}
	}
	if old := starter.Superseded(c.Dir, catalog); len(old) > 0 {
		fmt.Fprintln(env.Out, "The new specs replace these files. Move your own rows, properties and fairness conditions to the new files, and then delete:")
		for _, path := range old {
			fmt.Fprintf(env.Out, "  %s\n", path)
		}
	}
	if err := c.writeWorkflow(env); err != nil {
		return err
	}
	fmt.Fprintf(env.Out, "Then edit %s and repeat it. To see which faults your version survives, run: %s\n", module, suggest.Command("compare", module))
	return nil
}

// writeWorkflow writes the workflow unless it exists, and names the command that it runs.
func (c *initCommand) writeWorkflow(env *environment) error {
	root, specs := c.placeInRepository()
	info, _ := debug.ReadBuildInfo()
	commit := commitOfMC(info)
	workflow := starter.Workflow(c.Dir, specs, commit)
	switch created, err := workflow.Create(); {
	case err != nil:
		return exit.IO(err)
	case created:
		fmt.Fprintf(env.Out, "Wrote %s. In that file, set MC_REPOSITORY to the Git URL of mc.\n", workflow.Path)
		if commit != "" {
			fmt.Fprintf(env.Out, "The workflow builds this program's commit, %.12s. To use another one, set MC_REVISION.\n", commit)
		}
	default:
		fmt.Fprintf(env.Out, "Kept %s, which already exists.\n", workflow.Path)
	}
	if specs != starter.SpecDir {
		action := "Move that file to"
		if filetree.Existing(starter.WorkflowPath(root)) != "" {
			action = "Merge that file into"
		}
		fmt.Fprintf(env.Out, "GitHub runs only the workflows at the repository's root. %s %s, where it must check %s.\n", action, starter.WorkflowPath(root), specs)
	}
	dir := filepath.Join(c.Dir, starter.SpecDir)
	printRejectedFiles(env, dir)
	fmt.Fprintf(env.Out, "Run the check: %s\n", suggest.Command("check", dir))
	return nil
}

// printRejectedFiles names the files that keep mc check from reading a directory, such as the YAML files of another tool.
func printRejectedFiles(env *environment, dir string) {
	_, err := env.Loader(load.Request{}).Suite.ReadAll(dir)
	var files []string
	for _, problem := range specfile.ProblemsOf(err) {
		files = append(files, problem.Place.File)
	}
	if files == nil {
		return
	}
	fmt.Fprintf(env.Out, "The check will fail, because these files in %s are not valid specs:\n", dir)
	for _, file := range slices.Compact(slices.Sorted(slices.Values(files))) {
		fmt.Fprintf(env.Out, "  %s\n", term.Visible(file))
	}
	fmt.Fprintf(env.Out, "Repair or move them. To leave them in place, delete the new files and run %s with another directory.\n", suggest.Command("init", "DIR"))
}

// placeInRepository returns the root of the Git repository that contains the project, and the
// path of the specs from there. A project outside any repository is its own root.
func (c *initCommand) placeInRepository() (root, specs string) {
	dir := filetree.RealPath(filepath.Clean(c.Dir))
	root = cireport.GitRoot(dir)
	specs, err := filepath.Rel(root, filepath.Join(dir, starter.SpecDir))
	if root == "" || err != nil {
		return dir, starter.SpecDir
	}
	return root, filepath.ToSlash(specs)
}
