// Package statelayout lists the state types of the models in this program.
//
// The checksums of a trace cover state fields in declaration order. A formatter
// that sorts JSON keys destroys that order, and the trace reader restores it from
// these types.
package statelayout

import (
	"iter"
	"reflect"
	"sync"
)

var types sync.Map

// Register adds a state type.
func Register(t reflect.Type) { types.Store(t, nil) }

// All yields the registered types in no particular order.
func All() iter.Seq[reflect.Type] {
	return func(yield func(reflect.Type) bool) {
		types.Range(func(t, _ any) bool { return yield(t.(reflect.Type)) })
	}
}
