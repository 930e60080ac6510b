package diagnose

// This file runs the ordinary check of a changed model.

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
	"mc/traces/explanation"
)

// Limits on the states of an ordinary check, and of one that need not be complete.
const (
	MaxCheckedStates = 20_000_000
	// QuickStates limits a search of the whole model that need not confirm a fix.
	QuickStates   = maxStates
	sampledStates = 200_000

	statesAfterFailure = 10_000 // The replayed steps fail the check, so a search can only add detail.
)

// Check is the ordinary check of a changed model.
type Check struct {
	Properties []string // beside that of the trace
	Redefined  []string // those whose definitions have changed
	Fairness   string   // of a Go model
	Objection  string   // why the check cannot pass, such as a property that the change has removed

	// Historical says that the change is a past version, which may have other bugs. No search applies.
	Historical bool
	// Sampled says that no complete search is required, as for a script. A short search can still refute the change.
	Sampled bool
	// Run, if set, replaces the search for violations of Properties.
	Run func(context.Context) (*report.Outcome, error)
}

// runCheck returns fixed, with further evidence, if the changed model passes its check.
func (t *trial) runCheck(ctx context.Context, fixed Judgement) Judgement {
	names, out, err := t.checkedProperties(fixed.Exhaustive), &report.Outcome{}, error(nil)
	switch {
	case t.check.Historical:
	case t.check.Run != nil:
		out, err = t.check.Run(ctx)
	case names != nil && t.check.Sampled:
		out, err = t.search(ctx, names, nil, sampledStates)
	case names != nil:
		out, err = t.search(ctx, names, nil, MaxCheckedStates)
	}
	if err != nil {
		return inconclusive(cmp.Or(t.check.Objection, searchFailed(err).reason))
	}
	if j, failed := objectionTo(out, explanation.FailsOtherwise); failed {
		return j
	} else if t.check.Objection != "" {
		return inconclusive(t.check.Objection)
	}
	// Many properties of a Go model apply only to some versions.
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Vacuous && t.trace.Source != nil })
	switch limited := out.Cut.By(explorer.MaxStates); {
	case limited && (!t.check.Sampled || t.check.Run != nil):
		return inconclusive("the check of the changed model stopped at its limit on states")
	case limited:
		fixed.scope = cmp.Or(fixed.scope, fmt.Sprintf("A search with other faults stopped at its limit of %d states.", sampledStates))
	case t.missingFault(out) != "":
		return switchedOff("it switches off the fault " + t.missingFault(out))
	case i >= 0:
		return switchedOff(vacuous(out.Properties[i].Name))
	case t.check.Redefined != nil:
		fixed.scope = "The changed model also passes its check, but it redefines " + strings.Join(t.check.Redefined, " and ") + "."
	case t.check.Historical:
	case t.check.Sampled && t.check.Run == nil:
		fixed.scope = "A search within the trace's bounds also finds no violation of " + t.trace.Property.Name + "."
	default:
		fixed.scope = "The changed model also passes its check."
	}
	return fixed
}

// checkedProperties returns the properties that the check has yet to decide. It omits goals.
func (t *trial) checkedProperties(decided bool) (names []string) {
	for _, name := range t.withoutGoals(append([]string{t.trace.Property.Name}, t.check.Properties...)) {
		if name != "" && !(decided && slices.Contains(t.properties(), name)) {
			names = append(names, name)
		}
	}
	return names
}

// withoutGoals returns the distinct properties that are not goals. The result is not nil, which would select the defaults.
func (t *trial) withoutGoals(properties []string) []string {
	sys, _ := t.system(t.with()) // The search reports the error.
	names := []string{}
	for _, name := range properties {
		isGoal := sys != nil && slices.ContainsFunc(sys.Parts(name), func(p *transition.Property) bool { return p.Kind.IsGoal() })
		if !isGoal && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// search checks some properties in the whole changed model, until the first violation.
func (t *trial) search(ctx context.Context, names []string, lifted map[string]string, states uint64) (*report.Outcome, error) {
	f, m := t.trace, Finite(registry.Variant{Entry: t.Entry, Set: t.with(lifted)})
	o := explorer.Options{Check: names, StopAtFirst: true, MaxStates: states, Workers: t.workers, Memory: budget.Memory(ctx) / 2}
	if sys, err := t.system(m.Set); err == nil {
		allowsSymmetry := sys.Canonical != nil && sys.Forgets == nil
		o.Symmetry = f.Symmetry && allowsSymmetry
		for _, name := range names {
			for _, p := range sys.Parts(name) {
				o.Symmetry = o.Symmetry && !p.Kind.Temporal()
			}
		}
	}
	if f.Source == nil && f.Loop != nil {
		o.Fairness = f.Loop.Fairness
	} else if t.check != nil {
		o.Fairness = t.check.Fairness
	}
	job := registry.Job{Spec: t.spec(), Version: f.MC, Set: m.Set, Without: f.Without, Options: o}
	if t.Search != nil {
		return t.Search(ctx, t.Entry, job)
	}
	if t.triesCoarseModel {
		return t.searchCoarseFirst(ctx, job)
	}
	return t.Entry.Check(ctx, job)
}

// searchCoarseFirst runs a job on the coarse model, and then with the remaining states on the ordinary one, unless
// the first search passes. A limit that stops the first search would stop the second one at no greater depth.
func (t *trial) searchCoarseFirst(ctx context.Context, job registry.Job) (*report.Outcome, error) {
	coarse := job
	coarse.Method, coarse.Options.MaxStates = registry.Coarse, max(job.Options.MaxStates/coarseCost, 1)
	out, err := t.Entry.Check(ctx, coarse)
	if err != nil || out.Verdict == model.Holds || len(out.Cut.Reasons) > 0 {
		return out, err
	}
	job.Options.MaxStates -= min(coarseCost*out.States.Distinct, job.Options.MaxStates/2)
	return t.Entry.Check(ctx, job)
}

// objectionTo reports whether a search rules out a pass, for any reason but its limit on states.
// A counterexample leads to the given verdict.
func objectionTo(out *report.Outcome, verdict string) (Judgement, bool) {
	for _, p := range out.Properties {
		if p.Trace != nil {
			return failure(verdict, p.Trace, ""), true
		} else if p.Verdict == model.Violated {
			return Judgement{Verdict: verdict, reason: p.Name + " is violated"}, true
		}
	}
	stopped := len(out.Cut.Reasons) > 0
	switch omitted := out.Omissions().Gaps(judge.Options{Strict: true}); {
	case stopped && !out.Cut.By(explorer.MaxStates):
		return atLimit(out), true
	case len(omitted) > 0:
		return inconclusive(omitted[0].Text), true
	case !stopped && slices.ContainsFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Inconclusive }):
		return inconclusive("the search of the changed model reached no verdict"), true
	}
	return Judgement{}, false
}

func atLimit(out *report.Outcome) Judgement {
	j := inconclusive(fmt.Sprintf("%s stopped the search of the changed model", out.Cut.Reasons[0]))
	j.OutOfMemory = out.Cut.By(explorer.Memory) || out.Cut.By(explorer.SystemMemory)
	return j
}

func atStateLimit(states uint64) Judgement {
	j := inconclusive(fmt.Sprintf("the search of the changed model stopped at its limit of %d states", states))
	j.Limited, j.limit = true, byStates
	return j
}

func vacuous(property string) string { return property + " holds only vacuously after the change" }
