package check

// This file runs the searches of a plan. plan_findings.go draws their conclusions.

import (
	"cmp"
	"context"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model/transition"
)

// A Plan holds the searches that answer one request, and their findings so far.
type Plan struct {
	checker   *Checker
	requested *question

	parts        []request         // if set, each has its own plan
	violatedPart string            // a property that an earlier part of the same request violates
	liveness     *livenessFindings // nil unless the request has only liveness properties

	log                 []string // a sentence for each search that has run
	fewFaultsUnfinished bool     // a search with few faults has reached a limit
	starved             bool     // a search has run out of time or memory

	work      *budget.Work // that of the context; nil if the searches share no limit
	lacksWork bool         // that limit has stopped a search

	smaller    *report.Outcome // of the search with smaller sizes; nil unless it has run
	isSettled  bool            // the complete search is not needed
	skipsWhole bool            // the search that decides the question cannot finish
	wholeLimit uint64          // replaces the request's limit on states as the reason for that

	doubts     transition.ReductionFindings
	suspicions []suspicion // those that no search has settled
}

// Plan returns the plan of a target. Only the Spec, Entry and Job of the target are required.
func (c *Checker) Plan(t load.Target) *Plan { return c.planOf(c.newRequest(t)) }

func (c *Checker) planOf(q request) *Plan {
	q.Job.Options.EagerFairness = q.Job.Options.EagerFairness || q.Strict
	parts := q.parts()
	if parts == nil && q.Liveness != nil && q.LivenessProperties() == nil { // A control can have only safety properties.
		q.Liveness = nil
	}
	return c.newPlan(q, parts)
}

// newPlan returns the plan of a request that has the given parts, or that is one.
func (c *Checker) newPlan(q request, parts []request) *Plan {
	return &Plan{checker: c, requested: &question{request: q}, parts: parts}
}

// runAll runs each search that is still needed.
func (p *Plan) runAll(ctx context.Context) (err error) {
	if p.work = budget.WorkOf(ctx); p.parts != nil {
		return p.decideParts(ctx)
	}
	for _, s := range p.searches() {
		if !s.when() {
			continue
		}
		switch {
		case s.method == fairCycles:
			err = p.searchLiveness(p.withWorkFor(ctx, s), s)
		case s.method == afterLosses:
			err = p.continueLosses(ctx)
		case s.method == byTheorem:
			err = p.citeTheorem(ctx)
		case s.concludes == anyVerdict:
			err = p.decide(ctx, s)
		case s.concludes == violationOnly:
			err = p.findViolation(ctx, s)
		case s.concludes == smallerVerdict:
			err = p.searchSmaller(ctx, s)
		case s.concludes == violationBeyondBounds:
			err = p.findViolationBeyondBounds(ctx, s)
		}
		if err != nil {
			return err
		}
	}
	p.concludeSmaller()
	return nil
}

// run performs one search for some properties.
func (p *Plan) run(ctx context.Context, s search, properties []string) (*report.Outcome, error) {
	q := s.of.request
	o := &q.Job.Options
	o.Symmetry = o.Symmetry || q.gainsSymmetry()
	o.Check, o.MaxStates, o.Progress = properties, s.maxStates(), p.progressOf(o.Progress)
	if s.concludes != anyVerdict { // The user's choices concern only the search that decides the question.
		*o = explorer.Options{Check: o.Check, SupersededBy: o.SupersededBy, Symmetry: o.Symmetry, Workers: o.Workers,
			MaxStates: o.MaxStates, Memory: o.Memory, Progress: o.Progress}
	}
	if s.isUnsaved {
		*o = suite.Unsaved(*o)
	}
	if s.concludes == smallerVerdict && s.bounds != nil {
		o.MaxDepth = s.of.Job.Options.MaxDepth
	}
	if s.bounds != nil {
		q.Job.Set = q.WithBounds(s.bounds)
	}
	switch s.method {
	case restricted:
		q.Job.Method, q.Job.Minimize = registry.Restricted, false
	case coarseFirst:
		return p.runSuspectsFirst(ctx, s, q)
	}
	return p.runLogged(ctx, s, q)
}

// runLogged runs a search, and adds it to the log.
func (p *Plan) runLogged(ctx context.Context, s search, q request) (*report.Outcome, error) {
	precedesChosenSearch := s.concludes == smallerVerdict && s.bounds != nil && s.of.choosesCompleteSearch()
	earlier := p.doubts
	out, err := p.search(ctx, q, s.hasFewFaults() || precedesChosenSearch)
	if err != nil {
		return nil, err
	}
	p.updateSuspicions(s, earlier, out)
	for i := range out.Properties {
		if found := &out.Properties[i]; found.Trace != nil {
			found.Caveat = s.caveat()
		}
	}
	if q.Scenario != nil && out.States.Distinct > 0 {
		p.log = append(p.log, p.describe(s, q.Job, out))
	}
	return out, nil
}

// search runs the job of a request, and adds its doubts to those of the plan. With usesHalf, it leaves half of the time to the complete search.
func (p *Plan) search(ctx context.Context, q request, usesHalf bool) (*report.Outcome, error) {
	search, hint := q.searchOf(), p.checker.newSymmetryHint(q)
	search.UsesHalf = usesHalf
	search.Doubts, search.Options.Progress = p.doubts, hint.during(search.Options.Progress)
	search.Doubts.Suspected, search.Options.OnUnreduced = nil, p.checker.announceUnreduced(q)
	cuts := p.work.Cuts()
	out, err := p.checker.Search(ctx, search)
	if err != nil {
		return nil, err
	}
	hint.after(out)
	p.doubts = out.Doubts
	p.starved = p.starved || suite.RanOutOfResources(out)
	p.lacksWork = p.lacksWork || p.work.Cuts() > cuts || p.work.IsOverdrawn()
	return out, nil
}

// progressOf returns the progress function of a search. It names the violation of an earlier search.
func (p *Plan) progressOf(show func(explorer.Progress)) func(explorer.Progress) {
	violated := cmp.Or(p.violatedPart, firstViolated(p.requested.out))
	if violated == "" {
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

// SearchRestricted searches the restricted model of a target's scenario, up to some states.
func SearchRestricted(ctx context.Context, t load.Target, states uint64) (*report.Outcome, error) {
	t.Job.Method, t.Job.Options.MaxStates, t.Job.Minimize = registry.Restricted, request{Target: t}.atMost(states)(), false
	return t.Entry.Check(ctx, t.Job)
}
