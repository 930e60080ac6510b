package tlc

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/base/builtin"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// run is one invocation of TLC.
type run struct {
	*options
	printer
	ctx   context.Context // ends at an interrupt
	host  Host
	began time.Time

	spec    *specfile.Spec
	entry   *registry.Entry
	system  *transition.System
	outline transition.Outline
	written writtenAlias

	userOutput   bytes.Buffer // for -userFile
	nextProgress time.Duration
	progressed   bool
	cutTrace     bool // an interrupt has ended the printing of a trace
}

func runChecker(ctx context.Context, h Host, args []string) int {
	o, err := parseOptions(h, args)
	if o.takesStdout {
		h.Out = h.Files.Stderr
	}
	r := &run{options: o, ctx: ctx, host: h, began: time.Now(), nextProgress: min(3*time.Second, o.progressInterval()),
		printer: printer{out: h.Out, tool: o.tool || slices.Contains(args, "-tool"), noWarnings: o.noWarnings, suppressed: o.suppressed}}
	switch {
	case err != nil:
		r.errorf(codeGeneral, "%v\n%s", err, program.Hint("Run mc tlc -help to list the options."))
		return exitUsage
	case o.help:
		printUsage(program.Messages(h.Out))
		return 0
	}
	defer func() { r.host.Files.Skip(r.outputs()...) }()
	r.infof(codeVersion, "TLC2 Version 2.20 of %s %s", program.Name(), r.host.Version)
	code, err := r.execute(ctx)
	if ctx.Err() != nil && (code == 0 || errors.Is(err, context.Canceled)) {
		return exitInterrupted
	}
	if err != nil {
		code = r.printError(err)
	}
	if r.cutTrace {
		return exitInterrupted
	}
	if o.userFile != "" && r.userOutput.Len() > 0 {
		if err := r.host.Files.WriteBytes(o.userFile, r.userOutput.Bytes()); err != nil {
			code = r.printError(err)
		}
	}
	r.infof(codeFinished, "Finished in %s at (%s)", r.duration(time.Since(r.began)), now())
	return code
}

// printModeAndLoad prints the mode before the messages of loading, as TLC does. If the number
// of workers depends on the specification, those messages wait until it is loaded.
func (r *run) printModeAndLoad(ctx context.Context) error {
	if r.workers == 1 || r.depthFirst && !r.simulate {
		r.printMode(1)
		return r.load(ctx)
	}
	out, held, workers := r.printer.out, new(bytes.Buffer), r.workers
	r.printer.out = held
	err := r.load(ctx)
	r.printer.out = out
	if err == nil {
		workers = r.workerCount()
	}
	r.printMode(workers)
	_, _ = held.WriteTo(out) // The printer ignores errors too.
	return err
}

// workerCount returns the number of workers with which the search or the simulation starts.
func (r *run) workerCount() int {
	if r.simulate {
		return simulate.WorkerCount(r.system, simulate.Options{Workers: r.workers, Memory: r.memory})
	}
	workers, err := explorer.WorkerCount(r.system, r.checkOptions())
	if err != nil { // The search reports it.
		return r.workers
	}
	return workers
}

func (r *run) printMode(workers int) {
	code, mode := codeModeSearch, "breadth-first search Model-Checking"
	if r.simulate {
		code, mode = codeModeSimulation, "Random Simulation"
	} else if r.depthFirst {
		mode = "depth-first search Model-Checking"
	}
	r.infof(code, "Running %s with seed %d with %d worker%s on %d cores (%s, %s %s).",
		mode, r.seed, workers, plural(uint64(workers)), runtime.NumCPU(), program.Name(), runtime.GOOS, runtime.GOARCH)
}

func (r *run) execute(ctx context.Context) (int, error) {
	if err := r.printModeAndLoad(ctx); err != nil {
		return 0, err
	}
	if err := r.checkOutputs(); err != nil {
		return 0, err
	}
	if exit := r.refuseTrivialModel(); exit != 0 {
		return exit, nil
	}
	if r.traceSpec {
		r.warnf(codeGeneral, "mc writes no trace specification for -generateSpecTE. Use -dumpTrace json FILE to save a counterexample.")
	}
	if t := r.system.Temporal; t != nil && !r.noCycles {
		branches := 0
		for _, conjuncts := range t.Properties {
			branches += len(conjuncts)
		}
		r.infof(codeImpliedTemporal, "Implied-temporal checking--satisfiability problem has %d branches.", branches)
	}
	r.infof(codeComputingInit, "Computing initial states...")
	run := r.runSearch
	if r.simulate {
		run = r.runSimulation
	}
	if code, err := run(ctx); code != 0 || err != nil {
		return code, err
	}
	return 0, r.gap()
}

// gap returns an error if TLC may find a violation that this run has missed.
func (r *run) gap() error {
	if gaps := judge.OfSlips(r.system.Source, true); len(gaps) > 0 {
		return fmt.Errorf("the result may differ from TLC's: %s", gaps[0].Detail)
	}
	return nil
}

// load resolves the specification. Loading also evaluates the assumptions, whose output
// must follow the parser's messages. The modules are therefore parsed once before.
func (r *run) load(ctx context.Context) error {
	r.spec = specfile.ForModule(r.module)
	r.spec.Library, r.spec.Limits.Memory = r.searchPath(r.module), report.Size(r.memory)
	if r.config != "" {
		r.spec.Config = r.host.FindConfig(r.config, r.module)
	}
	if r.noSymmetry {
		r.spec.Symmetry = specfile.Off
	}
	if err := r.parse(); err != nil {
		return err
	}
	r.infof(codeStarting, "Starting... (%s)", now())
	s := &r.host.Suite
	s.Print, s.Loaded = r.line, nil
	if r.userFile != "" {
		s.Print = func(text string) { fmt.Fprintln(&r.userOutput, text) }
	}
	s.Warn = func(text string) { r.warnf(codeGeneral, "%s", text) }
	s.AdjustModule = func(o *tla.Options) { r.adjust(ctx, o) }
	t, err := load.Resolve(s, r.spec)
	if err != nil {
		return err
	}
	r.entry, r.system = t.Entry, t.Entry.Module().System()
	r.outline = r.system.Source.Outline()
	r.spec.Check = slices.DeleteFunc(r.spec.Check, func(name string) bool { return r.noDeadlock && name == model.DeadlockName })
	return nil
}

// adjust applies the options that affect the loading of a specification.
func (r *run) adjust(ctx context.Context, o *tla.Options) {
	o.RequireConfig, o.LikeTLC = true, true
	o.Context, o.Invariants = ctx, r.invariants
	for _, name := range r.postconditions {
		module, operator, _ := strings.Cut(name, "!")
		if module != moduleName(r.module) {
			operator = fmt.Sprintf("LET _%s == INSTANCE %[1]s IN _%s", module, name)
		}
		o.Postconditions = append(o.Postconditions, operator)
	}
	rt := &o.Runtime
	rt.Seed, rt.NoDeadlock, rt.Properties, rt.AllowExec = uint64(r.seed), r.noDeadlock, r.properties, rt.AllowExec || r.allowExec
	if r.simulate {
		rt.Simulate, rt.Depth, rt.Traces = true, r.depth, cmp.Or(int(min(r.walks, math.MaxInt32)), -1)
	}
}

// errParsing stands for errors that the parser has already printed.
var errParsing = errors.New("parsing failed")

func (r *run) parse() error {
	if r.printer.tool {
		r.infof(codeParserStart, "Starting SANY...")
		defer r.infof(codeParserEnd, "SANY finished.")
	}
	files, err := tla.Parse(r.module, tla.Options{Library: r.spec.Library})
	printParserResult(&r.printer, r.module, files, err)
	if err != nil {
		return errors.Join(errParsing, err)
	}
	return nil
}

// checkOutputs fails before the search if a file cannot be written.
func (r *run) checkOutputs() error {
	if r.graph != nil {
		r.graph.file = strings.ReplaceAll(r.graph.file, "${metadir}", r.stateDirectory())
	}
	files := r.outputs()
	if r.walkPrefix != "" {
		files = append(files, r.walkFile(0))
	}
	for _, file := range files {
		if err := r.prepareOutput(file); err != nil {
			return err
		}
	}
	return nil
}

// stateDirectory returns the directory below which a search saves its checkpoints.
func (r *run) stateDirectory() string {
	if r.metadir != "" {
		return r.metadir
	}
	if builtin.Is(r.module) {
		return "states"
	}
	return filepath.Join(filepath.Dir(r.module), "states")
}

func (r *run) job() registry.Job {
	o := suite.Options(r.spec)
	o.Workers, o.Timeout = r.workers, r.stopAfter
	return suite.Job(r.spec, o, r.host.Version)
}

// progressDue reports whether it is time for a progress message.
func (r *run) progressDue() bool {
	elapsed := time.Since(r.began)
	if elapsed < r.nextProgress {
		return false
	}
	r.nextProgress, r.progressed = elapsed+r.progressInterval(), true
	return true
}
