package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// Named is an identifier with its value, which is stable.
type Named struct {
	Name  string
	Value value.Value
	Param *ir.Param
}

// Step describes how a successor was generated.
type Step struct {
	Action int // the index in Program.Actions
	Name   string
	Span   source.Span
	// Args has the parameters of the action. For an action without parameters, it
	// has the identifiers that the leading existential quantifiers bind.
	// It omits arguments that are operators or have no value.
	Args []Named

	// Subaction is the same step as TLC describes it. Its Args are always parameters.
	Subaction *Step
}

// stepCode is the generated form of an opStep.
type stepCode struct {
	node   *node
	action int
	args   []valueCode // for node.stepArgs
	params []valueCode // for node.subaction
}

func (g *generator) stepCode(n *node) *stepCode {
	argument := func(e *environment) valueCode { return g.value(e.arg.first()) }
	code := &stepCode{node: n, action: n.index, args: transform(n.stepArgs, argument)}
	if n.subaction != nil {
		code.params = transform(n.subaction.params, argument)
	}
	return code
}

// describe evaluates the arguments of a step that is being evaluated.
func (m *Machine) describe(code *stepCode) Step {
	a := m.program.actions[code.action]
	step := Step{Action: code.action, Name: a.Name, Span: a.Span, Args: m.arguments(code.node.stepArgs, code.args)}
	if sub := code.node.subaction; sub != nil {
		step.Subaction = &Step{Action: code.action, Name: sub.Name, Span: sub.Span, Args: step.Args}
		if !slices.Equal(sub.params, code.node.stepArgs) {
			step.Subaction.Args = m.arguments(sub.params, code.params)
		}
	}
	return step
}

func (m *Machine) arguments(entries []*environment, codes []valueCode) (args []Named) {
	for i, code := range codes {
		if v := m.attempt(code, unlimitedWork); v != value.None {
			args = append(args, Named{entries[i].param.Name, v, entries[i].param})
		}
	}
	return args
}

func (g *generator) step(n *node, p position, next testCode) testCode {
	body, step := g.action(n.args[0], p, next), g.stepCode(n)
	if g.lowerer.inner != nil {
		return nestedStep(step, body)
	}
	return func(m *Machine) bool {
		if m.skips(step.action) || m.wanted != nil && !m.wanted.allows(step.action) {
			return true
		}
		m.step = step
		return body(m)
	}
}

// Describe is like Next, but it is slower and describes each step.
func (m *Machine) Describe(s State, yield func(step Step, successor State) bool) error {
	return m.nextPlain(s, func(_ int, successor State) bool { return yield(m.describe(m.step), successor) })
}

// wantedStep restricts an enumeration to one action and one successor.
type wantedStep struct {
	action    int
	successor State
}

// AnyAction takes the place of the index of an action in DescribeTo.
const AnyAction = -1

func (w *wantedStep) allows(action int) bool { return w.action == AnyAction || w.action == action }

// DescribeTo is like Describe for the steps of one action from s to t. It skips
// the other actions, and tests x' \in S without listing S.
func (m *Machine) DescribeTo(s State, action int, t State, yield func(Step) bool) error {
	m.wanted = &wantedStep{action, t}
	defer func() { m.wanted = nil }()
	return m.nextPlain(s, func(taken int, successor State) bool {
		return !m.wanted.allows(taken) || !slices.Equal(successor, t) || yield(m.describe(m.step))
	})
}

// nextPlain is Next without optimizations.
func (m *Machine) nextPlain(s State, yield func(int, State) bool) error {
	if m.program.next == nil {
		return nil
	}
	u, err := m.program.next.plain()
	if err != nil {
		return err
	}
	m.yield = yield
	_, err = m.execute(u, u.test, s, nil)
	return err
}
