package explorer

// This file turns the stored states of a trace into a behavior of the model, and confirms
// that the behavior decides its property.

import (
	"errors"
	"fmt"
	"slices"

	"mc/explorer/internal/expand"
	"mc/model/transition"
)

// errNoStep reports that the model does not reproduce a step that the search took.
var errNoStep = errors.New("no matching step")

// A replayFunc returns a behavior through the given stored states.
type replayFunc func(states [][]uint64) (*transition.Path, error)

// replayTraces sets the path of every decision that has states.
func (s *search) replayTraces(replay replayFunc) error {
	for _, d := range s.withTraces() {
		path, err := replay(d.states)
		if err == errNoStep {
			return s.disagreement("a counterexample cannot be replayed", s.reductionRemedy("that behave differently"))
		} else if err != nil {
			return modelError(err)
		}
		if err := s.confirm(d, path); err != nil {
			return err
		}
	}
	return nil
}

// confirm makes path the trace of d. For an action property, it first appends the violating step.
func (s *search) confirm(d *decision, path *transition.Path) error {
	g := s.m.NewStepper(s.reduction())
	if d.Find.At == expand.AtStep {
		before := path.Last().Ptr()
		err := s.appendStep(g, path, func(st *transition.Step) bool {
			decided, _ := g.DecidedBy(d.Property, before, st.Action, st.State)
			return decided
		})
		if err == errNoStep {
			return s.unconfirmed(d)
		} else if err != nil {
			return modelError(err)
		}
	}
	var decided bool
	var why error
	level := len(path.Steps) + 1
	if d.Find.At == expand.AtStep {
		level--
	}
	defer s.atLevel(level)()
	g.Evaluating(d.Property, path.Last().Ptr())
	if err := g.Guard(func() { decided, why = s.m.DecidedAt(d.Property, *path) }); err != nil {
		return modelError(err)
	}
	if !decided {
		return s.unconfirmed(d)
	}
	if why != nil {
		d.witness = why.Error()
	}
	d.path = path
	s.m.Effects.Confirm(path, d.Property.Name)
	return nil
}

func (s *search) unconfirmed(d *decision) error {
	return s.disagreement(fmt.Sprintf("property %s cannot be decided", d.Property.Name), s.reductionRemedy("that the property distinguishes"))
}

// reductionRemedy blames the reduction for merging the described states.
func (s *search) reductionRemedy(states string) string {
	if s.m.Forgets != nil {
		return "Forgets merges states " + states + "; correct Forgets, or run without it"
	}
	return "Canonical merges states " + states + "; run with symmetry off"
}

// disagreement returns the error for a counterexample that the model does not confirm. If the
// search may have used another encoding of the model, that is a likelier cause than the given one.
func (s *search) disagreement(problem, cause string) error {
	if s.m.NewRecoder != nil {
		return fmt.Errorf("%w: %w", s.fault(problem), transition.ErrRecoding)
	}
	return s.fault(problem + ": " + cause)
}

// replayNormal is the replayFunc for states in normal form. It takes the first matching
// initial state, and the first matching action at each step.
func (s *search) replayNormal(states [][]uint64) (*transition.Path, error) {
	g, path := s.m.NewStepper(s.reduction()), new(transition.Path)
	err := g.Initial(func(st *transition.Step) {
		if path.Start.IsZero() && slices.Equal(s.m.WordsOf(st.Normal()), states[0]) {
			path.Start = s.m.State(st.State)
		}
	})
	switch _, failed := err.(*transition.Failure); {
	case err == nil && path.Start.IsZero():
		return path, errNoStep
	case err != nil && (!failed || path.Start.IsZero()): // A later initial state may fail to evaluate.
		return path, err
	}
	return path, s.appendStates(g, path, states[1:])
}

// replayReal is the replayFunc for states that are stored as the model produced them.
func (s *search) replayReal(states [][]uint64) (*transition.Path, error) {
	path := &transition.Path{Start: s.m.State(transition.PtrOf(&states[0][0]))}
	return path, s.appendStates(s.m.NewStepper(transition.Exact), path, states[1:])
}

func (s *search) appendStates(g *transition.Stepper, path *transition.Path, states [][]uint64) error {
	for _, target := range states {
		if err := s.appendStep(g, path, func(st *transition.Step) bool { return slices.Equal(s.m.WordsOf(st.Normal()), target) }); err != nil {
			return err
		}
	}
	return nil
}

// appendStep extends a path by the first wanted step. If there is such a step, an
// overflow in another step is not an error.
func (s *search) appendStep(g *transition.Stepper, path *transition.Path, wanted func(*transition.Step) bool) error {
	defer s.atLevel(len(path.Steps) + 1)()
	found := false
	err := g.Successors(path.Last().Ptr(), func(st *transition.Step) {
		if !found && wanted(st) {
			path.Steps, found = append(path.Steps, transition.Transition{Action: st.Action, After: s.m.State(st.State)}), true
			if s.m.HasNext() {
				g.Abandon() // A later successor may fail to evaluate.
			}
		}
	})
	switch {
	case found && (overflowed(err) || err == transition.ErrAbandoned):
		return nil
	case !found && err == nil:
		return errNoStep
	}
	return err
}

// overflowed reports whether a rule could not encode a successor.
func overflowed(err error) bool {
	defect, ok := err.(*transition.Error)
	return ok && defect.Overflow
}

// traceFailure completes a transition.Failure, given the states up to the one being checked or
// expanded. It returns other errors unchanged.
func (s *search) traceFailure(err error, states [][]uint64, replay replayFunc) error {
	failure, ok := err.(*transition.Failure)
	if !ok {
		return err
	}
	s.addViolations(failure)
	if !failure.Successor.IsZero() {
		states = append(states, failure.Successor.Words())
	}
	if len(states) > 0 {
		if path, err := replay(states); err == nil {
			failure.Path = path
			s.m.Effects.Confirm(path, "")
		}
	}
	return failure
}

// addViolations lists the violations that precede an evaluation error.
func (s *search) addViolations(failure *transition.Failure) {
	for _, d := range s.violated() {
		failure.Violated = append(failure.Violated, s.m.WholeName(d.Property))
	}
}
