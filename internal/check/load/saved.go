package load

// This file describes the check that a run directory holds, and opens that directory.

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/sourcefs"
	"mc/internal/check/cache"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model/transition"
)

const savedRunFormat = "mc.run/1"

// SavedRun describes the check of a run directory. Its JSON form is a stored format.
type SavedRun struct {
	Format string `json:"format"`

	// Question identifies the check. It is nil if only the engine can identify the run of an earlier release.
	Question *Question `json:"question,omitempty"`

	// Request selects the spec again. It is nil if another command or program saved the run.
	Request *SavedRequest `json:"request,omitempty"`

	File string `json:"file,omitempty"` // the name of the spec file
	Text string `json:"text,omitempty"` // the contents of that file

	// Module and Config name the copies of the TLA+ files in the directory of a sharded run.
	Module string `json:"module,omitempty"`
	Config string `json:"config,omitempty"`

	// Defaults has the constants for which mc chose another value when the run began than it does now.
	Defaults map[string]string `json:"defaults,omitempty"`
	Reading  Reading           `json:"reading,omitzero"`

	Dir string `json:"-"` // where the run is now
}

// Reading says how an earlier release read the files of a run. The zero value is today's reading.
type Reading struct {
	Lenient     bool   `json:"lenient,omitempty"`     // see tla.Options
	Literal     bool   `json:"literal,omitempty"`     // a word that replaces a string is a model value
	Uncorrected bool   `json:"uncorrected,omitempty"` // see specfile.Spec
	Builtin     string `json:"builtin,omitempty"`     // the release whose built-in TLA+ files the run checks

	predicatesAreAList bool // a spec with predicates and without the key check has no other properties
}

// SavedRequest has the parts of a [Request] that a result depends on. It grants no permission and names no output.
type SavedRequest struct {
	Names     []string        `json:"names,omitempty"`
	Model     string          `json:"model,omitempty"`
	Question  *modes.Question `json:"question,omitempty"`
	Overrides Overrides       `json:"overrides,omitzero"`

	Strict    bool   `json:"strict,omitempty"`
	Widen     bool   `json:"widen,omitempty"`
	Minimize  bool   `json:"minimize,omitempty"`
	Continue  bool   `json:"continue,omitempty"`
	Coverage  bool   `json:"coverage,omitempty"`
	Digests   bool   `json:"digests,omitempty"`
	NoCompile bool   `json:"no_compile,omitempty"`
	Seed      uint64 `json:"seed,omitempty"`

	Limits SavedLimits `json:"limits,omitzero"`
}

// SavedLimits are the limits of the latest attempt. A resumed run may have others.
type SavedLimits struct {
	Depth  int           `json:"depth,omitempty"`
	States uint64        `json:"states,omitempty"`
	Time   time.Duration `json:"time,omitempty"`
	Memory uint64        `json:"memory,omitempty"`
}

func newSavedRequest(r Request) *SavedRequest {
	o := r.Search
	return &SavedRequest{Names: r.Names, Model: r.Model, Question: r.Question, Overrides: r.Overrides,
		Strict: r.Strict, Widen: r.Widen == Always, Minimize: r.Minimize, Continue: o.Continue, Coverage: o.Coverage, Digests: o.Sums,
		NoCompile: r.NoCompile, Seed: r.Runtime.Seed, Limits: SavedLimits{o.MaxDepth, o.MaxStates, o.Timeout, o.Memory}}
}

// Restore returns the request that loads the spec of the run, as it was when the run began.
func (r *SavedRun) Restore() Request {
	s := r.Request
	req := Request{Names: s.Names, Model: s.Model, Question: s.Question, Overrides: s.Overrides,
		Minimize: s.Minimize, NoCompile: s.NoCompile, Continues: r, IsRestored: true}
	req.Search = explorer.Options{Continue: s.Continue, Coverage: s.Coverage, Sums: s.Digests, Keep: true,
		MaxDepth: s.Limits.Depth, MaxStates: s.Limits.States, Timeout: s.Limits.Time, Memory: s.Limits.Memory}
	req.Runtime.Seed, req.Runtime.NoDeadlock, req.Strict = s.Seed, s.Overrides.NoDeadlock, s.Strict
	if s.Widen {
		req.Widen = Always
	}
	return req
}

// ReadRun returns the check in a run directory. It converts the run of an earlier release, which stored a
// command line. The function parse reads such a line, and returns nil unless it is that of a check.
func (h Host) ReadRun(dir string, parse func(args []string) *Request) (*SavedRun, error) {
	manifest, err := explorer.ReadRun(dir)
	if err != nil && !errors.As(err, new(*explorer.NothingToResume)) {
		return nil, err
	}
	note, unread := suite.StoredQuestion(dir)
	switch {
	case !errors.Is(unread, fs.ErrNotExist):
		err = unread
	case manifest != nil:
		note = manifest.Note
	}
	if err != nil {
		return nil, err
	}
	run := &SavedRun{Dir: dir}
	if json.Unmarshal([]byte(note), run) != nil || run.Format == "" {
		return h.convertRun(dir, note, manifest, parse), nil
	}
	if run.Format != savedRunFormat {
		return nil, &explorer.RunMismatchError{Path: dir, What: "it has format " + run.Format + ", but this program reads " + savedRunFormat}
	}
	if run.Question != nil {
		run.Reading.Builtin = builtin.ReleaseWith(run.Question.digests())
		h.keepFormerDefaults(run, run.Question.Constants)
	}
	return run, nil
}

// keepFormerDefaults adds to the defaults of a run the switches that its stored constants predate.
func (h Host) keepFormerDefaults(run *SavedRun, stored map[string]string) {
	entry, isKnown := h.Suite.Models.Find(run.Question.Model)
	if !isKnown {
		return
	}
	if former := entry.Profile(stored).FormerDefaults(stored); former != nil {
		run.Defaults = collect.Merged(run.Defaults, former)
	}
}

func (l *Loader) newSavedRun(t Target) *SavedRun {
	run := &SavedRun{Format: savedRunFormat, Question: questionOf(t), Request: newSavedRequest(l.Request), Text: t.Spec.Text}
	if run.Text != "" {
		run.File = strings.Join(l.Names, " ") // A run has one spec.
	}
	if l.Continues != nil {
		run.Defaults, run.Reading = l.Continues.Defaults, l.Continues.Reading
	}
	return run
}

// keepProperties limits a spec to its predicates if the run has checked nothing else. The run may be nil.
func (r *SavedRun) keepProperties(spec *specfile.Spec) {
	if r == nil || spec.Check != nil || len(spec.Questions) == 0 {
		return
	}
	names := spec.PredicateNames()
	if r.Reading.predicatesAreAList || r.Question != nil && slices.Equal(r.Question.Properties, slices.Sorted(slices.Values(names))) {
		spec.Check = names
	}
}

func (r *SavedRun) encode() string {
	text, _ := json.Marshal(r) // Plain data always has a JSON form.
	return string(text)
}

func (r *SavedRun) copyOf(name string) string {
	return filepath.Join(r.Dir, transition.SourceDir, name)
}

// OpenRun opens the run directory of a target. It refuses to replace a run, and to continue the run of another question.
func (l *Loader) OpenRun(t Target) (_ *suite.RunDir, err error) {
	dir, now, stored := l.Search.Dir, l.newSavedRun(t), l.Continues
	if l.IsRestored {
		return suite.ReadRunDir(dir), stored.requireQuestion(now.Question)
	}
	d, err := suite.LockRunDir(dir, now.Question.sourceNames(), l.Warnings.Warn)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			d.Close()
		}
	}()
	if manifest, _ := explorer.ReadRun(dir); manifest != nil && manifest.Sharded {
		return nil, &explorer.RunMismatchError{Path: dir, What: "the directory holds a sharded run"}
	}
	_, err = l.ReadRun(dir, func([]string) *Request { return nil })
	switch isEmpty := errors.As(err, new(*explorer.NothingToResume)); {
	case isEmpty && !l.Search.Resume:
		return d, d.Begin(now.encode())
	case err != nil:
		return nil, err
	case stored == nil: // The request does not resume, or the run has appeared since it was read.
		return nil, &explorer.RunExistsError{Dir: dir, Ended: d.HasVerdict()}
	}
	if err := stored.requireQuestion(now.Question); err != nil {
		return nil, err
	}
	keepsVerdict := stored.hasRequestOf(now) && l.Widen != Always // A limit is the normal end of a requested widening.
	d.Continue(now.encode(), stored.Question != nil || stored.hasRequestOf(now), keepsVerdict)
	return d, nil
}

func (r *SavedRun) requireQuestion(now *Question) error {
	if r.Question == nil {
		return nil
	}
	if difference := r.Question.difference(now); difference != "" {
		return &explorer.RunMismatchError{Path: r.Dir, What: difference}
	}
	return nil
}

// hasRequestOf reports whether two runs differ at most in their limits.
func (r *SavedRun) hasRequestOf(other *SavedRun) bool {
	withoutLimits := func(request SavedRequest) string {
		request.Limits = SavedLimits{}
		return cache.Key(request)
	}
	return r.Request != nil && r.Text == other.Text && withoutLimits(*r.Request) == withoutLimits(*other.Request)
}

// Shards opens the sharded search of a target in dir.
func (l *Loader) Shards(t Target, dir string) (explorer.Shards, error) {
	o := t.Job.Options
	o.Dir, o.Warn = dir, l.Warnings.Warn // Only the job of a saved search gets an identity.
	t.Job = l.newJob(&t, o)
	t.Job.Options.Dir = ""
	if !l.IsRestored {
		run := l.newSavedRun(t)
		if module := t.Entry.Module(); module != nil {
			run.Module, run.Config = sourcefs.Base(module.Files()[0]), sourcefs.Base(module.Config())
		}
		t.Job.Options.Note = run.encode()
	}
	return t.Entry.Shards(t.Job, dir)
}
