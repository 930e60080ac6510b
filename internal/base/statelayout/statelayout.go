package statelayout

// This file lists the state types of the models in this program.
//
// The checksums of a trace cover state fields in declaration order. A formatter
// that sorts JSON keys destroys that order, and the trace reader restores it from
// these types.

import (
	_ "embed"
	"iter"
	"reflect"
	"strings"
	"sync"
)

var types sync.Map

// Register adds a state type.
func Register(t reflect.Type) { types.Store(t, nil) }

// traces lists the Kafka states in released traces, which a program can read before it
// has registered any model. Never change a layout in it.
//
//go:embed traces.txt
var traces string

// All yields the registered types, and then types with the field order of released traces.
func All() iter.Seq[reflect.Type] {
	return func(yield func(reflect.Type) bool) {
		for t := range types.Range {
			if !yield(t.(reflect.Type)) {
				return
			}
		}
		for line := range strings.Lines(traces) {
			if l, err := Parse(strings.Fields(line)[1]); err == nil && !yield(l.shape()) {
				return
			}
		}
	}
}

// shape returns a type with the layout's field names and nesting. The names must be exported.
func (l *Layout) shape() reflect.Type {
	switch {
	case l.Number:
		return reflect.TypeFor[byte]()
	case l.Elem != nil:
		return reflect.ArrayOf(l.Len, l.Elem.shape())
	}
	var fields []reflect.StructField
	for _, f := range l.Fields {
		fields = append(fields, reflect.StructField{Name: f.Name, Type: f.Layout.shape()})
	}
	return reflect.StructOf(fields)
}
