package check

// This file decides which searches answer a request. plan_run.go runs them.

import (
	"cmp"
	"maps"
	"slices"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
)

// A method is a way to search.
type method int

const (
	exhaustive  method = iota // visits every state, in the order that the request names
	coarseFirst               // is exhaustive, unless a search of the coarse model shows that the properties hold
	restricted                // tries only some traces; see package restrict
	fairCycles                // decides liveness properties; see package faircycle
	afterLosses               // continues the counterexamples to the guarantees; see liveness_losses.go
	byTheorem                 // cites a theorem; see plan_smaller.go
)

// A conclusion is what a search can establish about its question.
type conclusion int

const (
	anyVerdict            conclusion = iota
	violationOnly                    // the search omits some traces, or stops early
	violationBeyondBounds            // the search is an early trial; see trials.go
	smallerVerdict                   // a violation, or else the size of the search that decides the question
)

// A search is one entry of a plan. It checks only the properties that have no counterexample yet.
type search struct {
	of        *question
	method    method
	bounds    map[string]int // replaces some bounds of the question
	within    modes.Search   // has the bounds of a liveness search
	trial     modes.Trial    // is set for a search beyond the bounds
	concludes conclusion
	isUnsaved bool // the search does not use the run directory

	// These functions run when the search is due, because they depend on earlier results.
	when      func() bool
	maxStates func() uint64 // 0 means no limit
}

func (s search) hasFewFaults() bool { return s.concludes == violationOnly && s.bounds != nil }

// searches lists the searches of a plan in order.
func (p *Plan) searches() (list []search) {
	q := p.requested
	switch {
	case q.PlansLiveness():
		return p.livenessSearches()
	case q.Scenario == nil:
		return []search{{of: q, concludes: anyVerdict, when: always, maxStates: p.limit}}
	}
	s, complete := q.Scenario, q.completeMethod()
	short, shallow := q.atMost(s.Catalog.RestrictedStates), q.atMost(s.Catalog.ShallowStates)
	smaller := q.smallerSizes()

	// The searches that find most violations quickly come first if the shortest trace is too costly or is not needed.
	needsNoShortestTrace := q.AnyTrace && smaller == nil && !q.hasTheorem()
	if q.asksOnlyForVerdicts(model.Always) && (s.IsLarge() || needsNoShortestTrace) {
		lower := slices.DeleteFunc(q.lowerBounds(), func(bounds map[string]int) bool { return maps.Equal(bounds, smaller) })
		list = append(list,
			search{of: q, method: restricted, concludes: violationOnly, when: always, maxStates: short},
			search{of: q, method: exhaustive, concludes: violationOnly, when: q.needsShallowSearch, maxStates: shallow})
		list = append(list, q.earlyTrials()...)
		for _, bounds := range lower {
			list = append(list, search{of: q, method: complete, bounds: bounds, concludes: violationOnly,
				when: p.needsMoreFaults, maxStates: q.atMost(s.Catalog.FewFaultsStates)})
		}
	}

	// A smaller search predicts the size. The first states of a search that is too large can still have a counterexample.
	if smaller != nil {
		unsaved := q.withoutChoices().completeMethod()
		first := search{of: q, method: unsaved, bounds: smaller, concludes: smallerVerdict,
			when: func() bool { return !q.isViolated() }, maxStates: p.limit}
		list = append(list, first,
			search{of: q, method: unsaved, concludes: violationOnly, when: p.expectsTooManyStates, maxStates: shallow},
			search{of: q, method: byTheorem, when: p.mayCiteTheorem})
	}

	// Only the complete search passes without a theorem.
	return append(list, search{of: q, method: complete, concludes: anyVerdict, when: p.needsCompleteSearch, maxStates: p.limit})
}

// earlyTrials returns the trials that can save a costly complete search. They run again later if they find nothing.
func (q *question) earlyTrials() (list []search) {
	for _, trial := range q.Trials() {
		if trial.Early && !q.facts().Excludes(trial.Raised) {
			list = append(list, search{of: q, method: restricted, bounds: trial.Raised, trial: trial, concludes: violationBeyondBounds,
				when: always, maxStates: q.atMost(trial.States)})
		}
	}
	return list
}

// livenessSearches lists the searches of a request that has only liveness properties.
func (p *Plan) livenessSearches() (list []search) {
	q, m := p.requested, p.requested.Model()
	p.liveness = &livenessFindings{smaller: q.Liveness.Smaller(m), whole: q.Liveness.Whole(m), growth: q.Liveness.Growth(m)}

	// The smaller searches find most violations quickly, and each predicts the size of the next.
	for _, bounds := range p.liveness.smaller {
		list = append(list, search{of: q, method: fairCycles, within: bounds, concludes: smallerVerdict,
			when:      func() bool { return p.continuesLiveness() && p.affordsSmallerLiveness() },
			maxStates: p.smallerLivenessStates})
	}
	var later []search
	for _, bounds := range q.Liveness.Further(m) {
		s := search{of: q, method: fairCycles, within: bounds, concludes: violationOnly,
			when: func() bool {
				return p.continuesLiveness() && !slices.ContainsFunc(p.liveness.complete, bounds.IsWithin)
			},
			maxStates: p.limit}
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
		when:      func() bool { return len(p.open()) > 0 && (p.liveness.last == nil || !p.work.IsOverdrawn()) },
		maxStates: p.wholeLivenessStates})
	if q.Job.Options.Coverage { // That option turns off the reductions of the searches above.
		list = append(list, search{of: q, method: fairCycles, within: p.liveness.whole, concludes: violationOnly,
			when: func() bool { return p.continuesLiveness() && !p.liveness.isWhole() }, maxStates: p.affordableLiveness})
	}
	list = append(list, later...)
	return append(list, search{of: q, method: afterLosses, concludes: violationOnly, when: p.needsLosses})
}

// continuesLiveness reports whether a liveness property is open, and no search has run out of time, memory or work.
func (p *Plan) continuesLiveness() bool {
	return len(p.open()) > 0 && !p.starved && !p.work.IsOverdrawn()
}

// affordsSmallerLiveness reports whether the next of the smaller liveness searches is likely to finish.
func (p *Plan) affordsSmallerLiveness() bool {
	f := p.liveness
	if f.last == nil || f.last.out.Cut.By(explorer.MaxDepth) {
		return true
	}
	return f.last == f.answer && f.last.out.States.Distinct*f.growth <= max(p.requested.MaxStates, p.requested.Liveness.Catalog.Liveness.States)
}

// smallerLivenessStates returns the limit of a smaller liveness search. The first one has the limit of the request.
func (p *Plan) smallerLivenessStates() uint64 {
	if p.liveness.answer == nil {
		return p.limit()
	}
	return p.affordableLiveness()
}

// wholeLivenessStates returns the limit of the whole search. One that cannot finish looks only for short counterexamples.
func (p *Plan) wholeLivenessStates() uint64 {
	q, catalog := p.requested, p.requested.Liveness.Catalog
	limit := cmp.Or(q.Job.Options.MaxStates, catalog.MaxStates)
	least := p.liveness.leastStates()
	if !exceeds(least, limit, catalog) && p.work != nil {
		p.wholeLimit = p.work.Limit(limit)
	}
	if p.skipsWhole = exceeds(least, cmp.Or(p.wholeLimit, limit), catalog); p.skipsWhole {
		return catalog.ShallowStates
	}
	return limit
}

// needsLosses reports whether no complete liveness search contains the counterexamples to the guarantees.
func (p *Plan) needsLosses() bool {
	check := p.requested.Liveness
	return p.continuesLiveness() && check.Scenario != nil && (check.LacksScenario || !p.liveness.isWhole())
}

func always() bool { return true }

// asksOnlyForVerdicts reports whether a request checks only properties of the given kinds, and needs
// neither the states of one particular search nor its counterexamples.
func (q request) asksOnlyForVerdicts(kinds ...model.Kind) bool {
	o := q.Job.Options
	choosesSearch := o.Search != "" || o.MaxDepth > 0 || q.Job.Minimize
	needsStates := o.Dir != "" || q.countsStates()
	needsOneSearch := choosesSearch || needsStates || q.expectsResults()
	if needsOneSearch || len(o.Check) == 0 {
		return false
	}
	return !slices.ContainsFunc(q.LookUp(o.Check), func(p registry.Property) bool {
		return !slices.ContainsFunc(kinds, func(k model.Kind) bool { return p.Kind == k.String() })
	})
}

// countsStates reports whether the result of a request has more facts about the states than their verdicts.
func (q request) countsStates() bool {
	o := q.Job.Options
	passesViolations := o.Continue || o.KeepGoing
	describesStates := o.Coverage || o.Sums || o.Result != ""
	return passesViolations || describesStates
}

// expectsResults reports whether an expectation may depend on one particular search. That of a pass does not.
func (q request) expectsResults() bool {
	for _, e := range q.Spec.Expect {
		if e.Verdict != model.Holds {
			return true
		}
	}
	return false
}

// completeMethod returns the method of a search that can decide the request.
func (q request) completeMethod() method {
	if q.usesCoarseModel() {
		return coarseFirst
	}
	return exhaustive
}

// usesCoarseModel reports whether a search of the coarse model is likely to save time.
// It does for a large question, and for an expected pass that costs more than the audit of that model.
func (q request) usesCoarseModel() bool {
	if len(q.Spec.Questions) > 0 { // A user's predicate usually holds.
		return q.asksOnlyForVerdicts(model.Always, model.Step)
	}
	s := q.Scenario
	expectsPass := q.hasTheorem() && s.Catalog.CoarsePays.Hold(s.Values)
	return (expectsPass || s.AllowsCoarseSearch()) && q.asksOnlyForVerdicts(model.Always)
}

// gainsSymmetry reports whether a spec that does not mention symmetry is searched with it, as the equivalent
// flags are. Expected counts and stored states exclude that. So does a Go invariant, which may name a broker.
func (q request) gainsSymmetry() bool {
	leavesSymmetryOpen := q.Spec.Symmetry == specfile.Unset && !q.Job.NoSymmetry
	isOpen := q.Scenario != nil && leavesSymmetryOpen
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

// hasTheorem reports whether a theorem says that every property of a request holds.
func (q request) hasTheorem() bool { return q.Scenario.Proves(q.Job.Options.Check) }

// lowerBounds returns the bounds of the searches with few faults. A small question, or one that a theorem covers, needs none.
func (q request) lowerBounds() (list []map[string]int) {
	if q.hasTheorem() || !q.Scenario.IsLarge() {
		return nil
	}
	current := q.numbers()
	for _, bounds := range q.Scenario.Catalog.FewFaults {
		bounds = maps.Clone(bounds)
		maps.DeleteFunc(bounds, func(name string, n int) bool { return n >= current[name] })
		if len(bounds) > 0 {
			list = append(list, bounds)
		}
	}
	return slices.CompactFunc(list, maps.Equal)
}

// atMost returns a limit on states that the user or the spec can only lower.
func (q request) atMost(states uint64) func() uint64 {
	return func() uint64 { return min(states, cmp.Or(q.Job.Options.MaxStates, states)) }
}

// limit returns the limit of the complete search. The user should not wait long for the rest of a failure.
func (p *Plan) limit() uint64 {
	switch q := p.requested; {
	case q.Scenario == nil || q.PlansLiveness() || !q.isViolated():
	case p.keepsChosenSearch():
	case q.Scenario.IsLarge() && (q.failsRestricted || q.smallerSizes() != nil && len(q.Scenario.Changes) == 0):
		return cmp.Or(q.MaxStates, q.atMost(q.Scenario.Catalog.RestrictedStates)())
	case q.smallerSizes() != nil, q.Scenario.IsLarge() && q.Guarantees.Result(q.out.Properties, q.out.Properties[0]).Trace != nil:
		return cmp.Or(q.MaxStates, q.atMost(q.Scenario.Catalog.AffordableStates)()) // One record cannot violate every property.
	}
	return p.requested.Job.Options.MaxStates
}

// needsShallowSearch reports whether the searches with few faults, which have one record, could delay a short counterexample.
func (q *question) needsShallowSearch() bool {
	return q.smallerSizes() == nil && !q.isViolated() && q.lowerBounds() != nil
}

// needsMoreFaults reports whether the searches so far have found nothing, and a larger one may still finish.
func (p *Plan) needsMoreFaults() bool { return !p.requested.isViolated() && !p.fewFaultsUnfinished }
