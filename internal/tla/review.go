package tla

// This file decides whether a search keeps its compiled code. Counted work omits the lookups, so
// a trial measures the time where that work cannot decide. A simulation has a stopwatch instead.

import "mc/model/transition"

const (
	// reviewGrowth is the factor by which a search grows before the next review, which visits up to reviewStates.
	reviewGrowth, reviewStates = 3, 128
	// retryGrowth is the factor by which a simulation grows before it tries again what it has dropped.
	retryGrowth = 16
	// A review looks for a flatter layout if the code leaves more than 1/flatteningShare of the evaluator's work.
	flatteningShare = 8
)

const slowerCode = "the compiled code was slower than the evaluator"

// warmUpStates returns the number of states in which new code can fill its tables before a review.
func (r *recoder) warmUpStates() int64 { return max(1, r.cost/max(1, r.perState)) }

// isDueForReview reports whether the code has had its time. A review comes early if the next
// level is much wider than the rest of the warm-up, which the trial then completes.
func (r *recoder) isDueForReview(p transition.Progress) bool {
	const width = 8
	missing := r.reviewAt - r.metered.states
	isEarly := p.Planned == 0 && r.metered.states-r.since.states < r.warmUpStates() && int64(p.Frontier) > width*missing
	return missing <= 0 || isEarly
}

// review replaces the code of a search if it is slower than the evaluator. It tries a better layout
// before it returns to the original System. It is given the work that the original System would still need.
// It fails if the code, which a search or simulation has already used, gives other results than the evaluator.
func (r *recoder) review(p transition.Progress, remaining int64) error {
	r.reviewAt = reviewGrowth * max(r.reviewAt, r.metered.states)
	reviewed := r.current
	affordable := min(int64(p.States), remaining/max(1, r.perState)) / measuredShare
	t := r.sampler.try(p, reviewed, reviewed, min(reviewStates, affordable))
	if t.differs {
		return transition.ErrRecoding
	}
	if p.Planned > 0 || p.IsHalted() {
		return nil
	}
	// The lookups of flat code seldom miss once its tables have filled, however long they take now.
	isFlatAndSavesWork := len(reviewed.program.Layout().WithHandles()) == 0 && t.residue < t.work
	isSlower := t.wasSlower() && !isFlatAndSavesWork
	if isSlower || t.residue > t.work/flatteningShare {
		r.flatten(p, remaining)
	}
	canReturn := remaining > conversionOf(p) && (p.Fits == nil || p.Fits(r.original))
	isStillSlow := isSlower && r.current == reviewed // flatten may have replaced the code.
	returns := isStillSlow && canReturn && !p.IsHalted()
	switch {
	case !returns:
	case r.mayFlatten(p):
		r.drop(slowerCode)
	default:
		r.stop(slowerCode)
	}
	return nil
}
