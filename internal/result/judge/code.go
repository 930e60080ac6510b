package judge

import (
	"slices"

	"mc/internal/core"
	"mc/model"
)

// Code is an exit code. Package verdict publishes these codes.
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

// The codes of errors, which package verdict describes.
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
	case o.AlwaysSafety, p.Kind.Temporal() && o.TemporalAsSafety:
		return Safety
	case p.Script:
		return Unmet
	case p.Part == core.PostconditionPart:
		return Assumption
	case p.Kind.Temporal(), p.Part != "" && p.Part != core.InvariantPart: // as in TLC
		return Liveness
	case p.Kind == model.Deadlock:
		return Deadlock
	}
	return Safety
}
