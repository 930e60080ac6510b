package specfile

import (
	"maps"
	"slices"
	"strings"

	"mc/internal/base/sourcefs"
)

// IsModule reports whether a model name or path refers to a TLA+ module.
func IsModule(name string) bool { return strings.EqualFold(sourcefs.Ext(name), ".tla") }

// ForModule returns the spec that checks a TLA+ module as its configuration says.
func ForModule(path string) *Spec {
	s := New(strings.TrimSuffix(sourcefs.Base(path), sourcefs.Ext(path)), Place{File: path})
	s.Model = path
	return s
}

// resolveModulePaths makes the paths in a spec file relative to the working directory.
func (s *Spec) resolveModulePaths() {
	if !IsModule(s.Model) {
		return
	}
	resolve := func(path *string) {
		if *path != "" {
			*path = sourcefs.Resolve(sourcefs.Dir(s.file), *path)
		}
	}
	resolve(&s.Model)
	resolve(&s.Config)
	resolve(&s.Incident)
	for i := range s.Library {
		resolve(&s.Library[i])
	}
}

// Clone returns a copy of s that can be overridden and resolved without changing s.
func (s *Spec) Clone() *Spec {
	c := *s
	c.Set, c.Expect, c.places = maps.Clone(s.Set), maps.Clone(s.Expect), maps.Clone(s.places)
	c.Without, c.Check, c.Library = slices.Clone(s.Without), slices.Clone(s.Check), slices.Clone(s.Library)
	c.Questions, c.foreign = slices.Clone(s.Questions), slices.Clone(s.foreign)
	return &c
}
