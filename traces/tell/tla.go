package tell

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/term"
	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation"
)

// listsVariables reports whether f is a TLA+ trace that shows its variables instead of a diagram.
func listsVariables(f *traces.File) bool { return f.Source != nil && !view.HasLogs(f.Start.View) }

// drawn returns f with the views of its diagram, if it has one.
func drawn(f *traces.File) *traces.File {
	f, _ = f.Diagram() // The explanation reports the error.
	return f
}

// variables prints a state of a TLA+ trace as a conjunction.
func (t *teller) variables(v model.View) {
	for _, lane := range v.Lanes {
		for _, f := range lane.Fields {
			t.Conjunct(f.Name + " = " + f.Value)
		}
	}
}

// action prints a step of a TLA+ trace: its title, its source line and what it changed.
func (t *teller) action(number string, e *traces.Event, title string, marks []string) {
	lines := tlatext.Lines(term.Visible(title), t.Width-5)
	if title != e.Title { // The effects are prose.
		lines = slices.Collect(term.Wrap("", term.Visible(title), t.Width-5))
	}
	suffix := t.Paint(term.Dim, "   at "+term.Visible(e.Ref))
	if e.Aside {
		suffix += t.Paint(term.Dim, "   (not needed for the violation)")
	}
	t.line("%3s  %s%s", number, t.Paint(term.Bold, strings.Join(lines, "\n     ")), suffix+t.suffix(marks))
	t.changes(e.Changes)
}

// closingStep prints the step that closes the cycle of a TLA+ trace, and reports whether there is one.
func (t *teller) closingStep() bool {
	l := t.f.Loop
	if l == nil || l.View == nil {
		return false
	}
	e := &traces.Event{Title: l.Title, Ref: l.Ref, Changes: traces.Diff(t.f.Last().View, *l.View)}
	t.action(strconv.Itoa(t.f.States()), e, e.Title, t.x.Closing)
	return true
}

// lastState prints all variables at the end of a TLA+ trace, whose steps show only changes.
func (t *teller) lastState() {
	if listsVariables(t.f) && len(t.f.Steps) > 0 {
		t.line("%s", t.Paint(term.Bold, "last state"))
		t.variables(t.f.Last().View)
		t.line("")
	}
}

// Behavior prints only the states and steps of a TLA+ trace, without a verdict or an explanation.
// The mc command uses it for the trace that leads to an evaluation error.
func Behavior(w io.Writer, f *traces.File, o Options) error {
	t := tellerOf(explanation.OfTrace(f), o)
	t.stateTable(t.x.Steps)
	t.closingStep()
	return t.Flush(w)
}
