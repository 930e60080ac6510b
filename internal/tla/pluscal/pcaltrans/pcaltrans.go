// Package pcaltrans behaves like the Java program pcal.trans, for the scripts and
// editors that run it: it takes the same arguments, writes the same files, and
// prints the lines that those clients parse.
package pcaltrans

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/tla/pluscal"
)

const usage = `Usage: java pcal.trans [OPTION]... MODULE[.tla]

Translate the PlusCal algorithm in a module, in place. The old module is kept as MODULE.old.

  -wf, -sf         Make unfair processes weakly or strongly fair.
  -wfNext          Make the next-state action weakly fair.
  -nof             Assume no fairness.
  -termination     Add PROPERTY Termination to MODULE.cfg. Implies -wf by default.
  -noDoneDisjunct  Treat termination as a deadlock.
  -label           Add missing labels.
  -reportLabels    Add missing labels and list them.
  -labelRoot NAME  Call added labels NAME1, NAME2, and so on.
  -lineWidth N     Wrap the translation at N columns.
  -version N       Read the algorithm as this version of PlusCal.
  -nocfg           Do not write MODULE.cfg.
`

// Main runs the translator with the arguments that follow "pcal.trans", and returns the exit code.
func Main(args []string, stdout io.Writer) int {
	fmt.Fprintln(stdout, "pcal.trans Version 1.12 of 01 July 2024")
	if err := run(args, stdout); err != nil {
		fmt.Fprintf(stdout, "\nUnrecoverable error:\n -- %s.\n\n", describe(err))
		return 255
	}
	return 0
}

// describe formats an error as editors expect: the cause, and the position on the next line.
func describe(err error) string {
	e, ok := errors.AsType[*pluscal.Error](err)
	switch {
	case errors.Is(err, pluscal.ErrNoAlgorithm):
		return "Beginning of algorithm string --algorithm not found."
	case !ok:
		return err.Error()
	}
	text := strings.ToUpper(e.Msg[:1]) + e.Msg[1:] + "\n    at " + e.Place.String()
	for _, at := range e.Others {
		text += "\n    and at " + at.String()
	}
	return text
}

func parseArguments(args []string) (path string, o pluscal.Options, err error) {
	for len(args) > 0 && err == nil {
		switch arg := args[0]; arg {
		case "-unixEOL", "-debug": // The translation always has the module's own line ends.
			args = args[1:]
		case "-spec", "-myspec", "-spec2", "-myspec2", "-writeAST":
			err = fmt.Errorf("mc does not support the option %s", arg)
		default:
			if strings.HasPrefix(arg, "-") {
				args, err = o.Set(args)
			} else if path, args = arg, args[1:]; len(args) > 0 {
				err = fmt.Errorf("the module must be the last argument, but %q follows it", args[0])
			}
		}
	}
	switch ext := filepath.Ext(path); {
	case err != nil:
	case path == "":
		err = errors.New("no input file specified")
	case ext == "":
		path += ".tla"
	case !strings.EqualFold(ext, ".tla"):
		err = fmt.Errorf("the input file has the extension %s, not .tla", ext)
	}
	return path, o, err
}

func run(args []string, stdout io.Writer) error {
	if len(args) > 0 && args[0] == "-help" {
		_, err := io.WriteString(stdout, usage)
		return err
	}
	path, opts, err := parseArguments(args)
	if err != nil {
		return fmt.Errorf("%s: %w", "Command-line error", err)
	}
	text, err := ReadForUpdate(path)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s %s not found", "Input file", path)
	} else if err != nil {
		return err
	}
	r, err := pluscal.Translate(text, opts)
	if err != nil {
		return err
	}
	printProgress(stdout, r)
	base := strings.TrimSuffix(path, filepath.Ext(path))
	if err := keepEdits(base, text, opts, stdout); err != nil {
		return err
	}
	if err := fileguard.WriteBytes(base+".old", []byte(text)); err != nil {
		return err
	}
	if r.Text != text {
		if err := fileguard.Update(path, []byte(r.Text)); err != nil {
			return err
		}
	}
	fmt.Fprintf(stdout, "New file %s written.\n", path)
	if r.Options.NoConfig {
		return nil
	}
	return writeConfig(base+".cfg", r, stdout)
}

// keepEdits copies BASE.old, which is about to be replaced by text, if it may be the only
// file that holds a handwritten part of a translation.
func keepEdits(base, text string, opts pluscal.Options, stdout io.Writer) error {
	old, err := ReadForUpdate(base + ".old")
	if errors.Is(err, fs.ErrNotExist) || old == text {
		return nil
	} else if err != nil {
		return fmt.Errorf("move %s.old away, because it may contain edits and mc cannot copy it: %w", base, err)
	}
	opts.AddLabels = true
	if r, err := pluscal.Translate(old, opts); err == nil && (!r.Handwritten || slices.Equal(strings.Fields(r.Text), strings.Fields(old))) {
		return nil
	}
	return backUp(base+".old", base, old, stdout)
}

func backUp(path, base, text string, stdout io.Writer) error {
	name, err := fileguard.Backup(path, base, []byte(text))
	if err != nil {
		return fmt.Errorf("the file %s may contain edits, and saving a copy failed: %w", path, err)
	}
	fmt.Fprintf(stdout, "File %s may contain edits, so it was copied to %s.\n", path, name)
	return nil
}

func printProgress(stdout io.Writer, r *pluscal.Result) {
	switch n := len(r.AddedLabels); {
	case n == 0:
	case !r.Options.ReportLabels:
		fmt.Fprintln(stdout, "Labels added.")
	default:
		if n == 1 {
			fmt.Fprintln(stdout, "The following label was added:")
		} else {
			fmt.Fprintln(stdout, "The following labels were added:")
		}
		for _, l := range r.AddedLabels {
			fmt.Fprintf(stdout, "  %s at %v\n", l.Name, l.At)
		}
	}
	fmt.Fprintln(stdout, "Parsing completed.")
	if r.Renamed {
		fmt.Fprintln(stdout, "Warning: symbols were renamed.")
	}
	for _, w := range r.Warnings {
		fmt.Fprintf(stdout, "Warning: at line %d, %s.\n", w.Line, w.Msg)
	}
	fmt.Fprintln(stdout, "Translation completed.")
}

// configMarker separates the translator's statements in a configuration from the user's.
const configMarker = `\* Add statements after this line.`

// generatedStatements removes the statements that writeConfig writes.
var generatedStatements = strings.NewReplacer("SPECIFICATION Spec", "", "PROPERTY Termination", "", "CONSTANT defaultInitValue = defaultInitValue", "")

// writeConfig replaces the statements above the marker, and keeps those below it.
func writeConfig(path string, r *pluscal.Result, stdout io.Writer) error {
	old, err := ReadForUpdate(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	eol := "\n"
	if strings.Contains(old, "\r\n") {
		eol = "\r\n"
	}
	old = strings.TrimPrefix(old, "\ufeff")
	kept := configMarker + eol + old
	if i := strings.Index(old, configMarker); i >= 0 {
		kept = old[i:]
		if own := strings.Fields(generatedStatements.Replace(old[:i])); len(own) > 0 {
			if err := backUp(path, path, old, stdout); err != nil {
				return err
			}
		}
	}
	var head string
	if hasSpecification(kept) {
		fmt.Fprintf(stdout, "File %s already contains SPECIFICATION statement,\n   so new one not written.\n", path)
	} else {
		head = "SPECIFICATION Spec" + eol
	}
	if r.Options.Termination {
		head += "PROPERTY Termination" + eol
	}
	if r.UsesDefault {
		head += "CONSTANT defaultInitValue = defaultInitValue" + eol
	}
	if err := fileguard.Update(path, []byte(head+kept)); err != nil {
		return err
	}
	fmt.Fprintf(stdout, "New file %s written.\n", path)
	return nil
}

func hasSpecification(config string) bool {
	for line := range strings.Lines(config) {
		if code, _, _ := strings.Cut(line, `\*`); strings.Contains(code, "SPECIFICATION") {
			return true
		}
	}
	return false
}
