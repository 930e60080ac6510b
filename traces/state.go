package traces

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"sync"

	"mc/internal/statejson"
	"mc/model/transition"
)

// stateJSON is a state exactly, as JSON: structs are objects, arrays arrays,
// and nothing is left out but zero fields that are marked so, so equal texts are equal
// states. It walks the type
// itself because encoding/json passes over unexported fields, which a state
// may have.
func stateJSON(m *transition.System, s transition.Ptr) (json.RawMessage, error) {
	if m.Source != nil {
		return encodeVariables(m.Source.Variables(s))
	}
	buffer := stateBuffers.Get().(*[]byte)
	defer stateBuffers.Put(buffer)
	text, err := appendValue((*buffer)[:0], m.Value(s))
	*buffer = text
	return bytes.Clone(text), err
}

// stateBuffers saves stateJSON from growing a new buffer for each state.
var stateBuffers = sync.Pool{New: func() any { return new([]byte) }}

// sameState reports whether a state is the one that was written down, whatever the
// order of its fields. A field that only one of the two has must be zero.
func sameState(is, written json.RawMessage) bool {
	return bytes.Equal(is, written) || sameValue(decoded(is), decoded(written))
}

// decoded is a value of JSON with its numbers as they are; nil if it is none.
func decoded(text json.RawMessage) (value any) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if d.Decode(&value) != nil {
		return nil
	}
	return value
}

func sameValue(is, written any) bool {
	switch w := written.(type) {
	case map[string]any:
		now, ok := is.(map[string]any)
		for field, old := range w {
			_, known := now[field]
			ok = ok && (known || zero(old))
		}
		for field, v := range now {
			old, known := w[field]
			ok = ok && (known && sameValue(v, old) || !known && zero(v))
		}
		return ok
	case []any:
		now, ok := is.([]any)
		return ok && slices.EqualFunc(now, w, sameValue)
	}
	return written != nil && is == written
}

// zero reports a value with nothing but zeros in it.
func zero(v any) bool {
	switch v := v.(type) {
	case map[string]any:
		for _, field := range v {
			if !zero(field) {
				return false
			}
		}
		return true
	case []any:
		return !slices.ContainsFunc(v, func(e any) bool { return !zero(e) })
	}
	return v == json.Number("0") || v == false || v == ""
}

func appendValue(out []byte, v reflect.Value) ([]byte, error) {
	switch v.Kind() {
	case reflect.Array:
		return appendArray(out, v)
	case reflect.Struct:
		return appendStruct(out, v)
	}
	return statejson.AppendScalar(out, v)
}

func appendArray(out []byte, v reflect.Value) (_ []byte, err error) {
	out = append(out, '[')
	for i := range v.Len() {
		if i > 0 {
			out = append(out, ',')
		}
		if out, err = appendValue(out, v.Index(i)); err != nil {
			return nil, err
		}
	}
	return append(out, ']'), nil
}

func appendStruct(out []byte, v reflect.Value) (_ []byte, err error) {
	out = append(out, '{')
	first := true
	for _, f := range encodedFields(v.Type()) {
		if f.omitZero && v.Field(f.index).IsZero() {
			continue // traces that are older than the field are of the same states
		}
		if !first {
			out = append(out, ',')
		}
		first = false
		if out, err = appendValue(append(out, f.key...), v.Field(f.index)); err != nil {
			return nil, err
		}
	}
	return append(out, '}'), nil
}

// encodedField is a struct field that appendStruct writes.
type encodedField struct {
	index    int
	key      string // the quoted name and a colon
	omitZero bool
}

var fieldsByType sync.Map // reflect.Type to []encodedField

// encodedFields caches the fields of t, because a state repeats each struct many times.
func encodedFields(t reflect.Type) []encodedField {
	if fields, ok := fieldsByType.Load(t); ok {
		return fields.([]encodedField)
	}
	var fields []encodedField
	for i := range t.NumField() {
		if f := t.Field(i); f.Name != "_" {
			fields = append(fields, encodedField{i, strconv.Quote(f.Name) + ":", f.Tag.Get("trace") == "omitzero"})
		}
	}
	fieldsByType.Store(t, fields)
	return fields
}
