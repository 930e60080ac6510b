// Package itfvalue converts the text of TLA+ values to the Informal Trace Format.
package itfvalue

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/memo"
	"mc/internal/base/tlatext"
)

// modelValueSuffix distinguishes a model value from an equal string, in the notation
// that Apalache has for uninterpreted types.
const modelValueSuffix = "_OF_MODEL_VALUE"

// Role separates the variables from the parameters of actions, which may have the same names.
type Role int

// The roles.
const (
	Variable Role = iota
	Argument
)

// Encoder gives all values of a variable or parameter the same JSON form. Call Observe for
// every value before the first call of Append. The zero Encoder is ready to use.
type Encoder struct {
	// ExactNames keeps the field names that FieldNames would change.
	ExactNames bool

	// Fields, if not nil, has the field names of records. A record with another key is a #map.
	Fields map[string]bool

	roles     [Argument + 1]shape // their parts are the variables and the parameters
	ambiguous map[string]bool     // nil until the shapes are settled

	// known has the values that were observed, and later their JSON, because most values recur in the next state.
	known memo.Map[placedValue, []byte]
}

// placedValue is the text of a value at one place in the states.
type placedValue struct {
	place *shape
	text  string
}

// LimitCache sets the bytes in which the Encoder remembers values.
func (e *Encoder) LimitCache(bytes int) { e.known.Limit = bytes }

func (e *Encoder) remember(s *shape, text string, json []byte) {
	e.known.Put(placedValue{s, strings.Clone(text)}, slices.Clone(json), len(text)+len(json))
}

// Observe notes a value of the named variable or parameter.
func (e *Encoder) Observe(role Role, name, value string) {
	e.observe(e.roles[role].part(name), value, 0)
}

// Names returns the JSON keys for the fields of a record.
func (e *Encoder) Names(fields []string) []string {
	if e.ExactNames {
		return fields
	}
	return FieldNames(fields)
}

// Append appends the JSON of a value that was observed.
func (e *Encoder) Append(out []byte, role Role, name, value string) []byte {
	if e.ambiguous == nil {
		e.ambiguous = map[string]bool{}
		e.known.Clear()
		for i := range e.roles {
			e.roles[i].settle(e.ambiguous)
		}
	}
	return e.append(out, e.roles[role].part(name), value, 0)
}

// append appends the JSON of a value.
func (e *Encoder) append(out []byte, s *shape, value string, depth int) []byte {
	if known, ok := e.known.Get(placedValue{s, value}); ok {
		return append(out, known...)
	}
	start, v := len(out), tlatext.Parse(value, depth)
	items := func(open, close string, item func(i int)) {
		out = append(out, open...)
		for i := range v.Items {
			if i > 0 {
				out = append(out, ',')
			}
			item(i)
		}
		out = append(out, close...)
	}
	item := func(i int) { out = e.append(out, s.item(v, i), v.Items[i], depth+1) }
	switch {
	case v.Kind == tlatext.Atom && e.ambiguous[value] && tlatext.IsModelValue(value):
		out = AppendString(out, value+modelValueSuffix)
	case v.Kind == tlatext.Atom && tlatext.IsInteger(value):
		out = append(append(append(out, `{"#bigint":"`...), value...), `"}`...)
	case v.Kind == tlatext.Atom:
		out = AppendAtom(out, value)
	case v.Kind == tlatext.Set:
		items(`{"#set":[`, "]}", item)
	case s.isMap():
		items(`{"#map":[`, "]}", func(i int) {
			out = append(e.append(append(out, '['), s.part(anyKey), keyOf(v, i), depth+1), ',')
			item(i)
			out = append(out, ']')
		})
	case v.Kind == tlatext.Sequence:
		items("[", "]", item)
	default:
		names := e.Names(v.Keys)
		items("{", "}", func(i int) {
			out = append(AppendString(out, names[i]), ':')
			item(i)
		})
	}
	e.remember(s, value, out[start:])
	return out
}

// keyOf returns the argument for which a function, record or sequence has item i.
func keyOf(v tlatext.Value, i int) string {
	switch v.Kind {
	case tlatext.Sequence:
		return strconv.Itoa(i + 1)
	case tlatext.Record:
		return strconv.Quote(v.Keys[i])
	}
	return v.Keys[i]
}
