package cli

import (
	"io"
	"io/fs"
	"path"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
)

// printSource prints a built-in file. It ignores files on disk, so that the output
// can be redirected to a file of the same name.
func (c *showCommand) printSource(env *environment) error {
	changesDisplay := c.Format != "" || c.Alone || c.selectsSteps() || len(c.Watch) > 0
	needsModel := c.Minimize || c.compares() || c.LimitFlags != (cmdbase.LimitFlags{})
	if changesDisplay || needsModel {
		return exit.Usage("--source prints a file unchanged; remove every other flag except -o")
	}
	file, ok := env.Path(c.Trace)
	for _, extension := range []string{"", ".tla"} {
		if name := path.Base(c.Trace) + extension; !ok && slices.Contains([]string{".tla", ".cfg", ".yaml", ".ndjson"}, path.Ext(name)) {
			file, ok = builtin.Find(env.Specs.Files, name)
		}
	}
	if !ok {
		return exit.Usage("there is no built-in spec, TLA+ module or configuration %q; see mc list specs", c.Trace)
	}
	text, err := fs.ReadFile(env.Specs.Files, file)
	if err != nil {
		return err
	}
	if c.Output != "" {
		return env.Create(c.Output, func(out io.Writer) error {
			_, err := out.Write(text)
			return err
		})
	}
	_, err = env.Out.Write(text)
	return exit.IO(err)
}
