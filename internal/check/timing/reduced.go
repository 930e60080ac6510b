package timing

// This file shortens a search with the abstraction of its model.

import (
	"context"
	"slices"

	"mc/model/transition"
)

// unreducedStates is the size of a search below which the audit of a reduction costs more than the reduction saves.
const unreducedStates = 20_000

// RunReduced is Run, with the model's abstraction if the runs are many. Every
// trace is one of the model itself, because those of an abstraction can be spurious.
func (s Search) RunReduced(ctx context.Context, sys *transition.System) (Result, error) {
	return s.RunReducedAbove(ctx, sys, unreducedStates)
}

// RunReducedAbove is RunReduced for a given number of states that it first searches without the abstraction.
func (s Search) RunReducedAbove(ctx context.Context, sys *transition.System, unreduced int) (Result, error) {
	abstract := sys.Abstract(s.Properties)
	if abstract == nil || s.MaxStates <= unreduced {
		return s.Run(ctx, sys)
	}
	short := s
	short.MaxStates = unreduced
	r, err := short.Run(ctx, sys)
	open := r.untraced()
	if err != nil || r.Complete || open == nil || s.StopAtFirst && r.FirstTrace() >= 0 {
		return r, err
	}

	r, err = s.continueWith(ctx, abstract, r, open)
	isSpurious := false
	for _, i := range open {
		if f := &r.Findings[i]; f.Path != nil {
			f.Path = concrete(sys, s.Properties[i], f.Path)
			isSpurious = isSpurious || f.Path == nil
		}
	}
	open = r.untraced()
	r.Complete = r.Complete && !isSpurious
	if err != nil || open == nil || s.StopAtFirst && r.FirstTrace() >= 0 {
		return r, err
	}
	if audit := sys.Abstraction().Audit; isSpurious || audit != nil && audit(uint64(r.States), 1) != nil {
		return s.continueWith(ctx, sys, r, open)
	}
	return r, nil
}

// concrete takes the actions of an abstract trace in sys. It returns nil unless they decide p there too.
func concrete(sys *transition.System, p *transition.Property, abstract *transition.Path) *transition.Path {
	path := &transition.Path{Start: abstract.Start}
	for _, step := range abstract.Steps {
		after, enabled := sys.Successor(path.Last().Ptr(), step.Action)
		if !enabled {
			return nil
		}
		path.Steps = append(path.Steps, transition.Transition{Action: step.Action, After: after})
		if decided, _ := sys.DecidedAt(p, *path); decided {
			return path
		}
	}
	return nil
}

// continueWith searches sys for the properties with the given indexes. The other properties keep their earlier findings.
func (s Search) continueWith(ctx context.Context, sys *transition.System, earlier Result, open []int) (Result, error) {
	all := s.Properties
	s.Properties = nil
	for _, i := range open {
		s.Properties = append(s.Properties, all[i])
	}
	r, err := s.Run(ctx, sys)
	findings := slices.Clone(earlier.Findings)
	for j, i := range open {
		findings[i] = r.Findings[j]
	}
	r.Findings, r.Visited = findings, earlier.Visited+r.Visited
	return r, err
}

// untraced returns the indexes of the properties that have no trace.
func (r Result) untraced() (indexes []int) {
	for i, f := range r.Findings {
		if f.Path == nil {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
