package cli

import (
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

// environment holds what every command uses: the streams and the program's models and specs.
type environment struct {
	suite.Suite
	args []string // the command line, without the program

	warnings *warning.Log // of the command; Warn adds to it

	out, err io.Writer      // standard output and standard error, without control sequences from users' text
	prose    io.Writer      // out, wrapped at the width of the terminal
	guide    io.Writer      // prose, for built-in documentation, whose commands get the program's name
	status   io.Writer      // standard error, for progress lines that move the cursor
	stdout   *trackedWriter // the stream behind out, which is standard error if an output is "-"
	streams  []io.Writer    // standard output and standard error, unfiltered

	colors  term.Paint
	columns int  // the width of out, or 0 if it is not a terminal
	errTTY  bool // standard error is a terminal
	json    bool // errors are also printed as JSON

	files   outfile.Plan    // the inputs and outputs of the command
	outputs *outfile.Writer // writes those outputs
	test    *gotest.Run     // set if a Go test runs the command

	printing *sync.Mutex // serializes the lines that TLA+ specifications print
}

func newEnvironment(s suite.Suite, args []string, stdout, stderr io.Writer) *environment {
	env := &environment{Suite: s, args: args, streams: []io.Writer{stdout, stderr}, printing: new(sync.Mutex), errTTY: term.IsTerminal(stderr)}
	env.test, _ = stdout.(*gotest.Run)
	env.printResultsTo(stdout)
	env.status = fileguard.Stream(stderr)
	env.outputs = &outfile.Writer{Stdout: plainText(env.stdout), Stderr: plainText(env.status)}
	env.err = program.Messages(term.Fold(plainText(env.status), term.Columns(stderr)))
	if !env.errTTY {
		env.status = cireport.Escape(env.status)
	}

	builtin.Mount(s.Specs.Files)
	env.Models = registry.WithFiles(s.Models, s.Specs.Files)
	env.Listing = func(kind, model string) string { return suggest.Command("list", kind, "--model", model) }
	env.Skipped = func(kind string, files []string) { env.notify("skipped " + kind + ": " + strings.Join(files, ", ")) }
	env.Loaded = func([]string) error { return env.checkOutputs() }
	env.warnings = warning.New(env.printWarning)
	env.Print, env.Warn = env.linePrinter(env.err), env.warnings.Warn
	var announced sync.Map
	env.Renamed = func(former, current string) {
		if _, repeated := announced.LoadOrStore(former, true); !repeated {
			env.notify(former + " is now called " + current)
		}
	}
	return env
}

// printResultsTo selects the stream behind env.out.
func (env *environment) printResultsTo(stream io.Writer) {
	env.colors, env.columns = term.Paint(term.IsTerminal(stream) && term.ColorsWanted()), term.Columns(stream)
	env.stdout = &trackedWriter{to: fileguard.Stream(stream)}
	env.out = term.Filter(cireport.Escape(env.stdout), env.colors)
	env.prose = term.Fold(env.out, env.columns)
	env.guide = program.Messages(env.prose)
}

// plainText returns a writer on which no text is a command to a terminal or to a CI system.
func plainText(stream io.Writer) io.Writer { return term.Filter(cireport.Escape(stream), false) }

// loader returns the loader of a request. Every command gets its specs and traces from one.
func (env *environment) loader(req load.Request) *load.Loader {
	return load.New(load.Host{Suite: env.Suite, History: matrix.NewHistory(&env.Suite, nil), Version: version(), OptionPrefix: "--",
		Notify: env.notify, Warnings: env.warnings, AddHint: env.addHint, CheckOutputs: env.checkOutputs}, req)
}

// loadOne validates a request and loads its only spec. The purpose, such as "draw", appears in errors.
func (env *environment) loadOne(ctx context.Context, purpose string, req load.Request) (load.Target, error) {
	req = env.withDefaultMode(req)
	if err := validateRequest(purpose, req); err != nil {
		return load.Target{}, err
	}
	t, err := env.loader(req).One(ctx, purpose)
	if t.Kept != nil {
		env.notify(t.KeptNote())
	}
	return t, err
}

// exitCode prints the error that a command returned, if any, and returns the exit code.
func (env *environment) exitCode(err error) judge.Code {
	if err == nil {
		return judge.OK
	}
	if status, ok := errors.AsType[exit.Status](err); ok {
		code := judge.Code(status)
		if code == judge.Interrupted && !env.stdout.used {
			env.printErrorJSON("", code, errInterrupted, env.warnings)
		}
		return code
	}
	code := exit.Code(err)
	if errors.Is(err, context.Canceled) {
		err = errInterrupted
	}
	env.notify(err.Error())
	// A remark that follows a result and keeps its exit code is not an error.
	isVerdict := slices.Contains([]judge.Code{judge.OK, judge.Unmet, judge.Inconclusive, judge.Safety, judge.Interrupted}, code)
	if !isVerdict || !env.stdout.used {
		env.printErrorJSON("", code, err, env.warnings)
	}
	return code
}

var errInterrupted = errors.New("interrupted before there was a result")

// usage returns the error for a mistake on the command line. The message gives the cause and a remedy.
func usage(format string, args ...any) error { return fmt.Errorf(format, args...) }

// notify prints a line on standard error.
func (env *environment) notify(message string) { fmt.Fprintf(env.err, "mc: %s\n", message) }

// printWarning shows a new entry of the command's log on standard error.
func (env *environment) printWarning(text string) {
	env.printing.Lock()
	defer env.printing.Unlock()
	if width := term.Columns(env.streams[1]); env.errTTY && width > 0 { // The warning replaces any progress line.
		fmt.Fprintf(env.status, "\r%*s\r", width-1, "")
	}
	env.notify("warning: " + text)
}

// linePrinter returns a function that prints a line, and that several searches may call at once.
func (env *environment) linePrinter(out io.Writer) func(string) {
	return func(text string) {
		env.printing.Lock()
		defer env.printing.Unlock()
		fmt.Fprintln(out, text)
	}
}

// printToStdout returns the function that sends the output of the TLA+ operator Print to standard
// output. If the command prints JSON there, the function uses standard error.
func (env *environment) printToStdout() func(string) {
	if env.json {
		return env.Print
	}
	return env.linePrinter(env.out)
}

// style returns the style of text on standard output.
func (env *environment) style(verbose bool) report.Style {
	return report.Style{Color: bool(env.colors), Verbose: verbose, Width: env.columns}
}

// trackedWriter records the first write error, so that Main can report one that a command ignored.
type trackedWriter struct {
	to   io.Writer
	err  error
	used bool // something was written
}

func (t *trackedWriter) Write(p []byte) (int, error) {
	n, err := t.to.Write(p)
	t.used = t.used || n > 0
	if t.err == nil {
		t.err = err
	}
	return n, err
}

// version returns the version that the Go toolchain stamped into the program.
func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "(devel)"
	}
	return moduleVersion(info.Main)
}

// print writes a result.
func (env *environment) print(p *page.Page) error {
	return p.Print(env.prose, bool(env.colors), env.columns)
}
