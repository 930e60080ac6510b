package load

// This file loads the models of traces, and the traces that a suite keeps.

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/tlaload"
	"mc/model"
	"mc/traces"
	"mc/traces/render"
)

// TraceError reports a file that is not a valid trace, or a trace whose model is unavailable.
type TraceError struct{ Err error }

func (e *TraceError) Error() string { return e.Err.Error() }
func (e *TraceError) Unwrap() error { return e.Err }

// IsSpecFile reports whether a file has the extension of a spec and does not hold a trace.
func IsSpecFile(name string) bool {
	if ext := strings.ToLower(sourcefs.Ext(name)); ext != ".yaml" && ext != ".yml" || filetree.IsDir(name) {
		return false
	}
	file, err := fileguard.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	_, err = render.Read(file)
	return err != nil
}

// ModelOf returns the model that recorded a trace, and gives the trace's constants their current names.
func (l *Loader) ModelOf(ctx context.Context, f *traces.File) (entry *registry.Entry, err error) {
	if f.Source != nil {
		entry, err = l.ModuleFor(ctx, nil, f)
	} else {
		entry, err = diagnose.Owner(l.Suite.Models, f)
	}
	if _, inModule := ModuleCode(err); err != nil && !inModule && ctx.Err() == nil {
		return nil, &TraceError{err}
	}
	return entry, err
}

// ModuleFor loads a TLA+ specification on which to replay f; see [tlaload.Replay.Load].
func (l *Loader) ModuleFor(ctx context.Context, source *traces.Source, f *traces.File, others ...string) (*registry.Entry, error) {
	r := tlaload.Replay{AllowExec: l.Runtime.AllowExec, Memory: l.Search.Memory, Timeout: l.Search.Timeout, Others: others, Modules: l.Modules}
	r.WarnOfReading = l.Warnings.Warn
	if l.Modules != nil { // The replay judges a change, which a mistake in the module can pass off as a fix.
		r.Warn = moduleWarnings(l.Warnings)
	}
	entry, err := r.Load(ctx, source, f)
	return entry, l.AddHint(err)
}

// RegressionTraces returns the counterexamples that the named directories and those below them keep
// as regression tests. They belong to the unchanged specs, so there are none if the request changes the check.
func (l *Loader) RegressionTraces() (all []regression.Saved, err error) {
	if l.IsRestored {
		return nil, nil
	}
	for _, name := range l.Names {
		for _, dir := range regression.Suites(name) {
			if l.ChangesCheck() {
				l.Notifyf("skipped the saved traces in %s, because the command changes the specs", filepath.Join(dir, regression.Dir))
				continue
			}
			isFailure := func(f *traces.File) bool { return f.Verdict == model.Violated || diagnose.EndsInError(f) }
			kept, err := l.Folders.Of(dir).Read(isFailure, l.Suite.Skipped)
			if err != nil {
				return nil, err
			}
			for _, saved := range kept {
				if belongsToGoTest := saved.Trace.MC == "mctest" && dir != filepath.Clean(name); !belongsToGoTest {
					all = append(all, saved)
				}
			}
		}
	}
	return all, nil
}

// IsSamePath reports whether two paths are equal or name the same file.
func IsSamePath(a, b string) bool {
	first, _ := sourcefs.Stat(a) // A missing file is not the same file.
	second, _ := sourcefs.Stat(b)
	return a == b || os.SameFile(first, second)
}
