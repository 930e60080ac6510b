package suite

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/traces"
)

// Job is the exploration, or the play, that a resolved spec asks for. Version
// is of the program that runs it.
func Job(s *specfile.Spec, o explorer.Options, version string) registry.Job {
	o.Identity = ""
	if o.Dir != "" || o.Result != "" {
		o.Identity, o.Revision = identity(s), revision(s)
	}
	method := registry.Ordinary
	if s.SearchesTimings() {
		method = registry.AnyTiming
	}
	return registry.Job{
		Spec:    traces.Spec{Name: s.Name, Title: s.Title, Hash: s.Hash, Refs: s.Refs, Mode: s.Mode},
		Version: version, Set: s.Constants(), Without: s.Without, Options: o, Method: method,
	}
}

// Run plays the spec's script, or explores its model.
func Run(ctx context.Context, entry *registry.Entry, s *specfile.Spec, job registry.Job) (*report.Outcome, error) {
	if err := tlaload.RefuseProof(s); err != nil {
		return nil, err
	}
	if sc := s.Script(); sc != nil && s.AnyTiming {
		return entry.PlayAnyTiming(ctx, job, *sc)
	} else if sc != nil {
		return entry.PlayWithinLimits(ctx, job, *sc)
	}
	return entry.Check(ctx, job)
}

// Options are what a spec says of the search itself.
func Options(s *specfile.Spec) explorer.Options {
	return explorer.Options{
		Check: s.Check, Fairness: s.Fairness, Symmetry: s.Symmetry == specfile.On,
		StopAtFirst: specfile.IsModule(s.Model) && len(s.Expect)+len(s.Questions) == 0, // as TLC does
		MaxDepth:    s.Limits.Depth, MaxStates: s.Limits.States, Timeout: s.Limits.Time, Memory: uint64(s.Limits.Memory),
	}
}

// identity describes the initial state and the predicates of a spec, whatever
// their order and spacing. The engine compares constants, rules and properties.
// Saved runs store this text, so its format must not change.
func identity(s *specfile.Spec) string {
	var parts []string
	for _, g := range s.Init {
		parts = append(parts, fmt.Sprintf("init %q %q %q", g.Key, g.Of, g.Values))
	}
	for _, q := range s.Questions {
		kind := "predicate"
		if q.EventuallyAlways {
			kind = "progress claim"
		}
		parts = append(parts, fmt.Sprintf("%s %q %t %q", kind, q.Name, q.Goal, strings.Join(strings.Fields(q.Text), "")))
	}
	slices.Sort(parts)
	return strings.Join(parts, "; ")
}

// revision is the exact input of the model, including what identity normalizes.
func revision(s *specfile.Spec) string {
	text := fmt.Sprintf("%q %q %q", s.Constants(), s.Without, s.Init)
	for _, q := range s.Questions {
		text += fmt.Sprintf(" %q", q.Text)
	}
	if specfile.IsModule(s.Model) {
		text += " " + s.Hash
	}
	return text
}
