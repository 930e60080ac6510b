package bounded

// This file rejects JSON that would take far more memory to decode than
// its own size, such as a million empty objects in place of large structs. It
// also rejects keys that encoding/json would silently merge.

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
)

// Every prefix of the text may decode to at most ratio times its size plus allowance.
const (
	ratio     = 4
	allowance = 2 << 20
)

// Error reports where and why the text was rejected.
type Error struct {
	Offset  int64  // in bytes from the start of the text
	Key     string // the innermost object key
	problem string
}

func (e *Error) Error() string {
	return fmt.Sprintf("key %q %s", e.Key, e.problem)
}

// CheckJSON estimates the memory that json.Unmarshal(text, into) would allocate for
// slices and maps, without decoding. It returns nil if the estimate is within the
// limit. It leaves syntax and type errors to the decoder.
func CheckJSON(text []byte, into any) *Error {
	e := estimator{decoder: json.NewDecoder(bytes.NewReader(text)), fields: map[reflect.Type][]reflect.StructField{}, text: text}
	exceeded, _ := errors.AsType[*Error](e.value(reflect.TypeOf(into), ""))
	return exceeded
}

type estimator struct {
	decoder *json.Decoder
	text    []byte
	fields  map[reflect.Type][]reflect.StructField
	bytes   int64
}

// skipped consumes a value without keeping it.
type skipped struct{}

func (*skipped) UnmarshalJSON([]byte) error { return nil }

// value consumes one value that decodes to type t. A nil type discards the value.
func (e *estimator) value(t reflect.Type, key string) error {
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if !e.opens(t) {
		return e.decoder.Decode(&skipped{})
	}
	if _, err := e.decoder.Token(); err != nil {
		return err
	}
	seen := map[string]bool{}
	for e.decoder.More() {
		if err := e.element(t, key, seen); err != nil {
			return err
		}
	}
	_, err := e.decoder.Token()
	return err
}

// opens reports whether the next value is an array or object that fills a t.
func (e *estimator) opens(t reflect.Type) bool {
	rest := bytes.TrimLeft(e.text[e.decoder.InputOffset():], " \t\r\n,:")
	if t == nil || t == reflect.TypeFor[json.RawMessage]() || len(rest) == 0 {
		return false
	}
	return rest[0] == '[' && t.Kind() == reflect.Slice || rest[0] == '{' && (t.Kind() == reflect.Struct || t.Kind() == reflect.Map)
}

// element consumes one element of a slice, map or struct.
func (e *estimator) element(t reflect.Type, key string, seen map[string]bool) error {
	if t.Kind() != reflect.Slice {
		token, err := e.decoder.Token()
		if err != nil {
			return err
		}
		name, _ := token.(string)
		if seen[name] {
			return &Error{Offset: e.decoder.InputOffset(), Key: name, problem: "occurs twice"}
		}
		if t.Kind() == reflect.Struct {
			field, tag := e.field(t, name)
			if tag != "" && tag != name {
				return &Error{Offset: e.decoder.InputOffset(), Key: name, problem: fmt.Sprintf("must be spelled %q", tag)}
			}
			if field != nil {
				seen[name] = true
			}
			return e.value(field, name)
		}
		seen[name] = true
		e.bytes += int64(t.Key().Size())
	}
	e.bytes += int64(t.Elem().Size())
	if offset := e.decoder.InputOffset(); e.bytes > ratio*offset+allowance {
		return &Error{Offset: offset, Key: key, problem: "has too many empty or incomplete entries"}
	}
	return e.value(t.Elem(), key)
}

// field returns the type and the tagged name of the field of t that a key decodes
// to. The type is nil for an unknown key.
func (e *estimator) field(t reflect.Type, key string) (reflect.Type, string) {
	if e.fields[t] == nil {
		e.fields[t] = reflect.VisibleFields(t)
	}
	for _, f := range e.fields[t] {
		tag, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if strings.EqualFold(cmp.Or(tag, f.Name), key) {
			return f.Type, tag
		}
	}
	return nil, ""
}
