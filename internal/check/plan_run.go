package check

// This file runs the searches of a plan. plan_findings.go draws their conclusions.

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"mc/explorer"
	"mc/internal/report"
	"mc/model/transition"
	"mc/model/transition/restrict"
)

// A Plan holds the searches that answer one request, and their findings so far.
type Plan struct {
	checker   *Checker
	requested *question
	pending   []search // those that have not run yet

	parts        []Request         // if set, each has its own plan
	violatedPart string            // a property that an earlier part of the same request violates
	liveness     *livenessFindings // nil unless the request has only liveness properties

	log                 []string // a sentence for each search that has run
	spent               time.Duration
	fewFaultsUnfinished bool // a search with few faults has reached a limit
	starved             bool // a search has run out of time or memory

	smaller    *report.Outcome  // of the search with smaller sizes; nil unless it has run
	savedRun   explorer.Options // of that search, if it resumes a run
	isSettled  bool             // the complete search is not needed, or must wait for that run
	skipsWhole bool             // the search that decides the question cannot finish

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
	if q.ResumesSmaller && parts == nil { // The run directory belongs to the smaller search.
		p.savedRun, p.requested.Job.Options = q.Job.Options, unsaved(q.Job.Options)
	}
	p.pending = p.searches()
	return p
}

// Run performs the check.
func (p *Plan) Run(ctx context.Context) Result {
	result := Result{Name: p.requested.Spec.Name, Request: &p.requested.Request}
	out, cached, err := p.outcome(ctx)
	if result.Err = err; err == nil {
		result.Report, result.Code, result.Err = p.checker.report(ctx, p.requested.Request, out, cached, p.spent)
	}
	return result
}

// runAll runs each search that is still needed.
func (p *Plan) runAll(ctx context.Context) (err error) {
	for _, s := range p.pending {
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
	p.pending = nil
	p.concludeSmaller()
	return nil
}

// run performs one search for some properties.
func (p *Plan) run(ctx context.Context, s search, properties []string) (*report.Outcome, error) {
	q := s.of.Request
	o := &q.Job.Options
	resumes := s.concludes == smallerVerdict && q.ResumesSmaller
	if resumes {
		*o = p.savedRun
	}
	o.Symmetry = o.Symmetry || q.gainsSymmetry()
	o.Check, o.MaxStates, o.Progress = properties, s.maxStates(), p.progressOf(s, o.Progress)
	if s.concludes != anyVerdict && !resumes { // The user's choices concern only the search that decides the question.
		*o = explorer.Options{Check: o.Check, SupersededBy: o.SupersededBy, Symmetry: o.Symmetry, Workers: o.Workers,
			MaxStates: o.MaxStates, Memory: o.Memory, Timeout: o.Timeout, Progress: o.Progress}
	}
	if s.bounds != nil {
		q.Job.Set = q.probe().with(s.bounds)
	}
	switch s.method {
	case restricted:
		o.Search, q.Job.Minimize = restrict.Search, false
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
	violated := cmp.Or(p.violatedPart, p.requested.firstViolated())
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
