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
	"mc/model"
	"mc/model/ask"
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
	untested := map[string]bool{}
	for _, s := range skipped {
		fitting, names := q.fitting(s, found.open())
		for _, name := range found.open() {
			untested[name] = untested[name] || !slices.Contains(names, name)
		}
		if names == nil || found.limits != nil {
			continue
		}
		out, err := p.runProgressSearch(ctx, fitting, s, names)
		if err != nil {
			return nil, err
		}
		found.addSearch(out, false)
	}
	if found.open() != nil && found.limits == nil {
		continued, err := p.continueLosses(ctx, q, found.open())
		if err != nil {
			return nil, err
		}
		found.addResults(continued)
	}
	out := found.outcome(q.Job.Options.Sums)
	for i := range out.Properties {
		out.Properties[i].Lacks = slices.DeleteFunc(slices.Clone(out.Properties[i].Lacks), q.meetsNeedOfFault)
	}
	for _, name := range found.open() {
		if w := q.Progress.Uncovered(modes.Values(q.Entry, q.Job.Set)); w != nil {
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: w.Text, Detail: w.Detail})
		}
		if untested[name] {
			detail := "A predicate or a setting needs more records, so mc skipped its searches with " + strings.Join(modes.Describe(skipped), ", and with ") + "."
			out.Omitted = append(out.Omitted, judge.Omission{Kind: judge.SmallBounds, Property: name, Text: "some liveness searches were skipped", Detail: detail})
		}
	}
	return out, nil
}

// fitting returns the request without the predicates that need more records than a skipped search has,
// and those of the given properties that remain. It returns none if a setting needs the records.
func (q Request) fitting(s modes.Search, properties []string) (Request, []string) {
	set := withConstants(q.Target, s.Set)
	var kept []ask.Question
	for _, question := range q.Entry.Questions() {
		if wrong, err := q.Entry.CheckQuestion(set, question); wrong == nil && err == nil {
			kept = append(kept, question)
		}
	}
	q.Entry = q.Entry.Asking(kept)
	vocabulary, err := q.Entry.Vocabulary(set)
	if err != nil {
		return q, nil
	}
	isDropped := func(name string) bool {
		_, exists := vocabulary.Property(name)
		return !exists && name != model.DeadlockName
	}
	q.Job.Spec.Checked = slices.DeleteFunc(slices.Clone(q.Job.Spec.Checked), isDropped)
	return q, append([]string(nil), slices.DeleteFunc(slices.Clone(properties), isDropped)...)
}

// meetsNeedOfFault reports whether a property needs a fault that the request allows. Only some of its searches lack that fault.
func (q Request) meetsNeedOfFault(need string) bool {
	numbers := q.numbers()
	return slices.ContainsFunc(q.Progress.Catalog.Liveness.Bounds, func(b modes.Parameter) bool {
		isNamed := func(name string) bool { return profiles.Words(q.Entry).Constant(name) == b.Constant }
		return numbers[b.Constant] > 0 && slices.ContainsFunc(strings.Split(need, " or "), isNamed)
	})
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

// noteMissingRepairs warns if the bounds of a mode's passing liveness check allow a fault, but not its repair.
// That is an omission if mc has chosen those bounds for a spec with its own initial state, to which the plan does not apply.
func (c *Checker) noteMissingRepairs(q Request, r *report.Report) {
	passes := func(p report.Property) bool { return p.Kind.Temporal() && p.Trace == nil }
	catalog, isMode := c.modesOf(q), q.Scenario != nil || q.Spec.Mode != ""
	if catalog == nil || !isMode || !slices.ContainsFunc(r.Outcome.Properties, passes) {
		return
	}
	numbers, repairs := q.numbers(), catalog.Liveness.Repairs
	for _, repair := range slices.Sorted(maps.Keys(repairs)) {
		fault, isChosenByPlan := repairs[repair], q.Progress != nil && !slices.Contains(q.Progress.Fixed, repair)
		if numbers[repair] > 0 || numbers[fault] == 0 || isChosenByPlan {
			continue
		}
		text := fmt.Sprintf("With %s=0, this liveness check has no run that recovers from its %s. Set %[1]s=%[3]d.", repair, fault, numbers[fault])
		if r.Notes = append(r.Notes, text); q.Spec.Init != nil && len(q.Spec.Expect) == 0 {
			r.Outcome.Omitted = append(r.Outcome.Omitted, judge.Omission{Kind: judge.SmallBounds, Text: repair + "=0 prevents a recovery", Detail: text})
		}
	}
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
