package check

// This file adds the results of a plan's searches to its ledger. It has one function for each kind of conclusion.

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
)

// A question is a request with what the searches have established about it.
type question struct {
	request
	ledger verdict.Ledger
	out    *report.Outcome // the verdict on the ledger; nil before the first search

	failsRestricted bool // a restricted search found a violation before the complete search

	cacheKey string
}

// record adds evidence to the ledger.
func (q *question) record(entries ...verdict.Entry) {
	q.ledger = append(q.ledger, entries...)
	q.out = verdict.Of(q.facts(), q.ledger)
}

func (q *question) isViolated() bool { return firstViolated(q.out) != "" }

// firstViolated returns the name of a violated property, or "". The outcome may be nil.
func firstViolated(out *report.Outcome) string {
	if out == nil {
		return ""
	}
	for _, p := range out.Properties {
		if p.Verdict == model.Violated {
			return p.Name
		}
	}
	return ""
}

// decide runs the complete search for the properties that still need it.
func (p *Plan) decide(ctx context.Context, s search) error {
	q := s.of
	open, needsEveryState := q.Job.Options.Check, true
	if q.isViolated() {
		isChosen := p.keepsChosenSearch()
		isSaved := q.Job.Options.Dir != "" && isChosen // A shorter trace is not worth an unfinished run.
		seeksShortest := p.smaller != nil && !q.Scenario.IsLarge() && !isSaved
		s.isUnsaved, needsEveryState = !isChosen, isSaved || q.countsStates()
		undecided := slices.DeleteFunc(namesOf(q.out.Properties), func(name string) bool { return q.out.HasTrace(name) && !seeksShortest })
		if len(undecided) == 0 && !q.countsStates() {
			q.record(verdict.Limits{})
			return nil
		} else if !isChosen {
			open = undecided
		}
	}
	out, err := p.run(ctx, s, open)
	if err != nil {
		return err
	}
	q.record(verdict.Search{Outcome: out})
	isDecided := !slices.ContainsFunc(q.out.Properties, func(p report.Property) bool { return p.Trace == nil })
	if isDecided && !needsEveryState && len(out.Cut.Reasons) > 0 {
		q.record(verdict.Limits{})
	}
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
	case !s.hasFewFaults() && err != nil:
		return err
	case !s.hasFewFaults():
		q.record(verdict.Search{Outcome: out})
		q.failsRestricted = s.method == restricted && q.isViolated()
		return nil
	case err != nil: // The user's settings or predicates may need the higher bounds. The complete search reports any other error.
		return nil
	}
	p.fewFaultsUnfinished = len(out.Cut.Reasons) > 0
	if out.Verdict != model.Violated {
		return nil
	}
	return q.adopt(ctx, out)
}

// adopt records the counterexamples and the counts of a search with lower bounds.
func (q *question) adopt(ctx context.Context, smaller *report.Outcome) error {
	entries, err := q.withOwnConstants(ctx, smaller)
	if err == nil {
		q.record(entries...)
	}
	return err
}

// withOwnConstants returns the evidence of a search with other bounds about the constants of a request. That is its
// counts, and each trace that still decides its property. A property can depend on a bound, so only a replay can tell.
func (q request) withOwnConstants(ctx context.Context, other *report.Outcome) (verdict.Ledger, error) {
	// A search of the first level supplies the constants and the undecided properties.
	job := q.Job
	job.Options = explorer.Options{Check: job.Options.Check, MaxDepth: 1, Workers: 1}
	own, err := q.Entry.Check(context.WithoutCancel(ctx), job)
	if err != nil {
		return nil, err
	}
	out := new(*other)
	out.Constants, out.Properties, out.Budgets, out.Exhaustive = own.Constants, own.Properties, nil, false
	out.Verdict = own.Verdict
	entries := verdict.Ledger{verdict.Search{Outcome: out}}
	for _, found := range other.Properties {
		if found.Trace == nil {
			continue
		}
		if found.Trace, err = q.replay(found.Trace, own.Constants); err != nil {
			return nil, err
		}
		if found.Trace != nil {
			found.Witness = found.Trace.Property.Witness
			entries = append(entries, verdict.Trace{Property: found})
		}
	}
	return entries, nil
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
	for _, found := range out.Properties {
		if found.Trace != nil {
			found.Wider = &report.Wider{Changed: keysOf(s.bounds), Restricted: true, Command: q.commandFor(found)}
			q.record(verdict.Trace{Property: found})
			q.failsRestricted = true
		}
	}
	return nil
}
