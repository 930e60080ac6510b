package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/alecthomas/kong"

	"mc/explorer"
	"mc/internal/core"
	"mc/internal/fileguard"
	"mc/internal/program"
	"mc/report"
	"mc/run/assess"
	"mc/run/cli/manual"
	"mc/run/cli/outfile"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/term"
	"mc/traces"
	"mc/traces/render"
	"mc/traces/render/itf"
)

// world is what a command works with: the streams, and the models.
type world struct {
	args     []string  // the command line, without the program
	out, err io.Writer // whatever a text holds, no terminal obeys it
	prose    io.Writer // out for what people read, folded where the terminal ends
	kept     *keptError
	colors   term.Paint
	columns  int       // of the terminal that out is; 0 if it is none
	line     io.Writer // where progress moves the cursor
	errTTY   bool      // that is a terminal
	json     bool      // errors are also printed as JSON

	streams []io.Writer  // standard output and standard error, unfiltered
	files   outfile.Plan // the inputs and outputs of the command

	limits specfile.Limits // that flags set for loading TLA+ modules

	settings *assess.Configuration // loaded on first use

	suite.Suite // what can be named
}

// ended is a command's exit code where there is nothing more to say.
type ended struct{ code verdict.Code }

func (e ended) Error() string { return fmt.Sprintf("exit code %d", e.code) }

// finish turns a command's error into a message and an exit code.
func (w *world) finish(err error) verdict.Code {
	if err == nil {
		return verdict.OK
	}
	if end, ok := errors.AsType[ended](err); ok {
		if end.code == verdict.Interrupted && !w.kept.used {
			w.printErrorJSON("", end.code, errors.New("interrupted before there was a result"))
		}
		return end.code
	}
	code := codeOf(err)
	fmt.Fprintf(w.err, "mc: %v\n", err)
	// A remark that follows a result and keeps its exit code is not an error.
	isVerdict := slices.Contains([]verdict.Code{verdict.OK, verdict.Unmet, verdict.Inconclusive, verdict.Safety, verdict.Interrupted}, code)
	if !isVerdict || !w.kept.used {
		w.printErrorJSON("", code, err)
	}
	return code
}

// outputError is a failure to write what the user asked for.
type outputError struct{ err error }

func (e *outputError) Error() string { return e.err.Error() }
func (e *outputError) Unwrap() error { return e.err }

// faultError is a model that could not be run to an end.
type faultError struct{ err error }

func (e *faultError) Error() string { return e.err.Error() }
func (e *faultError) Unwrap() error { return e.err }

// failed words an error of the engine: a directory that is not this run's is
// the user's to mend, the disk is the machine's, and all else is the model's.
func failed(spec string, err error) error {
	if own := asModuleError(err); own != nil {
		return own
	}
	if errors.Is(err, core.ErrRecoding) {
		return coded(err, fmt.Errorf("%s: %s; run with --no-compile", spec, worded(err)))
	}
	return coded(err, fmt.Errorf("%s: %s", spec, worded(err)))
}

// coded gives the text of an error of the engine its exit code.
func coded(err, text error) error {
	var (
		foreign  *explorer.Foreign
		nothing  *explorer.NothingToResume
		occupied *explorer.Occupied
		busy     *explorer.Busy
		taken    *explorer.Taken
		stray    *explorer.Stray
		none     *explorer.NoDirectory
		place    *explorer.NoPlace
		damaged  *explorer.Damaged
		disk     *fs.PathError
		system   syscall.Errno // the disk is full, there is no memory to map
	)
	switch {
	case errors.As(err, &foreign), errors.As(err, &nothing), errors.As(err, &occupied), errors.As(err, &busy),
		errors.As(err, &taken), errors.As(err, &stray), errors.As(err, &none), errors.As(err, new(*explorer.Unsupported)),
		errors.As(err, &place) && errors.Is(err, syscall.ENOTDIR):
		return text
	case errors.Is(err, context.Canceled):
		return &codedError{text, verdict.Interrupted}
	case errors.As(err, &damaged), errors.As(err, &disk), errors.As(err, &system):
		return &outputError{text}
	}
	return &faultError{text}
}

func codeOf(err error) verdict.Code {
	var (
		output  *outputError
		fault   *faultError
		broken  *explorer.ModelError
		diverge *traces.Divergence
		given   *codedError
	)
	switch code, inModule := moduleCode(err); {
	case errors.As(err, &given):
		return given.code
	case errors.As(err, new(*fileguard.ConflictError)), errors.As(err, new(*fileguard.RedirectError)):
		return verdict.Usage
	case inModule && specfile.ProblemsOf(err) == nil:
		return code
	case errors.As(err, &output):
		return verdict.IO
	case errors.As(err, &fault), errors.As(err, &broken), errors.As(err, &diverge), errors.As(err, new(*core.Error)):
		return verdict.Fault
	}
	return verdict.Usage
}

// usage is a mistake on the command line: what is wrong and what to do.
func usage(format string, args ...any) error { return fmt.Errorf(format, args...) }

// written wraps an error of writing to standard output.
func written(err error) error {
	if err == nil {
		return nil
	}
	return &outputError{err}
}

// style is how text goes to standard output.
func (w *world) style(verbose bool) report.Style {
	return report.Style{Color: bool(w.colors), Verbose: verbose, Width: w.columns}
}

// version is that of the binary, as the Go toolchain stamped it.
func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "(devel)"
	}
	return moduleVersion(info.Main)
}

// vars are what the help texts refer to.
func (w *world) vars() kong.Vars {
	return kong.Vars{"program": program.Name(), "version": program.Name() + " " + version(),
		"formats": strings.Join(render.Names(), ", "),
		"shells":  strings.Join(manual.Shells(), ", "),
		"reports": reportHelp(), "stores": storeHelp(explorer.Stores()), "searches": searchHelp(explorer.Searches())}
}

// pairs reads repeated k=v flags.
func pairs(flag string, given []string) (map[string]string, error) {
	out := map[string]string{}
	for _, text := range given {
		k, v, ok := strings.Cut(text, "=")
		if !ok || k == "" || v == "" {
			return nil, usage("%s %s: write it as NAME=VALUE", flag, text)
		}
		if old, twice := out[k]; twice && old != v {
			return nil, usage("%s %s: %s is already set to %s; give it once", flag, text, k, old)
		}
		out[k] = v
	}
	return out, nil
}

// remedies are what to type about a trace file that is refused.
var remedies = map[traces.Remedy]string{
	traces.WriteAgain: "restore the file, or write a new trace with mc check -o",
	traces.GiveTrace:  "use a trace file written by mc check -o",
	itf.WriteITF:      "mc reads only its own ITF files; export the trace again with mc show --format itf",
}

// ofTrace words an error about a trace file.
func ofTrace(err error) string {
	var foreign *traces.FileError
	if errors.As(err, &foreign) && remedies[foreign.Remedy] != "" {
		err = &traces.FileError{Where: foreign.Where, Problem: foreign.Problem, Remedy: traces.Remedy(remedies[foreign.Remedy])}
	}
	return strings.TrimPrefix(err.Error(), "traces: ")
}
