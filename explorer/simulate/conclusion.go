package simulate

// This file completes the result of a simulation after its last walk.

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"mc/internal/base/budget"
	"mc/internal/base/english"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
)

func isViolation(p Property[transition.State]) bool { return p.Found && !p.Kind.IsGoal() }

// addPostconditions appends a result for each postcondition. After a violation that ends
// the simulation, they are evaluated only for their effects.
func addPostconditions(ctx context.Context, m *transition.System, o Options, r *Result[transition.State]) error {
	if m.Source == nil || m.Source.Conclude == nil || r.Interrupted {
		return nil
	}
	summary := transition.Summary{Status: transition.Status{Generated: r.Walks + r.Steps, Traces: r.Walks}}
	if m.Effects != nil {
		summary.Status, _ = m.Effects.Ended()
	}
	if i := slices.IndexFunc(r.Properties, isViolation); i >= 0 {
		summary.Counterexample = &transition.Lasso{Path: *r.Properties[i].Short}
	}
	results, _ := m.Conclude(ctx, budget.Limits{Time: o.Timeout, Spent: r.Elapsed, Memory: cmp.Or(o.Memory, budget.Memory(m.Budget.Context()))}, summary)
	for _, result := range results {
		switch {
		case summary.Counterexample != nil && (!o.KeepGoing || m.Source.LikeTLC && r.Walks == 0):
		case result.Err != nil && ctx.Err() != nil:
			r.Interrupted = true
		case result.Err != nil:
			return result.Err
		default:
			r.Properties = append(r.Properties, Property[transition.State]{Name: result.Name, Kind: model.Always, Postcondition: true,
				Found: result.Failure != "", Witness: result.Failure, Premise: true})
		}
	}
	return nil
}

// resultAtLimit returns the result of the walks that ended before an overflow, and the overflow.
// The result is nil if it would be empty.
func (s *simulation) resultAtLimit(overflow error) (*Result[transition.State], error) {
	walks, _ := s.totals()
	if walks == 0 && !slices.ContainsFunc(s.finds, func(f find) bool { return f.met }) {
		return nil, overflow
	}
	r, err := s.result()
	if err != nil {
		return nil, err
	}
	reason := "the memory limit was reached"
	if errors.As(overflow, new(*transition.TableFull)) {
		reason = "the table of values was full"
	}
	r.Inconclusive = reason + " after " + english.Count(walks, "complete walk")
	return r, s.withObstacle(overflow)
}

// whyInconclusive says why the walks tested too little to count as a pass, or returns "".
func whyInconclusive(r *Result[transition.State]) string {
	open := r.Properties == nil || slices.ContainsFunc(r.Properties, func(p Property[transition.State]) bool { return !p.Found })
	record := conclude.Record{Sampled: true, Steps: r.Steps, Unchecked: r.Checked == 0, Restriction: r.Inconclusive}
	verdict, why := record.Verdict(conclude.Property{Kind: model.Always})
	if verdict != model.Inconclusive || !open || slices.ContainsFunc(r.Properties, isViolation) {
		return ""
	}
	return why
}
