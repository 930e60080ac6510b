package traces

// This file connects the package to the engine's successor function.
//
// Invariants:
//   - States are exact. A trace records what the rules produced, so neither
//     symmetry nor Forgets is applied.
//   - The first model error is kept. No rule runs after it, and run returns it
//     instead of any conclusion that was drawn from the missing successors.
//   - The end of the budget counts as a model error, except within an explanation.
//   - An overflow is an error only if the caller needs the step that did not fit.
//     A valid trace may pass through a state in which another action overflows.

import (
	"cmp"
	"context"
	"errors"

	"mc/internal/base/budget"
	"mc/model"
	"mc/model/transition"
)

// executor runs a model's code for one operation, in one goroutine.
type executor struct {
	*transition.System
	rules *transition.Stepper // generates successors
	guard *transition.Stepper // recovers panics in all other code of the model
	err   error

	ctx          context.Context // ends the operation
	aliasStopped error           // why the remaining states lack their ALIAS
}

func newExecutor(sys *transition.System) *executor {
	sys = sys.ForWorker().Labelled()
	m := &executor{System: sys, rules: sys.NewStepper(transition.Exact), guard: sys.NewStepper(transition.Exact), ctx: sys.Budget.Context()}
	m.pollBudget()
	return m
}

// newRecorder returns an executor whose budget limits only explanations. The steps of a
// counterexample belong to the verdict, and a search has already evaluated them.
func newRecorder(sys *transition.System) *executor {
	m := newExecutor(sys)
	m.ctx = context.Background()
	return m
}

// pollBudget makes long evaluations end with the budget.
func (m *executor) pollBudget() {
	if m.SetInterrupt != nil {
		m.SetInterrupt(m.overBudget)
	}
}

// overBudget reports whether the budget has ended, and if so fails the operation.
func (m *executor) overBudget() bool {
	err := budget.Err(m.ctx)
	m.fail(err)
	return err != nil
}

// optionally is transition.System.Optionally within an operation.
func (m *executor) optionally(explain func()) (stopped error) {
	defer m.pollBudget()
	var failure error
	if stopped = m.Optionally(func() { failure = m.guard.Guard(explain) }); stopped == nil {
		m.fail(failure)
	}
	return stopped
}

// run calls operation and returns its error, unless the model failed or panicked.
func (m *executor) run(operation func() error) (err error) {
	panicked := m.guard.Guard(func() { err = operation() })
	return cmp.Or(m.err, panicked, err)
}

// execute is run for an operation with a result, which it discards after an error.
func execute[T any](m *executor, operation func() (T, error)) (T, error) {
	var result, none T
	if err := m.run(func() (err error) { result, err = operation(); return err }); err != nil {
		return none, err
	}
	return result, nil
}

// fail keeps err if it is the first model error.
func (m *executor) fail(err error) { m.err = cmp.Or(m.err, err) }

// overflow returns err if it reports an overflow. Any other error fails the operation.
func (m *executor) overflow(err error) error {
	if e, ok := errors.AsType[*transition.Error](err); ok && e.Overflow {
		return err
	}
	m.fail(err)
	return nil
}

// eachSuccessor visits the steps from s until visit returns false or an evaluation fails.
// A search reports a violation among the steps that precede an error, so they are valid in a trace.
// Only an evaluation error in TLA+ leaves the operation intact.
func (m *executor) eachSuccessor(s transition.State, visit func(transition.Transition) bool) error {
	if m.err != nil {
		return m.err
	}
	err := ignoreAbandoned(m.rules.Successors(s.Ptr(), func(step *transition.Step) {
		if !visit(m.transition(step)) {
			m.rules.Abandon()
		}
	}))
	if m.Source == nil {
		_ = m.overflow(err)
		return m.err
	}
	return err
}

// eachInitial visits the initial states until visit returns false. An error fails the operation.
func (m *executor) eachInitial(visit func(transition.State) bool) {
	m.fail(ignoreAbandoned(m.rules.Initial(func(step *transition.Step) {
		if !visit(m.State(step.State)) {
			m.rules.Abandon()
		}
	})))
}

func ignoreAbandoned(err error) error {
	if err == transition.ErrAbandoned {
		return nil
	}
	return err
}

// visitSuccessors calls visit for each step from s that fits the state's encoding.
// The visitor must not generate successors itself.
func (m *executor) visitSuccessors(s transition.Ptr, visit func(*transition.Step)) {
	if m.err == nil {
		_ = m.overflow(m.rules.Successors(s, visit))
	}
}

// successors returns the steps from s that fit the state's encoding.
func (m *executor) successors(s transition.Ptr) (steps []transition.Transition) {
	m.visitSuccessors(s, func(step *transition.Step) { steps = append(steps, m.transition(step)) })
	return steps
}

// ruleSuccessors is successors for one rule. It also returns the rule's overflow, if any.
func (m *executor) ruleSuccessors(rule int, s transition.Ptr) (steps []transition.Transition, overflow error) {
	if m.err != nil || rule < 0 || rule >= len(m.Rules) || m.Rules[rule].Absent {
		return nil, nil
	}
	err := m.rules.RuleSuccessors(rule, s, func(step *transition.Step) { steps = append(steps, m.transition(step)) })
	return steps, m.overflow(err)
}

// outcomes returns the states to which a leads from s.
func (m *executor) outcomes(s transition.State, a model.Action) (states []transition.State) {
	steps, _ := m.ruleSuccessors(int(a.Rule), s.Ptr())
	for _, step := range steps {
		if step.Action == a {
			states = append(states, step.After)
		}
	}
	return states
}

func (m *executor) transition(step *transition.Step) transition.Transition {
	return transition.Transition{Action: step.Action, After: m.State(step.State)}
}

// decidedAt is DecidedAt, but a panic in the property names the property and the state.
func (m *executor) decidedAt(p *transition.Property, path *transition.Path) (bool, error) {
	switch n := len(path.Steps); {
	case p.Kind.Subject() == model.OfStates:
		return m.guard.DecidedIn(p, path.Last().Ptr())
	case p.Kind.Subject() == model.OfSteps && n > 0:
		return m.guard.DecidedBy(p, stateAt(path, n-1).Ptr(), path.Steps[n-1].Action, path.Last().Ptr())
	}
	return m.DecidedAt(p, *path)
}
