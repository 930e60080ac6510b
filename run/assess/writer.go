package assess

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"mc/term"
)

// writer builds a wrapped report.
type writer struct {
	know  *Know
	paint term.Paint
	width int
	out   strings.Builder
}

var begins = regexp.MustCompile(`^( *(\* |\d+\. )?)`)

// line writes a paragraph. Continuation lines align after its indent, bullet or number.
func (t *writer) line(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	mark := begins.FindString(text)
	t.hanging(mark, text[len(mark):], nil)
}

// field writes a labelled paragraph.
func (t *writer) field(label, text string) { t.hanging(term.Pad(label+":", 14), text, nil) }

// heading starts a section.
func (t *writer) heading(color term.Color, text string) {
	if t.out.Len() > 0 {
		t.out.WriteByte('\n')
	}
	t.hanging("", text, &color)
}

func (t *writer) hanging(mark, text string, color *term.Color) {
	mark = term.Visible(mark)
	indent := strings.Repeat(" ", term.Width(mark))
	for line := range term.Wrap(indent, term.Visible(strings.ReplaceAll(text, "\n", `\n`)), t.width) {
		line = strings.TrimPrefix(line, indent)
		if color != nil {
			line = t.paint.Text(*color, line)
		}
		t.out.WriteString(mark + line + "\n")
		mark = indent
	}
}

func (t *writer) flush(w io.Writer) error {
	_, err := io.WriteString(w, t.out.String())
	return err
}

// sentence capitalizes a clause and ends it with a period.
func sentence(clause string) string {
	if clause == "" {
		return ""
	}
	first, size := utf8.DecodeRuneInString(clause)
	return string(unicode.ToUpper(first)) + clause[size:] + "."
}

// abridged joins the first few items of a list and counts the rest.
func abridged(items []string, most int) string {
	if len(items) <= most {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:most], ", "), len(items)-most)
}

// columns are where text is wrapped: a readable length where there is no terminal.
func columns(terminal int) int {
	const readable = 100
	if terminal <= 0 {
		return readable
	}
	return min(terminal, readable)
}
