package incident

// This file loads a module with higher bounds than its question has.
//
// A bound of the question would hide the steps that it blocks, and would keep the brokers from returning
// after the incident. With higher bounds, a search sees those steps, and enforces the question's bounds itself.

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"mc/model/transition"
)

// relaxed is a module with raised bounds.
type relaxed struct {
	sys    *transition.System // labelled, for one worker
	limits []limit
	raised map[string]string // the values of the bounds in sys

	scope    transition.Scope // of another worker, because a search evaluates expressions during a step
	compiled map[string]*transition.Expression
	err      error // the first error of an expression
}

// limit is a bound with its value in the question.
type limit struct {
	bound
	value int
}

// relax returns a module whose question has the given constants. load applies the raised bounds.
func (t *table) relax(ctx context.Context, constants map[string]string, load func(set map[string]string) (*transition.System, error)) (*relaxed, error) {
	brokers := 1 + strings.Count(constants[t.Brokers], ",")
	m := &relaxed{raised: map[string]string{}, compiled: map[string]*transition.Expression{}}
	for _, b := range t.Bounds {
		value, err := strconv.Atoi(constants[b.Constant])
		if err != nil { // The design has no such bound.
			continue
		}
		room := 1
		if slices.ContainsFunc(b.Actions, func(action string) bool { return t.returnOf(action) != nil }) {
			room = 2 * brokers // The design may fence a broker again after its return.
		}
		m.limits, m.raised[b.Constant] = append(m.limits, limit{b, value}), strconv.Itoa(value+room)
	}
	sys, err := load(m.raised)
	if err != nil {
		return nil, err
	}
	m.sys, m.scope = sys.ForWorker().Labelled(), sys.ForWorker().Source.NewScope(false)
	m.sys.StopWith(ctx)
	return m, nil
}

// reloading returns the function with which relax loads the module of sys.
func reloading(sys *transition.System) func(map[string]string) (*transition.System, error) {
	return func(set map[string]string) (*transition.System, error) {
		return sys.Source.Reload(transition.Reload{Set: set})
	}
}

// value evaluates an expression in a state or a step. After an error, it returns "" and sets m.err.
func (m *relaxed) value(text string, s, next transition.Ptr) (value string) {
	x := m.compiled[text]
	if x == nil && m.err == nil {
		x, m.err = m.scope.Compile("<"+text+">", text)
		m.compiled[text] = x
	}
	if m.err == nil {
		value, m.err = x.Value(s, next)
	}
	return value
}

func (m *relaxed) holds(text string, s, next transition.Ptr) bool {
	return m.value(text, s, next) == "TRUE"
}

func (m *relaxed) count(text string, s, next transition.Ptr) int {
	n, err := strconv.Atoi(m.value(text, s, next))
	m.err = cmp.Or(m.err, err)
	return n
}

// about returns an expression of the table for a broker, a set of brokers or a counter.
func about(text, argument string) string { return strings.ReplaceAll(text, "$1", argument) }
