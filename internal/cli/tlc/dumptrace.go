package tlc

// This file implements -dumpTrace.

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/explanation/page"
)

type traceDump struct{ format, file string }

const (
	jsonFormat   = "json"
	binaryFormat = "tlc" // VS Code always asks for it, but needs the file only for TLC's debugger
)

func (o *options) addTraceDump(v []string) error {
	format := strings.ToLower(v[0])
	if format != jsonFormat && format != binaryFormat {
		return fmt.Errorf("mc does not support the format %s; use json", v[0])
	}
	o.traceDumps = append(o.traceDumps, traceDump{format, v[1]})
	return nil
}

// prepareOutput creates the directory of a file, as TLC does, and checks that the file can be written.
func (r *run) prepareOutput(file string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	return r.host.Files.Writable(file)
}

func (r *run) dumpTrace(f *traces.File) error {
	if r.cutTrace {
		return nil
	}
	if f == nil { // A postcondition has no counterexample.
		return nil
	}
	for _, d := range r.traceDumps {
		if d.format == binaryFormat {
			r.line("mc does not write TLC's binary trace format. Use -dumpTrace json FILE to save the counterexample.")
			continue
		}
		err := r.host.Files.Write(d.file, func(w io.Writer) error {
			return page.JSON(w, r.traceJSON(f), "")
		})
		if err != nil {
			return err
		}
		r.line(strconv.Quote("CounterExample written: " + d.file))
	}
	return nil
}

type object = map[string]any

// traceJSON returns a counterexample as a graph. A state is a pair of its number and its
// variables, and an edge is a triple of a state, an action and a state.
func (r *run) traceJSON(f *traces.File) object {
	states, edges, names, listed := []any{}, []any{}, []string{}, map[string]bool{}
	steps := r.subactions(f)
	for i := range f.States() {
		variables := object{}
		for _, lane := range r.view(f, i).Lanes {
			for _, field := range lane.Fields {
				if variables[field.Name] = valueJSON(field.Value, 0); !listed[field.Name] {
					names, listed[field.Name] = append(names, field.Name), true
				}
			}
		}
		if states = append(states, []any{i + 1, variables}); i > 0 {
			edges = append(edges, []any{states[i-1], actionJSON(steps[i-1]), states[i]})
		}
	}
	if r.showsLoop(f) {
		closing := transition.Subaction{Name: r.outline.Init.Name, Range: r.outline.Init.Body}
		if len(steps) > 0 { // For stuttering, TLC repeats the last action.
			closing = steps[len(steps)-1]
		}
		edges = append(edges, []any{states[len(states)-1], actionJSON(closing), states[f.Loop.To]})
	}
	return object{"counterexample": object{"state": states, "action": edges}, "vars": names}
}

func actionJSON(step transition.Subaction) object {
	at := step.Range
	action := object{"name": step.Name,
		"location": object{"beginLine": at.Line, "beginColumn": at.Column, "endLine": at.EndLine, "endColumn": at.EndColumn, "module": at.Module}}
	if len(step.Args) > 0 {
		names, values := []string{}, object{}
		for _, arg := range step.Args {
			names, values[arg.Name] = append(names, arg.Name), valueJSON(arg.Value, 0)
		}
		action["parameters"], action["context"] = names, values
	}
	return action
}

// valueJSON converts a value as TLC's module Json does.
func valueJSON(text string, depth int) any {
	switch v := tlatext.Parse(text, depth); {
	case v.Kind == tlatext.Set || v.Kind == tlatext.Sequence:
		items := make([]any, len(v.Items))
		for i, item := range v.Items {
			items[i] = valueJSON(item, depth+1)
		}
		return items
	case v.Kind != tlatext.Atom:
		fields := object{}
		for i, key := range v.Keys {
			fields[unquoted(key)] = valueJSON(v.Items[i], depth+1)
		}
		return fields
	case text == "TRUE" || text == "FALSE":
		return text == "TRUE"
	case tlatext.IsInteger(text):
		return json.Number(text)
	}
	return unquoted(text)
}

func unquoted(text string) string {
	if content, err := strconv.Unquote(text); err == nil {
		return content
	}
	return text
}
