package windows

import (
	"errors"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/kafka"
	"mc/model/transition"
)

// machine applies single actions of a model.
type machine struct {
	model    *model.Model[kafka.State]
	protocol *kafka.Protocol
	initial  kafka.State
	rules    map[string]int
	stepper  *transition.Stepper
	visit    func(*transition.Step) // consider, bound once to avoid an allocation per step

	// The arguments and the result of the current call of apply.
	args    model.Args
	given   int
	elected kafka.Node
	found   bool
	result  model.Transition[kafka.State]
}

// machine returns the machine for a set of constants.
func (c *Checker) machine(constants map[string]string) (*machine, error) {
	key := fmt.Sprint(constants)
	if m := c.machines[key]; m != nil {
		return m, nil
	}
	built, values, err := kafka.Template.Build(constants)
	if err != nil {
		return nil, err
	}
	m := &machine{model: built, rules: map[string]int{}}
	if m.protocol, err = kafka.NewProtocol(values); err != nil {
		return nil, err
	}
	built.Init(func(s kafka.State) { m.initial = s })
	for i, r := range built.Rules {
		if !r.Absent {
			m.rules[r.Name] = i
		}
	}
	m.stepper, m.visit = transition.Of(built).NewStepper(transition.Exact), m.consider
	if len(c.machines) == maxMachines {
		clear(c.machines)
	}
	c.machines[key] = m
	return m, nil
}

// apply returns the transition of an action, or nil if the action is not
// enabled. If the action elects a leader, apply prefers elected. The result is
// valid until the next call.
func (m *machine) apply(s *kafka.State, rule string, elected kafka.Node, args ...int) *model.Transition[kafka.State] {
	index, present := m.rules[rule]
	if !present {
		return nil
	}
	for i, a := range args {
		m.args[i] = uint8(a)
	}
	m.given, m.elected, m.found = len(args), elected, false
	// A step that overflows the encoding cannot explain the logs, so it counts as disabled.
	err := m.stepper.RuleSuccessors(index, transition.PtrOf(s), m.visit)
	if fault, ok := errors.AsType[*transition.Error](err); ok && !fault.Overflow {
		panic(fault) // A defect in the model must not become a verdict on the logs.
	}
	if !m.found {
		return nil
	}
	return &m.result
}

func (m *machine) consider(st *transition.Step) {
	a, after := st.Action, transition.As[kafka.State](st.State)
	if slices.Equal(a.Args[:m.given], m.args[:m.given]) && (!m.found || after.Controller.Leader == m.elected) {
		m.result.Action, m.result.After, m.found = a, *after, true
	}
}
