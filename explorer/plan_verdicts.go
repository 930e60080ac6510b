package explorer

// This file combines the results of the searches in a plan. No other file changes a verdict that a search has given.
// A trace is valid whichever search has found it, but a pass needs every search on which it depends.

import (
	"cmp"
	"slices"

	"mc/model"
	"mc/model/transition"
)

// combineVerdicts derives the overall verdict from the verdicts on the properties. A check without
// properties keeps the verdict of its search, which only weakenSearch can change.
func combineVerdicts(r *Result[transition.State]) {
	if len(r.Properties) == 0 {
		return
	}
	verdicts := make([]model.Verdict, len(r.Properties))
	for i, p := range r.Properties {
		verdicts[i] = p.Verdict
	}
	r.Verdict = model.OverallVerdict(verdicts, r.Exhaustive)
}

// weakenSearch lowers the verdict of a check without properties, because another search has not finished.
func weakenSearch(r *Result[transition.State], to model.Verdict) {
	isWeaker := slices.Index(severity, to) > slices.Index(severity, r.Verdict)
	if len(r.Properties) == 0 && isWeaker {
		r.Verdict = to
	}
}

// addFindings gives r the traces of a search under another view.
func addFindings(r, other *Result[transition.State]) {
	r.Elapsed += other.Elapsed
	hasAdded := false
	for _, p := range other.Properties {
		if own := r.property(p.Name); own != nil && p.isFinding() && !own.isFinding() {
			*own, hasAdded = p, true
		}
	}
	for i, action := range other.Actions { // Another view can allow an action that is dead under the view of r.
		if r.Actions[i].Fired == 0 {
			r.Actions[i] = action
		}
	}
	if !hasAdded {
		return
	}
	r.FirstViolated = cmp.Or(r.FirstViolated, other.FirstViolated)
	r.InnerActions.Dead = slices.DeleteFunc(r.InnerActions.Dead, func(name string) bool { return !slices.Contains(other.InnerActions.Dead, name) })
}

// keepConfirmed adds to r the confirmed traces of an abstract or a symmetric search that r has not reached.
func keepConfirmed(r, reduced *Result[transition.State]) {
	for _, found := range reduced.Properties {
		own := r.property(found.Name)
		isLeftOpen := own != nil && !own.hasTrace() && len(r.Cut.Reasons) > 0
		if !found.hasTrace() || !isLeftOpen {
			continue
		}
		*own = found
		if found.Verdict == model.Violated && found.Path != nil {
			r.FirstViolated = cmp.Or(r.FirstViolated, found.Name)
		}
	}
}

// leaveOpenAtLimits withdraws the passes of r if limits have stopped another search that they need.
func leaveOpenAtLimits(r *Result[transition.State], limits []Reason) {
	if len(limits) == 0 {
		return
	}
	for _, why := range limits {
		r.Cut.add(why)
	}
	r.Exhaustive, r.Complete = false, false
	for i := range r.Properties {
		if p := &r.Properties[i]; !p.isFinding() && p.Verdict != model.Inconclusive {
			p.Verdict, p.Witness = model.Inconclusive, ""
		}
	}
	weakenSearch(r, model.Inconclusive)
}

// replace gives a property the result of another search, which has decided it more precisely.
func (p *PropertyResult[S]) replace(other PropertyResult[S]) { *p = other }

// withdraw removes the verdict on a property and its trace. The reason can be empty.
func (p *PropertyResult[S]) withdraw(reason string) {
	*p = PropertyResult[S]{Name: p.Name, Kind: p.Kind, Verdict: model.Inconclusive, Witness: reason}
}

// stopAtView weakens the verdict on a property whose further search has stopped at its limit.
func (p *PropertyResult[S]) stopAtView(limit ViewLimit) {
	if p.ViewLimit != nil {
		return
	}
	switch p.Verdict {
	case model.Holds:
		p.Verdict, limit.IsOnlyBound = model.HoldsWithinBounds, true
	case model.Unreachable:
		p.Verdict = model.Inconclusive
	}
	limit.IsGoal = p.Kind.IsGoal()
	p.ViewLimit = &limit
}

// property returns the result of a property, or nil.
func (r *Result[S]) property(name string) *PropertyResult[S] {
	if i := slices.IndexFunc(r.Properties, func(p PropertyResult[S]) bool { return p.Name == name }); i >= 0 {
		return &r.Properties[i]
	}
	return nil
}
