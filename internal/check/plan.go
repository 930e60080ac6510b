package check

// This file decides which searches answer a request. plan_run.go runs them.

import (
	"cmp"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
)

// A method is a way to search.
type method int

const (
	exhaustive  method = iota // visits every state, in the order that the request names
	coarseFirst               // is exhaustive, unless a search of the coarse model shows that the properties hold
	coarseOnly                // visits the states of the coarse model
	restricted                // tries only some traces; see package restrict
	fairCycles                // decides liveness properties; see package faircycle
	afterLosses               // continues the counterexamples to the guarantees; see liveness_losses.go
	inParts                   // stands for the plans of the request's parts; see plan_parts.go
)

// A conclusion is what a search can establish about its question.
type conclusion int

const (
	anyVerdict            conclusion = iota
	violationOnly                    // the search omits some traces, or stops early
	theoremInDoubt                   // the model may violate the guarantees that its theorem states
	violationBeyondBounds            // see Request.failsBeyondBounds
	smallerVerdict                   // the verdict of lower bounds, which stands with an omission unless a larger search is complete
)

// A search is one entry of a plan. It checks only the properties that have no counterexample yet.
type search struct {
	of        *question
	method    method
	bounds    map[string]int // replaces some bounds of the question
	within    modes.Search   // has the bounds of a liveness search
	concludes conclusion

	// These functions run when the search is due, because they depend on earlier results.
	when      func() bool
	maxStates func() uint64 // 0 means no limit
}

func (s search) hasFewFaults() bool { return s.concludes == violationOnly && s.bounds != nil }

// searches lists the searches of a plan in order. The required ones give an answer. The optional ones
// try to replace an answer to the fallback, which has smaller sizes, with one to the requested question.
func (p *Plan) searches() (required, optional []search) {
	requested, fallback := p.requested, p.fallback
	switch {
	case p.parts != nil:
		return []search{{of: requested, method: inParts, when: always}}, nil
	case requested.PlansLiveness():
		return p.livenessSearches(), nil
	}
	s := requested.Scenario
	if s == nil {
		return []search{{of: requested, concludes: anyVerdict, when: always, maxStates: requested.limit}}, nil
	}
	first, mayTakeShortcuts := cmp.Or(fallback, requested), requested.asksOnlyForVerdicts(model.Always)
	complete := exhaustive
	if requested.usesCoarseModel() {
		complete = coarseFirst
	}
	short, shallow := requested.atMost(s.Catalog.RestrictedStates), requested.atMost(s.Catalog.ShallowStates)

	// The searches that find most violations quickly come first if the shortest trace is too costly or is not needed.
	needsNoShortestTrace := requested.AnyTrace && fallback == nil && !requested.hasTheorem()
	if mayTakeShortcuts && (s.IsLarge() || needsNoShortestTrace) {
		required = append(required,
			search{of: requested, method: restricted, concludes: violationOnly, when: always, maxStates: short},
			search{of: requested, method: exhaustive, concludes: violationOnly, when: p.needsShallowSearch, maxStates: shallow},
			search{of: requested, method: restricted, bounds: requested.higherBounds(), concludes: violationBeyondBounds,
				when: func() bool { return requested.failsBeyondBounds() || requested.isViolated() }, maxStates: short})
		for _, bounds := range first.lowerBounds() {
			required = append(required, search{of: first, method: complete, bounds: bounds, concludes: violationOnly,
				when: p.needsMoreFaults, maxStates: requested.atMost(s.Catalog.FewFaultsStates)})
		}
	}

	// Every question gets a complete search. The guarantees that pass it are then tried with higher bounds.
	decide := func(q *question, when func() bool, maxStates func() uint64) []search {
		list := []search{{of: q, method: complete, concludes: anyVerdict, when: when, maxStates: maxStates}}
		if !s.IsLarge() { // The restricted search misses the bugs that need late messages.
			list = append(list, search{of: q, method: exhaustive, bounds: q.higherBounds(), concludes: violationBeyondBounds,
				when: q.needsHigherBounds, maxStates: q.limitBeyondBounds})
		}
		return append(list, search{of: q, method: restricted, bounds: q.higherBounds(), concludes: violationBeyondBounds,
			when: q.needsHigherBounds, maxStates: short})
	}
	required = append(required, decide(requested, func() bool { return !p.fallsBack() }, requested.limit)...)
	if fallback == nil {
		return required, nil
	}
	required = append(required, decide(fallback, p.fallsBack, fallback.limit)...)

	// A theorem excuses an attempt that cannot finish. The Go model may have been edited, so a short search tests that theorem.
	optional = []search{{of: requested, method: coarseOnly, concludes: theoremInDoubt, when: p.isExcusedByTheorem, maxStates: shallow}}
	return required, append(optional, decide(requested, p.isWorthAnAttempt, p.attemptStates)...)
}

// livenessSearches lists the searches of a request that has only liveness properties.
func (p *Plan) livenessSearches() (list []search) {
	q, m := p.requested, p.requested.Model()
	p.liveness = &livenessFindings{smaller: q.Liveness.Smaller(m), whole: q.Liveness.Whole(m), growth: q.Liveness.Growth(m)}

	plan := &q.Liveness.Catalog.Liveness

	// The smaller searches find most violations quickly, and each predicts the size of the next.
	for _, bounds := range p.liveness.smaller {
		list = append(list, search{of: q, method: fairCycles, within: bounds, concludes: smallerVerdict,
			when:      func() bool { return p.continuesLiveness() && p.expectsAtMost(plan.States) },
			maxStates: func() uint64 { return p.livenessStates(plan.States) }})
	}
	var later []search
	for _, bounds := range q.Liveness.Further(m) {
		s := search{of: q, method: fairCycles, within: bounds, concludes: violationOnly,
			when: func() bool {
				return p.continuesLiveness() && !slices.ContainsFunc(p.liveness.complete, bounds.IsWithin)
			},
			maxStates: q.limit}
		if bounds.States > 0 {
			s.maxStates = q.atMost(bounds.States)
		}
		if exceedsBounds := !bounds.HasOtherSettings && !bounds.IsWithin(p.liveness.whole); exceedsBounds && list != nil {
			list = append(list, s) // A limit on time then stops the whole search, which a run directory saves.
		} else {
			later = append(later, s)
		}
	}
	// A whole search that cannot finish still finds short counterexamples, and fills the run directory.
	list = append(list, search{of: q, method: fairCycles, within: p.liveness.whole, concludes: anyVerdict,
		when:      func() bool { return len(p.open()) > 0 },
		maxStates: p.wholeLivenessStates})
	if q.Job.Options.Coverage { // That option turns off the reductions of the searches above.
		list = append(list, search{of: q, method: fairCycles, within: p.liveness.whole, concludes: violationOnly,
			when: func() bool { return p.continuesLiveness() && !p.liveness.isWhole() }, maxStates: p.affordableLiveness})
	}
	list = append(list, later...)
	return append(list, search{of: q, method: afterLosses, concludes: violationOnly, when: p.needsLosses})
}

// continuesLiveness reports whether a liveness property is open, and no search has run out of time or memory.
func (p *Plan) continuesLiveness() bool { return len(p.open()) > 0 && !p.starved }

// expectsAtMost reports whether the next larger liveness search is likely to need at most some states, or as many as the user allows.
func (p *Plan) expectsAtMost(states uint64) bool {
	f, q := p.liveness, p.requested
	if f.last == nil || f.last.out.Cut.By(explorer.MaxDepth) {
		return true
	}
	return f.last == f.answer && (p.hasLowLimit() || f.last.out.States.Distinct*f.growth <= cmp.Or(q.MaxStates, states))
}

// hasLowLimit reports whether the request allows fewer states than mc would give a liveness search.
// mc then attempts every search, and only the largest of the smaller ones can stand in for the whole one.
func (p *Plan) hasLowLimit() bool {
	q := p.requested
	return p.affordableLiveness() < q.Liveness.Catalog.Liveness.States
}

// livenessStates returns the limit of the next larger liveness search, which mc tries to complete if it
// expects at most the given states. A search that no smaller one can stand in for has the limit of the request.
func (p *Plan) livenessStates(expected uint64) uint64 {
	q := p.requested
	switch {
	case !p.expectsAtMost(expected):
		return q.atMost(q.Liveness.Catalog.ShallowStates)()
	case p.liveness.answer == nil:
		return q.Job.Options.MaxStates
	}
	return p.affordableLiveness()
}

func (p *Plan) wholeLivenessStates() uint64 {
	plan := &p.requested.Liveness.Catalog.Liveness
	if last := p.liveness.last; last != nil && last.out.Coarse {
		return p.livenessStates(plan.CoarseStates)
	}
	return p.livenessStates(plan.States)
}

// needsLosses reports whether no complete liveness search contains the counterexamples to the guarantees.
func (p *Plan) needsLosses() bool {
	check := p.requested.Liveness
	return p.continuesLiveness() && check.Scenario != nil && (check.LacksScenario || !p.liveness.isWhole())
}

func always() bool { return true }

// asksOnlyForVerdicts reports whether a request checks only properties of the given kinds, and needs
// neither the states of one particular search nor its counterexamples.
func (q Request) asksOnlyForVerdicts(kinds ...model.Kind) bool {
	o := q.Job.Options
	choosesSearch := o.Search != "" || o.MaxDepth > 0 || q.Job.Minimize
	savesStates := o.Dir != "" || o.Result != ""
	countsStates := o.Continue || o.KeepGoing || o.Coverage || o.Sums
	if choosesSearch || savesStates || countsStates || len(q.Spec.Expect) > 0 || len(o.Check) == 0 {
		return false
	}
	vocabulary, err := q.Entry.Vocabulary(q.Job.Set) // The search reports the error.
	return err == nil && !slices.ContainsFunc(o.Check, func(name string) bool {
		p, _ := vocabulary.Property(name)
		return !slices.ContainsFunc(kinds, func(k model.Kind) bool { return p.Kind == k.String() })
	})
}

// usesCoarseModel reports whether a search of the coarse model is likely to save time.
// It does for a large question, and for an expected pass that costs more than the audit of that model.
func (q Request) usesCoarseModel() bool {
	if len(q.Spec.Questions) > 0 { // A user's predicate usually holds.
		return q.asksOnlyForVerdicts(model.Always, model.Step)
	}
	s := q.Scenario
	expectsPass := q.hasTheorem() && s.Catalog.CoarsePays.Hold(s.Values)
	return (expectsPass || s.AllowsCoarseSearch()) && q.asksOnlyForVerdicts(model.Always)
}

// gainsSymmetry reports whether a spec that does not mention symmetry is searched with it, as the equivalent
// flags are. Expected counts and stored states exclude that. So does a Go invariant, which may name a broker.
func (q Request) gainsSymmetry() bool {
	isOpen := q.Scenario != nil && q.Spec.Mode != "" && q.Spec.Symmetry == specfile.Unset
	mayNameBrokers := len(q.Job.Without) > 0 || q.Spec.Init != nil
	if !isOpen || mayNameBrokers || !q.asksOnlyForVerdicts(model.Always, model.Step) {
		return false
	}
	vocabulary, err := q.Entry.Vocabulary(q.Job.Set) // The search reports the error.
	if err != nil || vocabulary.Asymmetric != "" {
		return false
	}
	return !slices.ContainsFunc(q.Job.Options.Check, func(name string) bool {
		p, _ := vocabulary.Property(name)
		_, isGuarantee := q.Scenario.Catalog.GuaranteeOf(p.Name)
		return p.Asked == "" && !isGuarantee
	})
}

// failsBeyondBounds reports whether mc chose every bound, so that a violation with
// higher bounds is a failure. Otherwise that violation is an omission.
func (q Request) failsBeyondBounds() bool {
	return q.IsQuestion() && len(q.Scenario.Changes) == 0 && len(q.Spec.Expect) == 0
}

func (q Request) probe() probe { return probe{q, q.Scenario.Catalog, modes.Values(q.Entry, q.Job.Set)} }

// hasTheorem reports whether a theorem says that every property of a request holds.
func (q Request) hasTheorem() bool { return q.Scenario.Proves(q.Job.Options.Check) }

// lowerBounds returns the bounds of the searches with few faults. A small question, or one that a theorem covers, needs none.
func (q Request) lowerBounds() (list []map[string]int) {
	if q.hasTheorem() || !q.Scenario.IsLarge() {
		return nil
	}
	current := q.probe()
	for _, bounds := range q.Scenario.Catalog.FewFaults {
		bounds = maps.Clone(bounds)
		maps.DeleteFunc(bounds, func(name string, n int) bool { return n >= current.number(name) })
		if len(bounds) > 0 {
			list = append(list, bounds)
		}
	}
	return slices.CompactFunc(list, maps.Equal)
}

// higherBounds returns the bounds that a guarantee without a theorem must also pass, or nil.
// A changed mode has none, because noteRoutineEvents tries it with every routine event.
func (q Request) higherBounds() map[string]int {
	name := q.Scenario.Catalog.Retry.Name
	if n := q.Scenario.RetryValue(); !q.isChangedMode() && n > q.probe().number(name) {
		return map[string]int{name: n}
	}
	return nil
}

// atMost returns a limit on states that the user or the spec can only lower.
func (q Request) atMost(states uint64) func() uint64 {
	return func() uint64 { return min(states, cmp.Or(q.Job.Options.MaxStates, states)) }
}

// limit returns the limit of the complete search. The user should not wait long for the rest of a failure.
func (q *question) limit() uint64 {
	switch {
	case q.Scenario == nil || !q.Scenario.IsLarge() || q.PlansLiveness():
	case q.failsRestricted:
		return cmp.Or(q.MaxStates, q.atMost(q.Scenario.Catalog.RestrictedStates)())
	case q.isViolated() && q.Guarantees.Result(q.out.Properties, q.out.Properties[0]).Trace != nil:
		return cmp.Or(q.MaxStates, q.atMost(q.Scenario.Catalog.AffordableStates)()) // Few faults cannot violate every property.
	}
	return q.Job.Options.MaxStates
}

// limitBeyondBounds returns the limit of the exhaustive search with higher bounds. State reduction does less for a release.
func (q *question) limitBeyondBounds() uint64 {
	if q.Scenario.Mode == nil {
		return max(q.Scenario.Catalog.RestrictedStates, q.out.States.Distinct)
	}
	return q.Scenario.Catalog.RestrictedStates
}

// needsHigherBounds reports whether the complete search has finished, and no earlier search has tried the higher bounds.
func (q *question) needsHigherBounds() bool {
	hasTried := q.failsRestricted && q.Scenario.IsLarge()
	return q.searched && !hasTried && len(q.out.Cut.Reasons) == 0
}

// needsShallowSearch reports whether the searches with few faults, which have one record, could delay a short counterexample.
func (p *Plan) needsShallowSearch() bool {
	return p.fallback == nil && !p.requested.isViolated() && p.requested.lowerBounds() != nil
}

// needsMoreFaults reports whether the searches so far have found nothing, and a larger one may still finish.
func (p *Plan) needsMoreFaults() bool { return !p.requested.isViolated() && !p.fewFaultsUnfinished }

// fallsBack reports whether the required searches answer the fallback.
func (p *Plan) fallsBack() bool { return p.fallback != nil && !p.requested.failsRestricted }

func (p *Plan) affordableStates() uint64 {
	return cmp.Or(p.requested.MaxStates, p.requested.Scenario.Catalog.AffordableStates)
}

// expectsPass reports whether a theorem says that the requested question holds, as its fallback does.
// The size of the fallback's search then predicts that of the attempt.
func (p *Plan) expectsPass() bool {
	isInDoubt := p.doubtsTheorem || len(p.suspicions) > 0
	fallbackPasses := p.fallsBack() && !p.fallback.isViolated()
	trustsTheorem := p.requested.hasTheorem() && !isInDoubt
	return fallbackPasses && trustsTheorem && p.requested.usesCoarseModel()
}

// isExcusedByTheorem reports whether the attempt could neither finish nor find a counterexample.
func (p *Plan) isExcusedByTheorem() bool {
	if !p.expectsPass() || !p.hasResourcesLeft() {
		return false
	}
	s := p.requested.Scenario
	return p.fallback.out.States.Distinct*uint64(s.Catalog.Growth.Value(s.Values)) > p.affordableStates()
}

// attemptStates returns the limit of the attempt. One that is expected to finish gets room for a low prediction.
func (p *Plan) attemptStates() uint64 {
	if p.expectsPass() && p.requested.MaxStates == 0 {
		return 2 * p.affordableStates()
	}
	return p.affordableStates()
}

// hasResourcesLeft reports whether the fallback's search has not run out of time or memory.
// If the time ends just after that search, the next one starts anyway, and records that limit.
func (p *Plan) hasResourcesLeft() bool { return !ranOutOfResources(p.fallback.out) }

// isWorthAnAttempt reports whether a search of the requested question can improve on the answer to the fallback.
func (p *Plan) isWorthAnAttempt() bool {
	switch s := p.requested.Scenario; {
	case !p.fallsBack() || !p.hasResourcesLeft(), p.isOutOfTime() && p.requested.hasTheorem():
		return false
	case p.fallback.isViolated(): // The bugs of a release lie too deep in a large search, but those of a changed model may not.
		return !s.IsLarge() || len(s.Changes) > 0
	}
	return !p.isExcusedByTheorem()
}

// ranOutOfResources reports whether anything but a limit on depth or states has stopped a search.
// Those two limits apply to each search anew, and do not depend on the machine.
func ranOutOfResources(out *report.Outcome) bool {
	return slices.ContainsFunc(out.Cut.Reasons, func(r explorer.Reason) bool {
		return r.Kind != explorer.MaxDepth && r.Kind != explorer.MaxStates
	})
}

// answered returns the question whose outcome the check reports. The requested question replaces
// its fallback if its search is complete, has a further counterexample, or was interrupted.
// It also replaces a pass that a suspicion contradicts.
func (p *Plan) answered() *question {
	requested, fallback := p.requested, p.fallback
	if !p.fallsBack() {
		return requested
	}
	if !requested.searched {
		return fallback
	}
	code := func(q *question) judge.Code { return q.judge(q.out).Code }
	fallbackFails := code(fallback) == judge.Safety || code(fallback) == judge.Liveness
	isFurther := func(found report.Property) bool { return found.Trace != nil && !fallback.hasTrace(found.Name) }
	switch out := requested.out; {
	case len(out.Cut.Reasons) == 0:
		return requested
	case fallbackFails && code(requested) != code(fallback):
		return fallback
	case out.Cut.By(explorer.Interrupted), slices.ContainsFunc(out.Properties, isFurther):
		return requested
	case !fallbackFails && len(p.openSuspicions(out)) > 0:
		return requested
	}
	return fallback
}
