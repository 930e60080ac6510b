package testgen

// This file gives the variables and arguments of every model in TLA+ syntax.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Arguments returns the arguments of an action. In a Go model, an argument is a string if
// its parameter has a Show function, and otherwise an integer.
func (m *Model) Arguments(a model.Action) (arguments []model.Field) {
	if m.Source != nil {
		return m.Source.Arguments(a)
	}
	for i, p := range m.Rules[a.Rule].Params {
		value := p.Text(a.Args[i])
		if p.Show != nil {
			value = strconv.Quote(value)
		}
		arguments = append(arguments, model.Field{Name: p.Name, Value: value})
	}
	return arguments
}

// Variables returns the variables of a state. Those of a Go model are the fields of its state, as
// traces.Named has them. A state that is not a struct is the variable "value".
func (m *Model) Variables(s transition.State) (variables []model.Field, err error) {
	if m.Source != nil {
		return m.Source.Whole(s.Ptr())
	}
	var named *traces.Named
	if panicked := m.stepper.Guard(func() {
		f := &traces.File{Start: traces.Frame{View: m.Describe(s.Ptr())}}
		named, err = traces.NamedSystem(m.System, &traces.Replayed[transition.State]{Path: transition.Path{Start: s}}, f, 0)
	}); panicked != nil {
		return nil, panicked
	}
	if err != nil {
		return nil, err
	}
	var state any
	decoder := json.NewDecoder(bytes.NewReader(named.State))
	decoder.UseNumber()
	if err := decoder.Decode(&state); err != nil {
		return nil, err
	}
	fields, isRecord := state.(map[string]any)
	if !isRecord || fields["#set"] != nil || fields["#map"] != nil {
		fields = map[string]any{"value": state}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		variables = append(variables, model.Field{Name: name, Value: tlaText(fields[name])})
	}
	return variables, nil
}

// tlaText converts decoded JSON in the notation of traces.Named.
func tlaText(value any) string {
	switch v := value.(type) {
	case string:
		return strconv.Quote(v)
	case bool:
		return strings.ToUpper(strconv.FormatBool(v))
	case []any:
		return "<<" + strings.Join(tlaTexts(v), ", ") + ">>"
	case map[string]any:
		return objectText(v)
	}
	return fmt.Sprint(value)
}

func tlaTexts(list any) (texts []string) {
	items, _ := list.([]any)
	for _, item := range items {
		texts = append(texts, tlaText(item))
	}
	return texts
}

func objectText(object map[string]any) string {
	if elements, isSet := object["#set"]; isSet {
		return "{" + strings.Join(tlaTexts(elements), ", ") + "}"
	}
	var entries []string
	if pairs, isMap := object["#map"].([]any); isMap {
		for _, pair := range pairs {
			entries = append(entries, strings.Join(tlaTexts(pair), " :> "))
		}
		return "(" + strings.Join(entries, " @@ ") + ")"
	}
	for _, name := range slices.Sorted(maps.Keys(object)) {
		entries = append(entries, name+" |-> "+tlaText(object[name]))
	}
	return "[" + strings.Join(entries, ", ") + "]"
}
