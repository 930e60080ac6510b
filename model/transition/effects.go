package transition

// This file supports models whose functions have effects or observe the search.
//
// A search calls each function of such a model once, in a fixed order, with Status.Live set.
// Every other call, such as one that records a trace, is a repetition: it changes nothing
// outside the worker, and it may not give the search's result. Effects therefore remembers
// the results that a counterexample depends on.

import (
	"errors"
	"slices"
	"sync"

	"mc/model"
)

// Status holds the facts about a running search that one worker of a TLA+ model can read, for
// example through TLCGet. The search updates it before it calls the model.
type Status struct {
	// Live is true if the caller is a search, which has set the other fields. It is false for a
	// repeated evaluation, such as a replay.
	Live bool
	// Rehearsal is true if that search repeats an earlier one. The model must then change nothing
	// outside the worker.
	Rehearsal bool

	// Level is the depth of the state that the model is evaluating, or of the first state of a
	// step. It is 1 for an initial state, and 0 before there is a state.
	Level int
	// Action is the index of the rule that led to that state, or -1.
	Action int
	// Predecessors returns the states on the path to that state, starting with an initial state.
	Predecessors func() []State

	// Generated, Initial, Distinct and Queue count the generated, initial, distinct and unexpanded
	// states so far. Diameter is the depth that the search has reached, and Traces counts the
	// traces of a simulation.
	Generated, Initial, Distinct, Queue, Diameter, Traces uint64

	// Nonce varies the random choices that the model makes in one state.
	Nonce uint64
	// Exit is set by the model to ask the search to end.
	Exit bool
}

// Effects describes a model whose formulas have side effects or observe the search, as TLCSet and
// TLCGet do in TLA+. All Systems of such a model share one Effects.
//
// Unless IsLevelConstant is true, a search calls each function of the model once, in a fixed order.
// A later evaluation, such as one that records a trace, may give another result. Effects therefore
// remembers the steps and values on which counterexamples depend. The methods that record something
// do nothing if the receiver is nil.
type Effects struct {
	// Reason names one of the model's side effects and its location, for messages.
	Reason string
	// Positional is true if the model observes the depth or the predecessors of a state.
	Positional bool
	// ReadsLevel is true if a formula that the search evaluates depends on the path to a state.
	ReadsLevel bool
	// IsLevelConstant is true if the search's formulas change nothing, and observe only facts that
	// are the same throughout a level. Each worker of a breadth-first search can then have its own
	// Status, and needs to set only its Level.
	IsLevelConstant bool
	// StateAtoms and StepAtoms list the state predicates and the step predicates of System.Temporal
	// that have side effects, by number.
	StateAtoms, StepAtoms []int

	mutex   sync.Mutex
	links   map[State]*link
	steps   map[State][]Transition
	facts   map[fact]bool
	draws   draws
	final   Status
	deepest *Path
}

// A link places a state in a behavior. It never changes, so a state that gets a new link can be its own predecessor.
type link struct {
	state         State
	parent        *link // nil for an initial state
	level, action int
}

func initialLink(s State) *link { return &link{state: s, level: 1, action: -1} }

// A fact is the violation of a property, or the value of an atom. For a state, before is zero.
type fact struct {
	property      string
	atom          int
	before, state State
}

func (e *Effects) lock() (unlock func()) {
	if e.mutex.Lock(); e.links == nil {
		e.links, e.steps, e.facts = map[State]*link{}, map[State][]Transition{}, map[fact]bool{}
		e.draws = newDraws()
	}
	return e.mutex.Unlock
}

// Confirm records that a search took the given path, and found the named property violated at its
// end. Repeated evaluations then reproduce those steps and that violation. The name may be empty.
func (e *Effects) Confirm(path *Path, property string) {
	if e == nil {
		return
	}
	e.Place(path)
	defer e.lock()()
	var before State
	state := path.Start
	for _, step := range path.Steps {
		if before, state = state, step.After; !slices.Contains(e.steps[before], step) {
			e.steps[before] = append(e.steps[before], step)
		}
	}
	e.facts[fact{property: property, atom: -1, state: state}] = true
	e.facts[fact{property, -1, before, state}] = true
}

// Place records the depth and the predecessors of each state of a path, for [Effects.Locate]. If a
// state occurs several times, its first occurrence counts.
func (e *Effects) Place(path *Path) {
	if e == nil {
		return
	}
	defer e.lock()()
	at, placed := initialLink(path.Start), map[State]bool{path.Start: true}
	e.links[path.Start] = at
	for _, step := range path.Steps {
		if at = (&link{step.After, at, at.level + 1, int(step.Action.Rule)}); !placed[step.After] {
			placed[step.After], e.links[step.After] = true, at
		}
	}
}

// Arrive records that the target of a step has the given depth and the predecessor before, in place
// of any earlier record. For an initial state, before is the zero State.
func (e *Effects) Arrive(before State, step Transition, level int) {
	if e == nil {
		return
	}
	defer e.lock()()
	if before.IsZero() {
		e.links[step.After] = initialLink(step.After)
	} else {
		e.links[step.After] = &link{step.After, e.links[before], level, int(step.Action.Rule)}
	}
}

// Walk is like [Effects.Place], but the last occurrence of a state counts. An evaluation at the end
// of the path observes that occurrence.
func (e *Effects) Walk(path *Path) {
	if e == nil {
		return
	}
	before := path.Start
	e.Arrive(State{}, Transition{After: before}, 1)
	for i, step := range path.Steps {
		e.Arrive(before, step, i+2)
		before = step.After
	}
}

// ConfirmAtom records the value that a search found for an atom of [Temporal], so that repeated
// evaluations return the same value. The atom is a state predicate if before is the zero State, and
// otherwise a step predicate.
func (e *Effects) ConfirmAtom(atom int, before, state State, holds bool) {
	if e != nil {
		defer e.lock()()
		e.facts[fact{"", atom, before, state}] = holds
	}
}

// End records the final Status of a search, and the path to the first state of its deepest level.
// The path is nil if the search found no state.
func (e *Effects) End(status Status, deepest *Path) {
	if e != nil {
		defer e.lock()()
		status.Predecessors = nil // It would keep the search in memory.
		e.final, e.deepest = status, deepest
	}
}

// Ended returns the final Status and the deepest path that the last call of [Effects.End] recorded.
func (e *Effects) Ended() (status Status, deepest *Path) {
	defer e.lock()()
	return e.final, e.deepest
}

// Locate returns the Status that a repeated evaluation in state s observes. That Status describes a
// search that has visited only one path to s. The path is the confirmed one if there is one, and
// otherwise the first one that was seen.
func (e *Effects) Locate(s State) Status {
	defer e.lock()()
	at, known := e.links[s]
	if !known {
		at = initialLink(s)
	}
	n := uint64(at.level)
	return Status{Level: at.level, Action: at.action, Generated: n, Initial: 1, Distinct: n, Diameter: n, Traces: 1,
		Predecessors: func() (states []State) {
			for l := at.parent; l != nil; l = l.parent {
				states = append(states, l.state)
			}
			slices.Reverse(states)
			return states
		}}
}

// place links a state to its parent, which is zero for an initial state, unless it has a link.
func (e *Effects) place(s, parent State, action int) {
	defer e.lock()()
	if e.links[parent] == nil && !parent.IsZero() {
		e.links[parent] = initialLink(parent)
	}
	switch from := e.links[parent]; {
	case e.links[s] != nil:
	case from == nil:
		e.links[s] = initialLink(s)
	default:
		e.links[s] = &link{s, from, from.level + 1, action}
	}
}

func (e *Effects) recall(f fact) (holds, known bool) {
	defer e.lock()()
	holds, known = e.facts[f]
	return holds, known
}

// SetEffects marks sys as a model with side effects. It wraps the functions of sys, so that
// repeated calls agree with the results that e has recorded. The functions must already be set, and
// status must be the Status that they read.
func (sys *System) SetEffects(e *Effects, status *Status) {
	sys.Effects, sys.status = e, status
	initial := sys.Init
	sys.Init = func(add func(Ptr)) {
		initial(func(s Ptr) {
			if !status.Live && e.Positional {
				e.place(sys.State(s), State{}, -1)
			}
			add(s)
		})
	}
	sys.SetNext(sys.next)
	sys.Properties = slices.Clone(sys.Properties)
	for i := range sys.Properties {
		sys.recallViolations(&sys.Properties[i])
	}
	if sys.Temporal != nil {
		sys.Temporal = sys.recallAtoms(*sys.Temporal)
	}
}

// recallSteps adds the confirmed steps that a repeated call of next does not generate.
func (sys *System) recallSteps(next NextFunc) NextFunc {
	e := sys.Effects
	return func(s Ptr, emit func(model.Action, Ptr)) error {
		if sys.status.Live {
			return next(s, emit)
		}
		from, unlock := sys.State(s), e.lock()
		missing, nonces := slices.Clone(e.steps[from]), e.draws.ofState[from]
		if unlock(); sys.status.Nonce != 0 { // The caller repeats one visit of the state.
			missing, nonces = nil, nil
		}
		err := sys.redraw(next, nonces, s, func(a model.Action, after Ptr) {
			missing = slices.DeleteFunc(missing, func(t Transition) bool { return t.Action.Rule == a.Rule && sys.Equal(t.After.Ptr(), after) })
			if e.Positional {
				e.place(sys.State(after), from, int(a.Rule))
			}
			emit(a, after)
		})
		for _, step := range missing {
			emit(step.Action, step.After.Ptr())
		}
		return err
	}
}

func (sys *System) recallViolations(p *Property) {
	original, violated := *p, errors.New(sys.WholeName(p)+" is false")
	confirmed := func(before State, s Ptr) bool {
		_, known := sys.Effects.recall(fact{original.Name, -1, before, sys.State(s)})
		return known
	}
	if original.State != nil {
		p.State = func(s Ptr) error {
			if !sys.status.Live && confirmed(State{}, s) {
				return violated
			}
			return original.State(s)
		}
	}
	if original.Goal != nil {
		p.Goal = func(s Ptr) bool { return !sys.status.Live && confirmed(State{}, s) || original.Goal(s) }
	}
	if original.Step != nil {
		p.Step = func(before Ptr, a model.Action, after Ptr) error {
			if !sys.status.Live && confirmed(sys.State(before), after) {
				return violated
			}
			return original.Step(before, a, after)
		}
	}
}

func (sys *System) recallAtoms(t Temporal) *Temporal {
	original := t
	t.State = func(atom int, s Ptr) bool {
		if holds, known := sys.Effects.recall(fact{"", atom, State{}, sys.State(s)}); known && !sys.status.Live {
			return holds
		}
		return original.State(atom, s)
	}
	t.Step = func(atom int, before, after Ptr) bool {
		if holds, known := sys.Effects.recall(fact{"", atom, sys.State(before), sys.State(after)}); known && !sys.status.Live {
			return holds
		}
		return original.Step(atom, before, after)
	}
	return &t
}
