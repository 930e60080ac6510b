package regression

// This file reads the regression traces of a suite.

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/check/specfile"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/render"
)

// Saved is a trace that a suite keeps.
type Saved struct {
	File  string
	Trace *traces.File
}

// Suites returns the directories with saved traces among dir and the directories of its specs and TLA+ files.
func Suites(dir string) (suites []string) {
	if !filetree.IsDir(dir) {
		return nil
	}
	dirs := []string{filepath.Clean(dir)}
	for _, entry := range filetree.List(dir, ".yaml", ".yml", ".cfg", ".tla") {
		if entry.Err != nil || IsKept(entry.Path) {
			continue
		}
		for parent := filepath.Dir(entry.Path); !slices.Contains(dirs, parent) && parent != filepath.Dir(parent); parent = filepath.Dir(parent) {
			dirs = append(dirs, parent)
		}
	}
	return slices.DeleteFunc(dirs, func(dir string) bool {
		_, err := os.Lstat(filepath.Join(dir, filepath.FromSlash(Dir)))
		return errors.Is(err, fs.ErrNotExist)
	})
}

// Read returns the traces of the suite that show a failure, in the order of their files.
// Each refers to the files of that suite; see [Folder.Adopt]. Read reports the other traces
// to skipped, which may be nil.
func (s *Folder) Read(isFailure func(*traces.File) bool, skipped func(kind string, files []string)) (all []Saved, err error) {
	if skipped == nil {
		skipped = func(string, []string) {}
	}
	dir := filepath.Join(s.dir, filepath.FromSlash(Dir))
	if _, err := os.Lstat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range filetree.List(dir, ".json") {
		if errors.Is(entry.Err, filetree.ErrBrokenLink) {
			continue // The search for the suite's specs reports it.
		}
		if entry.Err != nil {
			return nil, specfile.Unreadable(entry.Path, entry.Err)
		}
		switch f, err := readTrace(entry.Path); {
		case err != nil:
			return nil, err
		case f.Source != nil && transition.HasOwnStart(f.Source.Set):
			skipped("traces of mc prove, which may start in an unreachable state", []string{entry.Path})
		case isFailure(f):
			s.Adopt(f, entry.Path)
			all = append(all, Saved{entry.Path, f})
		default:
			skipped("traces that violate no property", []string{entry.Path})
		}
	}
	return all, nil
}

func readTrace(file string) (*traces.File, error) {
	in, err := fileguard.Open(file)
	if err != nil {
		return nil, specfile.Unreadable(file, err)
	}
	defer in.Close()
	f, err := render.Read(in)
	if err != nil {
		return nil, &specfile.Problem{Place: specfile.Place{File: file}, Message: "is not a valid trace: " + err.Error()}
	}
	f.SetPath(file)
	return f, nil
}
