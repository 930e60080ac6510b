package exit

import (
	"errors"
	"io"
	"strings"

	"mc/internal/base/jsonsplice"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// WriteJSON writes an error as a document of the schema mc.error.
// The name of the spec is empty if the error ends the command.
func WriteJSON(out io.Writer, spec string, code judge.Code, err error, warnings []string) error {
	var encoder jsonsplice.Encoder
	d := document.Error{Schema: document.ErrorSchema, Spec: spec, ExitCode: int(code), Error: err.Error(), Causes: causesOf(err), Warnings: warnings}
	if e, ok := errors.AsType[*registry.EvaluationError](err); ok && e.Trace != nil {
		if write, err := e.Trace.Inline(); err == nil {
			d.Trace = encoder.Placeholder(write)
		}
		if hinted, ok := errors.AsType[*hintedError](err); ok && d.Trace != nil {
			d.Error = strings.Replace(d.Error, hinted.trace, "", 1)
		}
	}
	return encoder.Encode(out, d)
}

// causesOf lists the errors in err that have a place.
func causesOf(err error) (causes []document.Cause) {
	switch e := err.(type) {
	case *tla.Error:
		causes = []document.Cause{{Kind: e.Kind.String(), Message: e.Message, File: e.File, Line: e.Line, Column: e.Column}}
		if details, ok := errors.AsType[*transition.SourceError](e); ok {
			for _, more := range details.More {
				at := more.Range
				causes = append(causes, document.Cause{Kind: e.Kind.String(), Message: more.Message, File: at.File, Line: at.Line, Column: at.Column})
			}
		}
	case *specfile.Problem:
		at := e.Place
		return []document.Cause{{Kind: "spec", Message: e.Message, File: at.File, Line: at.Line, Column: at.Column, Flag: at.Flag}}
	case specfile.Problems:
		for _, problem := range e {
			causes = append(causes, causesOf(problem)...)
		}
	case interface{ Unwrap() error }:
		return causesOf(e.Unwrap())
	case interface{ Unwrap() []error }:
		for _, one := range e.Unwrap() {
			causes = append(causes, causesOf(one)...)
		}
	}
	return causes
}
