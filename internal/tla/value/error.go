package value

import (
	"fmt"
	"slices"

	"mc/model/transition"
)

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
	Overflow  bool // an integer result does not fit in 32 bits

	Full *transition.TableFull // set if the size of the table, and not its limit, caused a Memory error
}

func (e *Error) Error() string { return e.Message }

// Unwrap returns Full, if it is set.
func (e *Error) Unwrap() error {
	if e.Full == nil {
		return nil
	}
	return e.Full
}

// Fail panics with an evaluation error.
func Fail(format string, args ...any) { FailAs(Evaluation, format, args...) }

// FailAs panics with an error of the given class.
func FailAs(class Class, format string, args ...any) {
	panic(&Error{Class: class, Message: fmt.Sprintf(format, args...)})
}

// Overflow fails because an integer, which the arguments describe, is too large.
func Overflow(format string, args ...any) {
	panic(&Error{Class: Evaluation, Message: "integer overflow: " + fmt.Sprintf(format, args...) + " does not fit in 32 bits", Overflow: true})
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
	case h.IsUnfitNumber(v):
		return "the JSON number " + h.Brief(v) + ", which is not a 32-bit integer"
	case h.modelType(v) != 0:
		noun = "typed model value"
	}
	return "the " + noun + " " + h.Brief(v)
}

// TypeNote returns a clause for a message that v was not found among some values. The text of a
// model value looks like a field name, so the clause names a model value and a string that are
// spelled alike. It is empty if v and the values have no such pair.
func (h *Heap) TypeNote(v, among Value) string {
	others := h.namesIn(among)
	for _, name := range h.namesIn(v) {
		i := slices.IndexFunc(others, func(x Value) bool { return x != name && h.Text(x) == h.Text(name) })
		if i >= 0 && !slices.Contains(others, name) {
			return fmt.Sprintf("; %s differs from %s", h.describe(name), h.describe(others[i]))
		}
	}
	return ""
}

// namesIn returns the strings and model values among the outermost parts of v.
func (h *Heap) namesIn(v Value) (names []Value) {
	const maxParts = 256
	parts := []Value{v}
	for i := 0; i < min(len(parts), maxParts); i++ {
		switch h.Kind(parts[i]) {
		case KindModel, KindString:
			names = append(names, parts[i])
		case KindTuple, KindFunc, KindSet:
			items := h.Items(parts[i])
			parts = append(append(parts, h.DomainID(parts[i])), items[:min(len(items), maxParts)]...)
		}
	}
	return names
}

// Key is like Brief, but it names the type of a model value, whose text does not show it.
func (h *Heap) Key(v Value) string {
	if h.Kind(v) == KindModel {
		return h.describe(v)
	}
	return h.Brief(v)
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
