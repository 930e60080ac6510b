// Package load turns the names on a command line into models that are ready to run.
//
// Every command builds a [Request] and passes it to [New]. [Loader.Specs] then finds the specs
// (find.go), applies the overrides (overrides.go), resolves each spec against its model, and
// returns a [Target] for each. A [SavedRun] restores
// the spec of a run directory.
package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
	"mc/internal/base/sourcefs"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/warning"
	"mc/internal/tla"
	"mc/model"
)

// Loader loads the inputs of one request. Its Suite has the request's permissions.
type Loader struct {
	Host
	Request

	waiting *waitingRoom // nil unless Specs is loading a request that has Releases
}

// New returns the loader of a request.
func New(host Host, req Request) *Loader {
	host.Suite.Runtime, host.Suite.NoCompile = req.Runtime, req.NoCompile
	if req.Print != nil {
		host.Suite.Print = req.Print
	}
	if host.Warnings == nil {
		host.Warnings = warning.New(func(text string) { host.Notify("warning: " + text) })
	}
	host.Suite.Loaded = func([]string) error {
		if err := host.CheckOutputs(); err != nil {
			return &requestError{err}
		}
		return nil
	}
	return &Loader{Host: host, Request: req}
}

// Specs loads every spec of the request. If some specs are invalid, the error covers all of them.
func (l *Loader) Specs(ctx context.Context) (*Selection, error) {
	selection, err := l.Find()
	invalid := &Error{Problems: specfile.ProblemsOf(err)}
	if selection == nil {
		return nil, err
	}
	l, checkOutputs := l.forSuite(ctx, len(selection.Targets))
	for i := range selection.Targets {
		t := &selection.Targets[i]
		t.releases = l.Releases
		unresolved := t.Spec.Clone()
		catalog, entry := l.ModesOf(t.Spec.Model)
		err := l.resolveWithModes(ctx, t, catalog, entry)
		switch {
		case errors.Is(err, context.Canceled), errors.As(err, new(*requestError)):
			return nil, err
		case err != nil:
			invalid.add(t.Spec, l.AddHint(err))
			continue
		}
		if catalog != nil {
			t.Written = t.writtenConstants(entry, unresolved)
			t.limitSymmetry(unresolved.Symmetry)
		}
		t.Liveness = l.livenessOf(t, catalog, unresolved)
		for _, problem := range t.Spec.Warnings {
			t.Warnings.Add(SpecWarning(problem))
		}
		if l.WarnsLater == nil || !l.WarnsLater(*t) {
			t.WarnOfUnusedConstants(ctx, t.Spec.Constants())
		}
		if t.keepsFormerDefaults && !l.IsRestored {
			t.Fresh = l.freshTarget(ctx)
		}
		if len(selection.Targets) > 1 { // A resumed search needs the values of its first load.
			l.waiting.admit(t.Entry)
		}
		invalid.Valid = append(invalid.Valid, *t)
	}
	if err := checkOutputs(); err != nil {
		return nil, err
	}
	if err := invalid.orNil(); err != nil {
		return nil, err
	}
	l.warnOfUnreadModules(selection)
	l.warnOfUnsearchedConfigs(selection)
	return selection, nil
}

// forSuite returns a loader for the given number of specs. A check of the outputs examines every input
// so far, so several specs share one check. The caller must run it after the last spec has loaded.
func (l *Loader) forSuite(ctx context.Context, specs int) (_ *Loader, checkOutputs func() error) {
	own, check := *l, l.Suite.Loaded
	if l.Releases {
		own.waiting = newWaitingRoom(ctx, specs)
	}
	var sources []string
	if specs > 1 && check != nil {
		own.Suite.Loaded = func(files []string) error {
			sources = append(sources, files...)
			return nil
		}
	}
	return &own, func() error {
		if sources == nil {
			return nil
		}
		return check(sources)
	}
}

// One loads the only spec of the request, which must not be a script.
// The purpose, such as "simulate", appears in errors.
func (l *Loader) One(ctx context.Context, purpose string) (Target, error) {
	selection, err := l.Specs(ctx)
	if err != nil {
		return Target{}, err
	}
	if n := len(selection.Targets); n != 1 {
		return Target{}, fmt.Errorf("%s matches %d specs; name the one to %s", cmp.Or(l.Model, strings.Join(l.Names, " ")), n, purpose)
	}
	t := selection.Targets[0]
	if t.Spec.Script() != nil {
		return Target{}, fmt.Errorf("%s is a script, which runs fixed steps instead of a search; run it with mc check", t.Spec.Name)
	}
	if t.Spec.Incident != "" {
		return Target{}, fmt.Errorf("%s searches only the timings of its incident; run it with mc check", t.Spec.Name)
	}
	return t, nil
}

// Spec loads a spec that the caller supplies, such as that of a certificate, in place of the
// request's names. It leaves the spec's warnings to the caller.
func (l *Loader) Spec(ctx context.Context, spec *specfile.Spec) (Target, error) {
	t, err := l.Logging(l.Warnings.Part()).newTarget(spec, OriginOf(l.Suite.Specs, spec), l.Overrides)
	if err != nil {
		return t, err
	}
	unresolved := t.Spec.Clone()
	if err := l.resolve(ctx, &t); err != nil {
		return t, err
	}
	if catalog, entry := l.ModesOf(t.Spec.Model); catalog != nil {
		t.Written = t.writtenConstants(entry, unresolved)
	}
	t.Liveness = l.storedLiveness(&t)
	return t, nil
}

// Resolve loads a spec as it is written, for a caller that has no request. The spec must not state a proof.
func Resolve(s *suite.Suite, spec *specfile.Spec) (t Target, err error) {
	if err := tlaload.RefuseProof(spec); err != nil {
		return t, err
	}
	unresolved := spec.Clone()
	if t.Entry, err = s.Resolve(spec); err != nil {
		return t, err
	}
	t.Spec, t.Job = spec, suite.Job(spec, suite.Options(spec), "")
	if !specfile.IsModule(spec.Model) {
		t.Entry = t.Entry.WithFiles(s.Specs.Files)
	}
	if modes.Of(t.Entry) != nil {
		t.Written = t.writtenConstants(t.Entry, unresolved)
	}
	return t, nil
}

// Definitions loads the definitions and constants of the TLA+ module in the request's Model.
// Without a module, it loads only the standard definitions.
func (l *Loader) Definitions(ctx context.Context) (*tla.Spec, error) {
	set, err := ParseAssignments(l.Option("set"), l.Set)
	if err != nil {
		return nil, err
	}
	o := tla.Options{DefinitionsOnly: true, Config: FindConfig(l.Config, l.Model), Library: l.SearchPath(), Set: set,
		Context: ctx, Memory: l.Search.Memory, Runtime: l.Runtime, Print: l.Suite.Print, Warn: l.Suite.Warn}
	module, err := tlaload.Load(l.Model, o, l.Search.Timeout)
	return module, l.AddHint(err)
}

// resolve completes a target that Find returned.
func (l *Loader) resolve(ctx context.Context, t *Target) (err error) {
	l = l.Logging(t.Warnings)
	l.Suite.Warn = moduleWarnings(t.Warnings)
	if s := t.Spec; specfile.IsModule(s.Model) {
		// An error may keep mc from opening these files, but no output may replace them.
		fileguard.Protect(s.Model, cmp.Or(s.Config, strings.TrimSuffix(s.Model, sourcefs.Ext(s.Model))+".cfg"))
		// Loading a module evaluates its constants and assumptions within the spec's limits.
		s.Limits.Time = cmp.Or(l.Search.Timeout, s.Limits.Time)
		s.Limits.Memory = cmp.Or(report.Size(l.Search.Memory), s.Limits.Memory)
	}
	if err := tlaload.RefuseProof(t.Spec); err != nil && !l.WithProofs {
		return err
	} else if err != nil {
		return l.resolveProof(ctx, t)
	}
	models, unresolved := l.SuiteWith(ctx), t.Spec.Clone()
	if t.Entry, err = l.resolveSpec(models, t.Spec); err != nil {
		return err
	}
	t.Job, t.Grid = l.job(t), l.gridOf(*t, unresolved)
	t.selectGuarantees(unresolved)
	t.Kept, t.Switches = l.keptSwitches(t)
	if l.WithControls && len(t.Spec.Controls) > 0 {
		if t.SkipControls = reasonToSkipControls(t); t.SkipControls == "" {
			t.Controls, err = l.resolveControls(models, t, unresolved)
		}
	}
	return err
}

// SuiteWith returns a copy of the suite whose TLA+ specifications load and run under the budget of ctx.
func (l *Loader) SuiteWith(ctx context.Context) *suite.Suite {
	s := l.Suite
	s.AdjustModule = func(o *tla.Options) {
		o.Context = ctx
		run := l.Continues
		o.AllowAmbiguous, o.Lenient = run != nil, run != nil && run.Reading.Lenient
		if run != nil && run.Reading.Literal {
			o.Literal = slices.Collect(maps.Keys(o.Set))
		}
		if l.Suite.AdjustModule != nil {
			l.Suite.AdjustModule(o)
		}
	}
	return &s
}

// runawayLimit is the smallest state limit of a built-in spec that only guards against a
// runaway search. A time limit in the request replaces such a limit.
const runawayLimit = 50_000_000

// job combines the search options of the request with those of a resolved spec.
func (l *Loader) job(t *Target) registry.Job {
	o, own := l.Search, suite.Options(t.Spec)
	if o.Timeout > 0 && t.Origin.IsBuiltin() && own.MaxStates >= runawayLimit {
		own.MaxStates = 0
	}
	o.Check, o.Fairness, o.Symmetry, o.StopAtFirst = own.Check, own.Fairness, own.Symmetry, own.StopAtFirst
	o.MaxDepth, o.MaxStates = cmp.Or(o.MaxDepth, own.MaxDepth), cmp.Or(o.MaxStates, own.MaxStates)
	o.Timeout, o.Memory = cmp.Or(o.Timeout, own.Timeout), cmp.Or(o.Memory, own.Memory)
	if o.Dir != "" {
		o.Warn = l.Warnings.Warn
	}
	job := l.newJob(t, o)
	job.Minimize = l.Minimize
	return job
}

// newJob returns a job whose traces list the properties of the check, unless mc itself defines them.
func (l *Loader) newJob(t *Target, o explorer.Options) registry.Job {
	job := suite.Job(t.Spec, o, l.Version)
	job.Spec.Mode = cmp.Or(job.Spec.Mode, t.Job.Spec.Mode, strings.ToLower(t.Overrides.Mode))
	ownModule := specfile.IsModule(t.Spec.Model) && !builtin.Is(t.Spec.Model)
	if t.Origin != FromFile && !ownModule && !t.Overrides.addsProperties() {
		return job
	}
	job.Spec.Checked, _ = checkedProperties(t.Entry, t.Spec) // The search reports the error.
	for _, name := range job.Spec.Checked {
		if t.Spec.Expect[name].Verdict == model.Violated {
			job.Spec.Expected = append(job.Spec.Expected, name)
		}
	}
	return job
}

// Option returns an option and its values as a message shows them.
func (h Host) Option(name string, values ...string) string {
	return strings.Join(append([]string{h.OptionPrefix + name}, values...), " ")
}

// Notifyf formats a notice for Notify.
func (h Host) Notifyf(format string, args ...any) { h.Notify(fmt.Sprintf(format, args...)) }
