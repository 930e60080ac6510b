package load

// This file loads traces and their models.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/model"
	"mc/traces"
	"mc/traces/render"
)

// TraceError reports a file that is not a valid trace, or a trace whose model is unavailable.
type TraceError struct{ error }

func (e *TraceError) Unwrap() error { return e.error }

// SearchError reports that the search for the trace of a spec failed.
type SearchError struct{ error }

func (e *SearchError) Unwrap() error { return e.error }

// ErrModuleAsTrace reports that a TLA+ module was named in place of a trace.
var ErrModuleAsTrace = errors.New("a TLA+ module is not a trace")

// Trace reads a trace file, or standard input if name is "-". If name is a spec, Trace runs the
// spec and returns its trace. The overrides of the request do not apply to that spec.
func (l *Loader) Trace(ctx context.Context, name string) (*traces.File, error) {
	f, err := l.findTrace(ctx, name)
	if err == nil && f.Source == nil {
		catalog, entry := l.ModesOf(f.Model)
		if catalog.Annotate(entry, f); catalog.IsScriptRun(f) {
			l.findViolation(catalog, f)
		}
	}
	return f, err
}

// findViolation sets the Violation of a script's run. A trace that no longer replays gets none, and can still be shown.
func (l *Loader) findViolation(catalog *modes.Catalog, f *traces.File) {
	current := *f // Owner renames the constants.
	entry, err := diagnose.Owner(l.Suite.Models, &current)
	if err != nil {
		return
	}
	results, _ := catalog.Observe(entry, &current) // A replay reports the error.
	if f.Violation = modes.FirstViolation(results); f.Violation != nil {
		f.Violation.Closed, f.Violation.Mode = f.Closed, f.Mode
	}
}

func (l *Loader) findTrace(ctx context.Context, name string) (*traces.File, error) {
	if name == "-" {
		return l.readTrace(name, os.Stdin)
	}
	if specfile.IsModule(name) {
		return nil, ErrModuleAsTrace
	}
	file, err := fileguard.Open(name)
	if err != nil {
		if _, isBuiltin := l.Suite.Path(name); isBuiltin {
			return l.traceOfSpec(ctx, name)
		}
		if path, isBuiltin := builtin.Trace(name); isBuiltin {
			return l.builtinTrace(path)
		}
		return nil, specfile.Unreadable(name, err)
	}
	defer file.Close()
	if IsSpecFile(name) {
		return l.traceOfSpec(ctx, name)
	}
	return l.readTrace(name, file)
}

func (l *Loader) builtinTrace(path string) (*traces.File, error) {
	file, err := builtin.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return l.readTrace(path, file)
}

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

func (l *Loader) readTrace(name string, in io.Reader) (*traces.File, error) {
	f, err := render.Read(in)
	if errors.As(err, new(*fs.PathError)) {
		return nil, specfile.Unreadable(name, err)
	}
	if err != nil {
		return nil, &TraceError{err}
	}
	f.SetPath(name)
	if dir, isKept := regression.SuiteOf(name); isKept {
		regression.NewFolder(dir).Adopt(f, name)
	} else {
		f.Spec.Name = CurrentSpecName(l.Suite.Specs, f.Spec.Name)
	}
	return f, l.protectSources(f)
}

// protectSources keeps the outputs of the command from replacing the TLA+ files of a trace.
func (l *Loader) protectSources(f *traces.File) error {
	if f.Source == nil {
		return nil
	}
	source, err := f.Source.Find()
	if err != nil {
		source = f.Source
	}
	for _, file := range source.Files {
		fileguard.Protect(file.Path)
	}
	return l.CheckOutputs()
}

func (l *Loader) traceOfSpec(ctx context.Context, name string) (*traces.File, error) {
	selection, err := New(l.Host, Request{Names: []string{name}, Search: l.Search, Runtime: l.Runtime}).Specs(ctx)
	if err != nil {
		return nil, err
	}
	r, err := l.RunCheck(ctx, l, selection.Targets[0])
	if err != nil {
		return nil, &SearchError{err}
	}
	switch f, out := r.Trace(), r.Outcome; {
	case f != nil:
		return f, l.protectSources(f)
	case ctx.Err() != nil:
		return nil, &SearchError{budget.Err(ctx)}
	case l.Search.Timeout > 0 && out.Cut.By(explorer.Timeout):
		return nil, &SearchError{&budget.Exceeded{Time: l.Search.Timeout}}
	case l.Search.Memory > 0 && out.Cut.By(explorer.Memory):
		return nil, &SearchError{&budget.Exceeded{Memory: l.Search.Memory}}
	case len(out.Cut.Reasons) > 0:
		return nil, fmt.Errorf("%s has no trace, because %s stopped its search first; see mc check %[1]s", name, out.Cut.Reasons[0])
	}
	return nil, fmt.Errorf("%s has no trace, because its search finds no counterexample or example; see mc check %[1]s", name)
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
func (l *Loader) RegressionTraces() (all []suite.Saved, err error) {
	if l.Saved != nil {
		return nil, nil
	}
	for _, name := range l.Names {
		for _, dir := range regression.Suites(name) {
			if l.ChangesCheck() {
				l.Notifyf("skipped the saved traces in %s, because the command changes the specs", filepath.Join(dir, suite.SavedIn))
				continue
			}
			isFailure := func(f *traces.File) bool { return f.Verdict == model.Violated || diagnose.EndsInError(f) }
			kept, err := regression.Read(dir, isFailure, l.Suite.Skipped)
			if err != nil {
				return nil, err
			}
			for _, saved := range kept {
				if belongsToGoTest := saved.Trace.MC == "mctest" && dir != filepath.Clean(name); !belongsToGoTest {
					all = append(all, suite.Saved(saved))
				}
			}
		}
	}
	return all, nil
}
