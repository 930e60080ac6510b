package registry

import "reflect"

// StateType returns the Go type of a model's states, or nil if this package did not
// create the entry.
func StateType(e Entry) reflect.Type {
	if typed, ok := e.(interface{ stateType() reflect.Type }); ok {
		return typed.stateType()
	}
	return nil
}

func (e *entry[S]) stateType() reflect.Type { return e.kind }
