package incident

// This file evaluates the expressions of the table in a module.

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"mc/model/transition"
)

// module is a design or the original. Its methods record the first error, and then return zero values.
type module struct {
	*table
	ctx    context.Context
	source *transition.System // makes the workers
	sys    *transition.System // labelled, for a search

	scope    transition.Scope // of another worker, because a search evaluates expressions during a step
	compiled map[string]*transition.Expression
	err      error
}

func (t *table) newModule(ctx context.Context, sys *transition.System) *module {
	m := &module{table: t, ctx: ctx, source: sys, sys: sys.ForWorker().Labelled(), scope: sys.ForWorker().Source.NewScope(false),
		compiled: map[string]*transition.Expression{}}
	m.sys.StopWith(ctx)
	return m
}

// newStepper returns a stepper of a new worker of sys, which takes only the selected actions.
func (m *module) newStepper(sys *transition.System, selects func(*transition.Rule) bool) *transition.Stepper {
	sys = sys.ForWorker()
	var skipped []bool
	for i := range sys.Rules {
		skipped = append(skipped, sys.Rules[i].Absent || !selects(&sys.Rules[i]))
	}
	sys.SkipRules(skipped)
	sys.Source.Mute()
	sys.StopWith(m.ctx)
	return sys.NewStepper(transition.Exact)
}

// successors visits the steps from a state.
func (m *module) successors(stepper *transition.Stepper, s transition.Ptr, visit func(*transition.Step)) {
	if m.err == nil {
		err := stepper.Successors(s, visit)
		m.err = cmp.Or(m.err, err)
	}
}

func (m *module) compile(text string) (_ *transition.Expression, isValid bool) {
	if m.compiled[text] == nil && m.err == nil {
		m.compiled[text], m.err = m.scope.Compile("<"+text+">", text)
	}
	return m.compiled[text], m.err == nil
}

// value evaluates an expression in a state or a step.
func (m *module) value(text string, s, next transition.Ptr) (value string) {
	if x, isValid := m.compile(text); isValid {
		value, m.err = x.Value(s, next)
	}
	return value
}

func (m *module) holds(text string, s, next transition.Ptr) bool {
	return m.value(text, s, next) == "TRUE"
}

func (m *module) count(text string, s, next transition.Ptr) int {
	n, err := strconv.Atoi(m.value(text, s, next))
	m.err = cmp.Or(m.err, err)
	return n
}

// withCounters returns a copy of the last state of a step, in which the counters have the value of an expression. next may be nil.
func (m *module) withCounters(text string, s, next transition.Ptr) transition.State {
	target := m.sys.New()
	m.sys.Copy(target, cmp.Or(next, s))
	if x, isValid := m.compile(text); isValid {
		m.err = x.Assign(s, next, target, slices.Index(m.sys.Source.Names, m.Counters))
	}
	return m.sys.State(target)
}

// about returns an expression of the table for a broker or a set of counters.
func about(text, subject string) string { return strings.ReplaceAll(text, "$1", subject) }
