package exit

// This file describes errors in TLA+ specifications and in traces.

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"mc/explorer"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/replay"
	"mc/internal/tla"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/render/itf"
	"mc/traces/tell"
)

// hintedError is an error with a remedy, followed by the trace that leads to the error.
type hintedError struct {
	cause          error
	message, trace string
}

func (e *hintedError) Error() string { return e.message + e.trace }
func (e *hintedError) Unwrap() error { return e.cause }

// flagHints name the flags that supply what an error of package tla needs. That package knows no flags.
var flagHints = map[transition.Need]string{
	transition.NeedsLibrary: "\n  hint: --library DIR adds a directory to the search path",
	transition.NeedsConfig:  "\n  hint: --config FILE names the configuration",
	transition.NeedsExec:    "\n  hint: this needs --allow-exec",
}

// AddHint names the flag that could remove an error in a TLA+ specification or raise a limit,
// and appends the trace of an evaluation error. It returns other errors, and nil, unchanged.
func AddHint(err error) error {
	raise := func(flag string) error {
		return &hintedError{cause: err, message: err.Error() + "\nThe result is inconclusive; raise " + flag + "."}
	}
	switch {
	case errors.As(err, new(*hintedError)):
	case errors.As(err, new(*transition.TableFull)):
		return &hintedError{cause: err, message: err.Error() + "\nThe result is inconclusive."}
	case errors.Is(err, transition.ErrMemory):
		return raise("--memory")
	case errors.Is(err, context.DeadlineExceeded):
		return raise("--timeout")
	case errors.As(err, new(*tla.Error)):
		return &hintedError{err, err.Error() + flagHints[transition.NeedOf(err)], traceText(err)}
	}
	return err
}

func traceText(err error) string {
	evaluation, ok := errors.AsType[*registry.EvaluationError](err)
	if !ok {
		return ""
	}
	var text strings.Builder
	if len(evaluation.Violated) > 0 {
		fmt.Fprintf(&text, "\nBefore this error, the search found violations of: %s", strings.Join(evaluation.Violated, ", "))
	}
	if f := evaluation.Trace; f != nil {
		text.WriteString("\n\nThe error occurs in the last state of this trace:\n")
		_ = tell.Behavior(&text, f, tell.Options{Unicode: true}) // Writing to memory cannot fail.
	}
	return strings.TrimRight(text.String(), "\n")
}

// Trace describes an error in loading or replaying the named trace. A damaged file is a usage
// error, and a step that the model does not allow is a fault. Trace returns nil if err is nil.
func Trace(name string, err error) error {
	switch {
	case errors.Is(err, replay.ErrModuleAsTrace):
		return fmt.Errorf("%s is a TLA+ module, not a trace; save its counterexample with mc check %s -o trace.json", name, program.Quote(name))
	case errors.As(err, new(*replay.SearchError)):
		return Search(name, err)
	case errors.As(err, new(*traces.Divergence)):
		return Fault(fmt.Errorf("%s: %s", name, traceMessage(err)))
	case errors.As(err, new(*traces.FileError)), errors.As(err, new(*load.TraceError)):
		return fmt.Errorf("%s: %s", name, traceMessage(err))
	case errors.As(err, new(*explorer.ModelError)):
		return Search(name, err)
	}
	return AddHint(err)
}

// traceRemedies replace the remedies of package traces with commands.
var traceRemedies = map[traces.Remedy]traces.Remedy{
	traces.WriteAgain: "restore the file, or write a new trace with mc check -o",
	traces.GiveTrace:  "use a trace file written by mc check -o",
	itf.WriteITF:      "mc reads only its own ITF files; export the trace again with mc show --format itf",
}

func traceMessage(err error) string {
	if e, ok := errors.AsType[*traces.FileError](err); ok && traceRemedies[e.Remedy] != "" {
		err = &traces.FileError{Where: e.Where, Problem: e.Problem, Remedy: traceRemedies[e.Remedy]}
	}
	return err.Error()
}
