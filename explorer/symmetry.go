package explorer

// This file decides what follows when a model's symmetry fails its audit; see transition.SymmetryAudit.

import (
	"cmp"
	"context"
	"fmt"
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

// searchWithSymmetry is searchWithAbstraction, but it repeats the search without a symmetry that has failed its
// audit. The first search still runs to its end, because its traces are real and it finds them sooner.
func searchWithSymmetry(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	if m == nil || m.AuditSymmetry == nil || !opt.Symmetry {
		return searchWithAbstraction(ctx, m, opt)
	}
	opt.audit = new(transition.SymmetryAudit)
	if startsUnreduced(m, opt) {
		opt.Symmetry = false
		return runSearch(ctx, m, opt)
	}
	began := time.Now()
	reduced, err := runSearch(ctx, m, opt)
	if err != nil || !needsUnreducedSearch(reduced, opt) {
		return reduced, err
	}
	if isLikeTLC(m) {
		return findHiddenViolation(ctx, m, opt, reduced, time.Since(began))
	}
	if opt.Result != "" { // The directory belongs to the sharded run.
		opt.Dir, opt.Checkpoint, opt.Keep = "", 0, false
	} else if err := discardRun(opt.Dir, reduced); err != nil {
		return nil, err
	}
	return searchUnreduced(ctx, m, opt, reduced, time.Since(began))
}

// startsUnreduced reports whether the audit has failed before the search: in a saved
// run that has already dropped the symmetry, or because the model cannot be audited.
func startsUnreduced(m *transition.System, opt Options) bool {
	if opt.Result != "" || isLikeTLC(m) {
		return false
	}
	if !opt.Resume {
		m.ForWorker().AuditSymmetry(opt.audit)
	} else if saved, err := readSummary(opt.diskOrOS(), opt.Dir); err == nil && saved.Origin != nil && !saved.Origin.Symmetry {
		opt.audit.Fail(saved.Origin.Asymmetry)
	}
	return opt.audit.Failure() != ""
}

// needsUnreducedSearch reports whether a verdict depends on an unsound symmetry, and a search without it may
// decide more. A saved run that a limit has stopped stays as it is, so that it can be resumed.
func needsUnreducedSearch(r *Result[transition.State], opt Options) bool {
	isOpen := func(p PropertyResult[transition.State]) bool { return !p.hasTrace() && p.Witness != StoppedAtFirst }
	if r.Asymmetry == "" || len(r.Properties) > 0 && !slices.ContainsFunc(r.Properties, isOpen) {
		return false
	}
	isSaved := r.Checkpoint != "" || opt.Result != ""
	return !slices.ContainsFunc(r.Cut.Reasons, func(why Reason) bool { return isSaved || why.Kind != MaxDepth && why.Kind != MaxStates })
}

// searchUnreduced searches without the symmetry, in the time that the reduced search has left.
func searchUnreduced(ctx context.Context, m *transition.System, opt Options, reduced *Result[transition.State], spent time.Duration) (*Result[transition.State], error) {
	timeout := opt.Timeout
	if opt.Symmetry, opt.Resume, opt.Result = false, false, ""; timeout > 0 {
		opt.Timeout = max(time.Nanosecond, timeout-spent)
	}
	r, err := runSearch(ctx, m, opt)
	if err != nil {
		return nil, err
	}
	for i, why := range r.Cut.Reasons {
		if why.Kind == Timeout {
			r.Cut.Reasons[i].Limit = uint64(timeout)
		}
	}
	r.Elapsed += reduced.Elapsed
	keepConfirmed(r, reduced)
	return r, nil
}

// findHiddenViolation returns TLC's result, which is that of the reduced search, unless the symmetry has hidden a violation.
func findHiddenViolation(ctx context.Context, m *transition.System, opt Options, reduced *Result[transition.State], spent time.Duration) (*Result[transition.State], error) {
	opt.Dir, opt.Checkpoint, opt.Keep, opt.rehearsal = "", 0, false, true
	r, err := searchUnreduced(ctx, m, opt, reduced, spent)
	if err != nil {
		return nil, err
	}
	if countViolated(r) > countViolated(reduced) {
		r.Kept, r.Checkpoint = reduced.Kept, reduced.Checkpoint
		return r, nil
	}
	if len(r.Cut.Reasons) > 0 {
		reduced.Asymmetry += fmt.Sprintf("; a search without it stopped at a limit (%v), so it may hide a violation", r.Cut.Reasons[0])
	}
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
