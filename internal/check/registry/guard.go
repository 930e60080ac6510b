package registry

import (
	"errors"
	"fmt"

	"mc/explorer"
	"mc/model/transition"
)

// guard converts a panic or a *transition.Error to an *explorer.ModelError. It covers the
// model code that runs outside the successor function. Call it with defer.
func (e *Entry) guard(err *error) {
	switch p := recover().(type) {
	case nil:
		*err = ErrorOf(*err)
	case *explorer.ModelError:
		*err = p
	case *transition.Failure:
		*err = p
	default:
		*err = &explorer.ModelError{Model: e.template.Name, Detail: fmt.Sprintf("panic: %v", p)}
	}
}

// ErrorOf converts a *transition.Error to the type that callers can test for. It
// returns other errors unchanged.
func ErrorOf(err error) error {
	if fault, ok := errors.AsType[*transition.Error](err); ok {
		return &explorer.ModelError{Model: fault.Model, Detail: fault.Detail}
	}
	return err
}
