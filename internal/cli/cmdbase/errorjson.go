package cmdbase

// This file reports errors as JSON.

import (
	"reflect"
	"slices"

	"mc/internal/cli/exit"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
)

// AsksForJSON reports whether a command line, which need not be valid, has --json.
func AsksForJSON(args []string) bool {
	if end := slices.Index(args, "--"); end >= 0 {
		args = args[:end]
	}
	return slices.Contains(args, "--json") || slices.Contains(args, "--json=true")
}

// PrintsJSON reports whether a parsed command has --json, or the --format that it abbreviates.
func PrintsJSON(command reflect.Value) bool {
	flag, format := command.FieldByName("JSON"), command.FieldByName("Format")
	return flag.IsValid() && (flag.Bool() || format.IsValid() && format.String() == "json")
}

// PrintErrorJSON prints an error on standard output if the command prints JSON.
func (env *Environment) PrintErrorJSON(spec string, code judge.Code, err error, log *warning.Log) {
	if env.JSON && env.Stdout.Err == nil {
		_ = exit.WriteJSON(env.Out, spec, code, err, log.Texts()) // Main reports a failure of standard output.
	}
}
