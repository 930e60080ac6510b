// Package starter writes the files with which a project begins to check a model in CI.
package starter

import (
	_ "embed"
	"os"
	"path/filepath"

	"mc/internal/fileguard"
	"mc/run/internal/modes"
)

//go:embed workflow.yml
var workflow string

// File is a file to create.
type File struct{ Path, Text string }

// SpecDir is the directory of a project's specs.
const SpecDir = "specs"

// Spec returns the spec of a scenario for a project in dir. key is the model's constant for versions.
func Spec(dir string, s *modes.Scenario, key string) File {
	return File{filepath.Join(dir, SpecDir, s.Catalog.SpecName+".yaml"), s.Starter(key)}
}

// Workflow returns the GitHub workflow for a project in dir.
func Workflow(dir string) File {
	return File{filepath.Join(dir, ".github", "workflows", "mc.yml"), workflow}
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
