package tell

import (
	"io"
	"strings"

	"mc/internal/tlatext"
	"mc/internal/traceview/views"
	"mc/internal/traceview/words"
	"mc/model"
	"mc/term"
	"mc/traces"
)

// listsVariables reports whether f is a TLA+ trace that shows its variables instead of a diagram.
func listsVariables(f *traces.File) bool { return f.Source != nil && !views.HasLogs(f.Start.View) }

// drawn returns f with the views of its diagram, if it has one.
func drawn(f *traces.File) *traces.File {
	f, _ = f.Diagram() // diagramProblem reports the error.
	return f
}

// drawingTeller is newTeller for output that prefers the diagram of a TLA+ trace to its variables.
func drawingTeller(f *traces.File, o Options) *teller { return newTeller(drawn(f), o) }

// diagramProblem says why a TLA+ trace lacks the diagram that its module defines.
func (t *teller) diagramProblem(indent string) {
	if _, err := t.f.Diagram(); err != nil {
		t.Paragraph(indent, "warning: "+words.Sentence(term.Visible(err.Error()))+" The trace lists the variables instead.")
	}
}

// variables prints a state of a TLA+ trace as a conjunction.
func (t *teller) variables(v model.View) {
	for _, lane := range v.Lanes {
		for _, f := range lane.Fields {
			t.Conjunct(f.Name + " = " + f.Value)
		}
	}
}

// action prints step i of a TLA+ trace: the action, its source line and what it changed.
func (t *teller) action(i int, marks []string) { t.numbered(i, &t.f.Steps[i-1], marks) }

func (t *teller) numbered(i int, e *traces.Event, marks []string) {
	title := strings.Join(tlatext.Lines(term.Visible(e.Title), t.Width-5), "\n     ")
	suffix := t.Paint(term.Dim, "   at "+term.Visible(e.Ref))
	if e.Aside {
		suffix += t.Paint(term.Dim, "   (not needed for the violation)")
	}
	if len(marks) > 0 {
		suffix += t.Paint(term.Bold, "   <- "+strings.Join(marks, ", "))
	}
	t.line("%3d  %s%s", i, t.Paint(term.Bold, title), suffix)
	t.changes(e.Changes)
}

// behavior prints the initial state and every step of a TLA+ trace.
func (t *teller) behavior() {
	t.titleLine(0, marks(t.f, 0, 0))
	t.variables(t.f.Start.View)
	for i := 1; i < t.f.States(); i++ {
		t.action(i, marks(t.f, i, 0))
	}
	t.closingStep()
}

// closingStep prints the step that closes the cycle of a TLA+ trace, and reports whether there is one.
func (t *teller) closingStep() bool {
	l := t.f.Loop
	if l == nil || l.View == nil {
		return false
	}
	t.numbered(t.f.States(), &traces.Event{Title: l.Title, Ref: l.Ref, Changes: traces.Diff(t.f.Last().View, *l.View)}, []string{"cycle ends"})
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

// Behavior prints only the states and steps of a TLA+ trace.
func Behavior(w io.Writer, f *traces.File, o Options) error {
	t := newTeller(f, o)
	t.behavior()
	return t.Flush(w)
}
