package page

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"mc/internal/base/term"
	"mc/internal/base/tlatext"
)

const defaultWidth = 96

// Writer formats the lines, paragraphs and tables of every command.
type Writer struct {
	strings.Builder
	Color bool
	Width int // 0 selects the default
}

// Paint returns text in a color, if the writer has colors.
func (w *Writer) Paint(c term.Color, text string) string { return term.Paint(w.Color).Text(c, text) }

// Printf writes formatted text as it is.
func (w *Writer) Printf(format string, args ...any) { fmt.Fprintf(w, format, args...) }

// Line writes a line without its trailing spaces.
func (w *Writer) Line(text string) { w.WriteString(strings.TrimRight(text, " ") + "\n") }

// Flush writes the text to out.
func (w *Writer) Flush(out io.Writer) error {
	_, err := io.WriteString(out, w.String())
	return err
}

// Gap ends a section with one blank line.
func (w *Writer) Gap() {
	if w.Len() > 0 && !strings.HasSuffix(w.String(), "\n\n") {
		w.WriteByte('\n')
	}
}

// Heading starts a section.
func (w *Writer) Heading(text string) {
	w.Gap()
	w.Line(w.Paint(term.Bold, text))
}

// Paragraph wraps text, which may have colors, to the right of a label.
func (w *Writer) Paragraph(label, text string) {
	const leastWidth = 16
	indent := strings.Repeat(" ", term.Width(label))
	for line := range term.Wrap("", text, max(cmp.Or(w.Width, defaultWidth)-len(indent), leastWidth)) {
		w.Line(label + line)
		label = indent
	}
}

// Wrap writes paragraphs to the right of a label, and makes their control characters visible.
// It wraps only the first line of a paragraph, because further lines quote a command or a source file.
func (w *Writer) Wrap(label string, paragraphs ...string) {
	indent := strings.Repeat(" ", term.Width(label))
	for _, text := range paragraphs {
		first, quoted, _ := strings.Cut(term.Visible(text), "\n")
		if w.Paragraph(label, first); first != "" {
			label = indent
		}
		for line := range strings.Lines(quoted) {
			w.Line(indent + strings.TrimSuffix(line, "\n"))
		}
	}
}

// facts writes a list to the right of its label, or nothing if the list is empty.
func (w *Writer) facts(label string, list []string) {
	if len(list) > 0 {
		w.Wrap(label, strings.Join(list, ", "))
	}
}

// Conjunct writes one formula of a bulleted TLA+ list.
func (w *Writer) Conjunct(formula string) {
	const bullet, indent = `     /\ `, "\n        "
	w.Line(bullet + strings.Join(tlatext.Lines(term.Visible(formula), cmp.Or(w.Width, defaultWidth)-len(bullet)), indent))
}

// rows writes the verdicts in one column, and their subjects in another. An expected failure is not red.
func (w *Writer) rows(rows []Row, status Verdict) {
	width := 0
	for _, r := range rows {
		width = max(width, len(r.Label()))
	}
	for _, r := range rows {
		color := r.Verdict.Color()
		if color == term.BoldRed && status == OK {
			color = term.Bold
		}
		label := "  " + term.Pad(w.Paint(color, r.Label()), width+2)
		if r.Unwrapped {
			w.Line(label + term.Visible(r.Text))
		} else {
			w.Wrap(label, r.Text)
		}
		w.Wrap(strings.Repeat(" ", width+6), r.Below...)
	}
}

// JSON writes a value without escaping HTML. If indent is empty, the value takes one line.
func JSON(w io.Writer, value any, indent string) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", indent)
	return e.Encode(value)
}

// OneLine makes the control characters and the line breaks of an input's text visible.
func OneLine(text string) string { return strings.ReplaceAll(term.Visible(text), "\n", `\n`) }
