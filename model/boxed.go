package model

import (
	"reflect"
	"unsafe"
)

// Layout returns the state type S, for code that inspects states by reflection.
func (m *Model[S]) Layout() reflect.Type { return reflect.TypeFor[S]() }

// Value returns *s as an addressable reflect.Value, for code that inspects the fields of a state.
func (m *Model[S]) Value(s *S) reflect.Value {
	return reflect.NewAt(m.Layout(), unsafe.Pointer(s)).Elem()
}
