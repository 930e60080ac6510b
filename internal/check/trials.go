package check

// This file runs the searches beyond the bounds of a check. The catalog's table lists them, and the loader selects them.
// A trial can miss a trace, so a miss adds nothing to a result.

import (
	"context"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

// A trialRun has the progress of the trials of one question.
type trialRun struct {
	request
	checker     *Checker
	firstStates uint64                       // of the question's own search
	doubts      transition.ReductionFindings // of the searches so far

	found    map[string]verdict.Trace // by property
	searched map[string][]modes.Trial // by property, the complete searches that have passed
	gaps     verdict.Ledger
	log      []string
}

// run tries some properties with each trial that applies to them. The trials together get a new time limit.
func (t *trialRun) run(ctx context.Context, trials []modes.Trial, open []report.Property) error {
	t.found, t.searched = map[string]verdict.Trace{}, map[string][]modes.Trial{}
	ctx, stop := untilLimit(t.startLimit(ctx))
	defer stop()
	for _, trial := range trials {
		var due []report.Property
		for _, p := range open {
			if t.Tries(trial, p) && t.needs(trial, p.Name) {
				due = append(due, p)
			}
		}
		if due != nil && ctx.Err() == nil {
			if err := t.try(ctx, trial, due); err != nil && ctx.Err() == nil {
				return err
			}
		}
		if ctx.Err() != nil {
			t.stop(due, whyEnded(ctx))
		}
	}
	return nil
}

// needs reports whether a trial can improve the evidence about a property. A trace with one event replaces a walk with several.
func (t *trialRun) needs(trial modes.Trial, property string) bool {
	if main, isFound := t.found[t.Job.Options.SupersededBy[property]]; isFound && !t.facts().Excludes(main.Needs) {
		return false
	}
	if earlier, isFound := t.found[property]; isFound {
		isImprovable := t.facts().Excludes(earlier.Needs) || earlier.Caveat == walkCaveat && len(earlier.Needs) > len(trial.Raised)
		return isImprovable && !t.facts().Excludes(trial.Raised)
	}
	return !slices.ContainsFunc(t.searched[property], func(earlier modes.Trial) bool { return includes(earlier, trial) })
}

// includes reports whether the bounds of one trial allow every trace of another.
func includes(larger, smaller modes.Trial) bool {
	for name, n := range smaller.Raised {
		if larger.Raised[name] < n {
			return false
		}
	}
	for name, n := range larger.Lowered {
		if other, isLowered := smaller.Lowered[name]; !isLowered || other > n {
			return false
		}
	}
	return true
}

// try runs one trial. A property of a Go model need not be defined beyond the bounds
// of its check, so an error only makes each property get its own search.
func (t *trialRun) try(ctx context.Context, trial modes.Trial, due []report.Property) error {
	look := t.search
	if trial.Walks > 0 {
		look = t.walk
	}
	err := look(ctx, trial, due)
	if err == nil || t.Module != nil {
		return err
	}
	for i := 0; i < len(due) && len(due) > 1; i++ {
		_ = look(ctx, trial, due[i:i+1])
	}
	return nil
}

// search runs the search of a trial, and records its traces and its gaps.
func (t *trialRun) search(ctx context.Context, trial modes.Trial, due []report.Property) error {
	out, err := t.outcomeOf(ctx, trial, namesOf(due))
	if err != nil {
		return err
	}
	name := searchName(trial.Restricted) + " with " + verdict.Assignments(collect.Merged(trial.Lowered, trial.Raised))
	t.log = append(t.log, describeResult(name, out, "found no violation"))
	if failure := out.Doubts.Abstract; failure != nil && t.doubts.Abstract == nil { // The question's own pass has relied on the reduction.
		for _, p := range due {
			t.gaps = append(t.gaps, verdict.Doubt{Property: p.Name}, verdict.Omissions{failedAudit(failure)})
		}
		t.doubts.Abstract = failure
	}
	for _, p := range due {
		if found := out.Result(p.Name); found != nil && found.Trace != nil {
			t.keep(trial, *found)
		} else if found != nil {
			t.noteMiss(trial, p, out)
		}
	}
	return nil
}

// outcomeOf returns the outcome of a trial's search. The user's limit on states is for the check's own search, and does not apply.
func (t *trialRun) outcomeOf(ctx context.Context, trial modes.Trial, properties []string) (*report.Outcome, error) {
	if t.Module != nil {
		target, err := t.Module.Load(ctx, collect.Merged(trial.Lowered, trial.Raised), properties)
		if err != nil {
			return nil, err
		}
		if trial.States > 0 {
			target.Job.Options.MaxStates = trial.States
		}
		out, _, err := t.checker.outcome(ctx, t.checker.newRequest(target).undiagnosed())
		return out, err
	}
	s, own := t.searchOf(), t.Job.Options
	o := explorer.Options{Check: properties, SupersededBy: own.SupersededBy, Symmetry: own.Symmetry || t.gainsSymmetry(),
		Workers: own.Workers, Memory: own.Memory, MaxStates: trial.States}
	if !o.Symmetry {
		o.MaxStates *= max(1, trial.Renamings)
	}
	if trial.Grows && (t.Scenario == nil || t.Scenario.Mode == nil) {
		o.MaxStates = max(o.MaxStates, t.firstStates)
	}
	s.IsShared = true // The cells of a table have the same searches with lower bounds, and a cached check repeats none.
	s.Job = registry.Job{Version: t.Job.Version, Set: t.WithBounds(trial.Lowered, trial.Raised), Without: t.Job.Without,
		NoSymmetry: t.Job.NoSymmetry, Options: o, Doubts: t.doubts}
	if trial.Restricted {
		s.Method = registry.Restricted
	}
	return t.checker.Search(ctx, s)
}

// keep records the trace of a search with the lowest bounds that allow it.
// A property can depend on a bound, so the trace must also decide it without the lowered ones.
func (t *trialRun) keep(trial modes.Trial, p report.Property) {
	needs := maps.Clone(trial.Raised)
	if t.Module != nil {
		p.Wider = &report.Wider{Changed: slices.Concat(keysOf(needs), keysOf(trial.Lowered))}
		t.found[p.Name] = verdict.Trace{Property: p}
		return
	}
	if !t.violates(p.Trace, needs) || trial.For == modes.ForLosses && t.violates(p.Trace, needs, t.withoutFaults()) {
		return
	}
	own := t.numbers()
	for _, name := range slices.Sorted(maps.Keys(needs)) {
		for needs[name] > own[name] && t.violates(p.Trace, needs, map[string]int{name: needs[name] - 1}) {
			needs[name]--
		}
	}
	maps.DeleteFunc(needs, func(name string, n int) bool { return n <= own[name] })
	p.Wider = &report.Wider{Restricted: trial.Restricted}
	if trial.Restricted {
		p.Caveat = restrictedCaveat
	} else if len(trial.Lowered) > 0 {
		p.Caveat = "A short search with other bounds found a trace, which may not be the shortest."
	}
	t.found[p.Name] = verdict.Trace{Property: p, Needs: needs}
}

func (t *trialRun) withoutFaults() map[string]int {
	bounds := map[string]int{}
	for _, name := range modes.Of(t.Entry).FaultsIn(modes.Values(t.Entry, t.Job.Set)) {
		bounds[name] = 0
	}
	return bounds
}

// noteMiss records what a search without a trace shows about a property.
func (t *trialRun) noteMiss(trial modes.Trial, p report.Property, out *report.Outcome) {
	isCut := len(out.Cut.Reasons) > 0
	hasOwnBounds := trial.For == modes.ForGuarantees && trial.Lower == nil
	switch {
	case suite.RanOutOfResources(out), isCut && trial.States == 0:
		t.stop([]report.Property{p}, out.Cut.Reasons...)
	case !isCut && !trial.Restricted:
		t.searched[p.Name] = append(t.searched[p.Name], trial)
	case hasOwnBounds && slices.Contains(out.Doubts.Suspected, p.Name):
		m := unconfirmed(p.Name, trial.Raised)
		if t.facts().Excludes(trial.Raised) { // Even a confirmed violation would only be an omission.
			m.Scope = judge.UnlessStrict
		} else {
			t.gaps = append(t.gaps, verdict.Doubt{Property: p.Name})
		}
		t.gaps = append(t.gaps, verdict.Omissions{m})
	case hasOwnBounds && isCut && trial.Restricted && t.isMainPart(p): // A breadth-first search is expected to reach its limit.
		t.gaps = append(t.gaps, omit(judge.Chosen, p.Name, "a limit stopped the search with "+verdict.Assignments(trial.Raised)))
	}
}

// stop leaves some properties undecided, because a limit has stopped a trial that they need.
func (t *trialRun) stop(due []report.Property, limits ...explorer.Reason) {
	for _, p := range due {
		t.gaps = append(t.gaps, verdict.Doubt{Property: p.Name, Limits: limits})
		if t.isMainPart(p) {
			t.gaps = append(t.gaps, omit(judge.Gap, p.Name, "mc stopped before it had tried higher bounds"))
		}
	}
}

// isMainPart reports whether a result has its own row, or gives a guarantee its name.
func (t *trialRun) isMainPart(p report.Property) bool {
	return !t.Guarantees.IsWhole(p.Name) || t.Guarantees.Conjuncts.Main(p.Name) == p.Name
}

// omit returns the entry of an omission that higher bounds or limits would remove.
func omit(scope judge.Scope, property, text string) verdict.Omissions {
	return verdict.Omissions{{Kind: judge.SmallBounds, Scope: scope, Property: property, Text: text}}
}

// isOpen reports whether a complete search has found no trace for a property.
func isOpen(p report.Property) bool {
	return p.Verdict == model.Holds || p.Verdict == model.Unreachable
}
