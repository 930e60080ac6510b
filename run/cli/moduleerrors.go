package cli

// This file reports errors in TLA+ specifications.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"mc/internal/core"
	"mc/internal/program"
	"mc/model/tla"
	"mc/report/pipeline"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
	"mc/traces/render"
	"mc/traces/tell"
)

// moduleError is an error in a TLA+ specification, followed by the trace that leads to it.
type moduleError struct {
	cause error
	trace string
}

func (e *moduleError) Error() string { return withFlag(e.cause) + e.trace }
func (e *moduleError) Unwrap() error { return e.cause }

// limitError reports that an evaluation outside a search reached the time or memory limit.
type limitError struct {
	cause error
	flag  string
}

func (e *limitError) Error() string {
	text := strings.TrimSuffix(e.cause.Error(), ": "+context.DeadlineExceeded.Error())
	return text + "\nThe result is inconclusive; raise " + e.flag + "."
}

func (e *limitError) Unwrap() error { return e.cause }

// asLimitError returns nil unless a limit caused err.
func asLimitError(err error) error {
	switch {
	case errors.Is(err, core.ErrMemory):
		return &limitError{err, "--memory"}
	case errors.Is(err, context.DeadlineExceeded):
		return &limitError{err, "--timeout"}
	}
	return nil
}

// asModuleError adds the trace to an error in a TLA+ specification. It returns nil for other errors.
func asModuleError(err error) error {
	if limit := asLimitError(err); limit != nil {
		return limit
	}
	if !errors.As(err, new(*tla.Error)) {
		return nil
	}
	evaluation, ok := errors.AsType[*registry.EvaluationError](err)
	if !ok {
		return err
	}
	var text strings.Builder
	if len(evaluation.Violated) > 0 {
		fmt.Fprintf(&text, "\nBefore this error, the search found violations of: %s", strings.Join(evaluation.Violated, ", "))
	}
	if f := evaluation.Trace; f != nil {
		text.WriteString("\n\nThe error occurs in the last state of this trace:\n")
		_ = tell.Behavior(&text, f, tell.Options{Unicode: true}) // Writing to memory cannot fail.
	}
	return &moduleError{err, strings.TrimRight(text.String(), "\n")}
}

// moduleResult returns the CI result for an error in a TLA+ specification, placed at its line.
func moduleResult(name string, err error) (pipeline.Result, bool) {
	e, ok := errors.AsType[*tla.Error](err)
	if !ok && errors.As(err, new(*limitError)) {
		return pipeline.Result{Name: name, Failed: err.Error()}, true
	} else if !ok {
		return pipeline.Result{}, false
	}
	return pipeline.Result{Name: name, File: onDiskOnly(e.File), Line: func(string) int { return e.Line }, Failed: err.Error()}, true
}

// loadErrors are the errors of the specs that could not be resolved.
type loadErrors struct {
	problems specfile.Problems
	modules  []pipeline.Result // of the TLA+ specifications that do not load
	causes   []error           // the errors behind modules
	valid    []plan            // the other specs, which do not run
}

func (e *loadErrors) add(s *specfile.Spec, err error) {
	err = cmp.Or(asLimitError(err), err)
	if result, ok := moduleResult(s.Name, err); ok {
		result.File = cmp.Or(result.File, onDiskOnly(s.File()))
		e.modules, e.causes = append(e.modules, result), append(e.causes, err)
	} else if problems := specfile.ProblemsOf(err); problems != nil {
		e.problems = append(e.problems, problems...)
	} else {
		e.problems = append(e.problems, s.Complain("model", "%v", err))
	}
}

// orNil returns the errors as one, or nil if there are none.
func (e *loadErrors) orNil() error {
	if len(e.causes) == 0 {
		return e.problems.Err()
	}
	return e
}

// flagHints name the flags that supply what an error of package tla needs. That package knows no flags.
var flagHints = map[core.Need]string{
	core.NeedsLibrary: "\n  hint: --library DIR adds a directory to the search path",
	core.NeedsConfig:  "\n  hint: --config FILE names the configuration",
	core.NeedsExec:    "\n  hint: this needs --allow-exec",
}

// withFlag returns the text of err, followed by the flag that could remove the error.
func withFlag(err error) string { return err.Error() + flagHints[core.NeedOf(err)] }

func (e *loadErrors) Error() string {
	var lines []string
	for _, cause := range e.Unwrap() {
		lines = append(lines, withFlag(cause))
	}
	text := strings.Join(lines, "\n")
	if len(e.valid) > 0 {
		text += "\nNo spec was checked, because every spec must load first."
	}
	return text
}

func (e *loadErrors) Unwrap() []error {
	if err := e.problems.Err(); err != nil {
		return append([]error{err}, e.causes...)
	}
	return e.causes
}

// moduleCode returns TLC's exit code for an error in a TLA+ specification.
func moduleCode(err error) (verdict.Code, bool) {
	if errors.As(err, new(*limitError)) {
		return verdict.Inconclusive, true
	}
	e, ok := errors.AsType[*tla.Error](err)
	if !ok {
		return 0, false
	}
	return verdict.Code(e.ExitCode()), true
}

// saveErrorTrace writes the trace that leads to an evaluation error, if err has one.
func saveErrorTrace(file string, err error) error {
	e, ok := errors.AsType[*registry.EvaluationError](err)
	if !ok || e.Trace == nil || file == "" {
		return nil
	}
	format, known := render.For(file)
	if !known {
		format, _ = render.Find("json")
	}
	o := render.Options{Replay: program.Hint("mc replay ") + quoted(file), Text: tell.Options{Unicode: true}}
	return saveTrace(file, e.Trace, "", format.Name, o)
}
