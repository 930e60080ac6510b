package tell

import (
	"cmp"
	"fmt"
	"strings"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/view"
	"mc/model/view/notes"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
	"mc/traces/steptable"
)

// Options controls the output of this package. The zero value prints the whole trace without colors
// or Unicode symbols, wrapped at 96 columns.
type Options struct {
	Color   bool // use ANSI colors, for a terminal
	Unicode bool // use Unicode symbols in diagrams, instead of ASCII
	From    int  // the first step to print in detail; 0 is the initial state
	Until   int  // the last step to print in detail; 0 means the end of the trace
	Width   int  // the column at which lines wrap; 0 means 96

	// Unfolded makes Text print every step of a long trace in full. By default, Text prints one
	// line for each range of unimportant steps; see [CollapsedRanges].
	Unfolded bool

	// Replay, if set, is a command that replays the trace. Brief and Text print it at the end.
	Replay string

	// Short makes Comparison omit the details of each step and the final states. It also selects
	// the short layout of Page.
	Short bool

	// Replayed, if set, names the model that has reproduced the trace. Brief then starts with that
	// result.
	Replayed string

	// Script, if set, is a longer trace that begins with the printed one. Brief and Text list its
	// remaining steps.
	Script *traces.File

	// Watched, if set, adds a column to the table of steps for each expression that the user
	// watches. If that table is absent or has no room, the columns get a table of their own.
	Watched *explanation.Watched
}

// long prints the sentences of the short layout, and then each step with its changes and a diagram of the logs.
func (t *teller) long() {
	t.opening()
	if t.f.Source == nil && t.f.Property.Doc != "" {
		t.Wrap("", explanation.Requirement(t.f))
	}
	t.Wrap("", Losses(t.f)...)
	t.Wrap("", t.x.Conclusion()...)
	if t.Gap(); t.o.From <= 0 {
		t.start()
	}
	t.steps()
	if t.until() == len(t.f.Steps) {
		t.lastState()
		t.end()
		t.restOfScript()
	}
	if t.o.Watched != nil {
		t.watchTable(t.selected(t.x.Steps))
		t.Gap()
	}
}

// steps tells the steps that are asked for; of a long trace that is told whole, in
// chapters, and without those that have no news.
func (t *teller) steps() {
	heading, quiet := map[int]string{}, map[int]int{}
	if t.o.From <= 0 && t.o.Until <= 0 {
		if !t.o.Unfolded {
			quiet = CollapsedRanges(t.f)
		}
		for _, c := range t.f.Chapters() {
			heading[c.From] = Chapter(c)
		}
	}
	for i := max(t.o.From, 1); i <= t.until(); i++ {
		if h := heading[i]; h != "" {
			t.line("%s", t.Paint(term.Bold, h))
			t.line("")
		}
		if until := quiet[i]; until > 0 {
			t.Paragraph("     ", CollapsedLine(t.f, i, until))
			t.line("")
			i = until
			continue
		}
		t.step(i)
	}
}

// teller writes one story.
type teller struct {
	page.Writer
	x    *explanation.Trace // nil if the teller only draws states
	f    *traces.File
	o    Options
	sign signs
	cell int // width of a cell in the pictures, the same for the whole story
	name int // width of the lanes' names
	role int // width of their badges
	cols int // offsets to draw

	notes notes.Notes // the protocol state beside each log
}

// signs are the marks of the pictures.
type signs struct{ hw, cut, changed, arrow, to, none string }

var (
	unicodeSigns = signs{hw: "┃", cut: "×", changed: "▸", arrow: "→", to: "→", none: "·"}
	asciiSigns   = signs{hw: "|", cut: "x", changed: ">", arrow: "->", to: "->", none: "."}
)

func newTeller(f *traces.File, o Options) *teller {
	t := &teller{f: f, o: o, sign: asciiSigns}
	t.notes = explanation.NotesOf(f)
	if o.Unicode {
		t.sign = unicodeSigns
	}
	t.Color, t.Width = o.Color, cmp.Or(o.Width, 96)
	for i := 0; i < f.States() && !listsVariables(f); i++ {
		for _, lane := range f.Frame(i).View.Lanes {
			t.measure(lane)
		}
	}
	return t
}

// tellerOf returns a teller for the steps of an explanation.
func tellerOf(x *explanation.Trace, o Options) *teller {
	t := newTeller(x.File, o)
	t.x = x
	return t
}

func (t *teller) measure(lane model.Lane) {
	if lane.Log == nil {
		return
	}
	t.name = max(t.name, term.Width(lane.Name))
	t.role = max(t.role, term.Width(view.Role(lane)))
	t.cols = max(t.cols, len(lane.Log.Cells), lane.Log.HighWatermark)
	for _, c := range lane.Log.Cells {
		t.cell = max(t.cell, term.Width(view.Record(c))+1)
	}
}

func (t *teller) until() int {
	if t.o.Until > 0 {
		return min(t.o.Until, len(t.f.Steps))
	}
	return len(t.f.Steps)
}

func (t *teller) start() {
	t.line("%s", t.Paint(term.Bold, t.x.Steps[0].Title)+t.suffix(t.x.Steps[0].Marks))
	t.fields(t.f.Start.View)
	t.scene(0)
	t.picture(0)
	if t.cols > 0 {
		t.line("")
		t.Paragraph("     ", t.legendText())
	}
	t.line("")
}

// fields shows the state that a story starts in: the lanes that keep no log,
// on one line each.
func (t *teller) fields(v model.View) {
	if listsVariables(t.f) {
		t.variables(v)
		return
	}
	for _, lane := range v.Lanes {
		if lane.Log != nil || len(lane.Fields) == 0 {
			continue
		}
		told := make([]string, 0, len(lane.Fields))
		for _, f := range lane.Fields {
			if f.Value != "" {
				told = append(told, f.Name+" "+f.Value)
			}
		}
		t.line("     %s: %s", lane.Name, strings.Join(told, ", "))
	}
}

// step tells step i: title, words, changes, picture.
func (t *teller) step(i int) {
	e, step := &t.f.Steps[i-1], t.x.Steps[i]
	if t.f.Source != nil {
		t.action(step.Number, e, step.Title, step.Marks)
		if !listsVariables(t.f) {
			t.picture(i)
		}
		t.line("")
		return
	}
	rule := e.Action
	if e.Ref != "" {
		rule += ", " + e.Ref
	}
	title := fmt.Sprintf("%3d  %s", i, t.Paint(term.Bold, step.Title))
	if e.Title != e.Action || e.Ref != "" {
		title += t.Paint(term.Dim, "   ["+rule+"]")
	}
	if e.Aside {
		title += t.Paint(term.Dim, "   (not needed for the violation)")
	}
	t.line("%s", title+t.suffix(step.Marks))
	t.Paragraph("     ", e.Words)
	for _, a := range e.Arrows {
		t.line("     %s", t.Paint(term.Dim, fmt.Sprintf("%s %s %s: %s", a.From, t.sign.arrow, a.To, a.Text)))
	}
	t.changes(e.Changes)
	t.scene(i)
	t.picture(i)
	t.line("")
}

// suffix returns the marks of a step as the end of a line.
func (t *teller) suffix(marks []string) string {
	if marks == nil {
		return ""
	}
	return "   " + steptable.Mark(marks, term.Paint(t.Color))
}
