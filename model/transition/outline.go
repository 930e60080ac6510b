package transition

import (
	"errors"

	"mc/model"
)

// Range is a part of a source file. Lines and columns start at 1, and the end is inclusive.
// The zero Range stands for an unknown location.
type Range struct {
	File, Module       string
	Line, Column       int
	EndLine, EndColumn int
}

// Definition locates the initial predicate or an action.
type Definition struct {
	Name       string
	Head, Body Range // Head covers the name and the parameters
}

// Subaction is a step with the name and location that TLC gives it. TLC splits the
// next-state relation only as far as constants decide, so the name may be that of a
// caller of the step's rule.
type Subaction struct {
	Name  string
	Range Range
	Args  []model.Field
}

// Outline holds the details of a TLA+ specification that TLC's output formats need.
type Outline struct {
	Init      Definition
	Actions   []Definition // by rule
	Variables []string     // in the order in which TLC prints them

	Postconditions map[string]Range // including the predicates of _POSSIBLE

	// TLC refuses a model with one of the following.
	FalseConjunct  string // a constant definition that is false, in the specification
	FalseInvariant string // a constant definition that is false, as an invariant
	Tautology      bool   // every PROPERTY quantifies over the empty set
}

// Edits lists the changes to a copy of a specification that can hide a violation.
type Edits struct {
	Redefined []Edit   // for each property whose meaning has changed, the innermost definition that differs
	Unused    []Edit   // the actions that no step takes, unless the original does not take them either
	Added     []string // the actions of the next-state relation that the original does not define
}

// PropertyDigest identifies a conjunct of a property, or a definition or constant that a conjunct uses.
type PropertyDigest struct {
	Name     string `json:"name"` // of the definition
	Digest   string `json:"digest"`
	Conjunct bool   `json:"conjunct,omitempty"`
}

// Edit is a definition in a copy of a module.
type Edit struct {
	Name string
	Of   string // the property that depends on the definition, if any
	At   Range

	Replaced bool // a setting replaces the definition
}

// SourceError holds the details of an error in a TLA+ specification. Obtain it with errors.As.
type SourceError struct {
	Range   Range
	Message string
	Cause   Cause
	Name    string // what is undefined or has no value, such as "x" or "invariant Safe"
	Needs   Need
	Notes   []string // values, callers and the remedy
	Related []Range  // the locations that the notes refer to

	IsMisspelling bool // a similar name exists

	More []*SourceError // the further semantic errors of the same modules
}

func (e *SourceError) Error() string { return e.Message }

// A Need is something that the user can supply to remove an error. A command uses it to
// name its own option. Most errors have none.
type Need uint8

// The needs.
const (
	NeedsLibrary  Need = iota + 1 // a directory in the module search path
	NeedsConfig                   // the name of a configuration
	NeedsExec                     // permission to run commands and to write code
	NeedsMoreText                 // the rest of an unfinished input
)

// NeedOf returns the need of the first SourceError in err, or 0.
func NeedOf(err error) Need {
	if e, ok := errors.AsType[*SourceError](err); ok {
		return e.Needs
	}
	return 0
}

// A Cause identifies an error for which the TLA+ tools have another exit code or message than for
// others of its kind. Most errors have none.
type Cause uint8

// The causes.
const (
	BadImport            Cause = iota + 1 // a module is missing, misnamed or imports itself
	InvariantLevel                        // an invariant is not a state predicate
	TemporalForm                          // the specification has a conjunct []P
	StandardOperator                      // an operator of a standard module rejected its operands
	Recursion                             // a recursion is too deep
	IncompleteState                       // an action gives no value to a variable
	UndefinedName                         // a module uses a name that it does not define
	UndefinedCheck                        // the configuration names a formula that the module does not define
	ConstantWithoutValue                  // the configuration gives no value to a constant
)
