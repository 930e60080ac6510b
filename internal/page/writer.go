package page

import (
	"cmp"
	"strings"

	"mc/term"
)

const defaultWidth = 96

// Writer formats the parts of a page. The methods that wrap text make its control characters visible.
type Writer struct {
	strings.Builder
	Color bool
	Width int // 0 selects the default
}

// Paint returns text in a color, if the writer has colors.
func (w *Writer) Paint(c term.Color, text string) string { return term.Paint(w.Color).Text(c, text) }

// Line writes a line as it is.
func (w *Writer) Line(text string) { w.WriteString(text + "\n") }

// Gap ends a section with one blank line.
func (w *Writer) Gap() {
	if w.Len() > 0 && !strings.HasSuffix(w.String(), "\n\n") {
		w.WriteByte('\n')
	}
}

// Wrap writes paragraphs to the right of a label. It wraps only the first line of a paragraph,
// because further lines quote a command or a source file.
func (w *Writer) Wrap(label string, paragraphs ...string) {
	const leastWidth = 30
	indent := strings.Repeat(" ", term.Width(label))
	for _, text := range paragraphs {
		first, quoted, _ := strings.Cut(term.Visible(text), "\n")
		for line := range term.Wrap("", first, max(cmp.Or(w.Width, defaultWidth)-len(indent), leastWidth)) {
			w.Line(label + line)
			label = indent
		}
		for line := range strings.Lines(quoted) {
			w.Line(indent + strings.TrimSuffix(line, "\n"))
		}
	}
}

// rows writes the verdicts in one column, and their subjects in another. An expected failure is not red.
func (w *Writer) rows(rows []Row, status Verdict) {
	width := 0
	for _, r := range rows {
		width = max(width, len(r.label()))
	}
	for _, r := range rows {
		color := r.Verdict.Color()
		if color == term.BoldRed && status == OK {
			color = term.Bold
		}
		label := "  " + term.Pad(w.Paint(color, r.label()), width+2)
		if r.Unwrapped {
			w.Line(label + term.Visible(r.Text))
		} else {
			w.Wrap(label, r.Text)
		}
		w.Wrap(strings.Repeat(" ", width+6), r.Below...)
	}
}
