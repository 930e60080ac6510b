// Package cireport collects the results of a command, and writes the CI reports that --report requests.
package cireport

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/check/suite"
	"mc/internal/cli/outfile"
	"mc/internal/report/ci"
)

// StepSummary is the environment variable that names the summary file of a GitHub Actions step.
const StepSummary = "GITHUB_STEP_SUMMARY"

// Help describes the formats.
func Help() string {
	var sentences []string
	for _, f := range ci.Formats() {
		name := f.Name
		if f.File {
			name += "=FILE"
		}
		sentences = append(sentences, "The format "+name+" writes "+f.Doc)
	}
	return strings.Join(sentences, ". ")
}

// Validate checks the arguments of --report against --json and the other outputs of the command.
func Validate(reports []string, printsJSON bool, outputs []string) error {
	for _, given := range reports {
		name, file, hasFile := strings.Cut(given, "=")
		switch format, known := ci.Find(name); {
		case !known:
			return fmt.Errorf("--report: unknown format %q. %s", name, Help())
		case format.File && file == "":
			return fmt.Errorf("--report %s needs a file name; use --report %[1]s=FILE", name)
		case !format.File && hasFile:
			return fmt.Errorf("--report %s writes to the CI job's output, not to a file; remove =%s", name, file)
		case !format.File && printsJSON:
			return fmt.Errorf("--report %s and --json both write to standard output; remove one of them", name)
		case !format.File && slices.Contains(outputs, outfile.Dash):
			return fmt.Errorf(`--report %s and the output "-" both write to standard output; remove the report, or name a file`, name)
		}
	}
	return nil
}

// Files returns the files that the arguments of --report name.
func Files(reports []string) (files []string) {
	for _, given := range reports {
		if _, file, _ := strings.Cut(given, "="); file != "" {
			files = append(files, file)
		}
	}
	return files
}

// Writer writes reports.
type Writer struct {
	Program string          // the name and version
	Builtin suite.Specs     // locates the built-in specs
	Files   *outfile.Writer // writes the reports that have a file
	Stdout  io.Writer       // receives workflow commands, which it must not escape
}

// Write writes the results in each format that the arguments of --report name.
// It continues after an error, so that no other file keeps the report of an earlier run.
func (w Writer) Write(reports []string, results *Results) (all error) {
	for _, given := range reports {
		format, file, _ := strings.Cut(given, "=")
		s := &ci.Suite{Program: w.Program, Answer: results.Answer, Shown: results.Shown, Results: slices.Clone(results.list)}
		w.useRepositoryPaths(format, s)
		var err error
		if file != "" {
			err = w.Files.Write(file, func(out io.Writer) error { return ci.Write(out, format, s) })
		} else if err = ci.Write(w.Stdout, format, s); err == nil {
			err = appendStepSummary(s)
		}
		all = errors.Join(all, err)
	}
	return all
}

func appendStepSummary(s *ci.Suite) error {
	file := os.Getenv(StepSummary)
	if file == "" {
		return nil
	}
	var text bytes.Buffer
	if err := ci.Write(&text, "markdown", s); err != nil {
		return err
	}
	if err := fileguard.Append(file, text.Bytes()); err != nil {
		return fmt.Errorf("%s: %w", StepSummary, err)
	}
	return nil
}

// useRepositoryPaths makes the file names relative to the repository root, against
// which CI systems resolve the paths in a report.
func (w Writer) useRepositoryPaths(format string, s *ci.Suite) {
	known := map[string]string{} // Each step of a trace asks for a path.
	s.Path = func(file string) string {
		if _, ok := known[file]; !ok {
			known[file] = RepositoryPath(file)
		}
		if format == "junit" { // Only this format can name a module outside the repository.
			return cmp.Or(known[file], file)
		}
		return known[file]
	}
	for i := range s.Results {
		r := &s.Results[i]
		if path := s.Path(r.File); path != "" {
			r.File = path
		} else if format == "sarif" {
			r.File, r.Line = cmp.Or(WorkflowFile(), w.nominalPath(r)), nil
		}
	}
}

// nominalPath returns a relative path for a spec that is outside the repository.
func (w Writer) nominalPath(r *ci.Result) string {
	if r.File != "" {
		return filepath.Base(r.File)
	}
	if file, ok := w.Builtin.Path(r.Name); ok {
		return w.Builtin.Shown(file)
	}
	return ""
}
