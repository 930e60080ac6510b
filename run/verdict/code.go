package verdict

import (
	"fmt"

	"mc/internal/result/judge"
)

// Code is an exit code of mc.
type Code int

const (
	OK           Code = 0
	Unmet        Code = 1  // an expectation was not met in another way than below
	Usage        Code = 2  // bad flags, a bad spec, a damaged or foreign trace
	Inconclusive Code = 3  // nothing can be said, or only within bounds under --strict
	Deadlock     Code = 11 // unexpected
	Safety       Code = 12 // unexpected
	Liveness     Code = 13 // unexpected
	IO           Code = 74 // the disk, or a checkpoint on it
	Fault        Code = 75 // the model failed, or a trace's steps are not what it does
	Interrupted  Code = 130

	// The codes of errors in TLA+ specifications, which are those of TLC.
	Assumption     Code = 10
	Assertion      Code = 14
	InvariantFault Code = 76
	LivenessFault  Code = 77
	BadModule      Code = 150
	BadConfig      Code = 151
	TooLarge       Code = 152
)

// meanings are the codes in ascending order, each with what it says.
var meanings = []struct {
	Code
	says string
}{
	{OK, "every result was as expected"},
	{Unmet, "a result differed from what the spec expects, and none of the codes below applies"},
	{Usage, "invalid flag, spec or trace file"},
	{Inconclusive, "inconclusive: the search or proof hit a limit, such as the time limit, before it reached a verdict"},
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

// Worse returns the one of two codes that a run ends with.
func Worse(a, b Code) Code { return Code(judge.Worse(judge.Code(a), judge.Code(b))) }
