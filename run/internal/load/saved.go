package load

// This file stores a request in a run directory, and restores its spec.

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/core"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
)

// SavedRun records the command that started a run. The manifest of the run stores it as its note.
type SavedRun struct {
	Args []string `json:"args"`
	File string   `json:"file,omitempty"` // the name of the spec file
	Text string   `json:"text,omitempty"` // the contents of that file

	// Corrected is false if the run began with the release presets of f4025b4 or earlier.
	Corrected bool `json:"corrected,omitempty"`

	// Module and Config name the copies of the TLA+ files in the directory of a distributed run.
	Module string `json:"module,omitempty"`
	Config string `json:"config,omitempty"`

	Dir string `json:"-"` // where the run is now
}

// ParseSavedRun decodes the note of the run in dir. It reports false if the note has no command.
func ParseSavedRun(dir, note string) (*SavedRun, bool) {
	run := &SavedRun{Dir: dir}
	err := json.Unmarshal([]byte(note), run)
	return run, err == nil && len(run.Args) > 0
}

func (l *Loader) newSavedRun(spec *specfile.Spec) *SavedRun {
	run := &SavedRun{Args: l.Args, Text: spec.Text, Corrected: !spec.Uncorrected}
	if spec.Text != "" {
		run.File = strings.Join(l.Names, " ") // A run has one spec.
	}
	return run
}

func (r *SavedRun) encode() string {
	text, _ := json.Marshal(r) // Strings and booleans always have a JSON form.
	return string(text)
}

func (r *SavedRun) copyOf(name string) string { return filepath.Join(r.Dir, core.SourceDir, name) }

// restoreSaved gives a spec the files and presets of the run that the request continues, if any.
func (l *Loader) restoreSaved(spec *specfile.Spec) {
	if run := l.Saved; run != nil {
		spec.Uncorrected = !run.Corrected
		if run.Module != "" {
			spec.Model, spec.Config, spec.Library = run.copyOf(run.Module), run.copyOf(run.Config), nil
		}
		return
	}
	if !l.Search.Resume {
		return
	}
	manifest, err := explorer.ReadRun(l.Search.Dir)
	if err != nil {
		return // The search reports the error.
	}
	if run, ok := ParseSavedRun(l.Search.Dir, manifest.Note); ok {
		spec.Uncorrected = !run.Corrected
	} else {
		spec.Uncorrected = manifest.Model == ""
	}
}

// Shards opens the distributed search of a target in dir.
func (l *Loader) Shards(t Target, dir string) (explorer.Shards, error) {
	o := t.Job.Options
	o.Dir, o.Warn = dir, l.warn // Only the job of a saved search gets an identity.
	job := suite.Job(t.Spec, o, l.Version)
	job.Options.Dir = ""
	if l.Saved == nil {
		run := l.newSavedRun(t.Spec)
		if module := registry.Module(t.Entry); module != nil {
			run.Module, run.Config = filepath.Base(module.Files()[0]), filepath.Base(module.Config())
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
