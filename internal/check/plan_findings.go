package check

// This file combines the results of a plan's searches. It has one function for each kind of conclusion.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// A question is a request with what the searches have established about it.
type question struct {
	request
	out *report.Outcome // nil before the first search

	failsRestricted bool // a restricted search found a violation before the complete search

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

// decide runs the complete search. It keeps the counterexamples of earlier searches.
func (p *Plan) decide(ctx context.Context, s search) (err error) {
	q := s.of
	if !q.isViolated() {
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
		if earlier.Trace != nil && !rest.HasTrace(earlier.Name) {
			all = append(all, earlier)
		} else if decided := rest.Result(earlier.Name); decided != nil {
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

// adopt takes the counterexamples of a search with lower bounds.
func (q *question) adopt(ctx context.Context, smaller *report.Outcome) error {
	own, err := q.withOwnConstants(ctx, smaller)
	if err == nil {
		q.out = verdict.Of(q.facts(), verdict.Ledger{verdict.Search{Outcome: own}})
	}
	return err
}

// withOwnConstants returns the outcome of a search with other bounds as one with the constants of a request.
// It keeps the counts, and the traces that still decide their properties. A property can depend on a bound, so only a replay can tell.
func (q request) withOwnConstants(ctx context.Context, other *report.Outcome) (*report.Outcome, error) {
	// A search of the first level supplies the constants and the undecided properties.
	job := q.Job
	job.Options = explorer.Options{Check: job.Options.Check, MaxDepth: 1, Workers: 1}
	own, err := q.Entry.Check(context.WithoutCancel(ctx), job)
	if err != nil {
		return nil, err
	}
	out := new(*other)
	out.Constants, out.Properties, out.Budgets, out.Exhaustive = own.Constants, own.Properties, nil, false
	for _, found := range other.Properties {
		if found.Trace == nil {
			continue
		}
		if found.Trace, err = q.replay(found.Trace, own.Constants); err != nil {
			return nil, err
		}
		if found.Trace != nil {
			found.Witness = found.Trace.Property.Witness
			*out.Result(found.Name) = found
		}
	}
	return out, nil
}

// replay returns the counterexample that the steps of f have with the question's constants, or nil.
func (q request) replay(f *traces.File, constants []report.Setting) (*traces.File, error) {
	c, err := q.Entry.Compare(f, q.Entry, q.Job.Set, [2]string{})
	if err != nil {
		return nil, err
	}
	c.Constants = map[string]string{}
	for _, constant := range constants {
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

// findViolationBeyondBounds runs an early trial for the properties that have no counterexample.
func (p *Plan) findViolationBeyondBounds(ctx context.Context, s search) error {
	q := s.of
	open := slices.DeleteFunc(slices.Clone(q.out.Properties), func(r report.Property) bool {
		return r.Trace != nil || !q.Tries(s.trial, r) || !q.Scenario.CanViolate(r.Name, nil)
	})
	if len(open) == 0 {
		return nil
	}
	out, err := p.run(ctx, s, namesOf(open))
	if err != nil {
		return err
	}
	ledger := verdict.Ledger{verdict.Search{Outcome: q.out}}
	for _, found := range out.Properties {
		if found.Trace != nil {
			found.Wider = &report.Wider{Changed: keysOf(s.bounds), Restricted: true, Command: q.commandFor(found)}
			ledger, q.failsRestricted = append(ledger, verdict.Trace{Property: found}), true
		}
	}
	q.out = verdict.Of(q.facts(), ledger)
	return nil
}

// leaveUndecided makes a property inconclusive, because a limit has stopped a search that it needs.
func leaveUndecided(out *report.Outcome, property string, reasons []explorer.Reason) {
	out.Result(property).Verdict = model.Inconclusive
	out.Cut.Reasons, out.Exhaustive = reasons, false
	if out.Verdict != model.Violated {
		out.Verdict = model.Inconclusive
	}
}
