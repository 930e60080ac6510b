// Package exit gives the errors of commands their messages and exit codes.
//
// A command that has printed its result returns a [Status]. Any other error is printed,
// and [Code] selects its exit code. An unclassified error is a usage error.
package exit

import (
	"context"
	"errors"
	"fmt"

	"mc/explorer"
	"mc/internal/base/fileguard"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/report/judge"
	"mc/model/transition"
	"mc/traces"
)

// Status ends a command with an exit code and without a message.
type Status judge.Code

func (s Status) Error() string { return fmt.Sprintf("exit code %d", int(s)) }

type codedError struct {
	error
	code judge.Code
}

// WithCode returns an error with the text of err and the given exit code.
func WithCode(err error, code judge.Code) error { return &codedError{err, code} }

type ioError struct{ error }

func (e *ioError) Unwrap() error { return e.error }

// IO marks err as a failure of a file or a stream. It returns nil if err is nil.
func IO(err error) error {
	if err == nil {
		return nil
	}
	return &ioError{err}
}

// IsIO reports whether err wraps a result of [IO].
func IsIO(err error) bool { return errors.As(err, new(*ioError)) }

type faultError struct{ error }

func (e *faultError) Unwrap() error { return e.error }

// Fault marks err as an error in a model.
func Fault(err error) error { return &faultError{err} }

// Code returns the exit code for an error that is not a Status.
func Code(err error) judge.Code {
	if e, ok := errors.AsType[*codedError](err); ok {
		return e.code
	}
	switch code, inModule := load.ModuleCode(err); {
	case errors.As(err, new(*fileguard.ConflictError)), errors.As(err, new(*fileguard.RedirectError)), errors.As(err, new(*fileguard.SourceError)):
		return judge.Usage
	case errors.Is(err, context.Canceled):
		return judge.Interrupted
	case inModule && specfile.ProblemsOf(err) == nil:
		return code
	case IsIO(err):
		return judge.IO
	case errors.As(err, new(*faultError)), errors.As(err, new(*explorer.ModelError)),
		errors.As(err, new(*traces.Divergence)), errors.As(err, new(*transition.Error)):
		return judge.Fault
	}
	return judge.Usage
}
