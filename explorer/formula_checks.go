package explorer

// This file adds two checks of temporal formulas to the one at the end of a search.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"mc/model/transition"
)

const (
	// firstCheck is the number of states at the first periodic check. Each further
	// check takes place at twice the number.
	firstCheck = 100_000
	// checkedShare is the ratio of that number to the states that the check uses. All
	// periodic checks together then cost at most a quarter of the final one.
	checkedShare = 8
	// maxUnreduced limits the states of a search without SYMMETRY and VIEW.
	maxUnreduced = 1_000_000
	// The depth of that search is at most unreducedDepthFactor times that of the reduced search,
	// or minUnreducedDepth. The values that a VIEW hides often grow with each step.
	minUnreducedDepth, unreducedDepthFactor = 1000, 10
)

func (d *decision) violatedEarly() bool {
	return slices.ContainsFunc(d.fates, func(f *fate) bool { return f.early })
}

// checksLivenessEarly reports whether the search should look for counterexamples before it
// ends, so that a large or infinite model gets an answer.
func (s *search) checksLivenessEarly() bool {
	return s.m.Temporal != nil && !s.opt.KeepGoing && s.opt.migration == nil && !s.settled() && len(s.temporal()) > 0
}

// earlyCheckDue reports whether the level that was just added calls for an early check, and
// on how many states. The answer depends only on counts.
func (l *levelCounts) earlyCheckDue() (states uint64, due bool) {
	first, expanded := cmp.Or(l.s.opt.firstCheck, firstCheck), l.distinct()-l.lastSize()
	round := bits.Len64(l.distinct() / first)
	if round == bits.Len64(expanded/first) || !l.s.checksLivenessEarly() {
		return 0, false
	}
	return min(expanded, first<<(round-1)/checkedShare), true
}

// checkLivenessEarly looks for counterexamples among the states that were expanded first.
// It keeps only those that are certain.
func (s *search) checkLivenessEarly(source graphSource, states uint64) error {
	open := slices.DeleteFunc(s.temporal(), func(f *fate) bool { return f.early })
	if len(open) == 0 {
		return nil
	}
	err := s.decideOnGraph(source, states, open, s.limits.Halted)
	for _, f := range open {
		f.early = f.broken != nil && !f.unconfirmed
		if !f.early {
			*f = fate{p: f.p, part: f.part, fairness: f.fairness}
		}
	}
	return err
}

// decideUnreduced repeats the search without SYMMETRY and VIEW, which can both hide a
// cycle and create one. If that search ends in time, its verdicts replace the others.
// The arguments are the depth and the memory of the first search.
func (s *search) decideUnreduced(ctx context.Context, depth int, bytes uint64) error {
	fates := slices.DeleteFunc(s.temporal(), func(f *fate) bool { return !f.unconfirmed && (f.broken != nil || !s.record.Complete) })
	if s.m.Temporal == nil || s.reductions() == nil || len(fates) == 0 {
		return nil
	}
	defer s.progress.does("checking liveness without SYMMETRY and VIEW")()
	states, depth := cmp.Or(s.opt.maxUnreduced, maxUnreduced), max(minUnreducedDepth, unreducedDepthFactor*depth)
	o := Options{Workers: s.opt.Workers, MaxDepth: min(depth, cmp.Or(s.limits.MaxDepth, depth)), MaxStates: min(states, cmp.Or(s.limits.MaxStates, states)),
		Memory: cmp.Or(memoryBeside(s.limits.Memory, s.withoutValues(bytes)), NoLimit), rehearsal: true, eagerStates: s.opt.eagerStates}
	if s.limits.Timeout > 0 {
		o.Timeout = max(1, s.limits.TimeLeft()+s.m.LoadTime)
	}
	for _, f := range fates {
		o.Check = append(o.Check, f.p.Name)
	}
	for _, d := range s.decisions {
		if d.fates == nil && s.m.Effects != nil { // The effects of a safety property can change the behaviors.
			o.Check = append(o.Check, d.Property.Name)
		}
	}
	exact, err := newSearch(s.m.Edit(func(m *transition.System) { m.Key, m.KeyWords = nil, 0 }), o)
	if err != nil {
		return err
	}
	e, err := newEngine(exact)
	if err != nil {
		return err
	}
	defer e.close()
	var failure *transition.Failure
	if err := e.explore(ctx); err != nil && !errors.As(err, &failure) {
		return err
	}
	exact.record.Excluded = exact.total.Outside > 0
	for i, result := range exact.temporal() {
		note := fmt.Sprintf("; a search without the reduction found no violation before it stopped at %d states", exact.total.Expanded+exact.cut.Frontier)
		if failure != nil {
			note = "; a search without the reduction ended in an evaluation error"
		}
		f, finished := fates[i], failure == nil && exact.record.Complete && !exact.record.Exited && result.open == ""
		// A constraint can cut a real counterexample short, and effects can differ between two searches.
		refutes := exact.record.Exhaustive() && s.m.Effects == nil
		switch {
		case result.broken != nil || finished && (f.broken == nil || refutes):
			result.p, result.early = f.p, false
			*f = *result
		case f.open != "":
			f.open += note
		case f.unsound != "":
			f.unsound += note
		}
	}
	return nil
}
