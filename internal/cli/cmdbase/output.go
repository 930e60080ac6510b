package cmdbase

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/term"
	"mc/internal/check/load"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/cli/cireport"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
)

// This file prepares output files, and writes CI reports.

// Writable verifies that an output file can be written, before a run that may take hours.
func (env *Environment) Writable(file string) error {
	err := env.Outputs.Writable(file)
	if errors.As(err, new(*fs.PathError)) {
		return exit.IO(fmt.Errorf("%w; nothing was checked: choose another output file", err))
	}
	return err
}

// Create writes an output file.
func (env *Environment) Create(file string, write func(io.Writer) error) error {
	return exit.IO(env.Outputs.Write(file, write))
}

// CreateVerbatim writes an output that holds no text of a user, and that the escaping of the standard streams would damage.
func (env *Environment) CreateVerbatim(file string, content []byte) error {
	unescaped := *env.Outputs
	unescaped.Stdout, unescaped.Stderr = fileguard.Stream(env.Streams[0]), fileguard.Stream(env.Streams[1])
	return exit.IO(unescaped.WriteBytes(file, content))
}

// CanReadBack reports whether a later command can read the trace in an output.
func CanReadBack(file string) bool { return FormatOf(file).ReadsBack && !outfile.IsStream(file) }

// IsDirectory reports whether a name ends in a separator or is that of an existing directory.
func IsDirectory(name string) bool {
	endsInSeparator := name != "" && os.IsPathSeparator(name[len(name)-1])
	return endsInSeparator || name != outfile.Dash && filetree.IsDir(name)
}

// SuiteOutputs are the outputs of a command that takes several specs.
type SuiteOutputs struct {
	Request load.Request
	Traces  TraceOutput
	Reports []string // the arguments of --report
}

// Plan lists the files of the command, including those that -o DIR/ writes for the targets.
// It omits the regression traces, which -o DIR/ may update.
func (o SuiteOutputs) Plan(targets []load.Target) outfile.Plan {
	files := WithRunDir(SingleOutput(string(o.Traces), o.Request.Names...), o.Request.Search.Dir)
	if o.Traces.IsDir() {
		files.Outputs, files.Dirs = nil, []string{string(o.Traces)}
		for _, t := range targets {
			files.Outputs = append(files.Outputs, o.Traces.file(t.Spec.Name, "json"), o.Traces.file(t.Spec.Name, "html"))
		}
	}
	files.Outputs = append(files.Outputs, cireport.Files(o.Reports)...)
	files.HasReports = len(o.Reports) > 0
	if slices.Contains(o.Reports, "github") {
		files.Outputs = append(files.Outputs, os.Getenv(cireport.StepSummary))
	}
	if saved := o.Request.Continues; o.Request.IsRestored {
		files.Inputs = append(files.Inputs, saved.File)
	}
	return files
}

// RegressionTraces lists the trace files that the named directories keep.
func (o SuiteOutputs) RegressionTraces() (files []string) {
	for _, name := range o.Request.Names {
		if filetree.IsDir(name) {
			files = append(files, entryPaths(filetree.List(filepath.Join(name, regression.Dir), ".json"))...)
		}
	}
	return files
}

// Prepare verifies that every output for the targets can be written.
func (o SuiteOutputs) Prepare(env *Environment, targets []load.Target) error {
	files, isDir := cireport.Files(o.Reports), o.Traces.IsDir()
	if isDir {
		for _, file := range o.RegressionTraces() {
			if strings.EqualFold(filepath.Ext(filetree.RealPath(file)), ".json") { // It is not a link to a spec.
				fileguard.AllowUpdate(file)
			}
		}
		seen := map[string]*specfile.Spec{}
		for _, t := range targets {
			if other := seen[t.Spec.Name]; other != nil {
				return exit.Usage("two specs are named %s (%s, %s), so their trace files would overwrite each other; rename one spec",
					t.Spec.Name, other.File(), t.Spec.File())
			}
			seen[t.Spec.Name], files = t.Spec, append(files, o.Traces.file(t.Spec.Name, "json"))
		}
	} else if o.Traces != "" {
		files = append(files, string(o.Traces))
	}
	if err := o.Plan(targets).Check(); err != nil {
		return err
	}
	if isDir {
		if err := os.MkdirAll(string(o.Traces), 0o777); err != nil {
			return exit.IO(fmt.Errorf("%w; nothing was checked: choose another directory for -o", err))
		}
	}
	for _, file := range files {
		if err := env.Writable(file); err != nil {
			return err
		}
	}
	return nil
}

// WriteReports writes the CI reports that the arguments of --report name.
func (env *Environment) WriteReports(reports []string, results *cireport.Results) error {
	// These are the only intended workflow commands, so they bypass the escaping of env.Out.
	writer := cireport.Writer{Program: "mc " + Version(), Builtin: env.Specs, Files: env.Outputs, Stdout: term.Filter(env.Stdout, false)}
	return exit.IO(writer.Write(reports, results))
}

// WithReportError returns the error of a command that has written its CI reports. The failure of a
// report decides the exit code, but does not hide an earlier error.
func WithReportError(earlier, unwritten error) error {
	switch {
	case unwritten == nil:
		return earlier
	case earlier == nil, errors.As(earlier, new(exit.Status)):
		return unwritten
	}
	return exit.WithCode(errors.Join(earlier, unwritten), exit.Code(unwritten))
}

// ReportLoadError writes the CI reports of a command whose specs did not load, and returns the error.
func (env *Environment) ReportLoadError(reports []string, err error) error {
	results := cireport.OfLoadError(err)
	if results == nil || len(reports) == 0 {
		return err
	}
	if conflict := env.checkOutputs(); conflict != nil {
		return errors.Join(err, conflict)
	}
	results.KeepWarnings(env.Warnings)
	return errors.Join(err, env.WriteReports(reports, results))
}
