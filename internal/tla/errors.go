package tla

import (
	"errors"
	"fmt"

	"mc/internal/base/sourcefs"
	"mc/internal/tla/eval"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// ErrorKind classifies an [Error].
type ErrorKind string

// The kinds of errors.
const (
	SyntaxError      ErrorKind = "syntax"        // a module does not parse
	SemanticError    ErrorKind = "semantic"      // a name, arity or level is wrong, or a module is missing
	ConfigError      ErrorKind = "configuration" // the configuration does not parse or does not fit the module
	Unsupported      ErrorKind = "unsupported"   // the input uses a feature that mc lacks
	AssumptionFailed ErrorKind = "assumption"    // an ASSUME is false
	AssertionFailed  ErrorKind = "assertion"     // the first argument of Assert is false
	EvaluationError  ErrorKind = "evaluation"    // an expression has no value
	LimitExceeded    ErrorKind = "limit"         // a size or depth limit was exceeded
)

// String returns the name of the kind.
func (k ErrorKind) String() string { return string(k) }

// Position is a location in a module or configuration. Line and Column start at 1.
// They are 0 if the location is not known.
type Position struct {
	File         string
	Line, Column int
}

// Error is an error in a specification. [Load] returns it, and the error of a search
// wraps it if an expression cannot be evaluated.
type Error struct {
	Kind ErrorKind
	Position
	Message string // the cause, on one line

	report string
	cause  *source.Diagnostic
	role   role
	full   error // the limit on memory that was reached, or nil
}

// role is the purpose of the formula whose evaluation failed. TLC's exit status depends on it.
type role uint8

const (
	otherRole role = iota
	assumptionRole
	invariantRole
	propertyRole
)

// Error returns the position, the cause, the source line and any notes, on several lines.
// The further semantic errors of the same modules follow.
func (e *Error) Error() string { return e.report }

// Unwrap returns the cause of an error that only the memory limit caused, and otherwise nil.
func (e *Error) Unwrap() error { return e.full }

// ExitCode returns the status with which TLC exits after an error of this kind.
// Unsupported input has the status of a configuration error, and a misspelled string in a setting has the status 2.
func (e *Error) ExitCode() int {
	switch {
	case e.cause != nil && e.cause.IsUsage:
		return 2
	case e.Kind == SyntaxError || e.Kind == SemanticError:
		return 150
	case e.Kind == ConfigError || e.Kind == Unsupported:
		return 151
	case e.Kind == LimitExceeded:
		return 152
	case e.Kind == AssumptionFailed || e.role == assumptionRole:
		return 10
	case e.role == invariantRole:
		return 76
	case e.Kind == AssertionFailed:
		return 14
	case e.role == propertyRole:
		return 77
	}
	return 75
}

// publicError converts a diagnostic to an *Error. It returns other errors unchanged.
func publicError(err error) error { return errorIn(otherRole, err) }

func errorIn(r role, err error) error {
	d, ok := errors.AsType[*source.Diagnostic](err)
	if !ok {
		return err
	}
	var full error
	if table, ok := errors.AsType[*transition.TableFull](err); ok {
		full = table
	} else if errors.Is(err, transition.ErrMemory) {
		full = transition.ErrMemory
	}
	return &Error{Kind: ErrorKind(d.Class.String()), Position: Position(d.Span.Position()), Message: source.Escape(d.Message), report: d.Error(), role: r, cause: d,
		full: full}
}

// catch runs operations of package value on behalf of the formula at the given span.
func catch(at source.Span, operations func()) error {
	err := value.Catch(operations)
	if err == nil {
		return nil
	}
	return eval.ValueError(at, err.(*value.Error))
}

// location returns "Module.tla:line". Module names are unique, so it omits the directory.
func location(at source.Span) string {
	if !at.IsValid() {
		return ""
	}
	p := at.Position()
	return fmt.Sprintf("%s:%d", source.Escape(sourcefs.Base(p.File)), p.Line)
}
