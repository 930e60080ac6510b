package mctest

// This file converts values from TLA+ syntax to Go types.

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/tlatext"
	"mc/model"
)

// decoder converts values, and remembers the names that each struct type has met.
type decoder struct {
	structs []reflect.Type
	names   map[reflect.Type][]string
}

// decode converts a single value.
func decode(text string, target reflect.Value) error { return new(decoder).decode(text, target) }

func (d *decoder) note(t reflect.Type, names []string) {
	if d.names == nil {
		d.names = map[reflect.Type][]string{}
	}
	for _, name := range names {
		if d.names[t] == nil {
			d.structs = append(d.structs, t)
		}
		d.names[t] = collect.AppendNew(d.names[t], name)
	}
}

// unmatched reports a field of a struct that none of the decoded records had.
func (d *decoder) unmatched() error {
	for _, t := range d.structs {
		for field := range t.Fields() {
			if indexOf(d.names[t], field) < 0 {
				return fmt.Errorf("the field %s of %v matches nothing in any state, so it was not tested; remove it, or name it after one of the model's fields: %s",
					field.Name, t, strings.Join(d.names[t], ", "))
			}
		}
	}
	return nil
}

// sameName reports whether a Go field has the name of a variable or of a record's field.
func sameName(field, name string) bool {
	return strings.EqualFold(strings.ReplaceAll(field, "_", ""), strings.ReplaceAll(name, "_", ""))
}

// indexOf returns the index of the name that a field stands for, or -1. An exact match comes first.
func indexOf(names []string, field reflect.StructField) int {
	if i := slices.Index(names, field.Name); i >= 0 {
		return i
	}
	return slices.IndexFunc(names, func(name string) bool { return sameName(field.Name, name) })
}

// decodeState returns a struct of the given type. Each of its fields must be a variable.
func (d *decoder) decodeState(variables []model.Field, view reflect.Type) (any, error) {
	var names, values []string
	for _, v := range variables {
		names, values = append(names, v.Name), append(values, v.Value)
	}
	known := strings.Join(names, ", ")
	if view.Kind() != reflect.Struct || view.NumField() == 0 {
		return nil, fmt.Errorf("read returns %v; it must return a struct with a field for at least one of the variables %s", view, known)
	}
	for field := range view.Fields() {
		if indexOf(names, field) < 0 {
			return nil, fmt.Errorf("the field %s of %v matches no variable; the variables are %s", field.Name, view, known)
		}
	}
	state := reflect.New(view).Elem()
	err := d.decodeFields(names, values, state)
	return state.Interface(), err
}

// decodeFields sets the fields of a struct that have one of the names.
func (d *decoder) decodeFields(names, values []string, target reflect.Value) error {
	d.note(target.Type(), names)
	matched := false
	for field, value := range target.Fields() {
		if !field.IsExported() {
			return fmt.Errorf("the field %s of %v is not exported", field.Name, target.Type())
		}
		if i := indexOf(names, field); i >= 0 {
			if err := d.decode(values[i], value); err != nil {
				return fmt.Errorf("%s: %w", names[i], err)
			}
			matched = true
		}
	}
	if !matched && len(names) > 0 {
		return fmt.Errorf("%v has none of the fields %s", target.Type(), strings.Join(names, ", "))
	}
	return nil
}

// decode stores a value in target, which is zero.
func (d *decoder) decode(text string, target reflect.Value) error {
	v, t := tlatext.Parse(text, 0), target.Type()
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		if t.Elem().Kind() != reflect.String && isModelValue(text) {
			return nil
		}
		target.Set(reflect.New(t.Elem()))
		return d.decode(text, target.Elem())
	case kind == reflect.Interface && t.NumMethod() == 0 && v.Kind != tlatext.Set && v.Kind != tlatext.Function:
		value := reflect.New(naturalType(text, v.Kind)).Elem()
		err := d.decode(text, value)
		target.Set(value)
		return err
	case v.Kind == tlatext.Atom && decodeAtom(text, target):
		return nil
	case v.Kind == tlatext.Set && kind == reflect.Map && (t.Elem().Kind() == reflect.Bool || t.Elem() == reflect.TypeFor[struct{}]()):
		member := "TRUE"
		if t.Elem().Kind() == reflect.Struct {
			member = "<<>>"
		}
		return d.decodeMap(v.Items, slices.Repeat([]string{member}, len(v.Items)), target)
	case v.Kind == tlatext.Set:
		return fmt.Errorf("the set %.100s does not fit %v; use a map[T]bool", text, t)
	case v.Kind != tlatext.Atom && kind == reflect.Map:
		return d.decodeMap(domainOf(v), v.Items, target)
	case v.Kind == tlatext.Record && kind == reflect.Struct:
		return d.decodeFields(v.Keys, v.Items, target)
	case v.Kind == tlatext.Function && kind == reflect.Struct:
		return d.decodeFields(v.Keys, v.Items, target) // The keys are model values.
	case v.Kind == tlatext.Sequence && kind == reflect.Struct && (len(v.Items) == 0 || len(v.Items) == t.NumField()):
		var names []string
		for i := range v.Items {
			names = append(names, t.Field(i).Name)
		}
		return d.decodeFields(names, v.Items, target)
	case v.Kind == tlatext.Sequence && (kind == reflect.Slice || kind == reflect.Array && len(v.Items) <= t.Len()):
		if kind == reflect.Slice {
			target.Set(reflect.MakeSlice(t, len(v.Items), len(v.Items)))
		}
		for i, item := range v.Items {
			if err := d.decode(item, target.Index(i)); err != nil {
				return err
			}
		}
		return nil
	}
	return fmt.Errorf("the value %.100s does not fit %v", text, t)
}

func isBoolean(text string) bool { return text == "TRUE" || text == "FALSE" }

func isModelValue(text string) bool {
	return !isBoolean(text) && !tlatext.IsInteger(text) && tlatext.IsModelValue(text)
}

// naturalType returns the type that a value has in an interface.
func naturalType(text string, kind tlatext.Kind) reflect.Type {
	switch {
	case kind == tlatext.Sequence:
		return reflect.TypeFor[[]any]()
	case kind == tlatext.Record:
		return reflect.TypeFor[map[string]any]()
	case isBoolean(text):
		return reflect.TypeFor[bool]()
	case tlatext.IsInteger(text):
		return reflect.TypeFor[int]()
	}
	return reflect.TypeFor[string]()
}

// decodeAtom reports whether the value fits.
func decodeAtom(text string, target reflect.Value) bool {
	var err error
	switch {
	case target.Kind() == reflect.Bool && isBoolean(text):
		target.SetBool(text == "TRUE")
	case target.CanInt():
		var n int64
		n, err = strconv.ParseInt(text, 10, target.Type().Bits())
		target.SetInt(n)
	case target.CanUint():
		var n uint64
		n, err = strconv.ParseUint(text, 10, target.Type().Bits())
		target.SetUint(n)
	case target.Kind() == reflect.String:
		if !isModelValue(text) {
			text, err = strconv.Unquote(text)
		}
		target.SetString(text)
	default:
		return false
	}
	return err == nil
}

// domainOf returns the arguments of a function, record or sequence.
func domainOf(v tlatext.Value) (keys []string) {
	for i := range v.Items {
		switch v.Kind {
		case tlatext.Sequence:
			keys = append(keys, strconv.Itoa(i+1))
		case tlatext.Record:
			keys = append(keys, strconv.Quote(v.Keys[i]))
		default:
			keys = append(keys, v.Keys[i])
		}
	}
	return keys
}

func (d *decoder) decodeMap(keys, values []string, target reflect.Value) error {
	t := target.Type()
	target.Set(reflect.MakeMap(t))
	for i := range keys {
		key, value := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
		if err := d.decode(keys[i], key); err != nil {
			return err
		}
		if !key.Comparable() {
			return fmt.Errorf("the value %.100s cannot be a key of %v; use a struct or an array as the key", keys[i], t)
		}
		if err := d.decode(values[i], value); err != nil {
			return err
		}
		if other := target.MapIndex(key); other.IsValid() && !reflect.DeepEqual(other.Interface(), value.Interface()) {
			return fmt.Errorf("%.100s and another key of the function are the same %v; use a key type that tells them apart", keys[i], t.Key())
		}
		target.SetMapIndex(key, value)
	}
	return nil
}
