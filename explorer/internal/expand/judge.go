package expand

import (
	"errors"

	"mc/internal/core"
	"mc/model"
)

// stateCheck holds what judgeStates needs to evaluate one property.
type stateCheck struct {
	test     func(core.Ptr) error // returns an error if the state decides the property
	property *core.Property
	find     *Find
	decision int
}

var errGoalReached = errors.New("expand: the state satisfies the goal")

func (x *Expander) newStateCheck(decision int) stateCheck {
	p := x.properties[decision]
	c := stateCheck{test: p.State, property: p, find: &x.Finds[decision], decision: decision}
	if p.Kind.IsGoal() {
		c.test = func(s core.Ptr) error {
			if p.Goal(s) {
				return errGoalReached
			}
			return nil
		}
	}
	return c
}

// wants tells whether a state would be a better find than f.
func (x *Expander) wants(f *Find, at Where, state core.Ptr) bool {
	if x.ranked != nil {
		return f.At == Nowhere || at < f.At
	}
	return f.At == Nowhere || !x.first && f.Yields(at, x.m.WordsOf(state))
}

func (x *Expander) found(i int, at Where, state core.Ptr) {
	x.Finds[i].Set(at, x.m.WordsOf(state))
	x.Finds[i].Rank = x.rank
	x.sink.Decided(i, at)
}

// Judge evaluates the open properties in the state that was loaded.
func (x *Expander) Judge() { x.judge(x.in) }

// JudgeFound evaluates them in the successor that the sink has just received.
func (x *Expander) JudgeFound() { x.judge(x.Found()) }

func (x *Expander) judge(state core.Ptr) {
	r := x.roster
	for _, i := range r.premises {
		d := r.decisions[i]
		if known := d.Premise.Load(); known && !r.counts.Coverage || !x.steps.Premise(x.properties[i], state) {
			continue
		} else if !known {
			d.Premise.Store(true)
		}
		if r.counts.Coverage {
			x.Tally.Premises[i]++
		}
	}
	x.judgeStates(AtState, state)
}

// judgeStates evaluates the open properties of states. Where the states that
// decide one are counted, none is passed over because it would be no better find.
func (x *Expander) judgeStates(at Where, state core.Ptr) {
	checks := x.checks
	for k := range checks {
		c := &checks[k]
		if c.find.At != Nowhere && !x.checksAll() && !x.wants(c.find, at, state) {
			continue
		}
		x.steps.Evaluating(c.property, state)
		if c.test(state) != nil {
			x.decides(c.decision, at, state)
		}
	}
	x.steps.Evaluated()
}

// checksAll reports whether a property is evaluated even where it cannot give a better
// find. In sequential order, evaluation errors would otherwise depend on the workers.
func (x *Expander) checksAll() bool { return x.roster.counts.Breaks || x.ranked != nil }

// decides notes what decides property i.
func (x *Expander) decides(i int, at Where, state core.Ptr) {
	if x.roster.counts.Breaks {
		x.count(i, at)
	}
	if !x.checksAll() || x.roster.open(i) && x.wants(&x.Finds[i], at, state) {
		x.found(i, at, state)
	}
}

// count counts a state or a step that decides property i. What is found when a
// state is expanded again was counted the first time.
func (x *Expander) count(i int, at Where) {
	switch {
	case at == AtState:
		x.Tally.Breaks[i]++
	case x.again:
	case at == AtStep:
		x.Tally.Breaks[i]++
	case at == Outside:
		x.Tally.Astray[i]++
	}
}

// judgeOutside evaluates the open properties in a successor that the
// constraint excludes.
func (x *Expander) judgeOutside(state core.Ptr) { x.judgeStates(Outside, state) }

// judgeStep evaluates the open properties about steps.
func (x *Expander) judgeStep(a model.Action, after core.Ptr) {
	before := x.in
	for _, i := range x.roster.steps {
		if wanted := x.wants(&x.Finds[i], AtStep, before); !wanted && !x.checksAll() {
			continue
		}
		if decided, _ := x.steps.DecidedBy(x.properties[i], before, a, after); decided {
			x.decides(i, AtStep, before)
		}
	}
}

// judgeSuccessors decides what is asked of states without any successor.
func (x *Expander) judgeSuccessors() {
	for _, i := range x.roster.successors {
		if f := &x.Finds[i]; x.roster.open(i) && x.wants(f, AtState, x.in) {
			x.found(i, AtState, x.in)
		}
	}
}
