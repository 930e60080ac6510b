package simulate

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"math/bits"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"mc/explorer/internal/expand"
	"mc/model"
	"mc/model/transition"
)

// find is the place at which a walk decides a property.
type find struct {
	walk uint64
	step int
	met  bool
	// untaken is the last step if the walk only checked it.
	untaken *transition.Transition

	path  *transition.Path // see walker.taken
	nonce uint64           // of the evaluation that decided the property
}

// before tells whether a find is to be preferred to another.
func (f find) before(o find) bool {
	return f.met && (!o.met || f.walk < o.walk || f.walk == o.walk && f.step < o.step)
}

// walker takes walks on behalf of one goroutine.
type walker struct {
	m       *transition.System
	o       *Options
	starts  *starts
	weights []uint64 // by rule

	decisions []*expand.Decision // shared, and changed only between rounds
	checker   *expand.Checker

	source *rand.PCG
	steps  *transition.BatchStepper
	single *transition.Stepper // for expanding all rules
	walk   uint64              // its number
	at     int                 // the number of the current step; 0 in the initial state
	state  transition.Ptr
	chosen transition.Ptr // the step drawn so far, among those of the rule
	action model.Action   // of it
	seen   uint64         // steps of the rule so far
	drawn  []draw         // the rules that are still to be tried in this state
	own    []draw         // those of this walk
	err    error          // the defect of the model that ended the walk

	// These fields serve a model that expands all rules at once.
	byRule      []choice
	actionFirst bool // this walk expands one rule at a time instead
	generated   int  // the number of successors of the current state so far
	pending     successors
	alternative *successor     // the pending successor that is being checked
	other       transition.Ptr // its state
	arrived     transition.Ptr // the successor that has just been generated
	refuted     []bool         // by rule; see transition.System.Refute
	stay        stay

	sampling bool               // keep some states for the recoder
	samples  []transition.State // since the last call of the recoder
	liveness []string           // the temporal formulas that this walk is checked for
	behavior transition.Path    // of this walk, if it is checked for any or the model has effects
	status   *transition.Status // nil unless the model has effects

	// A walker of a model with effects records its behavior in the encoding of live.
	live   *transition.System
	decode func(from, to transition.Ptr) // nil if m has that encoding

	clock      *coarseClock // set together with over
	stepBegan  time.Duration
	inLiveness bool // the walk has ended, and its temporal formulas are being checked

	over   *atomic.Bool // ends a walk early; nil if the walk is to be written down
	tally  tally
	finds  []find
	record *transition.Path // if the walk is to be written down
	until  int              // steps of it that are wanted

	beforeWalk tally // kept only for a model with a table of values
}

// draw is a rule that can be drawn.
type draw struct {
	rule   int
	weight uint64
	left   int // how often it may still be taken in this walk
}

// tally counts what a walker has done.
type tally struct {
	walks, steps uint64
	sampled      uint64   // the steps at the last call of the recoder
	used, unused uint64   // successors of the actions that were taken, and of the others
	finished     uint64   // walks that the end of the simulation did not cut short
	unfinished   string   // see Result.Unfinished
	stuck        bool     // that evaluation took most of the time
	checked      uint64   // see Result.Checked
	ended        uint64   // walks at a state without a step within the constraint
	fired        []uint64 // by rule
	within       []uint64 // walks in which each rule fired
	last         []uint64 // the number of the last of these, plus one
}

// set makes t a copy of another tally, and reuses the memory of t.
func (t *tally) set(other *tally) {
	fired, within, last := t.fired[:0], t.within[:0], t.last[:0]
	*t = *other
	t.fired = append(fired, other.fired...)
	t.within = append(within, other.within...)
	t.last = append(last, other.last...)
}

func newWalker(m *transition.System, o *Options, starts *starts, decisions []*expand.Decision) *walker {
	w := &walker{m: m, o: o, starts: starts, decisions: decisions, source: rand.NewPCG(0, 0), finds: make([]find, len(decisions))}
	w.weights = make([]uint64, len(m.Rules))
	for i, r := range m.Rules {
		w.weights[i] = 1
		for _, name := range append(m.FormerNames(r.Name), r.Name) { // The present name takes precedence.
			if given, named := o.Weights[name]; named {
				w.weights[i] = uint64(given)
			}
		}
		if r.Absent {
			w.weights[i] = 0
		}
	}
	w.tally = tally{fired: make([]uint64, len(m.Rules)), within: make([]uint64, len(m.Rules)),
		last: make([]uint64, len(m.Rules))}
	const batch = 64 // Another size would change the walks of a seed.
	w.steps, w.single = m.NewBatchStepper(transition.Exact, batch, w.gathered), m.NewStepper(transition.Exact)
	w.state, w.chosen = w.steps.Current(), m.New()
	w.checker = expand.NewChecker(m, &w.steps.Stepper, decisions, expand.Counts{}, expand.KeepFirst, w.decided)
	w.checker.Begin(expand.Open(decisions, expand.Counts{}))
	w.steps.WithArgs(true)
	if m.HasNext() {
		for range m.Rules {
			w.byRule = append(w.byRule, choice{state: m.New()})
		}
	}
	if m.NextOf != nil {
		w.arrived, w.refuted = m.New(), make([]bool, len(m.Rules))
		w.steps.Receive(w.receive)
	}
	return w
}

// continueFrom takes over the counts of a walker, and its finds in this round, which must have been collected.
func (w *walker) continueFrom(previous *walker) {
	w.tally, w.finds = previous.tally, previous.finds
	for i := range w.finds {
		w.checker.Finds[i].At = previous.checker.Finds[i].At
	}
}

// below is a random number from 0 to n-1.
func (w *walker) below(n uint64) uint64 {
	hi, _ := bits.Mul64(w.source.Uint64(), n)
	return hi
}

// run takes a walk.
func (w *walker) run(number uint64) { w.guard(func() { w.take(number) }) }

// guard calls do, and reports whether it returned. If the model panics or overflows, guard
// sets w.err, and the walker must not be used again.
func (w *walker) guard(do func()) bool {
	err := w.steps.Guard(do)
	if fault, ok := errors.AsType[*transition.Error](cmp.Or(w.err, err)); ok {
		fault.Detail += fmt.Sprintf(", in walk %d of seed %d, step %d", w.walk, w.o.Seed, w.at)
		w.err = fmt.Errorf("simulate: %w", fault)
	} else if failure, ok := err.(*transition.Failure); ok {
		w.err = failure
	}
	return err == nil
}

// stopOn abandons the walk if err is not nil.
func (w *walker) stopOn(err error) {
	if err == nil {
		return
	}
	if err != transition.ErrAbandoned {
		w.err = err
	}
	w.steps.Abandon()
}

// take takes the walk of a number.
func (w *walker) take(number uint64) {
	w.source.Seed(w.o.Seed, number)
	w.walk, w.at, w.alternative, w.stay.continues = number, 0, nil, false
	w.inLiveness, w.actionFirst = false, w.choosesActionFirst(number)
	w.deal()
	start := w.starts.choose(w.below)
	w.m.Copy(w.state, start.Ptr())
	if w.record != nil {
		w.record.Start = start
	}
	w.beginBehavior(w.recorded(start.Ptr()))
	w.tally.walks++
	w.focus(0, 0)
	for w.at < w.o.Depth && (w.record == nil || w.at < w.until) && !exited(w.status) {
		if w.over != nil {
			if w.over.Load() {
				return
			}
			w.stepBegan = w.clock.now()
		}
		if !w.step() {
			w.tally.ended++
			break
		}
		if len(w.liveness) == 0 {
			w.tally.checked++
		}
	}
	w.inLiveness = true
	w.checkLiveness()
	w.tally.finished++
	if w.o.Visit != nil && w.record == nil {
		w.stopOn(w.o.Visit(w.m, number, &w.behavior))
	}
}

// deal says which rules a walk has, and with which weights.
func (w *walker) deal() {
	w.own = w.own[:0]
	for i, weight := range w.weights {
		d := draw{i, weight, math.MaxInt}
		if w.o.Swarm && weight > 0 {
			d.weight *= w.swarm(w.m.Rules[i].Fault)
		}
		if d.weight > 0 {
			if w.o.Swarm && w.m.Rules[i].Fault {
				d.left = w.budget()
			}
			w.own = append(w.own, d)
		}
	}
}

// budget is how often a walk of a swarm takes a fault: as often as the model's own
// budgets allow in every second walk, else one to four times.
func (w *walker) budget() int {
	if w.below(2) == 0 {
		return math.MaxInt
	}
	return 1 + int(w.below(4))
}

// spend counts a rule that was taken, and leaves it out once its budget is spent.
func (w *walker) spend(rule int) {
	for i := range w.own {
		if d := &w.own[i]; d.rule == rule {
			if d.left--; d.left == 0 {
				w.own, w.stay.continues = append(w.own[:i], w.own[i+1:]...), false
			}
			return
		}
	}
}

// swarm is what the weight of a rule is multiplied by in a walk: 0 for every
// second fault and every eighth other rule, else 1, 2, 4 or 8.
func (w *walker) swarm(fault bool) uint64 {
	odds := uint64(8)
	if fault {
		odds = 2
	}
	if w.below(odds) == 0 {
		return 0
	}
	return 1 << w.below(4)
}

// step takes a random step; it reports false if there is none.
func (w *walker) step() bool {
	w.at++
	if w.actionFirst {
		return w.stepActionFirst()
	}
	if w.byRule != nil {
		w.drawForAllRules()
	}
	w.drawn = append(w.drawn[:0], w.own...)
	total := uint64(0)
	for _, d := range w.drawn {
		total += d.weight
	}
	for total > 0 {
		i, left := 0, w.below(total)
		for ; left >= w.drawn[i].weight; i++ {
			left -= w.drawn[i].weight
		}
		if w.draw(w.drawn[i].rule) {
			if w.byRule != nil {
				used := w.byRule[w.drawn[i].rule].generated
				w.tally.used, w.tally.unused = w.tally.used+used, w.tally.unused+uint64(w.generated)-used
				w.checkAlternatives(w.drawn[i].rule)
			}
			w.arrive(false)
			return true
		}
		total -= w.drawn[i].weight
		w.drawn[i] = w.drawn[len(w.drawn)-1]
		w.drawn = w.drawn[:len(w.drawn)-1]
	}
	w.checkEnd()
	return false
}

// draw draws a step of a rule; it reports false if the rule has none.
func (w *walker) draw(rule int) bool {
	if w.byRule != nil {
		c := &w.byRule[rule]
		w.m.Copy(w.chosen, c.state)
		w.action = c.action
		return c.seen > 0
	}
	w.seen = 0
	w.steps.GatherRule(rule)
	w.steps.Flush()
	w.stopOn(w.steps.Overflow())
	return w.seen > 0
}

// gathered receives steps of the rule that is being drawn. Each of n steps is
// kept with odds 1 to n, counting those received before.
func (w *walker) gathered(actions []model.Action) {
	if w.m.Within != nil || w.m.ActionConstraint != nil {
		for i, a := range actions {
			if after := w.steps.At(i); w.steps.Within(after) && w.steps.Allows(after) {
				if w.seen++; w.below(w.seen) == 0 {
					w.m.Copy(w.chosen, after)
					w.action = a
				}
			}
		}
		return
	}
	w.seen += uint64(len(actions))
	if i := w.below(w.seen); i < uint64(len(actions)) {
		w.m.Copy(w.chosen, w.steps.At(int(i)))
		w.action = actions[i]
	}
}

// arrive goes where the step that was drawn leads. It checks that step, unless the walk already has.
func (w *walker) arrive(checked bool) {
	stutters := w.byRule != nil && w.m.Equal(w.state, w.chosen)
	w.noteStep(stutters, checked)
	w.tally.steps++
	r := w.action.Rule
	w.tally.fired[r]++
	if w.o.Swarm {
		w.spend(int(r))
	}
	if w.tally.last[r] != w.walk+1 {
		w.tally.last[r] = w.walk + 1
		w.tally.within[r]++
	}
	if w.record != nil {
		w.record.Steps = append(w.record.Steps, transition.Transition{Action: w.action, After: w.m.State(w.chosen)})
	}
	if len(w.liveness) > 0 || w.status != nil || w.o.Visit != nil {
		w.behavior.Steps = append(w.behavior.Steps, transition.Transition{Action: w.action, After: w.recorded(w.chosen)})
	}
	if w.sampling && w.tally.steps%sampleInterval == 1 && len(w.samples) < maxSamples {
		w.samples = append(w.samples, w.m.State(w.chosen))
	}
	if !checked {
		w.checker.CheckStep(w.state, w.action, w.chosen)
	}
	w.m.Copy(w.state, w.chosen)
	if w.focus(w.at, 0); !checked && !(stutters && w.m.Pure) {
		w.checker.CheckState(w.state)
	}
}

func (w *walker) checkState(state transition.Ptr, within bool) {
	if within {
		w.checker.CheckState(state)
	} else {
		w.checker.CheckExcluded(state)
	}
}

// checkEnd checks a state in which the walk has no step. Such a state can still have
// successors, by a rule that the walk lacks or outside the constraint.
func (w *walker) checkEnd() {
	if w.byRule != nil {
		w.checkAlternatives(-1)
		if w.actionFirst {
			w.countUndrawn()
		}
		w.checker.CheckExpanded(w.state, w.generated)
		return
	}
	for i, d := range w.decisions {
		if isDeadlock(d.Property) && w.open(i) {
			n, err := countSuccessors(w.single, w.state)
			w.stopOn(err)
			w.checker.CheckExpanded(w.state, n)
		}
	}
}

// open reports whether property i is still to be decided. Under StopAtFirst, every walk of a
// round ends at its first violation, so that the counts do not depend on the workers.
func (w *walker) open(i int) bool {
	return w.decisions[i].Length == 0 && (!w.finds[i].met || w.o.StopAtFirst)
}

// decided records that the current step of the walk decides property i.
func (w *walker) decided(i int, _ expand.Where) {
	p, step := w.decisions[i].Property, w.at
	if isDeadlock(p) {
		step-- // The current step does not exist.
	}
	if !w.finds[i].met {
		w.finds[i] = find{w.walk, step, true, w.untaken(), w.taken(), w.nonce()}
	}
	if w.open(i) {
		w.checker.Finds[i].At = expand.Nowhere
	}
	if w.o.StopAtFirst && !p.Kind.IsGoal() {
		w.steps.Abandon()
	}
}

func isDeadlock(p *transition.Property) bool { return p.Kind.Subject() == model.OfSuccessors }

func countSuccessors(g *transition.Stepper, s transition.Ptr) (n int, err error) {
	err = g.Successors(s, func(*transition.Step) { n++ })
	return n, err
}
