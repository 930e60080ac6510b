package load

// This file decides whether the catalog's plan checks the liveness properties of a request.

import (
	"slices"

	"mc/run/internal/modes"
	"mc/run/internal/names"
	"mc/run/internal/profiles"
	"mc/run/registry"
	"mc/run/specfile"
)

// plansProgress reports whether mc may choose the bounds of a liveness check. A saved run keeps its own, and so does an expected result.
func (l *Loader) plansProgress() bool {
	isSaved := l.Saved != nil || l.Search.Dir != "" || l.Search.Result != ""
	return l.WithProgress && !isSaved && len(l.Expect) == 0
}

// asksAboutProgressOfRelease reports whether the request names only a release, and checks a liveness property.
// Such a request is a question, although it has no size.
func (l *Loader) asksAboutProgressOfRelease() bool {
	if !l.plansProgress() || l.Release == "" || l.Model != "" || len(l.Names) > 0 {
		return false
	}
	_, entry, err := l.Modes()
	if err != nil {
		return false
	}
	vocabulary, err := entry.Vocabulary(nil)
	isTemporal := func(name string) bool {
		p, _ := vocabulary.Property(name)
		return p.Temporal
	}
	return len(l.EventuallyAlways) > 0 || err == nil && slices.ContainsFunc(l.Check, isTemporal)
}

// progressOf returns the liveness question of a scenario, or nil if the spec's own bounds apply.
func (l *Loader) progressOf(t *Target, entry registry.Entry, unresolved *specfile.Spec) *modes.Progress {
	s := t.Scenario
	if !l.plansProgress() || len(t.Spec.Expect) > 0 || s.Catalog.Liveness.Searches == nil {
		return nil
	}
	p, written := &modes.Progress{Scenario: s}, unresolved.Set
	if t.IsQuestion() { // mc has written the other constants of this spec.
		written, _ = ParseAssignments("", t.Overrides.Set) // The target has accepted them.
		for _, parameter := range s.Catalog.Parameters {
			if _, isGiven := s.Given[parameter.Name]; isGiven {
				p.Fixed = append(p.Fixed, parameter.Constant)
			}
		}
	}
	for name, value := range written {
		assignments, _ := names.Constants(entry, l.Suite.Specs.Data, s.Release, map[string]string{name: value}) // As above.
		for _, a := range assignments {
			p.Fixed = append(p.Fixed, profiles.Words(entry).Constant(a.Constant))
		}
	}
	return p
}
