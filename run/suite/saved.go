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
	"mc/run/cure"
	"mc/run/internal/filetree"
	"mc/run/internal/tlaload"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/traces"
	"mc/traces/render"
)

// SavedIn is where a suite keeps traces of failures, below its directory; tests of
// models in Go keep them there, too.
var SavedIn = filepath.Join("testdata", "mc")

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
	f := saved.Trace
	entry, err := s.modelOf(f)
	if err != nil {
		return nil, err
	}
	r, err := entry.Replay(f)
	var parted *traces.Divergence
	harmless := errors.As(err, &parted) && parted.Kind == traces.NotBroken
	if err != nil && !harmless {
		return nil, err
	}
	p := report.Property{Name: f.Property.Name, Kind: kindOf(f.Property), Verdict: model.Holds}
	if !harmless && r.Broken {
		f.Property.Witness = r.Witness
		p.Verdict, p.Witness, p.Trace = model.Violated, r.Witness, f
	}
	return &report.Outcome{Model: f.Model, Verdict: p.Verdict, Properties: []report.Property{p},
		Script: &report.Script{Steps: len(f.Steps), Actions: len(f.Steps), Trace: f}}, nil
}

// modelOf loads the model of a trace with the permissions of the suite.
func (s *Suite) modelOf(f *traces.File) (registry.Entry, error) {
	if f.Source == nil {
		return cure.Owner(s.Models, f)
	}
	return tlaload.Replay{AllowExec: s.Runtime.AllowExec}.Load(context.Background(), nil, f)
}

// kindOf is the kind of a property that a file has in a word.
func kindOf(p traces.Property) model.Kind {
	if p.Name == model.DeadlockName {
		return model.Deadlock
	}
	for k := model.Always; k <= model.ReachableStep; k++ {
		if k.String() == p.Kind {
			return k
		}
	}
	return model.Always
}
