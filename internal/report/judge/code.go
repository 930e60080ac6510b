package judge

import (
	"slices"

	"fmt"
	"mc/model"
	"mc/model/transition"
)

// Code is an exit code.
type Code int

// The codes from 10 to 14 are those of TLC.
const (
	OK           Code = 0
	Unmet        Code = 1
	Inconclusive Code = 3
	Assumption   Code = 10
	Deadlock     Code = 11
	Safety       Code = 12
	Liveness     Code = 13
	Assertion    Code = 14
	Interrupted  Code = 130
)

// The codes of errors.
const (
	Usage          Code = 2
	IO             Code = 74
	Fault          Code = 75
	InvariantFault Code = 76
	LivenessFault  Code = 77
	BadModule      Code = 150
	BadConfig      Code = 151
	TooLarge       Code = 152
)

// Precedence orders the codes. An error comes before every result.
var Precedence = []Code{Usage, BadModule, BadConfig, IO, Fault, InvariantFault, LivenessFault, TooLarge,
	Interrupted, Assumption, Assertion, Safety, Liveness, Deadlock, Unmet, Inconclusive, OK}

// Worse returns the exit code of a run to which both codes apply.
func Worse(a, b Code) Code {
	if slices.Index(Precedence, a) < slices.Index(Precedence, b) {
		return a
	}
	return b
}

// Violation returns the exit code for an unexpected violation of p.
func Violation(p Property, o Options) Code {
	switch {
	case p.Kind.Temporal() && o.TemporalAsSafety:
		return Safety
	case p.Script:
		return Unmet
	case p.Part == transition.PostconditionPart:
		return Assumption
	case p.Kind.Temporal(), p.Part != "" && p.Part != transition.InvariantPart: // as in TLC
		return Liveness
	case p.Kind == model.Deadlock:
		return Deadlock
	}
	return Safety
}

// meanings are the codes in ascending order, each with what it says.
var meanings = []struct {
	Code
	says string
}{
	{OK, "every result was as expected"},
	{Unmet, "a result differed from what the spec expects, and none of the codes below applies"},
	{Usage, "invalid flag, spec or trace file"},
	{Inconclusive, "incomplete: the search or proof hit a limit, such as the time limit, before it reached a verdict"},
	{Assumption, "an ASSUME or POSTCONDITION of a TLA+ specification is false or cannot be evaluated"},
	{Deadlock, "unexpected deadlock"},
	{Safety, "unexpected violation of a safety property, such as an invariant, or a failed proof obligation"},
	{Liveness, "unexpected violation of a liveness property, or of a TLA+ PROPERTY that is not a plain invariant"},
	{Assertion, "an Assert in a TLA+ specification failed"},
	{IO, "mc could not read or write a file, or the directory of a saved search is damaged"},
	{Fault, "the model has an error, or a trace contains a step that the model does not allow"},
	{InvariantFault, "an invariant of a TLA+ specification cannot be evaluated"},
	{LivenessFault, "a PROPERTY or fairness condition of a TLA+ specification cannot be evaluated"},
	{Interrupted, "interrupted; partial results are printed"},
	{BadModule, "a TLA+ module has a syntax error or a semantic error"},
	{BadConfig, "a TLC configuration is invalid, or the TLA+ specification uses an unsupported feature"},
	{TooLarge, "a TLA+ specification is too large or too deeply nested for mc"},
}

// Codes are all codes in ascending order.
func Codes() (codes []Code) {
	for _, m := range meanings {
		codes = append(codes, m.Code)
	}
	return codes
}

// String says what a code means.
func (c Code) String() string {
	for _, m := range meanings {
		if m.Code == c {
			return m.says
		}
	}
	return fmt.Sprintf("exit code %d", int(c))
}
