package load

// This file stores a request in a run directory, and restores its spec.

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model/transition"
)

// SavedRun records the command that started a run. The manifest of the run stores it as its note.
type SavedRun struct {
	Args []string `json:"args"`
	File string   `json:"file,omitempty"` // the name of the spec file
	Text string   `json:"text,omitempty"` // the contents of that file

	// Corrected is false if the run began with the release presets of f4025b4 or earlier.
	Corrected bool `json:"corrected,omitempty"`

	// Portable says that a mode or a release replaced the protocol of a built-in spec. It is false up to release ae62ed74.
	Portable bool `json:"portable,omitempty"`

	// Parameters has the values of the run's scenario. It is nil up to release 8bd68332.
	Parameters map[string]int `json:"parameters,omitempty"`

	// Release is the release of the run's scenario, if it has one. It is empty up to release 4b598cd3.
	Release string `json:"release,omitempty"`

	// Corrections names the corrections of the modes, the implied switches and the settings of [modes.OnDemand] when the run began. It is nil up to release 6047b585.
	Corrections []string `json:"corrections,omitempty"`

	// Typed says that a word which replaces a string is a string. It is false up to release ae62ed74.
	Typed bool `json:"typed,omitempty"`

	// AsWritten says that the run does not need tla.Options.Lenient. It is false up to release 24e6c0f3.
	AsWritten bool `json:"as_written,omitempty"`

	// Repairs says that the catalog plans the run's liveness check. It is false up to release 6e0eee69.
	Repairs bool `json:"repairs,omitempty"`

	// Module and Config name the copies of the TLA+ files in the directory of a distributed run.
	Module string `json:"module,omitempty"`
	Config string `json:"config,omitempty"`

	Dir string `json:"-"` // where the run is now

	builtinRelease string // see explorer.SavedRun
	properties     []string
	sharded        bool // its manifest lists no properties
}

// ParseSavedRun decodes the note of the run in dir. It reports false if the note has no command.
func ParseSavedRun(specs suite.Specs, dir, note string) (*SavedRun, bool) {
	run := &SavedRun{Dir: dir}
	err := json.Unmarshal([]byte(note), run)
	run.convertNames(specs)
	return run, err == nil && len(run.Args) > 0
}

func (l *Loader) newSavedRun(t *Target) *SavedRun {
	spec := t.Spec
	run := &SavedRun{Args: l.Args, Text: spec.Text, Corrected: !spec.Uncorrected, Typed: specfile.IsModule(spec.Model)}
	run.Repairs, run.AsWritten = !run.Typed, run.Typed
	run.Corrections = t.Entry.Profile(nil).ImpliedSwitches(spec.Set)
	for _, s := range slices.Concat(modes.OnDemand(t.Entry)) {
		if spec.Set[s.Name] == s.Value {
			run.Corrections = append(run.Corrections, s.Name)
		}
	}
	if continued := l.continuedRun(); continued != nil {
		run.Parameters, run.Corrections, run.Typed = continued.Parameters, continued.Corrections, continued.Typed
		run.Release, run.Repairs, run.AsWritten = continued.Release, continued.Repairs, continued.AsWritten
	} else if t.IsQuestion() {
		run.Parameters, run.Release = t.Scenario.Values, t.Scenario.Release
		for _, fix := range t.Scenario.Catalog.Corrections {
			run.Corrections = append(run.Corrections, fix.Name)
		}
	}
	if spec.Text != "" {
		run.File = strings.Join(l.Names, " ") // A run has one spec.
		run.Portable = t.portable
	}
	return run
}

func (r *SavedRun) encode() string {
	text, _ := json.Marshal(r) // Strings and booleans always have a JSON form.
	return string(text)
}

func (r *SavedRun) copyOf(name string) string {
	return filepath.Join(r.Dir, transition.SourceDir, name)
}

// continuedRun returns the run that the request continues, or nil.
func (l *Loader) continuedRun() *SavedRun {
	run, dir := l.Saved, l.Search.Dir
	if run != nil {
		dir = run.Dir
	} else if !l.Search.Resume {
		return nil
	}
	manifest, err := explorer.ReadRun(dir)
	if err != nil {
		return run // The search reports the error.
	}
	if run == nil {
		var hasCommand bool
		if run, hasCommand = ParseSavedRun(l.Suite.Specs, dir, manifest.Note); !hasCommand {
			run.Corrected = manifest.Model != ""
		}
	}
	run.builtinRelease, run.properties, run.sharded = manifest.BuiltinRelease, manifest.Properties(), manifest.Sharded
	return run
}

// continuedTarget is newTarget with the files and presets of the run that the request continues, if any.
func (l *Loader) continuedTarget(spec *specfile.Spec, o Overrides) (Target, error) {
	run := l.continuedRun()
	if run == nil {
		return l.newTarget(spec, o)
	}
	saved := l.savedBuiltinSpec(run, spec)
	t, err := l.newTarget(cmp.Or(saved, spec), o)
	if saved != nil {
		spec, t.Origin = saved, FromBuiltin
	} else if run.Text != "" && run.Text != spec.Text && l.Saved == nil && filepath.Clean(run.File) == filepath.Clean(spec.File()) {
		l.Warnings.Warnf("%s has changed since this run was saved; the run continues only if its search is the same", run.File)
	}
	spec.Uncorrected, spec.BuiltinRelease = !run.Corrected, run.builtinRelease
	if l.Saved != nil && run.Module != "" {
		spec.Model, spec.Config, spec.Library = run.copyOf(run.Module), run.copyOf(run.Config), nil
	}
	return t, err
}

// keepSavedRules turns off the implied switches that are newer than the run that the request continues.
func (l *Loader) keepSavedRules(spec *specfile.Spec) {
	entry, found := l.Suite.Models.Find(spec.Model)
	if !found {
		return // The model is a TLA+ module, or resolving the spec reports it as unknown.
	}
	for _, name := range entry.Profile(spec.Set).ImpliedSwitches(spec.Set) {
		if run := l.continuedRun(); run != nil && !slices.Contains(run.Corrections, name) {
			spec.Set[name] = "off"
			l.Warnings.Warnf("the saved run continues with %s=off, as it began; start a new run to check the corrected rule", name)
		}
	}
}

// keepSavedHistory keeps mc from turning on history or events for a run that began without them.
func (l *Loader) keepSavedHistory(spec *specfile.Spec) {
	if run := l.continuedRun(); run != nil {
		spec.MayTurnOn = append([]string{}, run.Corrections...)
	}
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
	if !ok || l.Saved == nil && (name == run.File && spec.File() != specs.Shown(file) || isModule && !builtin.Is(spec.Model)) {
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
	run := l.continuedRun()
	if run == nil || !slices.Contains(run.Args, name) {
		return nil
	}
	const moduleDir = "tla/"
	if run.File == name {
		spec, _ := l.Suite.Specs.ParseText(moduleDir+name+".yaml", []byte(run.Text)) // The caller reports the unknown name instead.
		return spec
	}
	if module := builtin.Path(moduleDir + name + ".tla"); builtin.Exists(builtin.InRelease(run.builtinRelease, module)) {
		return specfile.ForModule(module)
	}
	return nil
}

// Shards opens the distributed search of a target in dir.
func (l *Loader) Shards(t Target, dir string) (explorer.Shards, error) {
	o := t.Job.Options
	o.Dir, o.Warn = dir, l.Warnings.Warn // Only the job of a saved search gets an identity.
	job := l.newJob(&t, o)
	job.Options.Dir = ""
	if l.Saved == nil {
		run := l.newSavedRun(&t)
		if module := t.Entry.Module(); module != nil {
			run.Module, run.Config = sourcefs.Base(module.Files()[0]), sourcefs.Base(module.Config())
		}
		job.Options.Note = run.encode()
	}
	return t.Entry.Shards(job, dir)
}

// Mismatch describes how the search of a saved run differs from the current one, or returns "".
func Mismatch(saved, current Target) string {
	sameSet := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	switch a, b := saved.Job.Options, current.Job.Options; {
	case saved.Entry.Name() != current.Entry.Name():
		return "the saved run checks model " + saved.Entry.Name()
	case a.Symmetry != b.Symmetry:
		return "the saved run has a different symmetry setting"
	case a.Identity != b.Identity:
		return "the saved run has a different initial state or predicate"
	case !sameSet(saved.Job.Without, current.Job.Without):
		return "the saved run disables different actions"
	case a.Check != nil && b.Check != nil && !sameSet(a.Check, b.Check):
		return "the saved run checks other properties: " + explorer.Named(a.Check)
	}
	// Both specs are resolved, so their constants are valid.
	before, _ := registry.Values(saved.Entry, saved.Job.Set)
	after, _ := registry.Values(current.Entry, current.Job.Set)
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if before[name] != after[name] {
			return fmt.Sprintf("the saved run has %s=%s, not %s", name, before[name], after[name])
		}
	}
	return ""
}
