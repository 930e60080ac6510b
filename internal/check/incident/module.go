package incident

// This file evaluates the expressions of the table in a module.

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"mc/model/transition"
)

// module is a design or the original, ready for a search.
type module struct {
	sys    *transition.System // labelled, for one worker
	limits []limit            // the bounds that sys has raised

	scope    transition.Scope // of another worker, because a search evaluates expressions during a step
	compiled map[string]*transition.Expression
	err      error // the first error of an expression
}

func newModule(ctx context.Context, sys *transition.System, limits []limit) *module {
	m := &module{sys: sys.ForWorker().Labelled(), limits: limits, scope: sys.ForWorker().Source.NewScope(false), compiled: map[string]*transition.Expression{}}
	m.sys.StopWith(ctx)
	return m
}

// value evaluates an expression in a state or a step. After an error, it returns "" and sets m.err.
func (m *module) value(text string, s, next transition.Ptr) (value string) {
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

func (m *module) holds(text string, s, next transition.Ptr) bool {
	return m.value(text, s, next) == "TRUE"
}

func (m *module) count(text string, s, next transition.Ptr) int {
	n, err := strconv.Atoi(m.value(text, s, next))
	m.err = cmp.Or(m.err, err)
	return n
}

// about returns an expression of the table for a broker or a counter.
func about(text, argument string) string { return strings.ReplaceAll(text, "$1", argument) }
