package load

// This file gives a spec the files and the defaults with which its saved run began.

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/report/warning"
)

// continuedTarget is newTarget for a request that may continue a run.
func (l *Loader) continuedTarget(spec *specfile.Spec, o Overrides) (Target, error) {
	run, origin := l.Continues, OriginOf(l.Suite.Specs, spec)
	if run == nil {
		return l.newTarget(spec, origin, o)
	}
	saved := l.savedBuiltinSpec(run, spec)
	hasChanged := run.Text != "" && run.Text != spec.Text && filepath.Clean(run.File) == filepath.Clean(spec.File())
	if saved == nil && hasChanged && !l.IsRestored {
		l.Warnings.Warnf("%s has changed since this run was saved; the run continues only if its search is the same", run.File)
	}
	keepsFormerDefaults := saved != nil && saved.Text != spec.Text || run.Reading.Uncorrected || run.Reading.Builtin != ""
	spec = cmp.Or(saved, spec)
	for _, name := range slices.Sorted(maps.Keys(run.Defaults)) {
		isWritten := spec.Text != "" && spec.Set[name] != "" || l.givesParameter(spec.Model, name)
		if !isWritten && spec.Model == run.Question.Model {
			spec.Set[name], keepsFormerDefaults = run.Defaults[name], true
			l.Warnings.Warnf("the saved run continues with %s=%s, as it began; only mc check also tries today's default", name, run.Defaults[name])
		}
	}
	_, namesBuiltin := l.Suite.Specs.Path(run.File)
	restoresBuiltin := l.IsRestored && namesBuiltin && filetree.Existing(run.File) == ""
	if saved != nil || restoresBuiltin {
		origin = FromBuiltin // Its text may have changed since.
	}
	t, err := l.newTarget(spec, origin, o)
	t.keepsFormerDefaults = keepsFormerDefaults
	spec.Uncorrected, spec.BuiltinRelease = run.Reading.Uncorrected, run.Reading.Builtin
	if l.IsRestored && run.Module != "" {
		spec.Model, spec.Config, spec.Library = run.copyOf(run.Module), run.copyOf(run.Config), nil
	}
	return t, err
}

// freshTarget loads the request as a new check. It returns nil if only the saved run makes
// the request valid, as for a spec that mc no longer ships.
func (l *Loader) freshTarget(ctx context.Context) *Target {
	fresh := *l
	fresh.Continues, fresh.Warnings, fresh.Notify = nil, new(warning.Log), func(string) {}
	fresh.Search.Dir, fresh.Search.Resume, fresh.Search.Checkpoint = "", false, 0
	selection, err := fresh.Specs(ctx)
	if err != nil || len(selection.Targets) != 1 {
		return nil
	}
	return &selection.Targets[0]
}

// givesParameter reports whether the request's question has a value for the parameter that sets a constant.
func (l *Loader) givesParameter(model, constant string) bool {
	catalog, _ := l.ModesOf(model)
	return l.Question != nil && catalog != nil && slices.ContainsFunc(catalog.Parameters, func(p modes.Parameter) bool {
		_, isGiven := l.Question.Values[p.Name]
		return isGiven && p.Constant == constant
	})
}

// savedBuiltinSpec returns a built-in spec as it was when the run began, because its current text
// may have other bounds, or not fit the module of that time. It returns nil for any other spec.
func (l *Loader) savedBuiltinSpec(run *SavedRun, spec *specfile.Spec) *specfile.Spec {
	specs := l.Suite.Specs
	isModule := specfile.IsModule(spec.Model)
	if run.Text == "" || run.Module != "" {
		return nil
	}
	name := run.File
	if !isModule && filepath.Clean(name) == filepath.Clean(spec.File()) {
		name = spec.Name // An upgrade may have replaced the file, which is then a copy of the built-in spec.
	}
	file, ok := specs.Path(specs.Current(name))
	namesOtherFile := name == run.File && spec.File() != specs.Shown(file)
	hasOwnModule := isModule && !builtin.Is(spec.Model)
	isUsersSpec := !l.IsRestored && (namesOtherFile || hasOwnModule)
	if !ok || isUsersSpec {
		return nil
	}
	saved, err := specs.ParseText(file, []byte(run.Text))
	if err != nil {
		return nil // The search then compares the run with the current spec.
	}
	if !isModule {
		// A user's file can have the path of a built-in spec, so compare the texts too.
		current, err := l.Suite.Embedded(spec.Name)
		if err != nil || current.Text != spec.Text || maps.Equal(saved.Set, current.Set) {
			return nil
		}
	}
	if saved.Text != spec.Text {
		l.Warnings.Warnf("the built-in spec %s has changed since this run was saved, so mc uses the saved spec", spec.Name)
	}
	return saved
}

// retiredSpec returns the built-in spec or module of the continued run, for a name that mc no longer ships.
// It returns nil if the run has no such spec.
func (l *Loader) retiredSpec(name string) *specfile.Spec {
	run := l.Continues
	if run == nil || run.Request == nil || !slices.Contains(run.Request.Names, name) {
		return nil
	}
	const moduleDir = "tla/"
	if run.File == name {
		spec, _ := l.Suite.Specs.ParseText(moduleDir+name+".yaml", []byte(run.Text)) // The caller reports the unknown name instead.
		return spec
	}
	if module := builtin.Path(moduleDir + name + ".tla"); builtin.Exists(builtin.InRelease(run.Reading.Builtin, module)) {
		return specfile.ForModule(module)
	}
	return nil
}
