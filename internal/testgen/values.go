package testgen

// This file gives the variables and arguments of every model in TLA+ syntax.

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/transition"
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
// traces.NamedState has them. A state that is not a struct is the variable "value".
func (m *Model) Variables(s transition.State) (variables []model.Field, err error) {
	if m.Source != nil {
		return m.Source.Whole(s.Ptr())
	}
	if panicked := m.stepper.Guard(func() { m.json, err = m.encoder.Append(m.json[:0], s, m.Describe(s.Ptr())) }); panicked != nil {
		return nil, panicked
	}
	if err != nil {
		return nil, err
	}
	state := string(m.json)
	if isRecord := state[0] == '{' && !strings.HasPrefix(state, `{"#`); !isRecord {
		return []model.Field{{Name: "value", Value: m.tlaText(state)}}, nil
	}
	return m.fields(state), nil
}

// tlaText converts a value that package statejson has written.
func (m *Model) tlaText(value string) string {
	switch value[0] {
	case '"':
		return strconv.Quote(unquote(value))
	case 't', 'f':
		return strings.ToUpper(value)
	case '[', '{':
		text, known := m.texts.Get(value)
		if !known {
			text = m.compoundText(value)
			m.texts.Put(strings.Clone(value), text, len(value)+len(text))
		}
		return text
	}
	return value
}

// compoundText converts a list, a set, a map or a record.
func (m *Model) compoundText(value string) string {
	var entries []string
	switch {
	case value[0] == '[':
		return "<<" + strings.Join(m.tlaTexts(value), ", ") + ">>"
	case strings.HasPrefix(value, `{"#set":`):
		return "{" + strings.Join(m.tlaTexts(splitJSON(value)[1]), ", ") + "}"
	case strings.HasPrefix(value, `{"#map":`):
		for _, pair := range splitJSON(splitJSON(value)[1]) {
			entries = append(entries, strings.Join(m.tlaTexts(pair), " :> "))
		}
		return "(" + strings.Join(entries, " @@ ") + ")"
	}
	for _, f := range m.fields(value) {
		entries = append(entries, f.Name+" |-> "+f.Value)
	}
	return "[" + strings.Join(entries, ", ") + "]"
}

// tlaTexts converts the items of a list.
func (m *Model) tlaTexts(list string) []string {
	texts := splitJSON(list)
	for i, item := range texts {
		texts[i] = m.tlaText(item)
	}
	return texts
}

// fields converts the members of an object, in the order of their names.
func (m *Model) fields(object string) (fields []model.Field) {
	for pair := range slices.Chunk(splitJSON(object), 2) {
		fields = append(fields, model.Field{Name: unquote(pair[0]), Value: m.tlaText(pair[1])})
	}
	slices.SortFunc(fields, func(a, b model.Field) int { return strings.Compare(a.Name, b.Name) })
	return fields
}

// splitJSON returns the items of a compact JSON list, or the keys and values of an object. null has none.
func splitJSON(text string) (parts []string) {
	if len(text) <= len("[]") || text == "null" {
		return nil
	}
	start, depth := 1, 0
	for i := 1; i < len(text)-1; i++ {
		switch text[i] {
		case '"':
			for i++; text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case '[', '{':
			depth++
		case ']', '}':
			depth--
		case ',', ':':
			if depth == 0 {
				parts, start = append(parts, text[start:i]), i+1
			}
		}
	}
	return append(parts, text[start:len(text)-1])
}

// unquote returns the content of a JSON string.
func unquote(quoted string) string {
	if !strings.Contains(quoted, `\`) {
		return quoted[1 : len(quoted)-1]
	}
	var text string
	_ = json.Unmarshal([]byte(quoted), &text) // Package statejson writes valid strings.
	return text
}
