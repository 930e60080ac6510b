package model

import (
	"fmt"
	"reflect"
)

// CheckPlain returns an error if S cannot be a state type, because its bytes do not identify its
// value. The error names the first offending field: for example a pointer, a string, a float, an
// int without a fixed size, or padding. modeltest.Conform includes this check.
func CheckPlain[S comparable]() error {
	t := reflect.TypeFor[S]()
	return plain(t, t.Name())
}

func plain(t reflect.Type, path string) error {
	switch t.Kind() {
	case reflect.Bool, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64,
		reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return nil
	case reflect.Array:
		return plain(t.Elem(), path+"[]")
	case reflect.Struct:
		return plainStruct(t, path)
	}
	return fmt.Errorf("model: %s is a %s; a state holds only booleans, sized integers, arrays and structs", path, t.Kind())
}

func plainStruct(t reflect.Type, path string) error {
	var end uintptr
	for i := range t.NumField() {
		f := t.Field(i)
		if f.Offset != end {
			return fmt.Errorf("model: %s has %d bytes of padding before %s; reorder the fields or pad with a named array", path, f.Offset-end, f.Name)
		}
		if err := plain(f.Type, path+"."+f.Name); err != nil {
			return err
		}
		end = f.Offset + f.Type.Size()
	}
	if end != t.Size() {
		return fmt.Errorf("model: %s has %d bytes of padding at its end; pad with a named array", path, t.Size()-end)
	}
	return nil
}

// SetAllBits sets every bit of the integers in v, and sets its booleans to true. It skips blank
// fields. The value must be addressable, and its type must pass [CheckPlain]. mc's own packages use
// it to build a mask like Model.Widest that allows every state.
func SetAllBits(v reflect.Value) {
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		v.SetInt(-1)
	case reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		v.SetUint(^uint64(0) >> (64 - v.Type().Bits()))
	case reflect.Array:
		for i := range v.Len() {
			SetAllBits(v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).Name != "_" {
				SetAllBits(reflect.NewAt(v.Field(i).Type(), v.Field(i).Addr().UnsafePointer()).Elem())
			}
		}
	}
}
