package model

import (
	"reflect"
	"unsafe"
)

// Layout is the type that a state has.
func (m *Model[S]) Layout() reflect.Type { return reflect.TypeFor[S]() }

// Value is a state with its fields, for who goes through them.
func (m *Model[S]) Value(s *S) reflect.Value {
	return reflect.NewAt(m.Layout(), unsafe.Pointer(s)).Elem()
}
