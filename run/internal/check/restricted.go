package check

// This file uses the restricted search, which finds violations that an exhaustive search cannot afford.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/judge"
	"mc/internal/program"
	"mc/internal/restrict"
	"mc/model"
	"mc/report"
	"mc/run/internal/modes"
)

// RestrictedNote accompanies a result of the restricted search.
const RestrictedNote = "A restricted search found a counterexample, which may not be the shortest."

// SearchRestricted searches the restricted model of a request's scenario, up to some states.
func (q Request) SearchRestricted(ctx context.Context, states uint64) (*report.Outcome, error) {
	q.Job.Options.Search, q.Job.Options.MaxStates, q.Job.Minimize = restrict.Search, min(states, cmp.Or(q.MaxStates, states)), false
	return q.Entry.Check(ctx, q.Job)
}

// IsRestricted reports whether the restricted search found the counterexample to a property.
func (q Request) IsRestricted(p report.Property) bool {
	return p.Wider != nil && p.Wider.Restricted || q.found != nil && slices.ContainsFunc(q.found.Properties, func(f report.Property) bool { return f.Name == p.Name && f.Trace != nil })
}

// findFirst runs the restricted search if the request is large and asks only for the verdicts of invariants.
// If that search finds a violation, the result has it in the field found.
func (q Request) findFirst(ctx context.Context) (Request, error) {
	o := q.Job.Options
	if q.Scenario == nil || !q.Scenario.IsLarge() || len(q.Spec.Expect) > 0 || q.Job.Minimize ||
		o.Search != "" || o.Dir != "" || o.Result != "" || o.MaxDepth > 0 || o.Continue || o.KeepGoing || o.Coverage || o.Sums {
		return q, nil
	}
	vocabulary, err := q.Entry.Vocabulary(q.Job.Set)
	if err != nil || len(o.Check) == 0 || slices.ContainsFunc(o.Check, func(name string) bool {
		p, _ := vocabulary.Property(name)
		return p.Kind != model.Always.String()
	}) {
		return q, err
	}
	began := time.Now()
	out, err := q.SearchRestricted(ctx, q.Scenario.Catalog.RestrictedStates)
	if err == nil && (q.failsBeyondBounds() || out.Verdict == model.Violated) {
		err = q.retry(ctx, out)
	}
	if err == nil && out.Verdict == model.Violated {
		q.found, q.Fallback = out, nil
	}
	if q.Job.Options.Timeout = remaining(o.Timeout, time.Since(began)); q.Fallback != nil {
		q.Fallback = new(*q.Fallback)
		q.Fallback.Job.Options.Timeout = q.Job.Options.Timeout
	}
	return q, err
}

// searchRest completes q.found by a short exhaustive search for the properties that it leaves open.
func (c *Checker) searchRest(ctx context.Context, q Request) (*report.Outcome, error) {
	all, omitted, o := slices.Clone(q.found.Properties), q.found.Omitted, &q.Job.Options
	o.Check, o.MaxStates = nil, cmp.Or(q.MaxStates, q.Scenario.Catalog.RestrictedStates)
	for _, p := range all {
		if p.Trace == nil {
			o.Check = append(o.Check, p.Name)
		}
	}
	out, err := new(*q.found), error(nil)
	if out.Cut, q.found = (explorer.Cut{}), nil; o.Check != nil {
		if out, err = c.search(ctx, q); err != nil {
			return nil, err
		}
	}
	for _, p := range out.Properties {
		all[slices.IndexFunc(all, func(other report.Property) bool { return other.Name == p.Name })] = p
	}
	out.Properties, out.Verdict, out.Omitted = all, model.Violated, omitted
	return out, nil
}

// failsBeyondBounds reports whether mc chose every bound, so that a violation with higher bounds is a failure.
func (q Request) failsBeyondBounds() bool {
	return q.IsQuestion() && len(q.Scenario.Changes) == 0 && len(q.Spec.Expect) == 0
}

// retry searches with a higher bound for a violation of the guarantees that have neither a
// counterexample nor a proof. The violation replaces the verdict, or else becomes an omission.
func (q Request) retry(ctx context.Context, out *report.Outcome) error {
	s := q.Scenario
	if s == nil || s.Proof() != nil {
		return nil
	}
	open := map[string]*report.Property{}
	for i, p := range out.Properties {
		if g, ok := s.Catalog.GuaranteeOf(p.Name); ok && g.If.Hold(s.Values) && q.Guarantees.Result(out.Properties, p).Trace == nil {
			open[p.Name] = &out.Properties[i]
		}
	}
	wider, bound, n := probe{q, s.Catalog, modes.Values(q.Entry, q.Job.Set)}, s.Catalog.Retry.Name, s.Catalog.Retry.Value(s.Values)
	if len(open) == 0 || n <= wider.number(bound) {
		return nil
	}
	o := &wider.Job.Options
	wider.Job.Set, o.Check, o.Timeout = wider.with(map[string]int{bound: n}), slices.Sorted(maps.Keys(open)), remaining(o.Timeout, elapsed(out))
	found, err := wider.SearchRestricted(ctx, s.Catalog.RestrictedStates)
	if err != nil {
		return err
	}
	var shortest []report.Property
	if !s.IsLarge() { // The restricted search misses the bugs that need late messages.
		states := s.Catalog.RestrictedStates
		if s.Mode == nil {
			states = max(states, out.States.Distinct)
		}
		*o = explorer.Options{Check: o.Check, SupersededBy: o.SupersededBy, Symmetry: o.Symmetry, Workers: o.Workers, Memory: o.Memory, Timeout: remaining(o.Timeout, elapsed(found)), MaxStates: states}
		all, err := q.Entry.Check(ctx, wider.Job)
		if err != nil {
			return err
		}
		if shortest = all.Properties; !all.Cut.By(explorer.MaxStates) {
			found.Cut = all.Cut
		}
	}
	omit := func(property, format string) {
		out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: property, Text: fmt.Sprintf(format, bound, n)})
	}
	for _, p := range found.Properties {
		i := slices.IndexFunc(shortest, func(other report.Property) bool { return other.Name == p.Name && other.Trace != nil })
		restricted := i < 0
		if !restricted {
			p = shortest[i]
		}
		switch {
		case p.Trace != nil && q.failsBeyondBounds():
			p.Wider = &report.Wider{Changed: []report.Key{{Name: bound, Value: strconv.Itoa(n)}}, Restricted: restricted,
				Command: program.Name() + " check " + strings.Join(s.ArgsFor(p.Name), " ")}
			*open[p.Name], out.Verdict = p, model.Violated
		case p.Trace != nil:
			omit(p.Name, "the bounds hide a violation of "+p.Name+": set %s=%d")
		case found.Cut.By(explorer.Timeout) || found.Cut.By(explorer.Interrupted):
			open[p.Name].Verdict, out.Cut.Reasons, out.Exhaustive = model.Inconclusive, found.Cut.Reasons, false
			if out.Verdict != model.Violated {
				out.Verdict = model.Inconclusive
			}
		case len(found.Cut.Reasons) > 0 && q.hasOwnRow(found, p):
			omit(p.Name, "a limit stopped the search with %s=%d")
		}
	}
	return nil
}

// remaining returns the rest of a timeout. Zero means no limit.
func remaining(timeout, spent time.Duration) time.Duration {
	if timeout <= 0 {
		return 0
	}
	return max(time.Millisecond, (timeout - spent).Truncate(time.Millisecond))
}
