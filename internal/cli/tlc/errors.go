package tlc

import (
	"errors"
	"fmt"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// optionHints name the options that supply what an error of package tla needs. That package knows no options.
var optionHints = map[transition.Need]string{
	transition.NeedsConfig: "\n  hint: -config FILE names the configuration",
	transition.NeedsExec:   "\n  hint: this needs --allow-exec",
}

// printError prints an error with the behavior that leads to it, and returns TLC's exit code.
func (r *run) printError(err error) int {
	e, inModule := errors.AsType[*tla.Error](err)
	details, located := errors.AsType[*transition.SourceError](err)
	switch {
	case errors.Is(err, errParsing):
		r.errorf(codeParsingFailed, "Parsing or semantic analysis failed.")
		return int(judge.BadModule)
	case errors.As(err, new(*transition.TableFull)):
		r.errorf(codeGeneral, "%v", err)
		return exitSystem
	case errors.Is(err, transition.ErrMemory):
		r.errorf(codeGeneral, "%v\nRaise -Xmx.", err)
		return exitSystem
	case !inModule || !located:
		r.errorf(codeGeneral, "%v", err)
		return exitOther
	}
	evaluation, _ := errors.AsType[*registry.EvaluationError](err)
	if evaluation == nil {
		evaluation = &registry.EvaluationError{}
	}
	code, heading := describeError(e, details, evaluation.Property)
	if details.Cause == transition.IncompleteState && evaluation.Trace != nil {
		code, heading = codeIncompleteState, "Successor state is not completely specified by the next-state action.\n"
	}
	r.errorf(code, "%s%v%s", heading, e, optionHints[details.Needs])
	for _, name := range evaluation.Violated {
		r.line("Before this error, the search found a violation of " + name + ".")
	}
	if evaluation.Trace != nil {
		r.writeAlias(evaluation.Trace)
		r.printBehavior(evaluation.Trace)
	}
	if code != codeInvariantError && (e.Kind == tla.EvaluationError || e.Kind == tla.AssertionFailed) {
		r.printCallers(details)
	}
	return r.exitCode(e, details.Cause, evaluation)
}

// describeError returns the code of TLC's message for an error, and the lines with which it starts.
func describeError(e *tla.Error, details *transition.SourceError, property string) (code int, heading string) {
	switch exit := judge.Code(e.ExitCode()); {
	case e.Kind == tla.AssumptionFailed:
		at := details.Range // of the false conjunct, which may be in another definition
		if n := len(details.Related); n > 0 {
			at = details.Related[n-1]
		}
		return codeAssumptionFalse, fmt.Sprintf("Assumption %s is false.\n", location(at))
	case e.Kind == tla.Unsupported:
		return codeUnsupported, ""
	case exit == judge.BadModule:
		return codeParsingFailed, "Parsing or semantic analysis failed.\n"
	case details.Cause == transition.ConstantWithoutValue:
		return codeConstantWithoutValue, fmt.Sprintf("The constant parameter %s is not assigned a value by the configuration file.\n", details.Name)
	case details.Cause == transition.UndefinedCheck:
		return codeUndefinedInConfig, fmt.Sprintf("The %s specified in the configuration file\nis not defined in the specification.\n", details.Name)
	case exit == judge.BadConfig:
		return codeConfiguration, ""
	case exit == judge.Assumption:
		return codeAssumptionError, fmt.Sprintf("Evaluating assumption %s failed.\n", location(details.Range))
	case exit == judge.InvariantFault:
		return codeInvariantError, fmt.Sprintf("Evaluating invariant %s failed.\n%s\n", property, link(details.Range))
	case exit == judge.Assertion:
		return codeAssertion, "The first argument of Assert evaluated to FALSE; the second argument was:\n" + e.Message + "\n"
	case exit == judge.LivenessFault && property != "":
		return codeActionError, fmt.Sprintf("Evaluating property %s failed.\n", property)
	}
	return codeGeneral, ""
}

// link is the form of a location that editors turn into a link.
func link(at transition.Range) string {
	return fmt.Sprintf("Line %d, column %d to line %d, column %d in %s", at.Line, at.Column, at.EndLine, at.EndColumn, at.Module)
}

// printCallers lists the calls that lead to an error, the outermost first.
func (r *run) printCallers(e *transition.SourceError) {
	var lines strings.Builder
	for i := range e.Related {
		fmt.Fprintf(&lines, "%d. %s\n", i, link(e.Related[len(e.Related)-1-i]))
	}
	r.errorf(codeNestedExpression, "The error occurred when TLC was evaluating the nested\nexpressions at the following positions:\n%s%d. %s\n",
		lines.String(), len(e.Related), link(e.Range))
}

// exitCode is that of mc check, apart from the cases in which TLC's code depends on
// the place where TLC detects the error.
func (r *run) exitCode(e *tla.Error, cause transition.Cause, evaluation *registry.EvaluationError) int {
	code := judge.Code(e.ExitCode())
	switch {
	case cause == transition.TemporalForm:
		return exitOther
	case cause == transition.InvariantLevel:
		return int(judge.InvariantFault)
	case evaluation.Err == nil || code == judge.Assumption || code == judge.BadConfig:
		return int(code)
	case r.inInitialState(evaluation):
		if r.simulate { // The error is in an initial state.
			return exitOther
		}
		return int(judge.Fault)
	case code == judge.LivenessFault && evaluation.Part != transition.ActionPart:
		return exitOther
	case code == judge.InvariantFault && !r.simulate:
		return r.codeAfterInvariantError(evaluation.Trace)
	case code == judge.InvariantFault:
		return int(code)
	case r.simulate && evaluation.Part == transition.ActionPart:
		return int(judge.Liveness)
	case r.simulate && cause != transition.IncompleteState || cause == transition.StandardOperator || cause == transition.Recursion:
		return exitOther
	case code == judge.Assertion:
		return int(code)
	}
	return int(judge.Fault)
}

// refuseTrivialModel prints the error with which TLC refuses a model that checks nothing
// or is constantly false. It returns the exit code, or 0.
func (r *run) refuseTrivialModel() int {
	switch o := r.outline; {
	case o.FalseConjunct != "":
		r.errorf(codeTrivialSpec, "The spec is trivially false because %s is false.", o.FalseConjunct)
	case o.FalseInvariant != "":
		r.errorf(codeConstantInvariant, "The invariant of %s is equal to FALSE", o.FalseInvariant)
	case o.Tautology:
		r.errorf(codeTautology, "Temporal formula is a tautology (its negation is unsatisfiable).")
		return int(judge.LivenessFault)
	default:
		return 0
	}
	return int(judge.BadConfig)
}
