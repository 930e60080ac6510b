package explorer

// This file runs the further searches of a model whose properties or steps depend on variables that its VIEW omits.
// Each view keeps other states, so it can hide a trace that another view finds.

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"mc/model"
	"mc/model/transition"
)

// firstSearch describes the search that a saved run has replaced; see origin.FirstSearch.
type firstSearch struct {
	Found  []string `json:",omitempty"` // the properties that it violated or reached
	States uint64   `json:",omitempty"`
}

// viewSearches holds what the searches of one check share.
type viewSearches struct {
	ctx   context.Context
	m     *transition.System
	opt   Options
	next  searchFunc
	began time.Time

	result      *Result[transition.State] // has the counts of one search, and the findings of all
	firstStates uint64                    // the size of the search under the configured view

	withdrawn []PropertyResult[transition.State] // see withdrawOpenLassos
	exhausted []string                           // the properties that an exhaustive further search has checked
	ended     []endedSearch

	hasStoppedAtFirst bool // a violation has ended a further search, and with it the check
}

// An endedSearch says how a further search has ended.
type endedSearch struct {
	view                 transition.View
	stop                 viewStop
	complete, exhaustive bool
}

// replaces reports whether the search makes the one under the view of the steps unnecessary for safety properties.
// A complete search with more variables has missed nothing, and one with the same variables would stop at the same limit.
func (s endedSearch) replaces(view transition.View) bool {
	lacksVariable := slices.ContainsFunc(view.Variables, func(name string) bool { return !slices.Contains(s.view.Variables, name) })
	isSameSearch := len(s.view.Variables) == len(view.Variables) && !s.view.IsAdded && !s.view.IsProbe
	return view.IsForSteps && !lacksVariable && (s.complete || isSameSearch && s.stop.cause != "")
}

// searchViews searches under the configured view, and then under each further one.
func searchViews(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	if !m.HasFurtherViews() {
		return next(ctx, m, opt)
	}
	v := &viewSearches{ctx: ctx, m: m, opt: opt, next: next, began: time.Now()}
	pending, err := v.start()
	if err != nil {
		return nil, err
	}
	for _, view := range pending {
		if err := v.supplement(view); err != nil {
			return nil, err
		}
		if v.hasStoppedAtFirst && !view.IsProbe {
			v.leaveUndecided(view)
		}
	}
	v.restoreLassos()
	return v.result, nil
}

// start runs the searches that use the run directory, and returns the views that remain.
// The extended view follows the configured one there, because its search can be twice as large.
func (v *viewSearches) start() (pending []transition.View, err error) {
	views, first := v.m.Source.Views.Further, v.m.WithView()
	if marker := v.savedFirstSearch(); marker != nil {
		return views[1:], v.resumeExtended(marker)
	}
	if v.opt.Result != "" {
		first = systemOfTasks(v.m, v.opt, v.opt.shardDir())
	}
	if v.result, err = v.search(first, v.opt); err != nil {
		return nil, err
	}
	v.firstStates = v.result.States.Distinct
	if err := v.withdrawOpenLassos(v.result, nil); err != nil || !v.continuesInDirectory() {
		return views, err
	}
	if err := discardRun(v.opt.Dir, v.result); err != nil {
		return nil, err
	}
	v.result.Kept = nil
	opt := v.opt
	opt.Resume, opt.firstSearch = false, &firstSearch{States: v.firstStates}
	for _, p := range slices.Concat(v.result.Properties, v.withdrawn) {
		if p.isFinding() {
			opt.firstSearch.Found = append(opt.firstSearch.Found, p.Name)
		}
	}
	return views[1:], v.searchExtended(opt)
}

// continuesInDirectory reports whether the search under the extended view replaces the first one. The directory
// stays with a first search that can be resumed. Effects and postconditions concern the configured view.
func (v *viewSearches) continuesInDirectory() bool {
	hasOneRun := v.m.Effects != nil || v.m.Source.Conclude != nil || v.opt.Result != ""
	if !v.m.HasExtendedView() || hasOneRun || len(v.result.Cut.Reasons) > 0 {
		return false
	}
	return v.needs(v.m.Source.Views.Further[0]) || v.opt.needsEveryState()
}

// savedFirstSearch returns the marker of a resumed run under the extended view, or nil.
func (v *viewSearches) savedFirstSearch() *firstSearch {
	if !v.opt.Resume || !v.m.HasExtendedView() {
		return nil
	}
	saved, err := readSummary(v.opt.diskOrOS(), v.opt.Dir)
	if err != nil || saved.Origin == nil {
		return nil
	}
	return saved.Origin.FirstSearch
}

// resumeExtended continues a saved run under the extended view. That run lacks the traces of the first search, so it finds them again.
func (v *viewSearches) resumeExtended(marker *firstSearch) error {
	v.firstStates = marker.States
	if len(marker.Found) > 0 {
		if err := v.repeatFirst(marker.Found); err != nil {
			return err
		}
	}
	opt := v.opt
	opt.firstSearch = marker
	return v.searchExtended(opt)
}

// repeatFirst searches for some properties under the configured view, in memory.
func (v *viewSearches) repeatFirst(properties []string) (err error) {
	opt := v.opt.inMemory()
	opt.Check, opt.StopAtFirst, opt.MaxDepth, opt.MaxStates = properties, false, 0, 0
	if v.result, err = v.search(v.m.WithView(), opt); err != nil {
		return err
	}
	return v.withdrawOpenLassos(v.result, nil)
}

// searchExtended searches for every property under the extended view. That search supplies
// the counts, unless it stops at the limit of the view.
func (v *viewSearches) searchExtended(opt Options) error {
	view := v.m.Source.Views.Further[0]
	r, stop, err := v.searchUnder(view, opt)
	if err != nil {
		return err
	}
	if stop.cause == "" {
		if v.result != nil {
			addFindings(r, v.result)
		}
		v.result, r.AddedToView = r, view.Variables
		return nil
	}
	if opt.Resume { // The directory no longer has the verdicts of the first search.
		if err := v.repeatFirst(opt.Check); err != nil {
			return err
		}
	}
	v.result.Checkpoint = r.Checkpoint
	v.add(view, r, stop)
	return nil
}

// supplement searches under a view in memory, if that may decide more.
func (v *viewSearches) supplement(view transition.View) error {
	if v.hasStoppedAtFirst || slices.ContainsFunc(v.result.Cut.Reasons, endsCheck) || !v.needs(view) {
		return nil
	}
	o := v.opt
	opt := Options{Check: []string{}, Workers: o.Workers, Fairness: o.Fairness, EagerFairness: o.EagerFairness, StopAtFirst: o.StopAtFirst,
		Symmetry: o.Symmetry && !v.result.Unreduced, MaxDepth: o.MaxDepth, MaxStates: o.MaxStates, Timeout: o.Timeout,
		Memory: o.Memory, Progress: o.Progress, root: o.root}
	if v.result.Complete { // The user's limit on depth concerns the search that the result shows.
		opt.MaxDepth = 0
	}
	checksLiveness := false
	for _, p := range v.result.Properties {
		if v.isOpen(p, view) {
			opt.Check, checksLiveness = append(opt.Check, p.Name), checksLiveness || p.Kind.Temporal()
		}
	}
	for _, earlier := range v.ended {
		if !checksLiveness && earlier.replaces(view) {
			v.add(view, &Result[transition.State]{Complete: earlier.complete, Exhaustive: earlier.exhaustive}, earlier.stop)
			return nil
		}
	}
	r, stop, err := v.searchUnder(view, opt)
	if err != nil {
		return err
	}
	v.add(view, r, stop)
	isUndecided := func(p PropertyResult[transition.State]) bool { return p.Witness == StoppedAtFirst }
	v.hasStoppedAtFirst = countViolated(r) > 0 && slices.ContainsFunc(r.Properties, isUndecided)
	return nil
}

// leaveUndecided withdraws the verdicts that need the search under a view, which a violation has ended or prevented.
func (v *viewSearches) leaveUndecided(view transition.View) {
	r := v.result
	for i, p := range r.Properties {
		if v.belongsTo(p.Name, view) && v.isOpen(p, view) {
			r.Properties[i].withdraw(StoppedAtFirst)
			r.Exhaustive = false
		}
	}
}

// needs reports whether a search under a view may change the verdict on one of its properties.
func (v *viewSearches) needs(view transition.View) bool {
	if view.IsProbe && (!v.result.Complete || v.m.Effects != nil) {
		return false
	}
	if len(v.result.Properties) == 0 { // A hidden step can still fail an assertion.
		return view.IsForSteps
	}
	return slices.ContainsFunc(v.result.Properties, func(p PropertyResult[transition.State]) bool {
		return v.belongsTo(p.Name, view) && v.isOpen(p, view)
	})
}

// isOpen reports whether a search under a view checks a property. Only a search without
// any view makes a liveness property hold, and a probe is too short to find a cycle.
func (v *viewSearches) isOpen(p PropertyResult[transition.State], view transition.View) bool {
	if p.isFinding() || p.Postcondition || p.Witness == StoppedAtFirst {
		return false
	}
	if p.Kind.Temporal() {
		return p.Verdict != model.Holds && !view.IsProbe && v.belongsTo(p.Name, view)
	}
	return true
}

// belongsTo reports whether a property, or the PROPERTY of which it is a part, needs the variables of a view.
func (v *viewSearches) belongsTo(property string, view transition.View) bool {
	if part, isPart := v.m.Property(property); isPart {
		property = v.m.WholeName(part)
	}
	return slices.Contains(view.Properties, property)
}

// search searches m in the remaining time. A failure also names the violations that are already known.
func (v *viewSearches) search(m *transition.System, opt Options) (*Result[transition.State], error) {
	r, err := inRemainingTime(v.ctx, v.next, m, opt, time.Since(v.began))
	if failure, ok := errors.AsType[*transition.Failure](err); ok && v.result != nil {
		for _, p := range v.result.Properties {
			if p.Verdict == model.Violated && !slices.Contains(failure.Violated, p.Name) {
				failure.Violated = append(failure.Violated, p.Name)
			}
		}
	}
	return r, err
}

// searchUnder runs a further search, which prints nothing. It also returns the limit of the view that has stopped it.
func (v *viewSearches) searchUnder(view transition.View, opt Options) (r *Result[transition.State], stop viewStop, err error) {
	m := muted(v.m.WithView(view.Variables...)).WithoutPostconditions()
	limited := v.withLimits(view, opt)
	search := func(opt Options) (*Result[transition.State], error) { return v.search(m, opt) }
	r, err = rehearseFirst(m, limited, v.result, search)
	if failure, ok := errors.AsType[*transition.Failure](err); ok && !v.m.Source.IsFault(err) {
		cause, _, _ := strings.Cut(failure.Err.Error(), "\n")
		return v.beforeOverflow(failure, limited, search), viewStop{cause: cause}, nil
	} else if err != nil {
		return nil, viewStop{}, err
	}
	ownsMemory := limited.Memory != opt.Memory || !view.IsAdded && opt.Memory == 0
	stop = removeViewLimits(&r.Cut, ownsMemory)
	v.ended = append(v.ended, endedSearch{view, stop, r.Complete, r.Exhaustive})
	for _, p := range r.Properties {
		if r.Exhaustive && v.belongsTo(p.Name, view) {
			v.exhausted = append(v.exhausted, p.Name)
		}
	}
	return r, stop, v.withdrawOpenLassos(r, view.Variables)
}

// beforeOverflow returns the traces of a search in which an omitted variable has outgrown mc's values.
func (v *viewSearches) beforeOverflow(failure *transition.Failure, opt Options, search func(Options) (*Result[transition.State], error)) *Result[transition.State] {
	opt = opt.inMemory()
	opt.Check, opt.KeepGoing, opt.Continue, opt.firstSearch = failure.Violated, false, false, nil
	if failure.Violated != nil {
		if r, err := search(opt); err == nil {
			r.Cut.Reasons = nil
			return r
		}
	}
	return new(Result[transition.State])
}

// add gives the result the findings and the limits of a further search.
func (v *viewSearches) add(view transition.View, other *Result[transition.State], stop viewStop) {
	r := v.result
	isStopped := stop.cause != "" && len(r.Cut.Reasons) == 0
	meetsHiddenBound := r.Exhaustive && other.Complete && !other.Exhaustive // such as a constraint that only hidden states reach
	for i := range r.Properties {
		p := &r.Properties[i]
		found := other.property(p.Name)
		if view.IsProbe || !v.belongsTo(p.Name, view) || !v.isOpen(*p, view) {
			continue
		}
		limit := ViewLimit{View: v.m.Source.Views.Name, Variables: view.Variables}
		switch {
		case isStopped:
			limit.IsAdded, limit.Cause, limit.IsRaisable = view.IsAdded, stop.cause, stop.isRaisable
			p.stopAtView(limit)
		case found != nil && p.Kind.Temporal() && other.Complete:
			// The first check has had higher limits for its search without reductions.
			if keepsVerdict := view.IsForSteps && found.Verdict == model.Inconclusive; !keepsVerdict {
				p.replace(*found)
			}
		case meetsHiddenBound: // The user has chosen that bound, so it is no gap for an added property.
			limit.Cause = "a bound of the specification"
			p.stopAtView(limit)
		}
	}
	addFindings(r, other)
	leaveOpenAtLimits(r, other.Cut.Reasons)
	if isStopped || meetsHiddenBound {
		weakenSearch(r, model.HoldsWithinBounds)
	}
}

// muted returns a worker of m that prints nothing.
func muted(m *transition.System) *transition.System {
	return m.ForWorker().Edit(func(worker *transition.System) { worker.Source.Mute() })
}

func withoutView(m *transition.System) *transition.System {
	return m.Edit(func(m *transition.System) { m.Key, m.KeyWords = nil, 0 })
}
