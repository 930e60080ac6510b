package stateview

// This file evaluates TLA+ expressions, or the terms of a Go model, in the states of a trace.

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"mc/internal/base/budget"
	"mc/model/transition"
)

// Origin is the file name that errors give a typed expression.
const Origin = "<expression>"

// Evaluator evaluates expressions about one model. It is not safe for concurrent use.
type Evaluator struct {
	sys   *transition.System
	scope transition.Scope

	limitValues func(bytes int64) // may be nil

	// States are the states of a trace, if there is one. The first is the initial state.
	States []transition.State
}

// New returns an Evaluator for a model with a Source. See [transition.Source.NewScope] for readFiles.
func New(sys *transition.System, readFiles bool) *Evaluator {
	own := sys.ForWorker()
	return &Evaluator{sys: own, scope: own.Source.NewScope(readFiles), limitValues: sys.LimitValues}
}

// OfTrace returns an Evaluator for the states of a trace of any model. The labels are those of the trace.
func OfTrace(sys *transition.System, states []transition.State, labels map[string]string) (e *Evaluator, err error) {
	switch {
	case sys.Source != nil:
		e = New(sys, true)
	case sys.NewTerms == nil:
		return nil, fmt.Errorf("model %s has no terms", sys.Name)
	default:
		e = &Evaluator{sys: sys}
		e.scope, err = sys.NewTerms(labels)
	}
	e.States = states
	return e, err
}

// IsTLA reports whether the expressions are those of TLA+.
func (e *Evaluator) IsTLA() bool { return e.sys.Source != nil }

// LimitValues limits the memory for the values of TLA+ expressions, in bytes.
func (e *Evaluator) LimitValues(bytes uint64) {
	if e.limitValues != nil {
		e.limitValues(int64(bytes))
	}
}

// StatesOf lists the states of a path.
func StatesOf(path transition.Path) []transition.State {
	states := []transition.State{path.Start}
	for _, step := range path.Steps {
		states = append(states, step.After)
	}
	return states
}

// Define is [transition.Scope.Define].
func (e *Evaluator) Define(text string) (bool, error) { return e.scope.Define(Origin, text) }

// Compile is [transition.Scope.Compile].
func (e *Evaluator) Compile(text string) (*transition.Expression, error) {
	return e.scope.Compile(Origin, text)
}

// ErrNoState is the error of an expression that needs a state that the Evaluator lacks.
var ErrNoState = errors.New("the expression needs a state")

// Value returns the value of x after the given step. An expression with primes
// is evaluated on that step, so its unprimed variables have their earlier values.
func (e *Evaluator) Value(ctx context.Context, x *transition.Expression, step int) (string, error) {
	var states [2]transition.Ptr
	count, follows := x.States, x.Follow != nil && len(e.States) > 0
	if follows {
		count = max(count, 1)
	}
	for i := range count {
		at := step + 1 - count + i
		if at < 0 || at >= len(e.States) {
			return "", ErrNoState
		}
		states[i] = e.States[at].Ptr()
	}
	if ctx.Err() != nil {
		return "", budget.Err(ctx)
	}
	e.sys.StopWith(ctx)
	if follows {
		x.Follow(e.States[:step+2-count])
	}
	text, err := x.Value(states[0], states[1])
	if err != nil && ctx.Err() != nil {
		return "", budget.Err(ctx)
	}
	return text, err
}

// maxWatched limits the total size of the values of one watched expression, in bytes.
const maxWatched = 32 << 20

// Watch returns the value of an expression after each step, starting at step from. A failure in one
// state takes the place of that value. The error is for an expression that does not compile.
func (e *Evaluator) Watch(ctx context.Context, text string, from int) (Watch, error) {
	w := Watch{Text: text, Values: make([]Value, max(len(e.States)-from, 0))}
	x, err := e.Compile(text)
	if err != nil {
		return Watch{Text: text, Error: err.Error()}, err
	}
	size := 0
	for i := range w.Values {
		v := &w.Values[i]
		if size > maxWatched {
			v.Error = fmt.Sprintf("not evaluated, because the earlier values exceed %d MiB", maxWatched>>20)
			continue
		}
		switch v.Text, err = e.Value(ctx, x, from+i); {
		case errors.Is(err, ErrNoState):
			v.Error = NoStep
		case err != nil && ctx.Err() != nil:
			v.Error = "not evaluated, because the expression takes too long"
		case err != nil:
			v.Error, _, _ = strings.Cut(err.Error(), "\n")
		}
		size += len(v.Text)
	}
	return w, nil
}
