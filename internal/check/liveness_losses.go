package check

// This file continues the counterexamples to the guarantees, to see whether the system recovers from them. A loss can
// need more faults and records than a complete liveness search can afford, but a safety search finds it quickly.

import (
	"context"
	"strconv"

	"mc/explorer"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model"
)

// continueLosses records the liveness properties that such a continuation violates. A pass adds nothing to a result.
func (p *Plan) continueLosses(ctx context.Context) error {
	q, f := p.requested.request, p.liveness
	q.Job.Set = q.WithConstants(q.Liveness.ScenarioSettings())
	losses, err := p.findLosses(ctx, q)
	if err != nil || losses == nil {
		return err
	}
	if suite.RanOutOfResources(losses) && f.limits == nil {
		f.limits = losses.Cut.Reasons
	}
	for _, loss := range losses.Properties {
		if loss.Trace == nil || !p.continuesLiveness() {
			continue
		}
		out, err := p.continueLoss(ctx, q, loss)
		if err != nil {
			continue // The user's bounds on repairs may exclude the trace.
		}
		q.addTitles(out)
		p.log = append(p.log, describeResult("A liveness search from the counterexample to "+loss.Name, out, "found no violation"))
		for i := range out.Properties {
			out.Properties[i].Caveat = "This counterexample continues one to " + loss.Name + ", so it may not be the shortest."
		}
		f.add(f.whole, out)
	}
	p.concludeLiveness()
	return nil
}

// findLosses checks the guarantees of a request's scenario. It returns nil if a theorem covers them.
func (p *Plan) findLosses(ctx context.Context, q request) (*report.Outcome, error) {
	if q.Scenario = q.Liveness.Scenario; q.Scenario.Proof() != nil {
		return nil, nil
	}
	o, spec := q.Job.Options, q.Spec.Clone()
	spec.Questions, spec.Fairness, spec.Expect, spec.Check = nil, "", nil, q.Scenario.Invariants()
	q.Spec, q.Entry, q.Liveness, q.AnyTrace = spec, q.Entry.Asking(nil), nil, true
	q.Job.Minimize = false
	q.Job.Options = explorer.Options{Check: spec.Check, Workers: o.Workers, Memory: o.Memory,
		MaxStates: q.atMost(q.Scenario.Catalog.AffordableStates)(), Progress: namingViolation(o.Progress, "")}
	q.Job.Options.Symmetry = q.allowsSymmetry()
	own := p.checker.planOf(q)
	err := own.runAll(ctx)
	p.starved = p.starved || own.starved
	p.lacksWork = p.lacksWork || own.lacksWork
	return own.requested.out, err
}

// continueLoss searches the runs that begin with the trace of a loss, and have no further faults.
func (p *Plan) continueLoss(ctx context.Context, q request, loss report.Property) (*report.Outcome, error) {
	q.Job.Set = q.WithConstants(q.Liveness.WithRepairs(q.Model(), q.faultsOfPlan(loss)))
	q.Job.Options = limitsOf(q.Job.Options)
	q.Job.Options.Check, q.Job.Method, q.Job.Prefix = p.open(), registry.AfterActions, actionsOf(loss.Trace)
	q.Job.Options.MaxStates = q.atMost(q.Liveness.Catalog.RestrictedStates)()
	return p.search(ctx, q, false)
}

// faultsOfPlan returns the lowest bounds on the plan's faults that allow a counterexample to a guarantee.
func (q request) faultsOfPlan(loss report.Property) map[string]string {
	bounds := map[string]string{}
	for _, b := range q.Liveness.Catalog.Liveness.Bounds {
		if !q.Liveness.Catalog.Profile.IsSize(b.Constant) {
			bounds[b.Constant] = "0"
		}
	}
	v := violation{Property: loss}
	for name := range bounds {
		v.budgets = append(v.budgets, explorer.BudgetUse{Budget: model.Budget{Constant: name}})
	}
	q.Entry = q.Entry.Asking(nil)
	for name, n := range q.faults(v) {
		bounds[name] = strconv.Itoa(n)
	}
	return bounds
}
