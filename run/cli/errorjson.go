package cli

// This file reports errors as JSON.

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/internal/errorjson"
	"mc/internal/jsonsplice"
	"mc/model/tla"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
)

// asksForJSON reports whether a command line, which need not be valid, has --json.
func asksForJSON(args []string) bool {
	if end := slices.Index(args, "--"); end >= 0 {
		args = args[:end]
	}
	return slices.Contains(args, "--json") || slices.Contains(args, "--json=true")
}

// printsJSON reports whether a parsed command has --json, or the --format that it abbreviates.
func printsJSON(command reflect.Value) bool {
	flag, format := command.FieldByName("JSON"), command.FieldByName("Format")
	return flag.IsValid() && (flag.Bool() || format.IsValid() && format.String() == "json")
}

// printErrorJSON prints an error on standard output if the command prints JSON.
// The name of the spec is empty if the error ends the command.
func (w *world) printErrorJSON(spec string, code verdict.Code, err error) {
	if !w.json || w.kept.err != nil {
		return
	}
	var encoder jsonsplice.Encoder
	d := errorjson.Document{Schema: errorjson.Schema, Spec: spec, ExitCode: int(code), Error: err.Error(), Causes: causesOf(err)}
	if e, ok := errors.AsType[*registry.EvaluationError](err); ok && e.Trace != nil {
		if write, err := e.Trace.Inline(); err == nil {
			d.Trace = encoder.Placeholder(write)
		}
		if own, ok := errors.AsType[*moduleError](err); ok && d.Trace != nil {
			d.Error = strings.Replace(d.Error, own.trace, "", 1)
		}
	}
	_ = encoder.Encode(w.out, d) // Main reports a failure of standard output.
}

// causesOf lists the errors in err that have a place.
func causesOf(err error) (causes []errorjson.Cause) {
	switch e := err.(type) {
	case *tla.Error:
		causes = []errorjson.Cause{{Kind: e.Kind.String(), Message: e.Message, File: e.File, Line: e.Line, Column: e.Column}}
		if details, ok := errors.AsType[*core.SourceError](e); ok {
			for _, more := range details.More {
				at := more.Range
				causes = append(causes, errorjson.Cause{Kind: e.Kind.String(), Message: more.Message, File: at.File, Line: at.Line, Column: at.Column})
			}
		}
	case *specfile.Problem:
		at := e.Place
		return []errorjson.Cause{{Kind: "spec", Message: e.Message, File: at.File, Line: at.Line, Column: at.Column, Flag: at.Flag}}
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
