package check

// This file combines the results of a plan's searches. It has one function for each kind of conclusion.

import (
	"context"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// A question is a request with what the searches have established about it.
type question struct {
	request
	out *report.Outcome // nil before the first search

	failsRestricted bool     // a restricted search found a violation before the complete search
	searched        bool     // the complete search has run, or had nothing left to decide
	triedBeyond     []string // the properties that need no further search with higher bounds

	cacheKey string
}

func (q *question) isViolated() bool { return q.firstViolated() != "" }

// firstViolated returns the name of a violated property, or "".
func (q *question) firstViolated() string {
	if q.out == nil {
		return ""
	}
	return firstViolated(q.out)
}

func firstViolated(out *report.Outcome) string {
	for _, p := range out.Properties {
		if p.Verdict == model.Violated {
			return p.Name
		}
	}
	return ""
}

func (q *question) hasTrace(property string) bool { return hasTrace(q.out, property) }

func hasTrace(out *report.Outcome, property string) bool {
	p := resultOf(out, property)
	return p != nil && p.Trace != nil
}

// resultOf returns the result of a property, or nil. An outcome omits a part of a guarantee whose main part has failed.
func resultOf(out *report.Outcome, property string) *report.Property {
	for i := range out.Properties {
		if out.Properties[i].Name == property {
			return &out.Properties[i]
		}
	}
	return nil
}

// decide runs the complete search. It keeps the counterexamples of earlier searches.
func (p *Plan) decide(ctx context.Context, s search) (err error) {
	q := s.of
	q.searched = true
	if !q.isViolated() {
		q.triedBeyond = nil // The new outcome lacks the omissions of those searches.
		q.out, err = p.run(ctx, s, q.Job.Options.Check)
		return err
	}
	isChosen := p.keepsChosenSearch()
	s.isUnsaved = !isChosen
	isSaved := q.Job.Options.Dir != "" && isChosen // A shorter trace is not worth an unfinished run.
	seeksShortest := p.smaller != nil && !q.Scenario.IsLarge() && !isSaved
	var open []string
	for _, property := range q.out.Properties {
		if property.Trace == nil || seeksShortest {
			open = append(open, property.Name)
		}
	}
	if open == nil && !q.countsStates() {
		q.out.Cut = explorer.Cut{}
		return nil
	}
	if isChosen {
		open = q.Job.Options.Check
	}
	rest, err := p.run(ctx, s, open)
	if err != nil {
		return err
	}
	var all []report.Property
	for _, earlier := range q.out.Properties {
		if earlier.Trace != nil && !hasTrace(rest, earlier.Name) {
			all = append(all, earlier)
		} else if decided := resultOf(rest, earlier.Name); decided != nil {
			all = append(all, *decided)
		}
	}
	rest.Properties, rest.Verdict, rest.Omitted = all, model.Violated, collect.AppendNew(q.out.Omitted, rest.Omitted...)
	isDecided := !slices.ContainsFunc(all, func(p report.Property) bool { return p.Trace == nil })
	if isDecided && !isSaved && !q.countsStates() {
		rest.Cut = explorer.Cut{}
	}
	q.out = rest
	return nil
}

// violable returns the properties that can fail with the bounds of a search.
func (s search) violable() []string {
	return slices.DeleteFunc(slices.Clone(s.of.Job.Options.Check), func(name string) bool {
		return s.bounds != nil && !s.of.Scenario.CanViolate(name, s.bounds)
	})
}

// findViolation runs a search of only some traces, and keeps its counterexamples.
func (p *Plan) findViolation(ctx context.Context, s search) error {
	q, properties := s.of, s.violable()
	if len(properties) == 0 {
		return nil
	}
	out, err := p.run(ctx, s, properties)
	switch {
	case !s.hasFewFaults():
		q.out = out
		q.failsRestricted = s.method == restricted && q.isViolated()
		return err
	case err != nil: // The user's settings or predicates may need the higher bounds. The complete search reports any other error.
		return nil
	}
	p.fewFaultsUnfinished = len(out.Cut.Reasons) > 0
	if out.Verdict != model.Violated {
		return nil
	}
	return q.adopt(ctx, out)
}

// adopt takes the counterexamples of a search with lower bounds, if they are also counterexamples
// with the question's own bounds. A property can depend on a bound, so only a replay can tell.
func (q *question) adopt(ctx context.Context, smaller *report.Outcome) error {
	// A search of the first level supplies the constants and the undecided properties.
	job := q.Job
	job.Options = explorer.Options{Check: job.Options.Check, MaxDepth: 1, Workers: 1}
	own, err := q.Entry.Check(context.WithoutCancel(ctx), job)
	if err != nil {
		return err
	}
	q.out = new(*smaller)
	q.out.Constants, q.out.Properties, q.out.Budgets, q.out.Exhaustive = own.Constants, own.Properties, nil, false
	for _, found := range smaller.Properties {
		if found.Trace == nil {
			continue
		}
		if found.Trace, err = q.replay(found.Trace); err != nil {
			return err
		}
		if found.Trace != nil {
			found.Witness = found.Trace.Property.Witness
			*resultOf(q.out, found.Name) = found
		}
	}
	q.dropSuperseded()
	return nil
}

// dropSuperseded removes each open part of a guarantee whose main part has failed, because no further search tests it.
func (q *question) dropSuperseded() {
	q.out.Properties = slices.DeleteFunc(slices.Clone(q.out.Properties), func(p report.Property) bool {
		return p.Trace == nil && q.hasTrace(q.Job.Options.SupersededBy[p.Name])
	})
}

// replay returns the counterexample that the steps of f have with the question's constants, or nil.
func (q *question) replay(f *traces.File) (*traces.File, error) {
	c, err := q.Entry.Compare(f, q.Entry, q.Job.Set, [2]string{})
	if err != nil {
		return nil, err
	}
	c.Constants = map[string]string{}
	for _, constant := range q.out.Constants {
		if constant.Notable {
			c.Constants[constant.Name] = constant.Text
		}
	}
	replayed, err := c.Counterexample()
	if replayed != nil {
		replayed.Spec, replayed.Symmetry, replayed.Explored = q.Job.Spec, f.Symmetry, f.Explored
	}
	return replayed, err
}

// findViolationBeyondBounds searches with higher bounds for a violation of the guarantees that have
// no counterexample. That violation replaces the verdict, or else becomes an omission.
func (p *Plan) findViolationBeyondBounds(ctx context.Context, s search) error {
	q, open := s.of, s.of.openGuarantees()
	if s.bounds == nil || open == nil {
		return nil
	}
	out, err := p.run(ctx, s, open)
	if err != nil {
		return err
	}
	isFinished := len(out.Cut.Reasons) == 0
	isPreliminary := !q.searched && !q.Scenario.IsLarge() // The complete search is followed by its own searches with higher bounds.
	endsCheck := out.Cut.By(explorer.Timeout) || out.Cut.By(explorer.Interrupted)
	// The exhaustive search is expected to reach its limit on states, and the restricted search follows it.
	continues := s.method != restricted && out.Cut.By(explorer.MaxStates)
	hitsUsersLimit := ranOutOfResources(out) || !isFinished && s.maxStates() < q.Scenario.Catalog.RestrictedStates
	for _, name := range open {
		found := resultOf(out, name)
		if isPreliminary && !hasTrace(out, name) {
			continue
		}
		if found == nil || found.Trace != nil || isFinished {
			q.triedBeyond = append(q.triedBeyond, name)
		}
		switch {
		case found == nil:
		case found.Trace != nil && q.failsBeyondBounds():
			found.Wider = &report.Wider{Changed: keysOf(s.bounds), Restricted: s.method == restricted, Command: q.commandFor(*found)}
			*resultOf(q.out, name), q.out.Verdict = *found, model.Violated
			q.failsRestricted = q.failsRestricted || !q.searched
		case found.Trace != nil:
			q.out.Omitted = collect.AppendNew(q.out.Omitted, hiddenViolation(name, s.bounds))
		case endsCheck, hitsUsersLimit && q.failsBeyondBounds():
			leaveUndecided(q.out, name, out.Cut.Reasons)
		case !isFinished && !continues && q.hasOwnRow(out, *found):
			q.out.Omitted = collect.AppendNew(q.out.Omitted, unfinishedExtra(name, s.bounds))
		}
	}
	q.dropSuperseded()
	return nil
}

// openGuarantees returns the invariants of the guarantees that higher bounds may still violate.
func (q *question) openGuarantees() []string {
	open := map[string]bool{}
	for _, p := range q.out.Properties {
		_, isGuarantee := q.Scenario.Catalog.GuaranteeOf(p.Name)
		isSettled := p.Trace != nil || slices.Contains(q.triedBeyond, p.Name)
		if isGuarantee && !isSettled && q.Scenario.CanViolate(p.Name, nil) {
			open[p.Name] = true
		}
	}
	return slices.Sorted(maps.Keys(open))
}

// leaveUndecided makes a property inconclusive, because a limit has stopped a search that it needs.
func leaveUndecided(out *report.Outcome, property string, reasons []explorer.Reason) {
	resultOf(out, property).Verdict = model.Inconclusive
	out.Cut.Reasons, out.Exhaustive = reasons, false
	if out.Verdict != model.Violated {
		out.Verdict = model.Inconclusive
	}
}
