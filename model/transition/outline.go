package transition

import (
	"errors"

	"mc/model"
)

// Range is a span of text in a TLA+ source file. Lines and columns start at 1, and the end is
// inclusive. The zero Range stands for an unknown location.
type Range struct {
	// File is the path of the file, and Module is the name of its module.
	File, Module string
	// Line and Column give the position of the first character.
	Line, Column int
	// EndLine and EndColumn give the position of the last character.
	EndLine, EndColumn int
}

// Definition gives the name and the source location of the initial predicate or of an action in a
// TLA+ specification.
type Definition struct {
	// Name is the name of the defined operator.
	Name string
	// Head is the location of the name and the parameters, and Body is that of the defining
	// expression.
	Head, Body Range
}

// Subaction has the name and the location by which TLC would report a step. mc uses it to imitate
// TLC's output. TLC splits the next-state relation into actions only as far as constants decide the
// split, so the name may be that of a definition that calls the step's rule.
type Subaction struct {
	// Name is the name that TLC gives to the action.
	Name string
	// Range is the action's location.
	Range Range
	// Args has the action's parameters and their values.
	Args []model.Field
}

// Outline holds the names and source locations of a TLA+ specification that mc needs to imitate
// TLC's output.
type Outline struct {
	// Init locates the initial predicate.
	Init Definition
	// Actions locates the action of each rule, by index.
	Actions []Definition
	// Variables lists the variables in the order in which TLC prints them.
	Variables []string

	// Postconditions locates each postcondition and each predicate of _POSSIBLE, by name.
	Postconditions map[string]Range

	// FalseConjunct names a conjunct of the specification that is a constant definition with the
	// value FALSE, if there is one. TLC rejects such a model.
	FalseConjunct string
	// FalseInvariant names an invariant that is a constant definition with the value FALSE, if
	// there is one. TLC rejects such a model.
	FalseInvariant string
	// Tautology is true if every PROPERTY quantifies over the empty set. TLC rejects such a model.
	Tautology bool
}

// Edits lists those changes in a user's copy of a built-in TLA+ specification that can hide a
// violation. [Source.Edits] computes them, so that mc can warn about them.
type Edits struct {
	// Redefined has the innermost differing definition of each property whose meaning has changed.
	Redefined []Edit
	// Unused has the actions that no step of the copy takes, except those that the original does
	// not take either.
	Unused []Edit
	// Added names the actions of the next-state relation that the original does not define.
	Added []string
}

// PropertyDigest is the hash of one piece of a TLA+ property: a conjunct, or a definition or
// constant that a conjunct uses. A saved trace records these hashes, so that a replay can tell
// whether the property has changed.
type PropertyDigest struct {
	// Name is the name of the definition.
	Name string `json:"name"`
	// Digest is the hash.
	Digest string `json:"digest"`
	// Conjunct is true if the piece is a conjunct of the property.
	Conjunct bool `json:"conjunct,omitempty"`
}

// Edit is one entry of [Edits]. It identifies a definition in a user's copy of a built-in module.
type Edit struct {
	// Name is the name of the definition.
	Name string
	// Of names the property that depends on the definition, if any.
	Of string
	// At is the location of the definition.
	At Range

	// Replaced is true if a setting overrides the definition.
	Replaced bool
}

// SourceError holds the details of an error in a TLA+ module or its configuration, such as a syntax
// error or a failed evaluation. Obtain it with errors.As.
type SourceError struct {
	// Range is the location of the error.
	Range Range
	// Message describes the error.
	Message string
	// Cause classifies the error for TLC's exit codes and messages. It is usually 0.
	Cause Cause
	// Name says what is undefined or has no value, such as "x" or "invariant Safe".
	Name string
	// Needs says what the user can supply to fix the error. It is usually 0.
	Needs Need
	// Notes has further lines for the user, such as values, callers and a suggested fix.
	Notes []string
	// Related has the locations to which the notes refer.
	Related []Range

	// IsMisspelling is true if a name similar to the undefined one exists.
	IsMisspelling bool

	// More has the other semantic errors of the same modules.
	More []*SourceError
}

// Error returns the field Message.
func (e *SourceError) Error() string { return e.Message }

// Need identifies something that the user can supply to fix a [SourceError], such as a
// configuration file. A command uses it to suggest its own option for that purpose. Most errors
// have the zero Need.
type Need uint8

// These constants are the values of [Need].
const (
	// NeedsLibrary means that the user must add a directory to the module search path.
	NeedsLibrary Need = iota + 1
	// NeedsConfig means that the user must name a configuration file.
	NeedsConfig
	// NeedsExec means that the user must permit the specification to run commands and to write
	// code.
	NeedsExec
	// NeedsMoreText means that the input is unfinished, and the user must supply the rest.
	NeedsMoreText
)

// NeedOf returns what the user can supply to fix err. The result is the Needs field of the first
// [*SourceError] that err wraps, or 0 if there is none.
func NeedOf(err error) Need {
	if e, ok := errors.AsType[*SourceError](err); ok {
		return e.Needs
	}
	return 0
}

// Cause classifies a [SourceError] for which TLC or its parser has a special exit code or message.
// mc uses it to imitate those tools. Most errors have the zero Cause.
type Cause uint8

// These constants are the values of [Cause].
const (
	// BadImport means that a module is missing, has the wrong name, or imports itself.
	BadImport Cause = iota + 1
	// InvariantLevel means that an invariant is not a state predicate.
	InvariantLevel
	// TemporalForm means that the specification has a conjunct of the form []P, where P is a state
	// predicate.
	TemporalForm
	// StandardOperator means that an operator of Naturals, Integers, Sequences, FiniteSets or Bags
	// rejected its operands. In Naturals and Integers, an operand of the wrong type counts only for
	// a comparison.
	StandardOperator
	// Recursion means that a recursion is too deep.
	Recursion
	// IncompleteState means that an action gives no value to a variable.
	IncompleteState
	// UndefinedName means that a module uses a name that it does not define.
	UndefinedName
	// UndefinedCheck means that the configuration names a formula that the module does not define.
	UndefinedCheck
	// ConstantWithoutValue means that the configuration gives no value to a constant.
	ConstantWithoutValue
)
