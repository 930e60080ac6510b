package check

// This file checks the liveness properties of a mode or a release with the plan of its catalog.

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/core/restrict"
	"mc/internal/result/judge"
	"mc/report"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/internal/profiles"
	"mc/run/registry"
)

// progressProperties returns the liveness properties that the plan of the target's catalog checks.
func progressProperties(t load.Target) (names []string) {
	if t.Progress == nil {
		return nil
	}
	vocabulary, err := t.Entry.Vocabulary(t.Job.Set)
	if err != nil {
		return nil // The search reports the error.
	}
	for _, name := range t.Job.Options.Check {
		if p, _ := vocabulary.Property(name); p.Temporal {
			names = append(names, name)
		}
	}
	return names
}

// progressSearches returns the searches that check the liveness properties of a target, or nil if its own bounds apply.
func progressSearches(t load.Target) (list, skipped []modes.Search) {
	if progressProperties(t) == nil {
		return nil, nil
	}
	return t.Progress.Searches(modes.Values(t.Entry, t.Job.Set), func(set map[string]string) bool {
		_, err := t.Entry.Vocabulary(withConstants(t, set))
		return err == nil
	})
}

// withConstants returns the constants of a target with some changes, which have the names that users write.
func withConstants(t load.Target, changes map[string]string) map[string]string {
	set := maps.Clone(t.Job.Set)
	own, _ := t.Entry.Current(changes) // A catalog has one name for each constant.
	maps.Copy(set, own)
	return set
}

// decideProgress gives the request's liveness properties the searches of the catalog, and its other properties their own plan.
func (p *Plan) decideProgress(ctx context.Context) error {
	q := p.requested
	liveness := progressProperties(q.Target)
	others := slices.DeleteFunc(slices.Clone(q.Job.Options.Check), func(name string) bool { return slices.Contains(liveness, name) })
	var safety *report.Outcome
	if len(others) > 0 {
		var err error
		if safety, err = p.decideSafety(ctx, others); err != nil {
			return err
		}
	}
	out, err := p.searchProgress(ctx, q.Request, liveness)
	if err != nil {
		return err
	}
	if safety != nil {
		out = withLiveness(safety, out, q.Job.Options.Check)
	}
	q.out, q.searched = out, true
	return nil
}

// decideSafety runs the plan for some properties of the request. The request adopts the sizes for which that plan has an answer.
func (p *Plan) decideSafety(ctx context.Context, properties []string) (*report.Outcome, error) {
	q := p.requested.Request
	q.Job.Options.Check = properties
	if q.Fallback != nil {
		q.Fallback = new(*q.Fallback)
		q.Fallback.Job.Options.Check = properties
	}
	own := p.checker.Plan(q)
	if err := own.runAll(ctx, slices.Concat(own.required, own.optional)); err != nil {
		return nil, err
	}
	answered := own.answered()
	p.requested.Scenario, p.requested.Job.Set = answered.Scenario, answered.Job.Set
	p.log, p.spent, p.doubts = own.log, own.spent, own.doubts
	isCacheable := !own.starved && answered == own.requested && len(own.openSuspicions(answered.out)) == 0
	p.starved = !isCacheable
	answered.explained = answered.out
	return own.withSuspicions(answered).out, nil
}

// searchProgress runs each search of the plan for the properties that have no counterexample yet.
func (p *Plan) searchProgress(ctx context.Context, q Request, properties []string) (*report.Outcome, error) {
	searches, skipped := progressSearches(q.Target)
	found := progressFindings{properties: properties, results: map[string]report.Property{}}
	for _, s := range searches {
		out, err := p.runProgressSearch(ctx, q, s, found.open())
		if err != nil {
			return nil, err
		}
		found.addSearch(out, s.Main)
		if found.open() == nil || out.Cut.By(explorer.Timeout) || out.Cut.By(explorer.Interrupted) {
			break
		}
	}
	if found.open() != nil && found.limits == nil {
		continued, err := p.continueLosses(ctx, q, found.open())
		if err != nil {
			return nil, err
		}
		found.addResults(continued)
	}
	out := found.outcome(q.Job.Options.Sums)
	for _, name := range found.open() {
		if w := q.Progress.Uncovered(modes.Values(q.Entry, q.Job.Set)); w != nil {
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: w.Text, Detail: w.Detail})
		}
		if skipped != nil {
			detail := "A predicate or a setting needs more records, so mc skipped its searches with " + strings.Join(modes.Describe(skipped), ", and with ") + "."
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: "some liveness searches were skipped", Detail: detail})
		}
	}
	return out, nil
}

// runProgressSearch runs one search, unless the checker has its outcome from another cell of a table.
func (p *Plan) runProgressSearch(ctx context.Context, q Request, s modes.Search, properties []string) (*report.Outcome, error) {
	o := &q.Job.Options
	o.Check, o.Symmetry, o.Progress = slices.Clone(properties), false, p.progressOf(search{}, o.Progress)
	if !s.Main { // The user's choices concern only the main search.
		*o = limitsOf(*o)
	}
	if s.AfterReplication {
		o.Search = restrict.AfterReplication
	}
	if s.OmitsWrites {
		q.Job.Without = append(slices.Clip(q.Job.Without), profiles.Of(q.Entry).Environment.Write)
	}
	q.Job.Set = withConstants(q.Target, s.Set)
	key := fmt.Sprint(q.Job.Set, q.Job.Without, o.Search, o.Check, o.Fairness, q.Spec.Questions)
	out := p.checker.Passes[key]
	if out == nil {
		var err error
		if out, err = p.runTimed(q, func(q Request) (*report.Outcome, error) { return p.checker.search(ctx, q) }); err != nil {
			return nil, err
		}
	}
	if p.checker.Passes != nil && firstViolated(out) == "" && len(out.Cut.Reasons) == 0 {
		p.checker.Passes[key] = out
	}
	q.addTitles(out)
	p.log = append(p.log, p.describeResult("A liveness search with "+s.String(), "", false, out))
	return out, nil
}

// addTitles gives each counterexample of one search its title, which depends on the bounds of that search.
func (q Request) addTitles(out *report.Outcome) {
	for _, p := range out.Properties {
		if p.Trace != nil && p.Trace.Spec.Title == "" && q.Scenario != nil && !q.undiagnosed {
			p.Trace.Spec.Title = q.Title(out, p)
		}
	}
}

// limitsOf returns the options that apply to every liveness search of a check.
func limitsOf(o explorer.Options) explorer.Options {
	return explorer.Options{Check: o.Check, Fairness: o.Fairness, EagerFairness: o.EagerFairness, Workers: o.Workers,
		MaxDepth: o.MaxDepth, MaxStates: o.MaxStates, Memory: o.Memory, Timeout: o.Timeout, Progress: o.Progress}
}

// withLiveness adds the results of the liveness searches to the outcome of the other properties.
func withLiveness(safety, liveness *report.Outcome, order []string) *report.Outcome {
	out := cloneOutcome(safety)
	out.Properties = append(out.Properties, liveness.Properties...)
	slices.SortStableFunc(out.Properties, func(a, b report.Property) int { return slices.Index(order, a.Name) - slices.Index(order, b.Name) })
	out.Omitted = slices.Concat(out.Omitted, liveness.Omitted)
	out.States.Distinct, out.States.Generated = out.States.Distinct+liveness.States.Distinct, out.States.Generated+liveness.States.Generated
	if len(liveness.Cut.Reasons) > 0 {
		out.Cut.Reasons, out.Exhaustive = liveness.Cut.Reasons, false
	}
	updateVerdict(out)
	return out
}

// ProgressScope describes the searches that check the liveness properties of a target, or returns nil.
func ProgressScope(t load.Target) []string {
	searches, _ := progressSearches(t)
	return modes.Describe(searches)
}

// missingRepairs returns a sentence for each repair that the bounds of a passing liveness check exclude, although they allow its fault.
func (q Request) missingRepairs(out *report.Outcome) (sentences []string) {
	passes := func(p report.Property) bool { return p.Kind.Temporal() && p.Trace == nil }
	if !slices.ContainsFunc(out.Properties, passes) {
		return nil
	}
	numbers, repairs := q.numbers(), q.Scenario.Catalog.Liveness.Repairs
	for _, repair := range slices.Sorted(maps.Keys(repairs)) {
		isChosenByPlan := q.Progress != nil && !slices.Contains(q.Progress.Fixed, repair)
		if fault := repairs[repair]; numbers[repair] == 0 && numbers[fault] > 0 && !isChosenByPlan {
			sentences = append(sentences, fmt.Sprintf("With %s=0, this liveness check has no run that recovers from its %s. Set %[1]s=%[3]d.",
				repair, fault, numbers[fault]))
		}
	}
	return sentences
}

// constantsOf returns an outcome that has only the constants of a target.
func constantsOf(t load.Target) *report.Outcome {
	values, _ := registry.Values(t.Entry, t.Job.Set) // The loader has accepted them.
	out := &report.Outcome{Profile: profiles.Of(t.Entry)}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		out.Constants = append(out.Constants, report.Setting{Name: name, Text: values[name]})
	}
	return out
}
