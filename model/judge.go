package model

import "unsafe"

// The functions of this file are the one place that tells whether a property
// is decided: whether it is broken or, for a goal, reached. Whoever searches,
// plays, replays or compares asks them.

// DecidedIn reports whether the state s violates the invariant p, or reaches the goal p. For a
// violation, why is the invariant's error. For a goal, why is the result of p.Tell, if that is set.
// DecidedIn returns false for every other kind of property.
func (p *Property[S]) DecidedIn(s *S) (decided bool, why error) {
	switch {
	case p.Kind.Subject() != OfStates:
		return false, nil
	case p.Kind.IsGoal():
		if decided = p.Goal(s); decided && p.Tell != nil {
			why = p.Tell(s)
		}
		return decided, why
	}
	why = p.State(s)
	return why != nil, why
}

// DecidedBy reports whether the step a from before to after violates the action property p, or
// reaches a goal of kind [ReachableStep]. The error why is the result of p.Step. DecidedBy returns
// false for every other kind of property.
func (p *Property[S]) DecidedBy(before *S, a Action, after *S) (decided bool, why error) {
	if p.Kind.Subject() != OfSteps {
		return false, nil
	}
	why = p.Step(before, a, after)
	return why != nil, why
}

// noSuccessor is the witness of a deadlock.
type noSuccessor struct{}

func (noSuccessor) Error() string { return "no action is enabled" }

// DecidedAt reports whether the last state or the last step of path violates p, or reaches the goal
// p. It combines [Property.DecidedIn], [Property.DecidedBy] and the check for deadlock, and why has
// the same meaning. Use it to confirm a counterexample. DecidedAt returns false for a liveness
// property; see [Model.Assess].
func (m *Model[S]) DecidedAt(p *Property[S], path Path[S]) (decided bool, why error) {
	last := &path.Start
	var before *S
	var a Action
	for i := max(0, len(path.Steps)-2); i < len(path.Steps); i++ {
		before, a, last = last, path.Steps[i].Action, &path.Steps[i].After
	}
	return decidedAt(unsafe.Pointer(m), unsafe.Sizeof(*last), unsafe.Pointer(p), unsafe.Pointer(before), a, unsafe.Pointer(last))
}

// decidedAt evaluates a property on the last step of a path. If the path has no
// steps, before is nil. The model receives copies, so it cannot damage the path.
func decidedAt(m unsafe.Pointer, size uintptr, property, before unsafe.Pointer, a Action, last unsafe.Pointer) (decided bool, why error) {
	p, state := (*Property[raw])(property), cloneState((*raw)(last), size)
	switch p.Kind.Subject() {
	case OfSuccessors:
		o := newSteps(size, func(Action, unsafe.Pointer) {})
		if o.gather(m, unsafe.Pointer(state)); o.passed+o.n > 0 {
			return false, nil
		}
		return true, noSuccessor{}
	case OfSteps:
		if before == nil {
			return false, nil
		}
		return p.DecidedBy(cloneState((*raw)(before), size), a, state)
	}
	return p.DecidedIn(state)
}
