package explorer

// This file decides what follows when a model's symmetry fails its audit; see transition.SymmetryAudit.

import (
	"cmp"
	"context"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// failedAudit is the reason for a verdict that an unsound symmetry leaves open.
const failedAudit = "the search used an unsound SYMMETRY, which can hide states"

// withAudit returns a model whose workers audit its symmetry if the options use that symmetry.
func withAudit(m *transition.System, opt Options) *transition.System {
	if m.AuditSymmetry == nil {
		return m
	}
	var audit *transition.SymmetryAudit
	if opt.Symmetry {
		audit = opt.audit
	}
	return m.Edit(func(worker *transition.System) { worker.AuditSymmetry(audit) })
}

// concludeAudit adds the result of the audit to r. After a failure, a search with the symmetry proves only its traces.
func (s *search) concludeAudit(r *Result[transition.State]) {
	r.Asymmetry = s.opt.audit.Failure()
	r.Unreduced = r.Asymmetry != "" && !s.opt.Symmetry
	if r.Asymmetry != "" && s.opt.Symmetry && !isLikeTLC(s.m) {
		s.record.Restriction = cmp.Or(s.record.Restriction, failedAudit)
	}
}

func isLikeTLC(m *transition.System) bool { return m.Source != nil && m.Source.LikeTLC }

// auditSymmetry repeats the search without a symmetry that has failed its audit.
// The first search still runs to its end, because its traces are real and it finds them sooner.
func auditSymmetry(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	if m == nil || m.AuditSymmetry == nil || !opt.Symmetry {
		return next(ctx, m, opt)
	}
	opt.audit = new(transition.SymmetryAudit)
	if reducedStates, ok := startsUnreduced(m, opt); ok {
		opt.Symmetry = false
		return runUnreduced(ctx, next, m, opt, reducedStates, 0)
	}
	began := time.Now()
	reduced, err := next(ctx, m, opt)
	if err != nil || !needsUnreducedSearch(reduced, opt) {
		return reduced, err
	}
	if opt.OnUnreduced != nil {
		opt.OnUnreduced(reduced.Asymmetry)
	}
	if isLikeTLC(m) {
		return findHiddenViolation(ctx, next, m, opt, reduced, time.Since(began))
	}
	if opt.Result != "" { // The directory belongs to the sharded run.
		opt = opt.inMemory()
	} else if err := discardRun(opt.Dir, reduced); err != nil {
		return nil, err
	}
	return searchUnreduced(ctx, next, m, opt, reduced, time.Since(began))
}

// startsUnreduced reports whether the audit has failed before the search: in a saved
// run that has already dropped the symmetry, or because the model cannot be audited.
// It also returns the size of the complete search that the saved run has replaced, or 0.
func startsUnreduced(m *transition.System, opt Options) (reducedStates uint64, ok bool) {
	if opt.Result != "" || isLikeTLC(m) {
		return 0, false
	}
	if !opt.Resume {
		m.ForWorker().AuditSymmetry(opt.audit)
	} else if saved, err := readSummary(opt.diskOrOS(), opt.Dir); err == nil && saved.Origin != nil && !saved.Origin.Symmetry {
		opt.audit.Fail(saved.Origin.Asymmetry)
		if first := saved.Origin.FirstSearch; first != nil && !m.HasExtendedView() {
			reducedStates = first.States
		}
	}
	return reducedStates, opt.audit.Failure() != ""
}

// needsUnreducedSearch reports whether a verdict depends on an unsound symmetry, and a search without it may
// decide more. A saved run that a limit has stopped stays as it is, so that it can be resumed.
func needsUnreducedSearch(r *Result[transition.State], opt Options) bool {
	if r.Asymmetry == "" || !hasOpenProperty(r) {
		return false
	}
	isSaved := r.Checkpoint != "" || opt.Result != ""
	return !slices.ContainsFunc(r.Cut.Reasons, func(why Reason) bool { return isSaved || endsCheck(why) })
}

// searchUnreduced searches without the symmetry, in the time that the reduced search has left.
func searchUnreduced(ctx context.Context, next searchFunc, m *transition.System, opt Options, reduced *Result[transition.State], spent time.Duration) (*Result[transition.State], error) {
	opt.Symmetry, opt.Resume = false, false
	r, err := runUnreduced(ctx, next, m, opt, completeStates(reduced), spent)
	if err != nil {
		return nil, err
	}
	r.Elapsed += reduced.Elapsed
	keepConfirmed(r, reduced)
	return r, nil
}

// completeStates returns the number of states of a complete search, and otherwise 0.
func completeStates(r *Result[transition.State]) uint64 {
	if !r.Complete || len(r.Cut.Reasons) > 0 {
		return 0
	}
	return r.States.Distinct
}

// runUnreduced runs the search without the symmetry. It keeps reducedStates for a result that a limit stops.
func runUnreduced(ctx context.Context, next searchFunc, m *transition.System, opt Options, reducedStates uint64, spent time.Duration) (*Result[transition.State], error) {
	if reducedStates > 0 && !m.HasExtendedView() {
		opt.firstSearch = &firstSearch{States: reducedStates}
	}
	r, err := inRemainingTime(ctx, next, m, opt, spent)
	if err == nil && len(r.Cut.Reasons) > 0 {
		r.ReducedStates = reducedStates
	}
	return r, err
}

// findHiddenViolation returns TLC's result, which is that of the reduced search, unless the symmetry has hidden a violation.
// The result is incomplete if a limit stops only the search without the symmetry.
func findHiddenViolation(ctx context.Context, next searchFunc, m *transition.System, opt Options, reduced *Result[transition.State], spent time.Duration) (*Result[transition.State], error) {
	r, err := rehearseFirst(m, opt.inMemory(), reduced, func(opt Options) (*Result[transition.State], error) {
		return searchUnreduced(ctx, next, m, opt, reduced, spent)
	})
	if err != nil {
		return nil, err
	}
	if countViolated(r) > countViolated(reduced) {
		r.Kept, r.Checkpoint = reduced.Kept, reduced.Checkpoint
		return r, nil
	}
	reduced.ReducedStates = r.ReducedStates
	leaveOpenAtLimits(reduced, slices.DeleteFunc(r.Cut.Reasons, func(why Reason) bool { return reduced.Cut.By(why.Kind) }))
	return reduced, nil
}

func countViolated(r *Result[transition.State]) (n int) {
	for _, p := range r.Properties {
		if p.Verdict == model.Violated {
			n++
		}
	}
	return n
}
