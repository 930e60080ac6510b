package load

import (
	"context"
	"errors"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// Error reports that TLA+ specifications did not load. If only spec files are invalid,
// the loader returns their [specfile.Problems] instead.
type Error struct {
	Problems specfile.Problems
	Modules  []ModuleError
	Valid    []Target // the other specs, which do not run
}

// ModuleError is the error of one TLA+ specification.
type ModuleError struct {
	Spec *specfile.Spec
	Err  error
}

func (e *Error) Error() string {
	var messages []string
	for _, cause := range e.Unwrap() {
		messages = collect.AppendNew(messages, cause.Error()) // Several specs can read the same file.
	}
	text := strings.Join(messages, "\n")
	if len(e.Valid) > 0 {
		text += "\nNo spec was checked, because every spec must load first."
	}
	return text
}

func (e *Error) Unwrap() (causes []error) {
	if err := e.Problems.Err(); err != nil {
		causes = append(causes, err)
	}
	for _, m := range e.Modules {
		causes = append(causes, m.Err)
	}
	return causes
}

func (e *Error) add(spec *specfile.Spec, err error) {
	if _, ok := ModuleCode(err); ok {
		e.Modules = append(e.Modules, ModuleError{spec, err})
	} else if problems := specfile.ProblemsOf(err); problems != nil {
		e.Problems = append(e.Problems, problems...)
	} else {
		e.Problems = append(e.Problems, spec.Complain("model", "%v", err))
	}
}

func (e *Error) orNil() error {
	if len(e.Modules) == 0 {
		return e.Problems.Err()
	}
	return e
}

// requestError concerns the whole request, so the loader does not go on to the next spec.
type requestError struct{ error }

func (e *requestError) Unwrap() error { return e.error }

// IsLimit reports whether the time or memory limit caused err.
func IsLimit(err error) bool {
	return errors.Is(err, transition.ErrMemory) || errors.Is(err, context.DeadlineExceeded)
}

// IsEvaluationError reports whether a formula of a TLA+ specification has failed in some state.
func IsEvaluationError(err error) bool {
	code, _ := ModuleCode(err)
	return slices.Contains([]judge.Code{judge.Fault, judge.Assertion, judge.InvariantFault, judge.LivenessFault}, code)
}

// ModuleCode returns the exit code for an error in a TLA+ specification, which is TLC's code,
// or for an evaluation that reached a limit. It reports false for any other error.
func ModuleCode(err error) (judge.Code, bool) {
	if IsLimit(err) || errors.As(err, new(*registry.SidesError)) {
		return judge.Inconclusive, true
	}
	if e, ok := errors.AsType[*tla.Error](err); ok {
		return judge.Code(e.ExitCode()), true
	}
	return 0, false
}
