package check

// This file continues the counterexamples to the guarantees, to see whether the system recovers from them.
// A loss needs more faults and records together than a liveness search can afford, but a safety search finds it quickly.

import (
	"context"
	"slices"
	"strconv"

	"mc/explorer"
	"mc/internal/core/restrict"
	"mc/model"
	"mc/report"
	"mc/run/internal/modes"
)

// continueLosses returns an outcome with only the liveness properties that such a continuation violates.
// A pass adds nothing to a result. The outcome has a limit only if time or memory ran out, or if mc was interrupted.
func (p *Plan) continueLosses(ctx context.Context, q Request, properties []string) (*report.Outcome, error) {
	violated := new(report.Outcome)
	losses, err := p.findLosses(ctx, q)
	if err != nil || losses == nil {
		return violated, err
	}
	if ranOutOfResources(losses) {
		violated.Cut.Reasons = losses.Cut.Reasons
	}
	for _, loss := range losses.Properties {
		open := slices.DeleteFunc(slices.Clone(properties), func(name string) bool { return hasTrace(violated, name) })
		if loss.Trace == nil || len(open) == 0 {
			continue
		}
		out, err := p.continueLoss(ctx, q, loss, open)
		if err != nil {
			continue // The user's bounds on repairs may exclude the trace.
		}
		q.addTitles(out)
		p.log = append(p.log, p.describeResult("A liveness search from the counterexample to "+loss.Name, "", false, out))
		for _, found := range out.Properties {
			if found.Trace != nil {
				found.Caveat = "This counterexample continues one to " + loss.Name + ", so it may not be the shortest."
				violated.Properties = append(violated.Properties, found)
			}
		}
		if ranOutOfResources(out) {
			violated.Cut.Reasons = out.Cut.Reasons
		}
	}
	return violated, nil
}

// findLosses checks the guarantees of a request's scenario. It returns nil if a theorem covers them.
func (p *Plan) findLosses(ctx context.Context, q Request) (*report.Outcome, error) {
	if q.Scenario = q.Progress.Scenario; q.Scenario.Proof() != nil {
		return nil, nil
	}
	o, spec := q.Job.Options, q.Spec.Clone()
	spec.Questions, spec.Fairness, spec.Check = nil, "", q.Scenario.Invariants()
	q.Spec, q.Entry, q.Fallback, q.AnyTrace = spec, q.Entry.Asking(nil), nil, true
	q.Job.Minimize = false
	q.Job.Options = explorer.Options{Check: spec.Check, Workers: o.Workers, Memory: o.Memory, Timeout: remaining(o.Timeout, p.spent),
		MaxStates: q.atMost(q.Scenario.Catalog.AffordableStates)(), Progress: namingViolation(o.Progress, "")}
	q.Job.Options.Symmetry = q.allowsSymmetry()
	own := p.checker.Plan(q)
	err := own.runAll(ctx, own.required)
	p.spent, p.starved = p.spent+own.spent, p.starved || own.starved
	return own.requested.out, err
}

// allowsSymmetry reports whether the model of a request treats all participants alike.
func (q Request) allowsSymmetry() bool {
	vocabulary, err := q.Entry.Vocabulary(q.Job.Set)
	return err == nil && vocabulary.Asymmetric == "" && len(q.Job.Without) == 0
}

// continueLoss searches the runs that begin with the trace of a loss, and have no further faults.
func (p *Plan) continueLoss(ctx context.Context, q Request, loss report.Property, properties []string) (*report.Outcome, error) {
	q.Job.Set = withConstants(q.Target, q.faultsOfPlan(loss))
	q.Job.Set = withConstants(q.Target, q.Progress.WithRepairs(modes.Values(q.Entry, q.Job.Set)))

	var actions []string
	for _, step := range loss.Trace.Steps {
		actions = append(actions, step.Action)
	}
	q.Job.Options = limitsOf(q.Job.Options)
	q.Job.Options.Check, q.Job.Options.Search = properties, restrict.AfterActions
	q.Job.Options.MaxStates = q.atMost(q.Progress.Catalog.RestrictedStates)()
	return p.runTimed(q, func(q Request) (*report.Outcome, error) {
		return p.checker.search(restrict.WithActions(ctx, actions), q)
	})
}

// faultsOfPlan returns the lowest bounds on the plan's faults that allow a counterexample to a guarantee.
func (q Request) faultsOfPlan(loss report.Property) map[string]string {
	bounds := map[string]string{}
	for _, b := range q.Progress.Catalog.Liveness.Bounds {
		if !q.Progress.Catalog.Profile.IsSize(b.Constant) {
			bounds[b.Constant] = "0"
		}
	}
	bounds, _ = q.Entry.Current(bounds) // A catalog has one name for each constant.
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
