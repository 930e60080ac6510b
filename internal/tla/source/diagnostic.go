package source

import (
	"fmt"
	"strings"

	"mc/model/transition"
)

// A Class says what kind of problem a Diagnostic reports.
type Class int

// The classes of diagnostics.
const (
	Syntax        Class = iota // a module does not parse
	Semantic                   // a name, arity or level is wrong, or a module is missing
	Configuration              // the configuration does not parse or does not fit the module
	Unsupported                // the input is valid, but the checker lacks the feature
	Assumption                 // an ASSUME is false
	Assertion                  // the first argument of Assert is false
	Evaluation                 // an expression has no value
	Limit                      // a size or depth limit was exceeded
)

var classes = [...]struct{ name, heading string }{
	Syntax:        {"syntax", "syntax error"},
	Semantic:      {"semantic", "semantic error"},
	Configuration: {"configuration", "configuration error"},
	Unsupported:   {"unsupported", "unsupported"},
	Assumption:    {"assumption", "assumption violated"},
	Assertion:     {"assertion", "assertion failed"},
	Evaluation:    {"evaluation", "evaluation error"},
	Limit:         {"limit", "limit exceeded"},
}

// String returns the name of the class in lower case.
func (c Class) String() string { return classes[c].name }

// A Diagnostic is an error in a module or configuration. Its fields hold
// unescaped text in lower case, without a final period.
type Diagnostic struct {
	Class   Class
	Span    Span   // may be zero
	Message string // the cause, on one line
	Remedy  string // what the user can do; may be empty
	Notes   []Note
	Cause   transition.Cause
	Name    string // see transition.SourceError
	Needs   transition.Need

	WrongType   bool // an operand is another kind of value than the operation needs
	Overflow    bool // an integer result does not fit in 32 bits
	IsUsage     bool // the mistake is in a setting of the command, and not in a file
	Misspelling bool // Remedy only suggests another spelling of a name

	Subject string        // errors with the same subject, if it is not empty, have one remedy
	More    []*Diagnostic // the further errors of the same modules
}

// WithNeed sets the need and returns d.
func (d *Diagnostic) WithNeed(n transition.Need) *Diagnostic {
	d.Needs = n
	return d
}

// WithSpelling sets a remedy that suggests another spelling of a name, and returns d.
func (d *Diagnostic) WithSpelling(suggestion string) *Diagnostic {
	d.Remedy, d.Misspelling = suggestion, true
	return d
}

// WithCause sets the cause and returns d.
func (d *Diagnostic) WithCause(c transition.Cause) *Diagnostic {
	d.Cause = c
	return d
}

// A Note adds a value, a caller or a related definition to a Diagnostic.
type Note struct {
	Span    Span // may be zero
	Message string
}

// Errorf returns a Diagnostic with a formatted message.
func Errorf(class Class, at Span, format string, args ...any) *Diagnostic {
	return &Diagnostic{Class: class, Span: at, Message: fmt.Sprintf(format, args...)}
}

// WithRemedy sets the remedy and returns d.
func (d *Diagnostic) WithRemedy(format string, args ...any) *Diagnostic {
	d.Remedy = fmt.Sprintf(format, args...)
	return d
}

// WithNote appends a note and returns d.
func (d *Diagnostic) WithNote(at Span, format string, args ...any) *Diagnostic {
	d.Notes = append(d.Notes, Note{at, fmt.Sprintf(format, args...)})
	return d
}

// Headline returns the location, class and cause on one line.
func (d *Diagnostic) Headline() string {
	return located(d.Span, classes[d.Class].heading+": "+d.Message)
}

// Error returns the headline, excerpt, notes and remedy on separate lines,
// with control characters escaped.
func (d *Diagnostic) Error() string {
	lines := []string{d.Headline()}
	if excerpt := d.Span.Excerpt(); excerpt != "" {
		lines = append(lines, excerpt)
	}
	for _, n := range d.Notes {
		lines = append(lines, "  "+located(n.Span, n.Message))
	}
	if d.Remedy != "" {
		lines = append(lines, "  hint: "+Escape(d.Remedy))
	}
	for _, more := range d.More {
		lines = append(lines, more.Error())
	}
	return strings.Join(lines, "\n")
}

func located(at Span, message string) string {
	if !at.IsValid() {
		return Escape(message)
	}
	return at.String() + ": " + Escape(message)
}

// Catch, when deferred, stores a Diagnostic from a panic in *err.
func Catch(err *error) {
	switch r := recover().(type) {
	case nil:
	case *Diagnostic:
		*err = r
	default:
		panic(r)
	}
}
