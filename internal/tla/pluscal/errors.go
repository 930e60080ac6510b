package pluscal

import (
	"errors"
	"fmt"
	"strings"
)

// Limits on an algorithm. They keep a damaged or generated file from using up
// the stack or the memory, and are far above what a handwritten algorithm needs.
const (
	maxDepth       = 200      // nested statements; each variable of a with statement is one level
	maxExpansion   = 1 << 20  // tokens and statements that macro calls and procedure calls produce
	maxTranslation = 16 << 20 // bytes
	maxNames       = 10_000   // variables, labels, procedures and processes
)

// ErrNoAlgorithm means that a module contains no PlusCal algorithm.
var ErrNoAlgorithm = errors.New("the module has no PlusCal algorithm: no comment contains " + Keywords)

// Keywords names the two ways to begin an algorithm, for messages.
const Keywords = "--algorithm or --fair algorithm"

// Pos is a position in a module. Lines and columns count from 1, and a tab
// advances to the next multiple of eight columns.
type Pos struct {
	Line, Col int
	Offset    int // in bytes
}

func (p Pos) String() string { return fmt.Sprintf("line %d, column %d", p.Line, p.Col) }

// Place is the position of a statement. If the statement comes from a macro,
// Call is the position of the macro call in the body of the algorithm.
type Place struct {
	Pos
	Call Pos
}

func (p Place) String() string {
	if p.Call.Line > 0 {
		return fmt.Sprintf("%v of macro called at %v", p.Pos, p.Call)
	}
	return p.Pos.String()
}

// Error is a mistake in an algorithm or in the lines around its translation.
type Error struct {
	Place
	Msg string
	// Others lists further statements that lack a label.
	Others []Place
}

func (e *Error) Error() string { return fmt.Sprintf("%v: %s", e.Place, e.Msg) }

// Note describes the further places, or returns "".
func (e *Error) Note() string {
	var notes []string
	if e.Call.Line > 0 {
		notes = append(notes, fmt.Sprintf("in the macro called at line %d", e.Call.Line))
	}
	var lines []string
	for _, at := range e.Others[:min(len(e.Others), 20)] {
		lines = append(lines, fmt.Sprint(at.inBody().Line))
	}
	if len(lines) > 0 {
		notes = append(notes, "labels are also missing at line "+strings.Join(lines, ", "))
	}
	return strings.Join(notes, "; ")
}

// fail stops the translation. The exported functions recover the error with catch.
func fail(at Place, format string, args ...any) {
	panic(&Error{Place: at, Msg: fmt.Sprintf(format, args...)})
}

func failAt(at Pos, format string, args ...any) { fail(Place{Pos: at}, format, args...) }

func catch(err *error) {
	switch r := recover().(type) {
	case nil:
	case *Error:
		*err = r
	default:
		panic(r)
	}
}

// budget counts the tokens and statements that a translation has generated.
type budget int

func (b *budget) spend(n int, at Place) {
	if *b += budget(n); *b > maxExpansion {
		fail(at, "the calls in the algorithm expand to more than %d tokens; use fewer nested macros", maxExpansion)
	}
}
