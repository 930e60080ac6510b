package judge

import (
	"slices"

	"mc/internal/core"
	"mc/model"
)

// Code is the exit code for a result. Package verdict publishes these codes with those for errors.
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

// Precedence orders the codes. If several apply, the first one is the exit code.
var Precedence = []Code{Interrupted, Assumption, Assertion, Safety, Liveness, Deadlock, Unmet, Inconclusive, OK}

func worse(a, b Code) Code {
	return Precedence[min(slices.Index(Precedence, a), slices.Index(Precedence, b))]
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
