// Package cmdbase holds what the commands of mc share: their streams, their common flags and their output files.
package cmdbase

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
	"mc/internal/base/program"
	"mc/internal/base/term"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cireport"
	"mc/internal/cli/exit"
	"mc/internal/cli/gotest"
	"mc/internal/cli/outfile"
	"mc/internal/cli/suggest"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/traces/explanation/page"
)

// Environment holds what every command uses: the streams and the program's models and specs.
type Environment struct {
	suite.Suite
	Args []string // the command line, without the program

	Warnings *warning.Log // of the command; Warn adds to it

	Out, Err io.Writer      // standard output and standard error, without control sequences from users' text
	Prose    io.Writer      // Out, wrapped at the width of the terminal
	Guide    io.Writer      // Prose, for built-in documentation, whose commands get the program's name
	Status   io.Writer      // standard error, for progress lines that move the cursor
	Stdout   *trackedWriter // the stream behind Out, which is standard error if an output is "-"
	Streams  []io.Writer    // standard output and standard error, unfiltered

	Colors        term.Paint
	Columns       int  // the width of Out, or 0 if it is not a terminal
	ErrIsTerminal bool // standard error is a terminal
	JSON          bool // errors are also printed as JSON

	Files   outfile.Plan    // the inputs and outputs of the command
	Outputs *outfile.Writer // writes those outputs
	Test    *gotest.Run     // set if a Go test runs the command

	// ParseStored reads a command line that an earlier release has stored in a run directory. A Go test leaves it nil.
	ParseStored func(args []string) *load.Request

	printing *sync.Mutex // serializes the lines that TLA+ specifications print
}

// NewEnvironment returns the environment of one command line.
func NewEnvironment(s suite.Suite, args []string, stdout, stderr io.Writer) *Environment {
	env := &Environment{Suite: s, Args: args, Streams: []io.Writer{stdout, stderr}, printing: new(sync.Mutex), ErrIsTerminal: term.IsTerminal(stderr)}
	env.Test, _ = stdout.(*gotest.Run)
	env.printResultsTo(stdout)
	env.Status = fileguard.Stream(stderr)
	env.Outputs = &outfile.Writer{Stdout: plainText(env.Stdout), Stderr: plainText(env.Status)}
	env.Err = program.Messages(term.Fold(plainText(env.Status), term.Columns(stderr)))
	if !env.ErrIsTerminal {
		env.Status = cireport.Escape(env.Status)
	}

	builtin.Mount(s.Specs.Files)
	env.Models = registry.WithFiles(s.Models, s.Specs.Files)
	env.Listing = func(kind, model string) string { return suggest.Command("list", kind, "--model", model) }
	env.Skipped = func(kind string, files []string) { env.Notify("skipped " + kind + ": " + strings.Join(files, ", ")) }
	env.Loaded = func([]string) error { return env.checkOutputs() }
	env.Warnings = warning.New(env.printWarning)
	env.Print, env.Warn = env.linePrinter(env.Err), env.Warnings.Warn
	var announced sync.Map
	env.Renamed = func(former, current string) {
		if _, repeated := announced.LoadOrStore(former, true); !repeated {
			env.Notify(former + " is now called " + current)
		}
	}
	return env
}

// printResultsTo selects the stream behind env.Out.
func (env *Environment) printResultsTo(stream io.Writer) {
	env.Colors, env.Columns = term.Paint(term.IsTerminal(stream) && term.ColorsWanted()), term.Columns(stream)
	env.Stdout = &trackedWriter{to: fileguard.Stream(stream)}
	env.Out = term.Filter(cireport.Escape(env.Stdout), env.Colors)
	env.Prose = term.Fold(env.Out, env.Columns)
	env.Guide = program.Messages(env.Prose)
}

// plainText returns a writer on which no text is a command to a terminal or to a CI system.
func plainText(stream io.Writer) io.Writer { return term.Filter(cireport.Escape(stream), false) }

// Loader returns the loader of a request. Every command gets its specs and traces from one.
func (env *Environment) Loader(req load.Request) *load.Loader {
	return load.New(load.Host{Suite: env.Suite, History: matrix.NewHistory(&env.Suite, nil), Version: Version(), OptionPrefix: "--",
		Notify: env.Notify, Warnings: env.Warnings, AddHint: env.addHint, CheckOutputs: env.checkOutputs}, req)
}

// LoadOne validates a request and loads its only spec. The purpose, such as "draw", appears in errors.
func (env *Environment) LoadOne(ctx context.Context, purpose string, req load.Request) (load.Target, error) {
	req = env.WithDefaultMode(req)
	if err := ValidateRequest(purpose, req); err != nil {
		return load.Target{}, err
	}
	t, err := env.Loader(req).One(ctx, purpose)
	if t.Kept != nil {
		env.Notify(t.KeptNote())
	}
	return t, err
}

// ExitCode prints the error that a command returned, if any, and returns the exit code.
func (env *Environment) ExitCode(err error) judge.Code {
	if err == nil {
		return judge.OK
	}
	if status, ok := errors.AsType[exit.Status](err); ok {
		code := judge.Code(status)
		if code == judge.Interrupted && !env.Stdout.used {
			env.PrintErrorJSON("", code, errInterrupted, env.Warnings)
		}
		return code
	}
	code := exit.Code(err)
	if errors.Is(err, context.Canceled) {
		err = errInterrupted
	}
	env.Notify(err.Error())
	// A remark that follows a result and keeps its exit code is not an error.
	isVerdict := slices.Contains([]judge.Code{judge.OK, judge.Unmet, judge.Inconclusive, judge.Safety, judge.Interrupted}, code)
	if !isVerdict || !env.Stdout.used {
		env.PrintErrorJSON("", code, err, env.Warnings)
	}
	return code
}

var errInterrupted = errors.New("interrupted before there was a result")

// Notify prints a line on standard error.
func (env *Environment) Notify(message string) { fmt.Fprintf(env.Err, "mc: %s\n", message) }

// printWarning shows a new entry of the command's log on standard error.
func (env *Environment) printWarning(text string) {
	env.printing.Lock()
	defer env.printing.Unlock()
	if width := term.Columns(env.Streams[1]); env.ErrIsTerminal && width > 0 { // The warning replaces any progress line.
		fmt.Fprintf(env.Status, "\r%*s\r", width-1, "")
	}
	env.Notify("warning: " + text)
}

// linePrinter returns a function that prints a line, and that several searches may call at once.
func (env *Environment) linePrinter(out io.Writer) func(string) {
	return func(text string) {
		env.printing.Lock()
		defer env.printing.Unlock()
		fmt.Fprintln(out, text)
	}
}

// PrintToStdout returns the function that sends the output of the TLA+ operator Print to standard
// output. If the command prints JSON there, the function uses standard error.
func (env *Environment) PrintToStdout() func(string) {
	if env.JSON {
		return env.Print
	}
	return env.linePrinter(env.Out)
}

// Style returns the style of text on standard output.
func (env *Environment) Style(verbose bool) report.Style {
	return report.Style{Color: bool(env.Colors), Verbose: verbose, Width: env.Columns}
}

// trackedWriter records the first write error, so that Main can report one that a command ignored.
type trackedWriter struct {
	to   io.Writer
	Err  error
	used bool // something was written
}

func (t *trackedWriter) Write(p []byte) (int, error) {
	n, err := t.to.Write(p)
	t.used = t.used || n > 0
	if t.Err == nil {
		t.Err = err
	}
	return n, err
}

// Version returns the version that the Go toolchain stamped into the program.
func Version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "(devel)"
	}
	return ModuleVersion(info.Main)
}

// PrintPage writes a result.
func (env *Environment) PrintPage(p *page.Page) error {
	return p.Print(env.Prose, bool(env.Colors), env.Columns)
}

// ModuleVersion returns the version of the code that was built. Under a replace
// directive, the required version is only a placeholder.
func ModuleVersion(m debug.Module) string {
	if m.Replace != nil {
		m = *m.Replace
	}
	return cmp.Or(m.Version, "(devel)")
}

// ReadRun returns the check in a run directory.
func (env *Environment) ReadRun(dir string) (*load.SavedRun, error) {
	return env.Loader(load.Request{}).ReadRun(dir, env.ParseStored)
}
