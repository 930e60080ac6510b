package tla

// This file decides when a search compiles its model to flat states, widens their layout,
// or returns to the evaluator. The decisions never affect a result. The work of the evaluator, in the
// unit of eval.Machine.Work, decides when to compile. See review.go for whether the code stays.

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"sync/atomic"

	"mc/internal/tla/compiler"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
	"mc/model/transition"
)

const (
	// minBudget is the work that a search must be able to afford before it compiles.
	minBudget = 2 << 20
	// budgetShare is the ratio of the expected work of the rest of the search to the budget.
	// Walks have less in common than the states of a level, so they fill the tables more slowly.
	budgetShare, simulationShare = 4, 16
	// maxAdvance is the part of the first budget that a forecast alone may justify.
	maxAdvance = 8 << 20
	// conversionWork is the work of converting one stored state.
	conversionWork = 50
	tableBytes     = 128 << 20 // for each worker, within transition.System.LimitCaches
)

// recoder is the transition.Recoder of one search.
type recoder struct {
	spec      *Spec
	original  *transition.System
	reduction transition.Reduction
	sampler   *sampler      // nil until the first measurement or compilation
	current   *compilation  // nil while the search uses the original System
	meter     *atomic.Int64 // the work of the original System
	ledger    ledger
	audit     *transition.SymmetryAudit // of the search; may be nil

	view   []viewPart // that of the original worker
	clocks clocks

	history
}

// history holds the measurements and decisions of a recoder, which refer to no table of values.
type history struct {
	layouts int
	refusal string // why the search uses the original System
	final   bool   // the search will not compile again
	dropped bool   // slow code was dropped, and another attempt is due at reviewAt
	handles int    // the number of variables that are not flat in the last layout

	frontier uint64    // of the previous level
	since    milestone // where the current measurement began
	metered  milestone // of the original System, before the previous level
	lost     int64     // the work of the original System since the encoding last changed
	perState int64     // the cost of a state to the original System
	cost     int64     // of the last compilation
	reviewAt int64     // the expanded states at the next review

	measuredAt uint64 // the states that a search had found when perState was set

	watch        stopwatch // of a simulation
	maxCodeBytes uint64    // 0 if there is no limit
}

func (w *worker) newRecoder(original *transition.System, r transition.Reduction) transition.Recoder {
	start := milestone{work: w.meter.Load()}
	return &recoder{spec: w.spec, original: original, reduction: r, meter: w.meter, ledger: w.ledger, audit: w.audit,
		view: w.view, clocks: defaultClocks, history: history{since: start, metered: start}}
}

// Recode implements transition.Recoder.
func (r *recoder) Recode(p transition.Progress) *transition.Recoding {
	if r.final || p.Frontier == 0 {
		return nil
	}
	r.maxCodeBytes = codeBytesWithin(p.Memory)
	previous, now, isSimulation := r.current, r.measure(p), p.Planned > 0
	if isSimulation {
		r.watch.endLap(r.clocks.cpu(), int64(p.States), previous != nil)
		defer func() { r.watch.began = r.clocks.cpu() }()
	}
	remaining := r.remaining(p)
	budget := r.budget(p, remaining)
	lostPerState := float64(now.work-r.metered.work) / float64(max(1, now.states-r.metered.states))
	r.frontier, r.metered, r.lost = p.Frontier, now, r.lost+now.work-r.metered.work
	switch {
	case r.dropped && now.states < r.reviewAt:
	case r.dropped && !isSimulation:
		r.reviewAt = reviewGrowth * now.states
		r.flatten(p, remaining)
	case previous == nil:
		r.leaveEvaluator(p, budget, remaining)
	case r.watch.hasLostTooMuch():
		r.reviewAt = retryGrowth * now.states
		r.drop(slowerCode)
	case budget > r.cost && r.repaysWidening(p, remaining, lostPerState):
		r.compile(p, budget, min(budget/8, now.states*r.perState/128))
	case r.isDueForReview(p):
		if err := r.review(p, remaining); err != nil {
			return &transition.Recoding{Err: err}
		}
	}
	if r.current != nil {
		r.current.program.Allow(budgetForLaterCode(p, remaining))
	}
	if r.current == previous {
		return nil
	}
	r.since, r.lost = now, 0
	return r.recoding(previous, r.current)
}

// leaveEvaluator compiles the model if the budget suffices. It is given the work that the original System would still need.
func (r *recoder) leaveEvaluator(p transition.Progress, budget, remaining int64) {
	switch {
	case r.perState > 0 && r.perState < 2*conversionWork:
		r.refusal = "the evaluator does too little work per state to gain from them."
	case budget < max(minBudget, 2*r.cost):
	case p.Planned == 0:
		r.compile(p, budget, budget/8)
	case r.watch.knowsEvaluator():
		r.watch.openAccount(p.Workers)
		r.compile(p, budget, remaining/budgetShare/8)
	}
}

// budget returns the work that a compilation may take, given the work that the original System would still need.
// That forecast is far too high if a wide level is the last, so the states already found must pay for the first compilation.
func (r *recoder) budget(p transition.Progress, remaining int64) int64 {
	switch {
	case r.current != nil:
		return remaining / budgetShare
	case p.Planned > 0:
		return remaining / simulationShare
	}
	return min(remaining/budgetShare, maxAdvance+int64(p.States)*r.perState/budgetShare)
}

// budgetForLaterCode returns the work that a Program may spend on code for the values that it meets.
func budgetForLaterCode(p transition.Progress, remaining int64) int64 {
	if p.Planned > 0 {
		return remaining / simulationShare
	}
	return remaining / budgetShare
}

// remaining estimates the work that the original System would need for the rest of the search.
func (r *recoder) remaining(p transition.Progress) int64 {
	const typicalStep, most = 100, 1 << 56
	if r.perState == 0 { // The search has done too little for a measurement.
		return 2 * typicalStep * int64(min(float64(p.Frontier)*float64(p.States)/float64(max(p.States-p.Frontier, p.States/16, 1)), most>>8))
	}
	if p.Planned > 0 { // A violation can end a simulation at any time.
		return int64(min(float64(min(p.Planned, 8*p.States))*float64(r.perState), most))
	}
	growth := float64(p.Frontier) / float64(max(1, r.frontier))
	// The sizes of the levels usually form a bell. At its top, about half of the states have been found.
	states := float64(p.States) * min(1+6*(growth-1), 12)
	if growth < 1 {
		states = min(float64(p.States), float64(p.Frontier)/(1-growth)/2+float64(p.Frontier))
	}
	return int64(min(min(states, expansionsWithinLimits(p, growth))*float64(r.perState), most))
}

// expansionsWithinLimits estimates the states that the limits of a search let it expand, if each
// level is larger than the previous one by the given factor.
func expansionsWithinLimits(p transition.Progress, growth float64) float64 {
	states := math.Inf(1)
	if growth = max(growth, 1.01); p.MaxLevels > 0 {
		states = float64(p.Frontier) * (math.Pow(growth, float64(p.MaxLevels)) - 1) / (growth - 1)
	}
	if p.MaxStates > 0 {
		states = min(states, float64(p.MaxStates-min(p.States, p.MaxStates))/growth)
	}
	return states
}

// conversionOf estimates the work of converting the stored states.
func conversionOf(p transition.Progress) int64 {
	if p.Planned > 0 { // A simulation stores no states.
		return 0
	}
	return int64(p.States) * conversionWork
}

// repaysWidening reports whether the states that do not fit the layout are expected to cost more than
// a new layout. It is given the work that the original System would still need, and what that did for
// each state of the previous level.
func (r *recoder) repaysWidening(p transition.Progress, remaining int64, lostPerState float64) bool {
	const spreading = 2 // The successors of a state that does not fit seldom fit.
	misfits := r.current.misfits.Load() * r.perState
	// The original System also evaluates what is not compiled, and a new layout does not change that.
	share := min(1, float64(misfits)/float64(max(1, r.lost)))
	expected := spreading * share * lostPerState * float64(remaining) / float64(max(1, r.perState))
	return 4*min(r.lost, misfits) > r.cost && expected > float64(2*r.cost+conversionOf(p))
}

// compile samples the states for the given work, and replaces the current Program if it finishes
// within the budget.
func (r *recoder) compile(p transition.Progress, budget, sampling int64) {
	var c *compilation
	limit := max(budget, 2*r.cost)
	err := eval.Catch(func() {
		layout := r.sample(p, r.effortWithin(sampling, p), compiler.Variation{})
		if layout == nil {
			r.stop(fmt.Sprintf("a packed state would exceed %d bytes", 8*compiler.MaxWords))
			return
		}
		c = r.newCompilation(layout, limit)
	})
	switch {
	case errors.Is(err, eval.ErrCancelled):
		r.cost, r.refusal = limit, "compiling would have taken longer than it saves."
	case errors.Is(err, eval.ErrCodeSize) && r.current != nil:
		r.cost = math.MaxInt64 / 64 // No budget is this large, so the current layout stays.
	case err != nil:
		r.stop(firstLine(err))
	case c != nil:
		r.cost = c.program.Cost() + r.sampler.cost
		r.adopt(p, c)
	}
}

// flatten extends the sample, and compiles the model again if more variables are then flat.
// A small sample often cannot tell that a set has few possible elements.
func (r *recoder) flatten(p transition.Progress, remaining int64) {
	const samplingShare = 128 // of the work that the original System would have needed so far
	if !r.mayFlatten(p) || remaining < 2*budgetShare*r.cost+2*conversionOf(p) {
		return
	}
	var c *compilation
	budget := remaining / budgetShare
	err := eval.Catch(func() {
		layout := r.sample(p, r.effortWithin(r.metered.states*r.perState/samplingShare, p), compiler.Variation{})
		if layout != nil && len(layout.WithHandles()) < r.handles && !p.IsHalted() {
			c = r.newCompilation(layout, budget)
		}
	})
	if errors.Is(err, eval.ErrCancelled) || errors.Is(err, eval.ErrCodeSize) {
		r.cost = budget // The next attempt must wait for a larger budget.
	}
	if err != nil || c == nil {
		return
	}
	if p.Fits != nil && !p.Fits(c.system()) { // A conversion would end the search, and the states only become more.
		r.handles = 0
		return
	}
	r.cost = c.program.Cost() + r.sampler.cost
	r.adopt(p, c)
}

// mayFlatten reports whether a larger sample could improve the last layout. A simulation
// stores no states from which to take one.
func (r *recoder) mayFlatten(p transition.Progress) bool { return r.handles > 0 && p.Planned == 0 }

// sample extends the sample of the states, and returns a layout for it or nil.
func (r *recoder) sample(p transition.Progress, e effort, v compiler.Variation) *compiler.Layout {
	return r.ownSampler().layout(p, r.current, e, v)
}

func (r *recoder) ownSampler() *sampler {
	if r.sampler == nil {
		r.sampler = r.newSampler()
	}
	return r.sampler
}

// newCompilation compiles the model for a layout. It panics like compiler.Compile, and maxWork may be 0.
func (r *recoder) newCompilation(layout *compiler.Layout, maxWork int64) *compilation {
	view := newFlatView(r.view)
	o := compiler.Options{Predicates: append(r.spec.predicates(), r.spec.suspectTests()...), Functions: view.functions, Symmetry: r.symmetry(), TableBytes: tableBytes, MaxWork: maxWork,
		CodeBytes: r.maxCodeBytes, Skipped: transition.AbsentRules(r.original.Rules), Audited: isRunning(r.audit)}
	return &compilation{spec: r.spec, original: r.original, reduction: r.reduction, view: view, ledger: r.ledger, audit: r.audit, program: compiler.Compile(r.spec.program, layout, o)}
}

// adopt makes c the current compilation, unless its results differ from those of the evaluator.
func (r *recoder) adopt(p transition.Progress, c *compilation) {
	t := r.sampler.try(p, r.current, c, 0)
	if t.differs {
		r.stop("the compiled model gave other successors than the evaluator; please report this")
		return
	}
	if p.IsHalted() { // The trial is incomplete.
		return
	}
	r.current, r.layouts, r.perState = c, r.layouts+1, cmp.Or(r.perState, t.work/max(1, t.states))
	r.reviewAt = r.metered.states + r.warmUpStates()
	r.dropped, r.handles = false, len(c.program.Layout().WithHandles())
}

// stop returns to the original System for the rest of the search.
func (r *recoder) stop(reason string) {
	r.drop(reason)
	r.sampler, r.final = nil, true
}

// drop returns to the original System, and keeps the sample for a later attempt.
func (r *recoder) drop(reason string) {
	if r.refusal = reason + "."; r.current != nil {
		for _, note := range r.current.program.Notes() {
			r.refusal += " " + note + "."
		}
	}
	r.current, r.dropped = nil, true
}

// symmetry returns the group by which the search reduces its states, or nil.
func (r *recoder) symmetry() *value.Group {
	if r.reduction != transition.Symmetry {
		return nil
	}
	return r.spec.symmetry
}

// recoding returns the conversion between two compilations, where nil stands for the original System.
func (r *recoder) recoding(from, to *compilation) *transition.Recoding {
	switch {
	case from == nil && to == nil:
		return &transition.Recoding{System: r.original, NewConverter: func() func(a, b transition.Ptr) {
			return func(a, b transition.Ptr) { r.original.Copy(b, a) }
		}}
	case to == nil:
		return &transition.Recoding{System: r.original, Describe: from.program.Layout().Describe, NewConverter: func() func(a, b transition.Ptr) {
			w := from.newWorker(nil)
			return func(a, b transition.Ptr) { w.decodeTo(r.spec.state(b), a) }
		}}
	case from == nil:
		return &transition.Recoding{System: to.system(), NewConverter: func() func(a, b transition.Ptr) {
			w := to.newWorker(nil)
			return func(a, b transition.Ptr) { w.encode(w.packed(b), a) }
		}}
	}
	return &transition.Recoding{System: to.system(), NewConverter: func() func(a, b transition.Ptr) {
		old, w := from.newWorker(nil), to.newWorker(nil)
		converter := w.machine.NewConverter(old.program.Layout())
		return func(a, b transition.Ptr) {
			w.convert(func() { converter.Convert(w.packed(b), old.packed(a)) })
		}
	}}
}

// Restore implements transition.Recoder.
func (r *recoder) Restore() *transition.Recoding {
	restore := r.recoding(r.current, nil)
	restore.NewInverse = r.recoding(nil, r.current).NewConverter
	return restore
}

// Notes implements transition.Recoder.
func (r *recoder) Notes() []string {
	c := r.current
	switch {
	case c == nil && r.refusal == "":
		return []string{"The search was too short to compile the model to flat states."}
	case c == nil:
		return []string{"The search did not use flat states to its end, because " + r.refusal}
	}
	layout := c.program.Layout()
	notes := []string{fmt.Sprintf("The model was compiled to flat states of %d bytes (layout %d).", 8*layout.Words, r.layouts)}
	for _, i := range layout.WithHandles() {
		notes = append(notes, fmt.Sprintf("The variable %s is not flat, because it has too many different values.", r.spec.resolved.Variables[i].Name))
	}
	for _, note := range c.program.Notes() {
		notes = append(notes, note+".")
	}
	if n := c.givenUp.Load(); n > 0 {
		notes = append(notes, fmt.Sprintf("States that the evaluator expanded in this layout: %d.", n))
	}
	if n := c.actionsGivenUp.Load(); n > 0 {
		notes = append(notes, fmt.Sprintf("Single actions that the evaluator expanded in this layout: %d.", n))
	}
	return notes
}
