package suite

import (
	"context"
	"path/filepath"

	"mc/internal/check/regression"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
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
	isViolation := func(f *traces.File) bool { return f.Verdict == model.Violated }
	kept, err := regression.Read(dir, isViolation, s.Skipped)
	for _, saved := range kept {
		all = append(all, Saved(saved))
	}
	return all, err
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
