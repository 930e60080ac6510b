package replay

// This file reads a trace, or finds the trace of a spec.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
	"mc/internal/check"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/traces"
	"mc/traces/render"
)

// SearchError reports that the search for the trace of a spec failed.
type SearchError struct{ error }

func (e *SearchError) Unwrap() error { return e.error }

// ErrModuleAsTrace reports that a TLA+ module was named in place of a trace.
var ErrModuleAsTrace = errors.New("a TLA+ module is not a trace")

// Open reads a trace file, or standard input if name is "-". If name is a spec, Open runs the
// spec and returns its trace. The overrides of the request do not apply to that spec.
func Open(ctx context.Context, l *load.Loader, name string) (*traces.File, error) {
	f, err := findTrace(ctx, l, name)
	if err == nil && f.Source == nil {
		catalog, entry := l.ModesOf(f.Model)
		if catalog.Annotate(entry, f); catalog.IsScriptRun(f) {
			findViolation(l, catalog, f)
		}
	}
	return f, err
}

// findViolation sets the Violation of a script's run. A trace that no longer replays gets none, and can still be shown.
func findViolation(l *load.Loader, catalog *modes.Catalog, f *traces.File) {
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

func findTrace(ctx context.Context, l *load.Loader, name string) (*traces.File, error) {
	if name == "-" {
		return readTrace(l, name, os.Stdin)
	}
	if specfile.IsModule(name) {
		return nil, ErrModuleAsTrace
	}
	file, err := fileguard.Open(name)
	if err != nil {
		if _, isBuiltin := l.Suite.Path(name); isBuiltin {
			return traceOfSpec(ctx, l, name)
		}
		if path, isBuiltin := builtin.Trace(name); isBuiltin {
			return builtinTrace(l, path)
		}
		return nil, specfile.Unreadable(name, err)
	}
	defer file.Close()
	if load.IsSpecFile(name) {
		return traceOfSpec(ctx, l, name)
	}
	return readTrace(l, name, file)
}

func builtinTrace(l *load.Loader, path string) (*traces.File, error) {
	file, err := builtin.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readTrace(l, path, file)
}

func readTrace(l *load.Loader, name string, in io.Reader) (*traces.File, error) {
	f, err := render.Read(in)
	if errors.As(err, new(*fs.PathError)) {
		return nil, specfile.Unreadable(name, err)
	}
	if err != nil {
		return nil, &load.TraceError{Err: err}
	}
	f.SetPath(name)
	if dir, isKept := regression.SuiteOf(name); isKept {
		l.Folders.Of(dir).Adopt(f, name)
	} else {
		f.Spec.Name = load.CurrentSpecName(l.Suite.Specs, f.Spec.Name)
	}
	return f, protectSources(l, f)
}

// protectSources keeps the outputs of the command from replacing the TLA+ files of a trace.
func protectSources(l *load.Loader, f *traces.File) error {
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

func traceOfSpec(ctx context.Context, l *load.Loader, name string) (*traces.File, error) {
	selection, err := load.New(l.Host, load.Request{Names: []string{name}, Search: l.Search, Runtime: l.Runtime}).Specs(ctx)
	if err != nil {
		return nil, err
	}
	checker := check.Checker{Suite: &l.Suite, History: l.History}
	t := selection.Targets[0]
	t.Timeout = l.Search.Timeout
	r, err := checker.Check(ctx, t)
	if err != nil {
		return nil, &SearchError{err}
	}
	switch f, out := r.Trace(), r.Outcome; {
	case f != nil:
		return f, protectSources(l, f)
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
