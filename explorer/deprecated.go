package explorer

import "mc/model"

// Verdict is the result of checking a property.
//
// Deprecated: Use [model.Verdict].
type Verdict = model.Verdict

// The possible verdicts.
//
// Deprecated: Use the constants of the same names in package model.
const (
	Holds             = model.Holds
	HoldsWithinBounds = model.HoldsWithinBounds
	Inconclusive      = model.Inconclusive
	Reached           = model.Reached
	Unreachable       = model.Unreachable
	Vacuous           = model.Vacuous
	Violated          = model.Violated
)

// Deadlock is the name of the deadlock check.
//
// Deprecated: Use [model.DeadlockName].
const Deadlock = model.DeadlockName
