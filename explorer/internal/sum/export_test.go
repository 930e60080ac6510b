package sum

import (
	"reflect"
)

// New returns a Summer for states of the given type, which must contain only numbers.
func New(layout reflect.Type) (*Summer, error) {
	return WithLayout(layout, "")
}
