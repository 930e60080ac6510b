package tlatext

import "strings"

// Lines breaks a value or formula into lines of about the given width. It breaks only
// inside brackets, never inside a string, and indents to show the nesting.
func Lines(text string, width int) []string {
	const maxLaidOut = 4 << 20
	if len(text) > maxLaidOut {
		return []string{text}
	}
	l := layout{width: width}
	l.write(text, 2, startDepth(text))
	return append(l.lines, string(l.line))
}

type layout struct {
	width int
	lines []string
	line  []byte // the unfinished line
}

func (l *layout) add(text string) { l.line = append(l.line, text...) }

// fits leaves room for a separator or for closing brackets after text.
func (l *layout) fits(text string) bool { return len(l.line)+len(text)+len(" @@") <= l.width }

func (l *layout) newLine(indent int) {
	l.lines = append(l.lines, strings.TrimRight(string(l.line), " "))
	l.line = append(l.line[:0], strings.Repeat(" ", indent)...)
}

// write adds text, which is an item of a list with the given indentation.
func (l *layout) write(text string, indent, depth int) {
	if l.fits(text) || depth > maxDepth {
		l.add(text)
		return
	}
	written, open := 0, 0
	for i := 0; i < len(text); {
		length, nesting := token(text[i:])
		switch open += nesting; {
		case nesting > 0 && open == 1:
			l.add(text[written : i+length])
			written = i + length
		case nesting < 0 && open == 0:
			l.list(text[written:i], indent, depth)
			written = i
		}
		i += length
	}
	l.add(text[written:])
}

// list adds the text between two brackets. Short items share a line.
func (l *layout) list(text string, outer, depth int) {
	if l.fits(text) || len(text) < 8 {
		l.add(text)
		return
	}
	separator := notations[Function].separator
	items, _ := split(text, separator)
	if len(items) == 1 {
		separator = notations[Set].separator
		items, _ = split(text, separator)
	}
	indent := len(l.line)
	if indent > outer+l.width/4 {
		indent = outer + 2
		l.newLine(indent)
	}
	itemStart := len(l.lines)
	for i, item := range items {
		if i > 0 {
			if l.add(separator); !l.fits(item) || len(l.lines) > itemStart {
				l.newLine(indent)
			}
		}
		itemStart = len(l.lines)
		l.write(item, indent, depth+1)
	}
}
