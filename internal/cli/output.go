package cli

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

// writable verifies that an output file can be written, before a run that may take hours.
func (env *environment) writable(file string) error {
	err := env.outputs.Writable(file)
	if errors.As(err, new(*fs.PathError)) {
		return exit.IO(fmt.Errorf("%w; nothing was checked: choose another output file", err))
	}
	return err
}

// create writes an output file.
func (env *environment) create(file string, write func(io.Writer) error) error {
	return exit.IO(env.outputs.Write(file, write))
}

// createVerbatim writes an output that holds no text of a user, and that the escaping of the standard streams would damage.
func (env *environment) createVerbatim(file string, content []byte) error {
	unescaped := *env.outputs
	unescaped.Stdout, unescaped.Stderr = fileguard.Stream(env.streams[0]), fileguard.Stream(env.streams[1])
	return exit.IO(unescaped.WriteBytes(file, content))
}

// canReadBack reports whether a later command can read the trace in an output.
func canReadBack(file string) bool { return formatOf(file).ReadsBack && !outfile.IsStream(file) }

// isDirectory reports whether a name ends in a separator or is that of an existing directory.
func isDirectory(name string) bool {
	return name != "" && os.IsPathSeparator(name[len(name)-1]) || name != outfile.Dash && filetree.IsDir(name)
}

// suiteOutputs are the outputs of a command that takes several specs.
type suiteOutputs struct {
	request load.Request
	traces  traceOutput
	reports []string // the arguments of --report
}

// plan lists the files of the command, including those that -o DIR/ writes for the targets.
// It omits the regression traces, which -o DIR/ may update.
func (o suiteOutputs) plan(targets []load.Target) outfile.Plan {
	files := withRunDir(singleOutput(string(o.traces), o.request.Names...), o.request.Search.Dir)
	if o.traces.isDir() {
		files.Outputs, files.Dirs = nil, []string{string(o.traces)}
		for _, t := range targets {
			files.Outputs = append(files.Outputs, o.traces.file(t.Spec.Name, "json"), o.traces.file(t.Spec.Name, "html"))
		}
	}
	files.Outputs = append(files.Outputs, cireport.Files(o.reports)...)
	files.HasReports = len(o.reports) > 0
	if slices.Contains(o.reports, "github") {
		files.Outputs = append(files.Outputs, os.Getenv(cireport.StepSummary))
	}
	if saved := o.request.Continues; o.request.IsRestored {
		files.Inputs = append(files.Inputs, saved.File)
	}
	return files
}

// regressionTraces lists the trace files that the named directories keep.
func (o suiteOutputs) regressionTraces() (files []string) {
	for _, name := range o.request.Names {
		if filetree.IsDir(name) {
			files = append(files, entryPaths(filetree.List(filepath.Join(name, regression.Dir), ".json"))...)
		}
	}
	return files
}

// prepare verifies that every output for the targets can be written.
func (o suiteOutputs) prepare(env *environment, targets []load.Target) error {
	files, isDir := cireport.Files(o.reports), o.traces.isDir()
	if isDir {
		for _, file := range o.regressionTraces() {
			if strings.EqualFold(filepath.Ext(filetree.RealPath(file)), ".json") { // It is not a link to a spec.
				fileguard.AllowUpdate(file)
			}
		}
		seen := map[string]*specfile.Spec{}
		for _, t := range targets {
			if other := seen[t.Spec.Name]; other != nil {
				return usage("two specs are named %s (%s, %s), so their trace files would overwrite each other; rename one spec",
					t.Spec.Name, other.File(), t.Spec.File())
			}
			seen[t.Spec.Name], files = t.Spec, append(files, o.traces.file(t.Spec.Name, "json"))
		}
	} else if o.traces != "" {
		files = append(files, string(o.traces))
	}
	if err := o.plan(targets).Check(); err != nil {
		return err
	}
	if isDir {
		if err := os.MkdirAll(string(o.traces), 0o777); err != nil {
			return exit.IO(fmt.Errorf("%w; nothing was checked: choose another directory for -o", err))
		}
	}
	for _, file := range files {
		if err := env.writable(file); err != nil {
			return err
		}
	}
	return nil
}

// writeReports writes the CI reports that the arguments of --report name.
func (env *environment) writeReports(reports []string, results *cireport.Results) error {
	// These are the only intended workflow commands, so they bypass the escaping of env.out.
	writer := cireport.Writer{Program: "mc " + version(), Builtin: env.Specs, Files: env.outputs, Stdout: term.Filter(env.stdout, false)}
	return exit.IO(writer.Write(reports, results))
}

// withReportError returns the error of a command that has written its CI reports. The failure of a
// report decides the exit code, but does not hide an earlier error.
func withReportError(earlier, unwritten error) error {
	switch {
	case unwritten == nil:
		return earlier
	case earlier == nil, errors.As(earlier, new(exit.Status)):
		return unwritten
	}
	return exit.WithCode(errors.Join(earlier, unwritten), exit.Code(unwritten))
}

// reportLoadError writes the CI reports of a command whose specs did not load, and returns the error.
func (env *environment) reportLoadError(reports []string, err error) error {
	results := cireport.OfLoadError(err)
	if results == nil || len(reports) == 0 {
		return err
	}
	if conflict := env.checkOutputs(); conflict != nil {
		return errors.Join(err, conflict)
	}
	results.KeepWarnings(env.warnings)
	return errors.Join(err, env.writeReports(reports, results))
}
