package diagnose

// This file decides whether a change fixes a counterexample.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/explanation"
)

// Limits on the states of a search with the same faults, and of a search of the whole model.
const maxSameFaultsStates, maxStates = 300_000, 1_000_000

// minMemory is the least memory of a judgement. A search on disk can find a counterexample with less.
const minMemory = 16 << 20

// Judgement is the verdict on a change, with the search that decided it.
type Judgement struct {
	Verdict     string // see package fix
	States      uint64
	Exhaustive  bool  // the search covered the whole model, and not only the faults of the trace
	Limited     bool  // the search of the whole model stopped at its limit on states
	OutOfMemory bool  // a search stopped at the memory limit
	Err         error // the error that the changed model still reaches; see [EndsInError]
	SearchErr   error // has ended a search, and left the verdict inconclusive

	reason         string // the clause that explains a verdict without a counterexample
	evidence       string
	scope          string // says which runs the verdict covers
	counterexample *traces.File
	limit          Limit // has stopped a search
	visited        int   // the states of all searches
}

func inconclusive(reason string) Judgement {
	return Judgement{Verdict: explanation.Inconclusive, reason: reason}
}

func switchedOff(reason string) Judgement {
	return Judgement{Verdict: explanation.SwitchedOff, reason: reason}
}

func searchFailed(err error) Judgement {
	j := inconclusive("a search of the changed model failed: " + firstLine(err))
	j.OutOfMemory, j.SearchErr = errors.Is(err, budget.ErrMemory), err
	return j
}

// EndsInError reports whether f is a TLA+ trace that leads to the error that ended a check, such as a failed assertion.
func EndsInError(f *traces.File) bool { return traces.EndsInError(f) }

// Judge decides whether a change fixes the trace that c replays on it, and records the verdict in c.
// It gives no verdict if the trace is no counterexample, or starts in a state that may be unreachable.
//
// A change fixes a trace if no run with the trace's events violates the property. For a model
// without events, a deadlock or a cycle, a complete search decides. A change that switches off a declared fault,
// the writes or the property is no fix. If check is not nil, the change must also pass that check.
// Only such a check can decide a trace that ends in an error.
func Judge(ctx context.Context, c *traces.Comparison, change Change, check *Check) Judgement {
	f := c.File
	isCounterexample := c.Broken[0] && f.Property.Name != "" && (f.Verdict == model.Violated || change.avoidsGoals)
	isErrorToCheck := EndsInError(f) && check != nil
	hasOwnStart := f.Source != nil && transition.HasOwnStart(f.Source.Set)
	if !isCounterexample && !isErrorToCheck || hasOwnStart {
		return Judgement{}
	}
	var limits budget.Limits
	if memory := budget.Memory(ctx); memory > 0 {
		limits.Memory = max(memory, minMemory)
	}
	ctx, stop := budget.Start(ctx, limits)
	defer stop()
	t := &trial{Change: change, replay: c, trace: f, check: check}
	failsCheck := check != nil && explanation.ViolatesAnother(c)
	if failsCheck {
		t.maxStates = min(cmp.Or(t.maxStates, maxStates), statesAfterFailure)
	}
	j := t.decide(ctx)
	if j.Verdict == explanation.Fixed {
		j.evidence = strings.TrimSpace(j.evidence + " " + t.differences())
	} else if t.isCurrent && !c.Broken[1] && j.counterexample == nil {
		j = t.preferCounterexample(ctx, j)
	}
	switch j.visited = t.visited; {
	case j.OutOfMemory:
		j.limit = byMemory
	case j.Verdict == explanation.Inconclusive:
		j.limit = cmp.Or(LimitOf(ctx), j.limit)
	}
	if failsCheck && j.Verdict == explanation.Inconclusive {
		j.Verdict = explanation.FailsOtherwise
	}
	c.Verdict, c.Caveat, c.Evidence, c.Remaining = j.Verdict, j.reason, j.evidence, j.counterexample
	c.Scope, c.Confirmed, c.Remains = j.scope, j.Verdict == explanation.Fixed, j.counterexample != nil
	return j
}

// trial is a change with the replay of a trace on it.
type trial struct {
	Change
	replay *traces.Comparison
	trace  *traces.File
	check  *Check

	repeated []string // if not nil, the properties of the user's check, which keeps the bounds of the trace
	// triesCoarseModel makes a search begin with the coarse model, as the user's check of a predicate does.
	triesCoarseModel bool

	searchedWhole bool
	visited       int // states
}

// preferCounterexample replaces a refusal by a counterexample of the whole model, if a short search finds one.
// A renamed fault looks like one that is switched off, and a renamed value like a changed property.
func (t *trial) preferCounterexample(ctx context.Context, refusal Judgement) Judgement {
	if t.searchedWhole {
		return refusal
	}
	t.maxStates = min(cmp.Or(t.maxStates, maxStates), maxStates)
	if j := t.searchWholeModel(ctx); j.counterexample != nil {
		return j
	}
	return refusal
}

func (t *trial) decide(ctx context.Context) Judgement {
	switch {
	case t.replay.Broken[1]:
		return Judgement{Verdict: explanation.StillFails}
	case t.lowered != "":
		return switchedOff("it lowers " + t.lowered + ", which switches off faults or requests; keep the recorded value")
	case t.blockedFault() != "":
		return switchedOff("it switches off the fault " + t.blockedFault())
	case t.Objection != "":
		return inconclusive(t.Objection)
	}
	j, decided := t.searchSameFaults(ctx)
	needsCleanReplay := t.trace.Loop == nil && !EndsInError(t.trace) // A fix may open a cycle, and the search reports an error.
	if needsCleanReplay && t.replay.Caveat != "" && j.counterexample == nil {
		return inconclusive(t.replay.Caveat)
	} else if !decided {
		j = t.searchWholeModel(ctx)
	}
	switch {
	case j.Limited && t.dependsOnSize(): // A longer search could not confirm the change.
		return t.refuseSize()
	case j.Verdict != explanation.Fixed:
		return j
	case explanation.StillLoses(t.replay):
		return Judgement{Verdict: explanation.StillFails, reason: "the steps still lose a committed record"}
	case t.dependsOnSize() && !t.holdsAtRecordedSize(ctx):
		return t.refuseSize()
	case t.check != nil && explanation.ViolatesAnother(t.replay):
		return Judgement{Verdict: explanation.FailsOtherwise}
	case t.check != nil:
		return t.runCheck(ctx, j)
	}
	return j
}

// dependsOnSize reports whether a lower number or a smaller set may be what prevents the violation.
func (t *trial) dependsOnSize() bool { return t.resized != "" && (t.lowersAndEdits || !t.follows()) }

// holdsAtRecordedSize reports whether the change is a fix whichever new name takes the value of the constant that is gone.
func (t *trial) holdsAtRecordedSize(ctx context.Context) bool {
	if t.restorations == nil || t.WithSetting == nil {
		return false
	}
	for _, v := range t.restorations {
		entry, err := t.WithSetting(v.Name, v.Text)
		restored := *t
		restored.Entry = entry
		if err != nil || restored.searchWholeModel(ctx).Verdict != explanation.Fixed {
			return false
		}
	}
	return true
}

func (t *trial) refuseSize() Judgement {
	return inconclusive("the result may depend on the change of " + t.resized + ", which can be a bound")
}

// follows reports whether the changed model takes every recorded step, and reaches the situation of the violation.
func (t *trial) follows() bool {
	c := t.replay
	return c.Caveat == "" && c.Unreached() == "" &&
		!slices.ContainsFunc(c.Pairs, func(p traces.Pair) bool { return p.Kind == traces.NotTaken || p.OtherArguments })
}

func (t *trial) system(set map[string]string) (*transition.System, error) {
	return t.Entry.System(registry.Job{Set: set, Without: t.trace.Without})
}

// searchSameFaults searches the runs that have the events of the trace. It leaves the change
// undecided if the model has no events, if the runs are too many, or if they satisfy the property only vacuously.
func (t *trial) searchSameFaults(ctx context.Context) (j Judgement, decided bool) {
	f, steps, set := t.trace, t.trace.Steps, t.with(t.env.Lifted)
	if r := t.replay.Recovery; r != nil && r.Broken { // An outage only postpones the violation.
		steps, set = slices.Concat(steps, r.Steps), t.with(t.env.Lifted, t.Entry.Profile(nil).Recovery.Constants)
	}
	sys, properties := t.safetyModel(ctx, set)
	if sys == nil {
		return j, false
	}
	events := t.scheduleIn(sys, steps)
	if events == nil {
		return j, false
	}
	limit := maxSameFaultsStates
	if t.check != nil && t.check.Historical { // No other search follows.
		limit = maxStates
	} else if t.sharesLimit {
		limit = int(t.maxStates)
	}
	progress := t.newProgress(sys)
	search := timing.Search{Schedule: events, Properties: properties, MaxStates: limit, StopAtFirst: true, Observe: progress.observe}
	r, err := search.RunReduced(ctx, sys)
	t.visited += r.Visited
	first, violated := r.Findings[0], r.FirstTrace()
	switch {
	case err != nil:
		return searchFailed(err), true
	case violated >= 0:
		return t.failureOf(sys, set, properties[violated], r.Findings[violated].Path), true
	case first.Waived != "":
		return inconclusive(f.Property.Name + " is waived " + first.Waived), true
	case !r.Complete && len(progress.missing) == 0:
		return t.beyondLimit(limit)
	case !r.Complete:
		return inconclusive(progress.missing[0].Without + " within the limit of the search"), true
	case len(progress.missing) > 0:
		return switchedOff(progress.missing[0].Without), true
	}
	evidence := fmt.Sprintf("No run with these faults violates %s (%s).", f.Property.Name, english.Count(r.States, "state"))
	disabled, _ := t.disabledAction(r.Actions)
	decided = t.isMitigation || first.Applies && disabled == "" && !t.mayHaveOtherEvents()
	return Judgement{Verdict: explanation.Fixed, States: uint64(r.States), evidence: evidence}, decided
}

// scheduleIn returns the events on which the change is tested, in the terms of the changed model, or nil if it has none.
func (t *trial) scheduleIn(sys *transition.System, steps []traces.Event) *timing.Schedule {
	if t.timings == nil {
		return timing.Of(sys, t.env, timing.StepsOf(steps))
	}
	return timing.Of(sys, t.env, t.timings.Events).Requiring(t.env.Required)
}

// mayHaveOtherEvents reports whether an edit may have renamed or split the events of the trace, so that its schedule omits them.
func (t *trial) mayHaveOtherEvents() bool {
	if t.env.Events == nil {
		return t.isCurrent || t.goneActions() != nil
	}
	isEvent := func(step int) bool { return slices.Contains(t.env.Events, t.trace.Steps[step-1].Rule) }
	steps := skipped(t.replay)
	return t.NewActions != nil || t.isCurrent && t.constants != nil && slices.ContainsFunc(steps, isEvent)
}

// safetyModel returns the changed model and its properties for a search under a schedule, or nil if that search does not apply.
func (t *trial) safetyModel(ctx context.Context, set map[string]string) (_ *transition.System, properties []*transition.Property) {
	sys, err := t.system(set) // The search of the whole model reports the error.
	needsWholeModel := t.trace.Loop != nil || t.trace.Property.Name == model.DeadlockName || EndsInError(t.trace)
	if err != nil || needsWholeModel || sys.Effects != nil {
		return nil, nil
	}
	sys = sys.ForWorker().Labelled()
	sys.StopWith(ctx)
	for _, name := range t.properties() {
		properties = append(properties, sys.Parts(name)...)
	}
	if properties == nil || slices.ContainsFunc(properties, func(p *transition.Property) bool { return p.Kind.Temporal() }) {
		return nil, nil
	}
	return sys, properties
}

// failureOf records the violation that a search under a schedule has found.
func (t *trial) failureOf(sys *transition.System, set map[string]string, p *transition.Property, path *transition.Path) Judgement {
	if module := t.Entry.Module(); module != nil {
		set = module.Constants()
	}
	f, err := traces.RecordSystem(sys, path, traces.Meta{MC: t.trace.MC, Spec: t.spec(), Constants: set,
		Without: t.trace.Without, Property: sys.WholeName(p), Verdict: t.trace.Verdict})
	if err != nil {
		return searchFailed(err)
	}
	return failure(explanation.StillFails, f, " with no other faults")
}

// beyondLimit judges a change that has too many runs with the same faults, as in a large cluster.
// A mode or version counts as a fix if it takes every step and keeps the lost records.
func (t *trial) beyondLimit(limit int) (j Judgement, decided bool) {
	stopped := fmt.Sprintf("search with these faults stopped at its limit of %d states", limit)
	keepsRecords := len(t.trace.Analysis().Losses) > 0 && t.replay.Unreached() == "" && skipped(t.replay) == nil
	switch {
	case t.check != nil && t.check.Run != nil && !t.check.Historical && t.isVersion: // That check includes these faults.
		return Judgement{Verdict: explanation.Fixed}, true
	case t.IsNamed && keepsRecords, t.isMitigation:
		return Judgement{Verdict: explanation.Fixed, States: uint64(limit), limit: byStates, scope: "The " + stopped + "."}, true
	}
	j = inconclusive("the " + stopped)
	j.limit = byStates
	return j, t.check == nil && t.env.Events != nil && !t.isCurrent && t.NewActions == nil
}

// properties returns the property of the trace. If that is the main part of a guarantee, the other parts follow.
// For a trace that ends in an error, it returns the properties of the check, whose evaluation can be that error.
func (t *trial) properties() []string {
	if EndsInError(t.trace) {
		return t.withoutGoals(t.check.Properties)
	} else if t.repeated != nil {
		return t.repeated
	}
	name := t.trace.Property.Name
	if parts := t.Entry.Profile(nil).Conjuncts.Of(name); parts[0] == name {
		return parts
	}
	return []string{name}
}

// spec returns the origin of a counterexample of the changed model.
func (t *trial) spec() traces.Spec {
	s := t.trace.Spec
	return traces.Spec{Checked: s.Checked, Expected: s.Expected}
}

// searchWholeModel searches every run of the changed model for a violation of the trace's property.
func (t *trial) searchWholeModel(ctx context.Context) Judgement {
	states, lifted := uint64(maxStates), t.env.Lifted
	if t.check != nil {
		states = MaxCheckedStates
	}
	states, t.searchedWhole = cmp.Or(t.maxStates, states), true
	if t.trace.Loop != nil || t.repeated != nil { // A liveness check reports the bounds that it waits for.
		lifted = nil
	}
	out, err := t.search(ctx, t.properties(), lifted, states)
	if EndsInError(t.trace) && errors.As(err, new(*registry.EvaluationError)) && ctx.Err() == nil {
		return Judgement{Verdict: explanation.StillFails, reason: "it reaches an error at " + firstLine(err), Err: err}
	} else if err != nil {
		return searchFailed(err)
	}
	t.visited += int(out.States.Distinct)
	if j, failed := objectionTo(out, explanation.StillFails); failed {
		return j
	}
	if out.Cut.By(explorer.MaxStates) {
		return atStateLimit(states)
	}
	search, harm := "A complete search", "error"
	var p report.Property
	if !EndsInError(t.trace) {
		p = out.Properties[0]
		harm = "violation of " + p.Name
	}
	if out.Cut.Constraint > 0 {
		search += " within the constraint"
	}
	evidence := fmt.Sprintf("%s finds no %s (%s).", search, harm, english.Count(int(out.States.Distinct), "state"))
	switch action, isDeclared := t.disabledAction(takenIn(out)); {
	case p.Verdict == model.Vacuous:
		return switchedOff(vacuous(p.Name))
	case isDeclared:
		return switchedOff("it switches off the action " + action + ", which is a fault or a request")
	case action != "":
		j := inconclusive("the action " + action + " can never occur")
		j.evidence = evidence + " If the fix is to remove " + action + ", delete its definition."
		return j
	case len(p.Waits) > 0 && !t.follows():
		return inconclusive(p.Name + " holds only within " + p.Waits[0])
	}
	return Judgement{Verdict: explanation.Fixed, States: out.States.Distinct, Exhaustive: true, evidence: evidence}
}

// failure returns a verdict that rests on a counterexample. The phrase describes its faults.
func failure(verdict string, f *traces.File, faults string) Judgement {
	result := "violates " + f.Property.Name
	if f.Property.Name == model.DeadlockName {
		result = "ends in a deadlock"
	}
	return Judgement{Verdict: verdict, counterexample: f, evidence: fmt.Sprintf("A trace of %s%s %s.", english.Count(len(f.Steps), "step"), faults, result)}
}
