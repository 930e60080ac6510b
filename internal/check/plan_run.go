package check

// This file runs the searches of a plan. plan_findings.go draws their conclusions.

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/model/transition"
	"mc/model/transition/restrict"
)

// A Plan holds the searches that answer one request, and their findings so far.
type Plan struct {
	checker            *Checker
	requested          *question
	fallback           *question // nil if the request has none
	required, optional []search  // those that have not run yet

	parts        []Request         // if set, each has its own plan
	violatedPart string            // a property that an earlier part of the same request violates
	liveness     *livenessFindings // nil unless the request has only liveness properties

	log                 []string // a sentence for each search that has run
	spent               time.Duration
	fewFaultsUnfinished bool // a search with few faults has reached a limit
	doubtsTheorem       bool // the short search that tests a theorem has ended before its limit
	starved             bool // a search has run out of time or memory

	doubts     transition.Doubts
	suspicions []suspicion // those that no search has settled
}

// Plan returns the plan of a request.
func (c *Checker) Plan(q Request) *Plan {
	if q.Commands == nil {
		q.Commands = noCommands{}
	}
	q.Job.Options.EagerFairness = q.Job.Options.EagerFairness || q.Strict
	q.untestedFix = cmp.Or(q.untestedFix, new(atomic.Pointer[string]))
	return c.newPlan(q, q.parts())
}

// newPlan returns the plan of a request that has the given parts, or that is one.
func (c *Checker) newPlan(q Request, parts []Request) *Plan {
	p := &Plan{checker: c, requested: &question{Request: q}, parts: parts}
	if parts == nil && q.Liveness != nil && q.LivenessProperties() == nil { // A control can have only safety properties.
		p.requested.Liveness = nil
	}
	if q.Fallback != nil && parts == nil {
		p.fallback = &question{Request: q}
		p.fallback.Target = *q.Fallback
		p.fallback.Job.Options.Progress, p.fallback.Job.Options.EagerFairness = q.Job.Options.Progress, q.Job.Options.EagerFairness
	}
	p.required, p.optional = p.searches()
	return p
}

// Run performs the whole check.
func (p *Plan) Run(ctx context.Context) Result {
	p.required, p.optional = append(p.required, p.optional...), nil
	return p.RunRequired(ctx)
}

// RunRequired performs the check without the optional searches, which a later call of Run adds.
func (p *Plan) RunRequired(ctx context.Context) Result {
	q, err := p.outcome(ctx)
	if err != nil {
		return Result{Name: p.requested.Spec.Name, Request: &p.requested.Request, Err: err}
	}
	if q.result == nil {
		q.result = &Result{Name: q.Spec.Name, Request: &q.Request}
		q.result.Report, q.result.Code, q.result.Err = p.checker.report(ctx, q.Request, q.out, q.cached, p.spent)
	}
	return *q.result
}

// Affordable returns the scenario that a check of t would report. It gives up early if the fallback is large.
func (c *Checker) Affordable(ctx context.Context, t load.Target) (*modes.Scenario, error) {
	if t.Fallback == nil {
		return t.Scenario, nil
	}
	s := t.Scenario
	t.Fallback = new(*t.Fallback)
	t.Fallback.Job.Options.MaxStates = s.Catalog.AffordableStates / uint64(max(1, s.Catalog.Growth.Value(s.Values)))
	p := c.Plan(Request{Target: t}.Undiagnosed())
	err := p.runAll(ctx, p.required)
	if err == nil && len(p.answered().out.Cut.Reasons) == 0 {
		err = p.runAll(ctx, p.optional)
	}
	if err != nil {
		return nil, err
	}
	return p.answered().Scenario, nil
}

// runAll runs each search that is still needed.
func (p *Plan) runAll(ctx context.Context, list []search) (err error) {
	for _, s := range list {
		if !s.when() {
			continue
		}
		switch {
		case s.method == inParts:
			err = p.decideParts(ctx)
		case s.method == fairCycles:
			err = p.searchLiveness(ctx, s)
		case s.method == afterLosses:
			err = p.continueLosses(ctx)
		case s.concludes == anyVerdict:
			err = p.decide(ctx, s)
		case s.concludes == violationOnly:
			err = p.findViolation(ctx, s)
		case s.concludes == theoremInDoubt:
			err = p.testTheorem(ctx, s)
		case s.concludes == violationBeyondBounds:
			err = p.findViolationBeyondBounds(ctx, s)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// run performs one search for some properties.
func (p *Plan) run(ctx context.Context, s search, properties []string) (*report.Outcome, error) {
	q := s.of.Request
	o := &q.Job.Options
	o.Symmetry = o.Symmetry || q.gainsSymmetry()
	o.Check, o.MaxStates, o.Progress = properties, s.maxStates(), p.progressOf(s, o.Progress)
	if s.concludes != anyVerdict { // The user's choices concern only the search that decides the question.
		*o = explorer.Options{Check: o.Check, SupersededBy: o.SupersededBy, Symmetry: o.Symmetry, Workers: o.Workers,
			MaxStates: o.MaxStates, Memory: o.Memory, Timeout: o.Timeout, Progress: o.Progress}
		q.Job.Set = q.probe().with(s.bounds)
	}
	if p.fallback != nil && s.of != p.fallback { // The run directory belongs to the fallback.
		*o = unsaved(*o)
	}
	switch s.method {
	case restricted:
		o.Search, q.Job.Minimize = restrict.Search, false
	case coarseOnly:
		o.Search = transition.CoarseSearch
	case coarseFirst:
		return p.runSuspectsFirst(ctx, s, q)
	}
	return p.runLogged(ctx, s, q)
}

// runLogged searches within the time that is left, and adds the search to the log.
func (p *Plan) runLogged(ctx context.Context, s search, q Request) (*report.Outcome, error) {
	o := &q.Job.Options
	if s.hasFewFaults() { // The complete search keeps half of the time.
		o.Timeout = (o.Timeout + 1) / 2
	}
	out, err := p.runTimed(q, func(q Request) (*report.Outcome, error) { return p.searchWithDoubts(ctx, s, q) })
	if err != nil {
		return nil, err
	}
	p.suspectUnfinished(s, out)
	for i := range out.Properties {
		if found := &out.Properties[i]; found.Trace != nil {
			found.Caveat = s.caveat()
		}
	}
	if q.Scenario != nil && out.States.Distinct > 0 {
		p.log = append(p.log, p.describe(s, q.Job.Options, out))
	}
	return out, nil
}

// runTimed calls run with the time that is left, and adds the duration of that search to the time spent.
func (p *Plan) runTimed(q Request, run func(Request) (*report.Outcome, error)) (*report.Outcome, error) {
	if p.spent > 0 {
		q.Job.Options.Timeout = remaining(q.Job.Options.Timeout, p.spent)
	}
	began := time.Now()
	out, err := run(q)
	if err != nil {
		return nil, err
	}
	p.spent += min(time.Since(began), elapsed(out)) // A resumed outcome includes earlier time.
	p.restoreTimeout(out)
	p.starved = p.starved || ranOutOfResources(out)
	return out, nil
}

// restoreTimeout makes an outcome name the request's limit on time, which the searches have used up together.
func (p *Plan) restoreTimeout(out *report.Outcome) {
	for i, reason := range out.Cut.Reasons {
		if timeout := p.requested.Job.Options.Timeout; reason.Kind == explorer.Timeout && timeout > 0 {
			out.Cut.Reasons[i].Limit = uint64(timeout)
		}
	}
}

// progressOf returns the progress function of a search. It names the violation of an
// earlier search, and hides a violation that would only be an omission.
func (p *Plan) progressOf(s search, show func(explorer.Progress)) func(explorer.Progress) {
	violated := cmp.Or(p.violatedPart, p.requested.firstViolated(), p.fallback.firstViolated())
	findsOnlyOmissions := s.concludes == violationBeyondBounds && !s.of.failsBeyondBounds()
	if violated == "" && !findsOnlyOmissions {
		return show
	}
	return namingViolation(show, violated)
}

// namingViolation returns a progress function that names the given violation, or none, in place of the search's own.
func namingViolation(show func(explorer.Progress), violated string) func(explorer.Progress) {
	if show == nil {
		return nil
	}
	return func(progress explorer.Progress) {
		progress.Violated = violated
		show(progress)
	}
}

// SearchRestricted searches the restricted model of a request's scenario, up to some states.
func (q Request) SearchRestricted(ctx context.Context, states uint64) (*report.Outcome, error) {
	q.Job.Options.Search, q.Job.Options.MaxStates, q.Job.Minimize = restrict.Search, q.atMost(states)(), false
	return q.Entry.Check(ctx, q.Job)
}

func (p *Plan) isOutOfTime() bool {
	timeout := p.requested.Job.Options.Timeout
	return timeout > 0 && p.spent >= timeout
}

// remaining returns the rest of a timeout. Zero means no limit.
func remaining(timeout, spent time.Duration) time.Duration {
	if timeout <= 0 {
		return 0
	}
	return max(time.Millisecond, (timeout - spent).Truncate(time.Millisecond))
}
