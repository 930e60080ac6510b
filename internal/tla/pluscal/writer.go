package pluscal

import (
	"fmt"
	"strings"
)

// writer builds the lines of a translation and records where each piece came from.
type writer struct {
	lines   []string
	origins [][]origin // for each finished line
	size    int

	line     strings.Builder
	col      int // the width of line
	current  []origin
	declared map[string]Pos // while the variables are being declared, their positions
	at       Pos            // the statement or declaration being written
}

// origin says that the text from column col of a line (counted from 0) was
// written for the source text at pos.
type origin struct {
	col    int
	pos    Pos
	copied int // the length in bytes of the source token, if the text is a copy of it
}

func (w *writer) write(s string) {
	if n := len(w.current); n == 0 || w.current[n-1].pos != w.at || w.current[n-1].copied > 0 {
		w.current = append(w.current, origin{w.col, w.at, 0})
	}
	w.raw(s)
}

// grow counts n more bytes of output.
func (w *writer) grow(n int) {
	if w.size += n; w.size > maxTranslation {
		failAt(w.at, "the translation is larger than %d MiB; use fewer variables, labels or macro calls", maxTranslation>>20)
	}
}

func (w *writer) raw(s string) {
	w.grow(len(s))
	w.line.WriteString(s)
	w.col += width(s)
}

func (w *writer) printf(format string, args ...any) { w.write(fmt.Sprintf(format, args...)) }

// newline ends the line and indents the next one.
func (w *writer) newline(indent int) {
	w.lines, w.origins = append(w.lines, w.line.String()), append(w.origins, w.current)
	w.line.Reset()
	w.col, w.current = 0, nil
	w.size++
	w.pad(indent)
}

func (w *writer) pad(col int) { w.raw(strings.Repeat(" ", max(0, col-w.col))) }

// endDefinition ends the line and leaves a blank line.
func (w *writer) endDefinition() {
	w.newline(0)
	w.newline(0)
}

// expr writes an expression with its left edge at the current column.
func (w *writer) expr(e expr) {
	left := w.col
	for i, col := range e.columns() {
		t := e[i]
		for range t.breaks {
			w.newline(left)
		}
		w.pad(left + col)
		if t.pos.Line == 0 {
			w.write(t.text)
			continue
		}
		w.current = append(w.current, origin{w.col, t.pos, len(t.text)})
		w.raw(t.text)
	}
}

// render returns the lines of an expression.
func (e expr) render() []string {
	var w writer
	w.expr(e)
	w.newline(0)
	return w.lines
}

// commaList writes names, and continues at column indent before a name that would end beyond limit.
func (w *writer) commaList(names []string, indent, limit int) {
	for i, name := range names {
		if i > 0 {
			w.write(", ")
		}
		if w.col+len(name) > limit && i > 0 {
			w.newline(indent)
		}
		if at, ok := w.declared[name]; ok {
			w.at = at
		}
		w.write(name)
	}
}
