package suite

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"mc/internal/core"
	"mc/internal/fileguard"
	"mc/model"
	"mc/report"
	"mc/run/internal/filetree"
	"mc/run/internal/regression"
	"mc/run/specfile"
	"mc/traces"
	"mc/traces/render"
)

// SavedIn is where a suite keeps traces of failures, below its directory; tests of
// models in Go keep them there, too.
var SavedIn = filepath.FromSlash(regression.Dir)

// Saved is a trace that a suite keeps.
type Saved struct {
	File  string
	Trace *traces.File
}

// Saved reads the traces that the suite in a directory keeps, in the order of their
// files. What is no violation is not among them.
func (s *Suite) Saved(dir string) (all []Saved, err error) {
	dir = filepath.Join(dir, SavedIn)
	if _, err := os.Lstat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range filetree.List(dir, ".json") {
		if errors.Is(entry.Err, filetree.ErrBrokenLink) {
			continue // Find reports it.
		}
		if entry.Err != nil {
			return nil, specfile.Unreadable(entry.Path, entry.Err)
		}
		f, err := readTrace(entry.Path)
		if err != nil {
			return nil, err
		}
		if f.Source != nil && core.HasOwnStart(f.Source.Set) {
			s.skip("traces of mc prove, which may start in an unreachable state", []string{entry.Path})
		} else if f.Verdict == model.Violated {
			all = append(all, Saved{entry.Path, f})
		} else {
			s.skip("traces that violate no property", []string{entry.Path})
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

// Again takes the steps of a saved trace on the model as it is now, and says whether
// they still break the property. The error says why they cannot be taken.
func (s *Suite) Again(saved Saved) (*report.Outcome, error) {
	entry, err := regression.Model(context.Background(), s.Models, s.Runtime.AllowExec, saved.Trace)
	if err != nil {
		return nil, err
	}
	return regression.ByStates(entry, saved.Trace)
}
