package value

import "fmt"

// Class is the category of an Error.
type Class uint8

// The classes of errors.
const (
	Evaluation  Class = iota // an operation is undefined for its operands
	Assertion                // TLC!Assert failed
	Limit                    // a value is too large or too deeply nested
	Memory                   // the table of values is full
	Unsupported              // the operation is not available
	Forbidden                // the operation needs permission to run commands
)

// The limits on a single value.
const (
	// MaxElements limits the size of an explicit set, a function or a string.
	MaxElements = 1<<24 - 1
	// MaxEnumerated limits the size of a symbolic set that an Iterator visits.
	MaxEnumerated = 1<<31 - 1
	// MaxDepth limits the recursion into nested values.
	MaxDepth = 100_000
)

// Error is the panic value of an operation that failed.
type Error struct {
	Class   Class
	Message string

	WrongType bool // an operand is another kind of value than the operation needs
}

func (e *Error) Error() string { return e.Message }

// Fail panics with an evaluation error.
func Fail(format string, args ...any) { FailAs(Evaluation, format, args...) }

// FailAs panics with an error of the given class.
func FailAs(class Class, format string, args ...any) {
	panic(&Error{Class: class, Message: fmt.Sprintf(format, args...)})
}

// Catch calls f and returns the *Error that f panics with, if any.
func Catch(f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *Error:
			err = r
		default:
			panic(r)
		}
	}()
	f()
	return nil
}

// Mismatch fails because v is not what was expected, such as "a set".
func (h *Heap) Mismatch(expected string, v Value) {
	panic(&Error{Class: Evaluation, Message: fmt.Sprintf("expected %s, but found %s", expected, h.describe(v)), WrongType: true})
}

// describe returns the type and the abbreviated text of v.
func (h *Heap) describe(v Value) string {
	noun := [...]string{
		KindNone: "missing value", KindModel: "model value", KindBool: "Boolean",
		KindInt: "integer", KindString: "string", KindTuple: "sequence",
		KindFunc: "function", KindSet: "set", KindSymbolic: "set",
	}[h.Kind(v)]
	switch {
	case h.is(v, KindFunc) && h.IsRecord(v):
		noun = "record"
	case h.modelType(v) != 0:
		noun = "typed model value"
	}
	return "the " + noun + " " + h.Brief(v)
}

// CheckDepth limits the recursion of another package into a nested value.
func CheckDepth(depth int) { checkDepth(depth) }

func checkDepth(depth int) {
	if depth > MaxDepth {
		FailAs(Limit, "a value is nested more than %d levels deep", MaxDepth)
	}
}

func failTooManyElements() {
	FailAs(Limit, "a set, function or string has more than %d elements", MaxElements)
}
