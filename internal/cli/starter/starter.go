// Package starter writes the files with which a project begins to check a model in CI.
package starter

import (
	_ "embed"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/program"
	"mc/internal/check/modes"
)

//go:embed workflow.yml
var workflow string

// File is a file to create.
type File struct{ Path, Text string }

// SpecDir is the directory of a project's specs.
const SpecDir = "specs"

// Spec returns the spec of a scenario for a project in dir.
func Spec(dir string, s *modes.Scenario) File {
	return File{filepath.Join(dir, SpecDir, s.Catalog.SpecName+".yaml"), s.Starter()}
}

// WorkflowPath returns the path of the GitHub workflow for a project in dir.
func WorkflowPath(dir string) string { return filepath.Join(dir, ".github", "workflows", "mc.yml") }

// Workflow returns the GitHub workflow for a project in dir. specs is the path of the specs from
// the repository's root. The workflow builds the given commit of mc, or the main branch if commit is empty.
func Workflow(dir, specs, commit string) File {
	text := workflow
	if commit != "" {
		text = strings.Replace(text, `"main"`, strconv.Quote(commit), 1)
	}
	if specs != SpecDir {
		check := regexp.MustCompile(`mc\scheck.*\S`).FindString(text)
		command := strings.Replace(check, SpecDir, program.Quote("./"+specs), 1)
		text = strings.Replace(text, check, strconv.Quote(command), 1)
	}
	return File{WorkflowPath(dir), text}
}

// Exists reports whether anything has the file's path, even a broken link.
func (f File) Exists() bool {
	_, err := os.Lstat(f.Path)
	return err == nil
}

// Create writes the file and its directories, unless the file exists.
func (f File) Create() (created bool, err error) {
	if f.Exists() {
		return false, nil
	}
	if err := os.MkdirAll(filepath.Dir(f.Path), 0o777); err != nil {
		return false, err
	}
	return true, fileguard.WriteBytes(f.Path, []byte(f.Text))
}
