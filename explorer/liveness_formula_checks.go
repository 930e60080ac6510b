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
	// maxUnreduced limits the states of a search without VIEW, which the user has chosen and which often makes a model finite.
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

// unreducedSearch returns the model and the limits of a search with one reduction fewer. Without
// SYMMETRY, it has the user's limits, and then drops a VIEW in the same way.
func (s *search) unreducedSearch(depth int) (*transition.System, Options) {
	o := Options{MaxDepth: s.limits.MaxDepth, MaxStates: s.limits.MaxStates, maxUnreduced: s.opt.maxUnreduced}
	if s.opt.Symmetry {
		return s.m, o
	}
	states, depth := cmp.Or(s.opt.maxUnreduced, maxUnreduced), max(minUnreducedDepth, unreducedDepthFactor*depth)
	o.MaxDepth, o.MaxStates = min(depth, cmp.Or(o.MaxDepth, depth)), min(states, cmp.Or(o.MaxStates, states))
	return withoutView(s.m), o
}

// decideUnreduced repeats the search without SYMMETRY or VIEW, which can both hide a
// cycle and create one. If that search ends in time, its verdicts replace the others.
// Otherwise a property stays open under SYMMETRY, and has a caveat under VIEW.
// The arguments are the depth and the memory of the first search.
func (s *search) decideUnreduced(ctx context.Context, depth int, bytes uint64) error {
	fates := slices.DeleteFunc(s.temporal(), func(f *fate) bool { return !f.unconfirmed && (f.broken != nil || !s.record.Complete) })
	if s.m.Temporal == nil || s.reductions() == nil || len(fates) == 0 {
		return nil
	}
	defer s.progress.does("checking liveness without " + s.reductions()[0])()
	m, o := s.unreducedSearch(depth)
	o.Workers, o.Memory = s.opt.Workers, cmp.Or(memoryBeside(s.limits.Memory, s.withoutValues(bytes)), NoLimit)
	o.rehearsal, o.eagerStates = true, s.opt.eagerStates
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
	exact, err := newSearch(m, o)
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
		} else if s.opt.Symmetry && len(exact.cut.Reasons) > 0 {
			note += fmt.Sprintf(" (%v)", exact.cut.Reasons[0])
		} else if s.opt.Symmetry && result.open != "" {
			note = "; without SYMMETRY, " + result.open
		}
		f, finished := fates[i], failure == nil && exact.record.Complete && !exact.record.Exited && result.open == ""
		// A constraint can cut a real counterexample short, and effects can differ between two searches.
		isSound := exact.reductions() == nil || result.unsound == ""
		refutes := exact.record.Exhaustive() && s.m.Effects == nil && isSound
		switch {
		case result.broken != nil || finished && (f.broken == nil || refutes):
			result.p, result.early = f.p, false
			*f = *result
		case f.open != "":
			f.open += note
		case s.opt.Symmetry && f.broken == nil && !isLikeTLC(s.m):
			f.open = "SYMMETRY can hide a violation of a liveness property" + note
		case f.unsound != "":
			f.unsound += note
		}
		if why := exact.missingResource(result); why != nil && result.broken == nil {
			s.noteStop(f, s.ownLimit(*why))
		}
	}
	return nil
}

// missingResource returns the limit on time or memory, or the interrupt, that has stopped the check of f. It returns nil if none has.
func (s *search) missingResource(f *fate) *Reason {
	if i := slices.IndexFunc(s.cut.Reasons, endsCheck); i >= 0 {
		return &s.cut.Reasons[i]
	}
	if f.stoppedBy != nil && endsCheck(*f.stoppedBy) {
		return f.stoppedBy
	}
	return nil
}

// ownLimit converts the limit of an inner search, which has only the rest of the memory, to that of s.
func (s *search) ownLimit(why Reason) Reason {
	if why.Kind == Memory {
		why.Limit = s.limits.Memory
	}
	return why
}
