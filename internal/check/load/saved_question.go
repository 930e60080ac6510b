package load

// This file identifies the check of a run directory.

import (
	"fmt"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/check/cache"
	"mc/internal/check/registry"
)

// Question has the resolved inputs of a check's searches. The expected verdicts are not among
// them, because mc judges the searches again when a run resumes with other expectations.
type Question struct {
	Model      string            `json:"model"`
	Sources    []Source          `json:"sources,omitempty"`
	Constants  map[string]string `json:"constants,omitempty"`
	Without    []string          `json:"without,omitempty"`
	Properties []string          `json:"properties,omitempty"`
	Identity   string            `json:"identity,omitempty"` // the initial state and the predicates
	Fairness   string            `json:"fairness,omitempty"` // empty if each property keeps its own assumption
	Symmetry   bool              `json:"symmetry,omitempty"`

	CountsViolations bool `json:"counts_violations,omitempty"`
	CountsCoverage   bool `json:"counts_coverage,omitempty"`

	hasEitherSize bool // An earlier release fell back to a smaller search, so the command may have fewer properties.
}

// Source is a file, an environment variable or the seed that a TLA+ module has read.
type Source struct {
	Name   string `json:"name"`
	Digest string `json:"digest"`
}

// questionOf returns the question of a resolved target that has a run directory.
func questionOf(t Target) *Question {
	o := t.Job.Options
	q := &Question{Model: t.Entry.Name(), Without: slices.Sorted(slices.Values(t.Job.Without)), Identity: o.Identity,
		Symmetry: o.Symmetry, CountsViolations: o.Continue, CountsCoverage: o.Coverage}

	// The loader has accepted the constants and the properties.
	q.Constants, _ = registry.Values(t.Entry, t.Job.Set)
	names, _ := checkedProperties(t.Entry, t.Spec)
	for _, p := range t.LookUp(names) {
		if isKnown := p.Kind != ""; !isKnown || p.Temporal && p.Fairness != o.Fairness {
			q.Fairness = o.Fairness
		}
		q.Properties = append(q.Properties, p.Name)
	}
	slices.Sort(q.Properties)

	if module := t.Entry.Module(); module != nil {
		source := module.System().Source
		files, environment := source.AllFiles()
		for _, f := range files {
			q.Sources = append(q.Sources, Source{f.Path, f.Digest})
		}
		for _, name := range slices.Sorted(maps.Keys(environment)) {
			q.Sources = append(q.Sources, Source{"$" + name, cache.Key([]string{name, environment[name]})})
		}
		if names := module.OmittedVariables(); names != nil { // A search may compute one of these names.
			q.Sources = append(q.Sources, Source{"the list of environment variables", cache.Key(names)})
		}
		if source.Seed != nil {
			q.Sources = append(q.Sources, Source{"random seed", fmt.Sprint(*source.Seed)})
		}
	}
	return q
}

func (q *Question) sourceNames() (names []string) {
	for _, s := range q.Sources {
		names = append(names, s.Name)
	}
	return names
}

func (q *Question) digests() (digests []string) {
	for _, s := range q.Sources {
		digests = append(digests, s.Digest)
	}
	return digests
}

// firstChanged returns the index of a source that the saved question lacks, or -1. A file may have moved, so its position identifies it.
func (q *Question) firstChanged(sources []Source) int {
	if i := slices.IndexFunc(sources, func(s Source) bool { return !slices.Contains(q.digests(), s.Digest) }); i >= 0 {
		return i
	}
	for i, s := range sources {
		if len(sources) == len(q.Sources) && s.Digest != q.Sources[i].Digest {
			return i
		}
	}
	return -1
}

// difference describes how the question of a saved run differs from the current one, or returns "".
// A later release may have further constants.
func (q *Question) difference(now *Question) string {
	changed := q.firstChanged(now.Sources)
	switch {
	case q.Model != now.Model:
		return fmt.Sprintf("the saved run checks model %s, not %s", q.Model, now.Model)
	case changed >= 0:
		return fmt.Sprintf("%q has changed since the run was saved", now.Sources[changed].Name)
	}
	for _, name := range slices.Sorted(maps.Keys(q.Constants)) {
		if value, isKnown := now.Constants[name]; isKnown && value != q.Constants[name] {
			return fmt.Sprintf("the saved run has %s=%s, not %s", name, q.Constants[name], value)
		}
	}
	isAdded := func(name string) bool { return !slices.Contains(q.Properties, name) }
	fitsSmallerSize := q.hasEitherSize && !slices.ContainsFunc(now.Properties, isAdded)
	switch {
	case q.Identity != now.Identity:
		return "the saved run has a different initial state or predicate"
	case !slices.Equal(q.Without, now.Without):
		return "the saved run disables different actions"
	case !slices.Equal(q.Properties, now.Properties) && !fitsSmallerSize:
		return "the saved run checks other properties: " + explorer.AbbreviateNames(q.Properties)
	case q.Fairness != now.Fairness:
		return "the saved run has a different fairness assumption"
	case q.Symmetry != now.Symmetry:
		return "the saved run has a different symmetry setting"
	case q.CountsViolations != now.CountsViolations:
		return countDifference("all violations", q.CountsViolations)
	case q.CountsCoverage != now.CountsCoverage:
		return countDifference("coverage", q.CountsCoverage)
	}
	return ""
}

func countDifference(what string, isSaved bool) string {
	if isSaved {
		return "the saved run counts " + what + ", but this run does not"
	}
	return "the saved run does not count " + what + ", but this run does"
}
