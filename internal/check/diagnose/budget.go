package diagnose

// This file replays and judges the candidates of one diagnosis within its budget.

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"mc/internal/base/budget"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
)

const (
	// totalStates is the budget of a diagnosis. That of a cycle is maxStates, because it needs a complete search.
	totalStates = 300_000
	// replayCost is the number of searched states that count as one replayed state, which needs a description.
	replayCost = 10
	// The user's check may visit checkGrowth times as many states with a change as without it, within these limits.
	minCheckStates, maxCheckStates, checkGrowth = 20_000, 200_000, 4
	// predicateStates limits a check with predicates to about a third of the time of mc compare.
	// A state of the coarse model, with its share of the audit, takes as long as coarseCost ordinary ones.
	predicateStates, coarseCost = 135_000, 3
)

// Limit is the reason why some work has stopped, or "".
type Limit string

const (
	byStates    Limit = "the state limit"
	byTime      Limit = "the time limit"
	byMemory    Limit = "the memory limit"
	byInterrupt Limit = "an interrupt"
)

// LimitOf returns the reason why ctx has ended.
func LimitOf(ctx context.Context) Limit {
	switch err := budget.Err(ctx); {
	case err == nil:
		return ""
	case errors.Is(err, budget.ErrMemory):
		return byMemory
	case errors.Is(err, context.DeadlineExceeded):
		return byTime
	}
	return byInterrupt
}

// stopped returns the clause that says that l has stopped some work.
func (l Limit) stopped(work string) string { return string(l) + " stopped " + work }

var errStopped = errors.New("a limit has stopped the diagnosis")

// tester runs all replays and searches of one diagnosis.
type tester struct {
	Counterexample
	ctx   context.Context
	model *catalog

	remaining int   // states
	ended     Limit // once it is set, the tester refuses all work
	undecided bool  // some search has stopped at its share of the states

	replays  map[string]*replayed // by the change
	failures []*traces.File       // the counterexamples of the user's check after some changes
}

// replayed is a change with its test on the counterexample.
type replayed struct {
	changed    registry.Variant
	comparison *traces.Comparison
	stops      bool
	table      func() contrast.Table
	judgement  *Judgement   // nil until a search has run
	check      Judgement    // of the user's check; it has no verdict until that has run
	otherPart  *traces.File // a counterexample of that check to another part of the property's guarantee
	isOpen     bool         // that check has further searches, which have not finished
	hasTheorem bool         // a theorem covers that check
}

func newTester(ctx context.Context, c Counterexample) (t *tester, err error) {
	t = &tester{Counterexample: c, ctx: ctx, remaining: totalStates, replays: map[string]*replayed{}}
	t.model, err = newCatalog(c)
	if c.states > 0 {
		t.remaining = c.states
	} else if c.Trace.Loop != nil {
		t.remaining = maxStates
	}
	return t, err
}

// compare replays f on a changed model, if the budget allows that.
func (t *tester) compare(f *traces.File, changed registry.Variant, names [2]string) (*traces.Comparison, error) {
	if t.ended == "" {
		t.ended = LimitOf(t.ctx)
	}
	if t.ended == "" && t.remaining <= 0 {
		t.ended = byStates
	}
	if t.ended != "" {
		return nil, errStopped
	}
	t.remaining -= replayCost * f.States()
	return t.Entry.Compare(f, changed.Entry, changed.Set, names)
}

// replay takes the steps of the counterexample with a fix. It returns a diagnosis without a verdict.
func (t *tester) replay(f Fix) (_ *Diagnosis, err error) {
	r := t.replays[f.Rules.String()]
	if r == nil || f.Constants != nil {
		r = &replayed{changed: registry.Variant{Entry: t.Entry, Set: maps.Clone(f.Constants)}}
		if f.Constants == nil {
			if r.changed.Entry, r.changed.Set, err = f.Rules.target(t.Models, t.Entry, t.Trace); err != nil {
				return nil, err
			}
		}
		if r.comparison, err = t.compare(t.Trace, r.changed, f.Rules.names(t.Entry, t.Trace)); err != nil {
			return nil, err
		}
		r.table = sync.OnceValue(func() contrast.Table { return explanation.Compare(r.comparison).Table })
		r.stops = explanation.Stops(r.comparison) || f.Mitigation && !r.comparison.Broken[1] // A mitigation may leave another loss.
		if !r.stops {
			r.comparison = nil // The replay of a long trace is large.
		}
		if f.Constants == nil {
			t.replays[f.Rules.String()] = r
		}
	}
	return &Diagnosis{Fix: f, Replay: r.comparison, model: t.model, test: r}, nil
}

// stops reports whether the model accepts a change, and whether the change stops the counterexample.
func (t *tester) stops(r Rules) bool {
	d, err := t.replay(Fix{Rules: r})
	return err == nil && d.test.stops
}

// stopsOn reports whether the steps of f do not violate their property on a changed model.
func (t *tester) stopsOn(f *traces.File, changed registry.Variant) bool {
	replay, err := t.compare(f, changed, [2]string{})
	return err == nil && !replay.Broken[1]
}

// judge sets the verdict of a change that stops the counterexample.
func (t *tester) judge(d *Diagnosis) {
	if d.test.judgement != nil {
		d.Judgement = *d.test.judgement
		return
	}
	// A search leaves half of the budget to other candidates, unless it is the only evidence for this one.
	states := t.remaining / 2
	if d.Mitigation || t.Trace.Loop != nil {
		states = t.remaining
	}
	change := d.change(t.Entry, t.Trace, d.test.changed)
	change.maxStates, change.sharesLimit, change.timings = uint64(max(states, 1)), true, t.timings
	j := Judge(t.ctx, d.Replay, change, nil)
	d.Judgement, d.test.judgement = j, &j
	t.remaining -= j.visited
	if j.limit == byStates {
		t.undecided = true
	} else if j.limit != "" {
		t.ended = j.limit
	}
}

// modeOf returns the scenario of a changed model that is an unchanged mode, or nil.
// It ignores the routine events among the bounds of that mode, which the check may have raised.
func (t *tester) modeOf(own *trial) *modes.Scenario {
	c, without := t.model.modes, map[string]string{}
	for _, b := range c.Bounds {
		if slices.Contains(c.RoutineEvents(), b.Name) {
			without[b.Name] = "0"
		}
	}
	return c.UnchangedMode(t.Entry, own.with(without))
}

// hasTheorem reports whether a theorem covers the user's check after a change. Every theorem assumes the model's own initial state.
func (t *tester) hasTheorem(own *trial) bool {
	s := t.modeOf(own)
	if s == nil || t.Trace.Init != nil || !s.Proves(own.properties()) {
		return false
	}
	sys, _ := own.system(own.with()) // The search reports the error.
	return s.Catalog.ObjectionToText(t.Entry.Files(), t.Entry, sys, own.with(), own.properties()) == ""
}

// checkBudget returns the states that the user's check may visit after a change, or 0.
// If the result decides between rivals, the budget does not depend on the caller.
func (t *tester) checkBudget(own *trial, hasTheorem, decides bool) uint64 {
	f, s := t.Trace, t.modeOf(own)
	switch {
	case f.Explored == nil && !t.HasCheck, !decides && t.checkStates == 0:
		return 0
	case decides:
		return maxCheckStates
	case hasTheorem && s.IsCostly():
		return 0 // A theorem rules out a counterexample, and a pass would cost more than the check itself.
	case f.Asked != nil:
		return min(predicateStates, t.checkStates)
	case s != nil:
		return maxCheckStates
	case f.Explored == nil: // No search has measured the model.
		return 2 * minCheckStates
	}
	return min(minCheckStates+checkGrowth*f.Explored.Distinct, t.checkStates)
}

// repeatCheck searches the changed model within the bounds of the trace, at most once.
// Unless the result only decides between rivals, a pass must also survive the further searches of the user's check.
func (t *tester) repeatCheck(d *Diagnosis, decides bool) {
	own := &trial{Change: d.change(t.Entry, t.Trace, d.test.changed), replay: d.Replay, trace: t.Trace}
	d.test.hasTheorem = t.hasTheorem(own)
	own.maxStates = t.checkBudget(own, d.test.hasTheorem, decides)
	isSafetyPredicate := t.Trace.Asked != nil && t.Trace.Loop == nil
	own.triesCoarseModel = !decides && isSafetyPredicate && t.Trace.Init == nil
	if isDue := own.maxStates > 0 && !d.Exhaustive && d.test.check.Verdict == ""; isDue {
		t.searchForRemaining(d, own)
	}
	if decides || d.verdict() != traces.FixPasses || t.Ask == nil {
		return
	}
	rest, isDecided := t.Ask(t.ctx, Question{Failed: t.failed, Fixed: d.test.changed, Parts: t.checkedParts(own),
		States: max(d.States, d.test.check.States), MaySearch: t.checkStates == maxCheckStates})
	if d.test.isOpen = !isDecided; rest != nil && rest.Property.Name != t.Trace.Property.Name {
		d.test.otherPart = rest
	} else {
		d.test.check.counterexample = rest
	}
	t.ended = cmp.Or(LimitOf(t.ctx), t.ended)
}

// checkedParts returns the property of the trace, and the other parts of its guarantee that the user's check has.
func (t *tester) checkedParts(own *trial) []string {
	name, spec := t.Trace.Property.Name, t.Trace.Spec
	isUnchecked := func(part string) bool { return part != name && spec.Hash != "" && !slices.Contains(spec.Checked, part) }
	own.repeated = nil // The result of properties depends on this field.
	return slices.DeleteFunc(slices.Clone(own.properties()), isUnchecked)
}

// searchForRemaining searches a changed model for a violation of the trace's guarantee, and records the result in d.
func (t *tester) searchForRemaining(d *Diagnosis, own *trial) {
	name := t.Trace.Property.Name
	own.repeated = t.checkedParts(own)
	d.test.check = own.searchWholeModel(t.ctx)
	if f := d.test.check.counterexample; f != nil && f.Property.Name != name {
		own.repeated, d.test.otherPart = []string{name}, f
		d.test.check = own.searchWholeModel(t.ctx)
	}
	if f := d.test.check.counterexample; f != nil {
		t.failures = append(t.failures, f)
	}
	t.ended = cmp.Or(LimitOf(t.ctx), t.ended)
}

// warn reports the limit that has stopped the diagnosis, unless its result d says so and is reproducible.
func (t *tester) warn(d *Diagnosis) {
	const work = "the search for a fix"
	switch {
	case t.Warn == nil:
	case t.ended == byTime, t.ended == byMemory:
		t.Warn(t.ended.stopped(work) + "; raise the limit to complete it")
	case t.ended == byInterrupt:
		t.Warn(t.ended.stopped(work))
	case d == nil && (t.ended == byStates || t.undecided):
		t.Warn(byStates.stopped(work) + "; a shorter trace or a smaller model needs fewer states")
	}
}
