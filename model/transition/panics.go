package transition

// This file turns a panic in model code into an error that names the function,
// the state and the source line.
//
// Invariant: a Stepper records its activity before it calls model code and clears
// it afterward, without defer. The record therefore survives a panic.

import (
	"errors"
	"fmt"
	"runtime"
	"strings"

	"mc/model"
)

// Error reports a bug in a model's code. The code panicked or modified its input, or a rule
// produced a successor that does not fit the state type.
type Error struct {
	// Model is the name of the model.
	Model string
	// Detail describes the bug, and says where it occurred.
	Detail   string
	Overflow bool // a rule could not encode a successor; otherwise model code panicked

	// Cause is the message that an action has passed with an overflow. Detail also names the action.
	Cause string
}

// Error returns the name of the model and the description of the bug.
func (e *Error) Error() string { return "model " + e.Model + ": " + e.Detail }

// ErrAbandoned is the error that a [Stepper] returns if its caller has stopped the generation of
// successors with [Stepper.Abandon].
var ErrAbandoned = errors.New("core: the expansion of a state was abandoned")

// activity records which model code is running.
type activity struct {
	phase     phase
	successor Ptr // the successor or initial state being visited, or nil
	function  function
	argument  Ptr       // the state that function received
	property  *Property // set if function is predicate
}

type phase uint8

const (
	idle phase = iota
	initializing
	expanding
)

// function identifies a function of the model other than Init and the rules.
type function uint8

const (
	noFunction function = iota
	normalizer
	constraint
	keyFunction
	predicate
	temporalPredicate
)

// Abandon stops the generation of successors from inside a visit function. It does not return. The
// enclosing call of Successors or Guard returns [ErrAbandoned].
func (g *Stepper) Abandon() { panic(ErrAbandoned) }

// Guard calls do, which may run model code, and converts a panic to an error. That error is an
// [*Error], a [*Failure] or [ErrAbandoned].
func (g *Stepper) Guard(do func()) (err error) {
	outer := g.activity
	defer func() {
		p := recover()
		defect, isDefect := p.(*Error)
		switch failure, failed := p.(*Failure); {
		case p == nil:
			return
		case p == ErrAbandoned:
			err = ErrAbandoned
		case isDefect:
			err = defect
		case failed:
			g.locate(failure)
			err = failure
		default:
			err = &Error{Model: g.sys.Name, Detail: fmt.Sprintf("%spanic: %v (%s)", g.location(), p, panicSite())}
		}
		g.activity = outer
	}()
	do()
	return nil
}

// Evaluating records that the caller is about to evaluate property p in state s. If the model
// panics before the next call of Evaluated, the error names that property and state.
func (g *Stepper) Evaluating(p *Property, s Ptr) {
	g.function, g.property, g.argument = predicate, p, s
}

// EvaluatingTemporal is like [Stepper.Evaluating], but attributes a panic to the liveness
// properties and fairness conditions as a group.
func (g *Stepper) EvaluatingTemporal(s Ptr) { g.function, g.argument = temporalPredicate, s }

// Evaluated records that the evaluation that Evaluating or EvaluatingTemporal announced has ended.
func (g *Stepper) Evaluated() { g.function = noFunction }

// DecidedIn reports whether state s violates the invariant p or satisfies the goal p, and why. It
// calls [model.Property.DecidedIn], and attributes a panic to p.
func (g *Stepper) DecidedIn(p *Property, s Ptr) (decided bool, why error) {
	g.Evaluating(p, s)
	decided, why = p.DecidedIn(s)
	g.Evaluated()
	return decided, why
}

// DecidedBy reports whether the step from before to after decides p, for example by violating an
// action property, and why. It calls [model.Property.DecidedBy], and attributes a panic to p.
func (g *Stepper) DecidedBy(p *Property, before Ptr, a model.Action, after Ptr) (decided bool, why error) {
	visited := g.successor
	g.successor = after
	g.Evaluating(p, after)
	decided, why = p.DecidedBy(before, a, after)
	g.Evaluated()
	g.successor = visited
	return decided, why
}

// Premise reports whether state s satisfies the premise (the precondition) of p. It returns true if
// p has no premise.
func (g *Stepper) Premise(p *Property, s Ptr) bool {
	g.Evaluating(p, s)
	holds := p.Premise == nil || p.Premise(s)
	g.Evaluated()
	return holds
}

// Waived returns the reason why property p does not apply in state s, or "" if p applies. It calls
// p.Waived, which must be set, and attributes a panic to p.
func (g *Stepper) Waived(p *Property, s Ptr) string {
	g.Evaluating(p, s)
	reason := p.Waived(s)
	g.Evaluated()
	return reason
}

// location describes the activity as the prefix of an error message.
func (g *Stepper) location() string {
	name, state := "", g.successor
	if g.function != noFunction {
		name, state = g.functionName()+" in ", g.argument
	}
	visited := g.successor != nil && (state == g.successor || state == g.normal)
	switch {
	case visited && g.phase == initializing:
		name += "the initial "
	case visited:
		name += "a step to "
	case name != "":
	case g.phase == expanding && g.sys.next != nil:
		name, state = "the next-state relation in ", g.current
	case g.phase == expanding:
		name, state = "action "+g.sys.Rules[g.gatherer.Rule()].Name+" in ", g.current
	case g.phase == initializing:
		return "Init: "
	default:
		return ""
	}
	return name + "state " + g.sys.Format(state) + ": "
}

func (g *Stepper) functionName() string {
	switch {
	case g.function == predicate:
		return "property " + g.property.Name
	case g.function == temporalPredicate:
		return "a liveness property or fairness condition"
	case g.function == constraint:
		return "Within"
	case g.function == keyFunction:
		return "Key"
	case g.reduction == Symmetry:
		return "Canonical"
	}
	return "Forgets"
}

// panicSite returns the innermost function outside the runtime that led to the
// current panic. A deferred function must call it directly.
func panicSite() string {
	pcs := make([]uintptr, 16)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(4, pcs)])
	for {
		f, more := frames.Next()
		if !more || !strings.HasPrefix(f.Function, "runtime.") && !strings.HasPrefix(f.Function, "internal/runtime/") {
			return fmt.Sprintf("%s, line %d", f.Function, f.Line)
		}
	}
}
