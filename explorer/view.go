package explorer

// This file checks a model whose VIEW mc has extended for a property that the user added. Each view keeps
// other states and can hide a trace that the other finds, so a pass needs a complete search under both.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"mc/model"
	"mc/model/transition"
)

// firstSearch marks a saved run under the extended view. The search under the configured view has then ended.
type firstSearch struct {
	Found []string `json:",omitempty"` // the properties that it violated or reached
}

// searchBothViews is searchAndConclude under the configured view, and then under the extended one. The run
// directory holds the searches in turn. The counts are those of the first search, unless it ends without a
// limit and the second follows.
func searchBothViews(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	if !m.HasExtendedView() {
		return searchAndConclude(ctx, m, opt)
	}
	v := &viewSearches{ctx: ctx, extended: m, configured: m.WithConfiguredView(), began: time.Now()}
	r, err := v.run(opt)
	if err == nil {
		v.restoreLassos(r)
	}
	return r, err
}

func (v *viewSearches) run(opt Options) (*Result[transition.State], error) {
	if opt.Result != "" { // The tasks of a sharded run have used the extended view.
		r, err := v.search(v.extended, opt, nil)
		if err != nil {
			return nil, err
		}
		return v.supplement(r, v.configured, opt)
	}
	if opt.Resume {
		if saved, err := readSummary(opt.diskOrOS(), opt.Dir); err == nil && saved.Origin != nil && saved.Origin.FirstSearch != nil {
			opt.firstSearch = saved.Origin.FirstSearch
			return v.resumeExtended(opt)
		}
	}
	first, err := v.search(v.configured, opt, nil)
	if err != nil {
		return nil, err
	}
	if opt.StopAtFirst && first.Verdict == model.Violated {
		stopAtFirst(first)
	}
	// The directory stays with a first search that can be resumed. Effects and postconditions concern the configured view.
	hasOneRun := v.extended.Effects != nil || v.extended.Source.Conclude != nil
	if len(first.Cut.Reasons) > 0 || hasOneRun {
		return v.supplement(first, v.extended, opt)
	}
	if !hasOpenProperty(first) && !opt.needsEveryState() {
		return first, nil
	}
	if err := discardRun(opt.Dir, first); err != nil {
		return nil, err
	}
	opt.Resume, opt.firstSearch = false, new(firstSearch)
	for _, p := range slices.Concat(first.Properties, v.withdrawn) {
		if p.isFinding() {
			opt.firstSearch.Found = append(opt.firstSearch.Found, p.Name)
		}
	}
	return v.finishExtended(first, opt)
}

// stopAtFirst leaves the passes of a failed search open, because no search under the extended view confirms them.
func stopAtFirst(r *Result[transition.State]) {
	for i := range r.Properties {
		if p := &r.Properties[i]; !p.isFinding() {
			p.Verdict, p.Witness = model.Inconclusive, StoppedAtFirst
		}
	}
}

// viewSearches holds what the searches under the two views share.
type viewSearches struct {
	ctx                  context.Context
	configured, extended *transition.System
	began                time.Time
	withdrawn            []PropertyResult[transition.State] // see dropOpenLassos
}

// search searches m in the remaining time. A failure also names the violations of an earlier result, which may be nil.
func (v *viewSearches) search(m *transition.System, opt Options, earlier *Result[transition.State]) (*Result[transition.State], error) {
	r, err := inRemainingTime(v.ctx, searchAndConclude, m, opt, time.Since(v.began))
	if failure, ok := errors.AsType[*transition.Failure](err); ok && earlier != nil {
		for _, p := range earlier.Properties {
			if p.Verdict == model.Violated && !slices.Contains(failure.Violated, p.Name) {
				failure.Violated = append(failure.Violated, p.Name)
			}
		}
	}
	if err == nil {
		err = v.dropOpenLassos(r)
	}
	return r, err
}

// dropOpenLassos withdraws each counterexample whose property needs the extended view, and whose cycle
// repeats only the configured one. The search under the extended view may then find a real cycle, or refute this one.
func (v *viewSearches) dropOpenLassos(r *Result[transition.State]) error {
	for i, p := range r.Properties {
		hasCycle := p.Run != nil && p.Run.Lasso.Loop < len(p.Run.Lasso.Steps)
		if !hasCycle || !v.needsExtendedView(p.Name) {
			continue
		}
		if _, closes, err := v.extended.ForWorker().ExactClosingStep(p.Run.Lasso); err != nil {
			return err
		} else if !closes {
			v.withdrawn = append(v.withdrawn, p)
			r.Properties[i] = PropertyResult[transition.State]{Name: p.Name, Kind: p.Kind, Verdict: model.Inconclusive}
			r.Verdict = overallVerdict(r)
		}
	}
	return nil
}

// restoreLassos reports each withdrawn counterexample that no exhaustive search has refuted.
// A constraint on an added variable, for example, cuts off every cycle in which that variable grows.
func (v *viewSearches) restoreLassos(r *Result[transition.State]) {
	for _, p := range v.withdrawn {
		i := slices.IndexFunc(r.Properties, func(own PropertyResult[transition.State]) bool { return own.Name == p.Name })
		own := &r.Properties[i]
		if isRefuted := r.Exhaustive && own.Verdict != model.Inconclusive; !isRefuted && !own.isFinding() {
			*own = p
			r.Verdict = overallVerdict(r)
		}
	}
}

func (v *viewSearches) needsExtendedView(property string) bool {
	if part, isPart := v.extended.Property(property); isPart {
		property = v.extended.WholeName(part)
	}
	return slices.Contains(v.extended.Source.BeyondView, property)
}

// supplement adds a search of m in memory to r, if that search may decide more. It prints nothing.
func (v *viewSearches) supplement(r *Result[transition.State], m *transition.System, opt Options) (*Result[transition.State], error) {
	if !hasOpenProperty(r) || slices.ContainsFunc(r.Cut.Reasons, endsCheck) {
		return r, nil
	}
	other, err := rehearseFirst(m, opt.inMemory(), r, func(opt Options) (*Result[transition.State], error) {
		return v.search(muted(m).WithoutPostconditions(), opt, r)
	})
	if err != nil {
		return nil, err
	}
	addOtherView(r, other)
	return r, nil
}

// resumeExtended continues a saved run under the extended view. That run lacks the traces of the first search, so it finds them again.
func (v *viewSearches) resumeExtended(opt Options) (*Result[transition.State], error) {
	found := opt.firstSearch.Found
	if len(found) == 0 {
		return v.search(v.extended, opt, nil)
	}
	again := opt.inMemory()
	again.Check = slices.DeleteFunc(slices.Clone(found), func(name string) bool {
		_, isProperty := v.configured.Property(name)
		return !isProperty
	})
	hasPostcondition := len(again.Check) < len(found)
	again.KeepGoing, again.StopAtFirst, again.MaxDepth, again.MaxStates = hasPostcondition, false, 0, 0
	first, err := v.search(v.configured, again, nil)
	if err != nil {
		return nil, err
	}
	return v.finishExtended(first, opt)
}

// finishExtended searches under the extended view, and adds the result of the first search.
func (v *viewSearches) finishExtended(first *Result[transition.State], opt Options) (*Result[transition.State], error) {
	r, err := v.search(muted(v.extended), opt, first)
	if err != nil {
		return nil, err
	}
	addOtherView(r, first)
	return r, nil
}

// addOtherView gives r the findings and the limits of the search under the other view.
func addOtherView(r, other *Result[transition.State]) {
	r.Elapsed += other.Elapsed
	hasAdded := false
	for _, p := range other.Properties {
		i := slices.IndexFunc(r.Properties, func(own PropertyResult[transition.State]) bool { return own.Name == p.Name })
		if i >= 0 && p.isFinding() && !r.Properties[i].isFinding() {
			r.Properties[i], hasAdded = p, true
		}
	}
	if hasAdded {
		r.Verdict, r.FirstViolated = overallVerdict(r), cmp.Or(r.FirstViolated, other.FirstViolated)
		for i, action := range other.Actions { // An added trace can take an action that is dead under the view of r.
			if r.Actions[i].Fired == 0 {
				r.Actions[i] = action
			}
		}
		r.InnerActions.Dead = slices.DeleteFunc(r.InnerActions.Dead, func(name string) bool { return !slices.Contains(other.InnerActions.Dead, name) })
	}
	leaveOpenAtLimits(r, other.Cut.Reasons)
}

// muted returns a worker of m that prints nothing.
func muted(m *transition.System) *transition.System {
	return m.ForWorker().Edit(func(worker *transition.System) { worker.Source.Mute() })
}

func withoutView(m *transition.System) *transition.System {
	return m.Edit(func(m *transition.System) { m.Key, m.KeyWords = nil, 0 })
}
