package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"mc/internal/base/fileguard"
	"mc/internal/base/program"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/report/judge"
	"mc/internal/tla/pluscal"
	"mc/internal/tla/pluscal/pcaltrans"
	"mc/internal/tla/resolve"
)

// translateCommand is mc translate.
type translateCommand struct {
	Modules []string `arg:"" name:"module" help:"TLA+ modules that contain a PlusCal algorithm."`
	Check   bool     `help:"Change nothing, and fail if a translation is missing or not up to date."`
}

// Help says when the command is needed, and where its options are.
func (c *translateCommand) Help() string {
	return "mc check translates a module in memory if it has no translation, so you need this command only to update a translation or to use other tools. " +
		"To set the translator's options, put a comment such as (* PlusCal options (termination) *) in the module."
}

// Run translates each module, even if an earlier one has an error.
func (c *translateCommand) Run(env *environment) error {
	code := judge.OK
	for _, path := range c.Modules {
		if filepath.Ext(path) == "" && !cmdbase.IsDirectory(path) {
			path += ".tla"
		}
		code = judge.Worse(code, env.ExitCode(c.translate(env, path)))
	}
	return exit.Status(code)
}

func (c *translateCommand) translate(env *environment, path string) error {
	text, err := pcaltrans.ReadForUpdate(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return exit.Usage("the module %s does not exist; check the path", path)
	case cmdbase.IsDirectory(path):
		return exit.Usage("%s is a directory; name the modules in it", path)
	case errors.As(err, new(*fs.PathError)):
		return exit.IO(err)
	case err != nil:
		return err
	}
	place := func(at pluscal.Pos) string {
		column := 1 + utf8.RuneCountInString(text[strings.LastIndexByte(text[:at.Offset], '\n')+1:at.Offset])
		return fmt.Sprintf("%s:%d:%d", path, at.Line, column)
	}
	isCurrent := resolve.IsTranslationCurrent(strings.ReplaceAll(text, "\r\n", "\n"))
	_, isTranslated := pluscal.Find(text)
	r, err := pluscal.Translate(text, pluscal.Options{AddLabels: isCurrent || c.Check && isTranslated}) // The translation may have added labels.
	if e, ok := errors.AsType[*pluscal.Error](err); ok {
		message := fmt.Sprintf("%s: syntax error: %s\n  %s", place(e.Pos), e.Msg, e.Note())
		return exit.WithCode(errors.New(strings.TrimSpace(message)), judge.BadModule)
	} else if err != nil {
		return exit.Usage("%s: %v", path, err)
	}
	for _, warning := range r.Warnings {
		fmt.Fprintf(env.Err, "mc: warning: %s: %s\n", place(warning.Pos), warning.Msg)
	}
	if r.Options.ReportLabels {
		for _, l := range r.AddedLabels {
			fmt.Fprintf(env.Out, "%s: added the label %s at %v\n", path, l.Name, l.At)
		}
	}
	switch {
	case c.Check && isCurrent, r.IsWrittenIn(text):
		fmt.Fprintf(env.Out, "%s: the translation is up to date\n", path)
		return nil
	case c.Check:
		fmt.Fprintf(env.Out, "%s: the translation is not up to date; run %s translate %s\n", path, program.Name(), program.Quote(path))
		return exit.Status(judge.Unmet)
	case r.Handwritten:
		if err := fileguard.Writable(path); err != nil {
			return notUpdated(path, err)
		}
		backup, err := fileguard.Backup(path, strings.TrimSuffix(path, filepath.Ext(path)), []byte(text))
		if err != nil {
			return notUpdated(path, fmt.Errorf("its old translation may contain edits, and saving a copy failed: %w", err))
		}
		fmt.Fprintf(env.Out, "%s: the old translation was edited or has no checksum; saved a copy as %s\n", path, backup)
	}
	if err := fileguard.Update(path, []byte(r.Text)); err != nil {
		return notUpdated(path, err)
	}
	fmt.Fprintf(env.Out, "%s: wrote the translation\n", path)
	return nil
}

func notUpdated(path string, err error) error {
	return exit.IO(fmt.Errorf("cannot update %s: %w", path, err))
}
