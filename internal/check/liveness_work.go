package check

// This file limits the work of a default liveness check. Its searches, its widening and its diagnosis share that limit.

import (
	"context"
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/report"
	"mc/model"
)

// newWork returns the whole limit of a liveness check.
func (q request) newWork() *budget.Work {
	w := q.Liveness.Work(q.Model())
	if w.Steps == 0 {
		return nil
	}
	return budget.NewWork(w.Steps, w.StepsPerState)
}

// workOfPart returns the limit of one of several parts of a request. Each has its own, so that it changes no verdict of another.
func (q request) workOfPart(part request) *budget.Work {
	if q.work == nil || !part.PlansLiveness() {
		return nil
	}
	return part.newWork()
}

// withWorkFor returns the context of a liveness search. One that looks only for short counterexamples
// gets the work for its few states, even if the larger searches have spent the rest.
func (p *Plan) withWorkFor(ctx context.Context, s search) context.Context {
	states := s.within.States
	if p.work.Limit(states) >= states {
		return ctx
	}
	perState := p.requested.Liveness.Work(p.requested.Model()).StepsPerState
	return budget.WithWork(ctx, budget.NewWork(states*perState, perState))
}

// withinWork returns the context of the searches that follow the plan of a request. Those of safety properties have their own limits.
func (q request) withinWork(ctx context.Context) context.Context {
	if q.work == nil || q.safetyProperties() != nil {
		return ctx
	}
	return budget.WithWork(ctx, q.work)
}

// noteWorkLimit says how to continue a check that its default limit has left incomplete.
func noteWorkLimit(ctx context.Context, q request, r *report.Report) {
	isOpen := func(p report.Property) bool { return isLiveness(p) && p.Verdict == model.Inconclusive }
	hasStopped := r.Outcome.Cut.By(explorer.MaxStates) || r.WideningStopped && ctx.Err() == nil
	if q.work != nil && hasStopped && slices.ContainsFunc(r.Outcome.Properties, isOpen) {
		r.Notes = append(r.Notes, q.workRemedy("search further"))
	}
}

// workRemedy says how to lift the limit on work for some purpose.
func (q request) workRemedy(purpose string) string {
	return fmt.Sprintf("A default liveness check limits its work. To %s, add %stimeout 10m.", purpose, q.Liveness.OptionPrefix)
}
