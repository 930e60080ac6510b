package tla

// This file finds and loads the built-in module of which a specification is an edited copy.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// versions returns the part of a transition.Source that compares specifications.
func (w *worker) versions(sys *transition.System) *transition.Versions {
	s := w.spec
	return &transition.Versions{
		Spec: s, Original: s.original, BlockingGuard: w.blockingGuard,
		Changes: func(other *transition.Versions, part transition.Part) []transition.ChangedDefinition {
			return s.changes(other.Spec.(*Spec), part)
		},
		Import: func(values map[string]string) (state transition.State, ignored []string, err error) {
			p, ignored, err := w.importState(values)
			if err == nil {
				state = sys.State(p)
			}
			return state, ignored, err
		},
	}
}

// original implements transition.Versions.Original.
func (s *Spec) original() *transition.Original {
	s.origin.once.Do(func() {
		if path := s.originalPath(); path != "" {
			s.origin.spec, s.origin.err = s.loadOriginal(path)
			s.origin.release = releaseOf(path)
			s.origin.isEdited = s.origin.err != nil || s.differsFrom(s.origin.spec)
		}
	})
	switch o := &s.origin; {
	case !o.isEdited:
		return nil
	case o.err != nil:
		return &transition.Original{Release: o.release, Err: o.err}
	default:
		return &transition.Original{Release: o.release, System: o.spec.System()}
	}
}

// releaseOf returns the earlier release that has a built-in file, or "" for the current one.
func releaseOf(path string) string {
	if release, _, ok := builtin.Release(path); ok {
		return release
	}
	return ""
}

// originalPath returns the built-in form of the outermost module that is a copy, in the release that is nearest
// to the copies. It returns "" if the specification has no copy whose text has changed.
func (s *Spec) originalPath() string {
	var originals []string
	own, isEdited := definitions{}, false
	for _, f := range s.resolved.Sources {
		if f.Module == "" || builtin.Is(f.Path) {
			continue
		}
		if path := s.copied(f); path != "" {
			file, err := source.ReadFile(path)
			originals, isEdited = append(originals, path), isEdited || err != nil || file.Text != f.File.Text
			own.read(f.File)
		}
	}
	if !isEdited {
		return ""
	}
	nearest, least := "", 0
	for _, root := range builtin.InAllReleases(originals[0]) {
		release, released := releaseOf(root), definitions{}
		for _, path := range originals {
			released.readPath(builtin.InRelease(release, path))
		}
		if n := own.countChanged(released) + released.countChanged(own); nearest == "" || n < least {
			nearest, least = root, n
		}
	}
	return nearest
}

// copied returns the built-in module that a user's module copies, or "". A copy has most of its definitions.
// Only a module with a diagram is compared with modules of other names, because the comparison takes time.
func (s *Spec) copied(f ir.Source) string {
	modules := builtin.Modules()
	if i := slices.IndexFunc(modules, func(path string) bool { return sourcefs.Base(path) == sourcefs.Base(f.Path) }); i >= 0 {
		modules = modules[i : i+1]
	} else if !s.scope.Defines(transition.DiagramOperator) {
		return ""
	}
	own := definitions{}
	own.read(f.File)
	for _, path := range modules {
		theirs, shared := definitions{}, 0
		theirs.readPath(path)
		for name := range theirs {
			if _, found := own[name]; found {
				shared++
			}
		}
		if 2*shared > len(theirs) {
			return path
		}
	}
	return ""
}

// readPath is read for the file at a path. It ignores a missing file.
func (d definitions) readPath(path string) {
	if f, err := source.ReadFile(path); err == nil {
		d.read(f)
	}
}

// countChanged counts the definitions that other lacks, or in which it uses other names.
func (d definitions) countChanged(other definitions) (n int) {
	for name, def := range d {
		if was, found := other[name]; !found || !slices.Equal(was.uses, def.uses) {
			n++
		}
	}
	return n
}

// loadOriginal loads a built-in module with those constants and properties of s that it knows.
func (s *Spec) loadOriginal(path string) (*Spec, error) {
	resolved, scope, err := resolve.LoadWithScope(resolve.Options{Module: path, DefinitionsOnly: true})
	if err != nil {
		return nil, publicError(err)
	}
	local := definitions{}
	for _, f := range resolved.Sources {
		local.read(f.File)
	}
	o := Options{Set: map[string]string{}, Check: []string{}, AllStates: true, AllowAmbiguous: true, ForProof: true,
		Context: s.budget.Load().Context(), Memory: s.options.Memory}
	for key, text := range s.Constants() {
		name, _, _ := strings.Cut(key, "[") // The module of a LOCAL definition may have another name.
		if _, isLocal := local[name]; isLocal || scope.Defines(name) {
			o.Set[name], o.Literal = text, append(o.Literal, name)
		}
	}
	o.Check = slices.DeleteFunc(slices.Concat(o.Check, s.Invariants(), s.Properties()), func(name string) bool { return !scope.Defines(name) })
	o.Predicates = s.options.Predicates
	original, err := Load(path, o)
	if err != nil && o.Predicates != nil { // A predicate may use a new definition.
		o.Predicates = nil
		original, err = Load(path, o)
	}
	if e, ok := errors.AsType[*Error](err); ok {
		err = errors.New(e.Message) // The full report has several lines.
	}
	if err != nil {
		return nil, fmt.Errorf("it failed to load: %w", err)
	}
	for _, name := range slices.Sorted(maps.Keys(original.Constants())) {
		if name, _, _ = strings.Cut(name, "["); o.Set[name] == "" {
			return nil, fmt.Errorf("the configuration does not set the constant %s", name)
		}
	}
	return original, nil
}

// differsFrom reports whether the behavior of s, or a property that the original also checks, uses a changed definition.
func (s *Spec) differsFrom(original *Spec) bool {
	parts := []transition.Part{{}, {Fairness: true}}
	for _, name := range slices.Concat(original.Invariants(), original.Properties()) {
		parts = append(parts, transition.Part{Property: name})
	}
	return s.changedAmong(original, usedDefinitions(nil, s.resolved.Next.Expr)) != nil ||
		slices.ContainsFunc(parts, func(p transition.Part) bool { return s.changes(original, p) != nil })
}
