package source

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	excerptWidth   = 120 // characters shown of a long line
	excerptContext = 40  // characters of a long line shown before the span
)

// Excerpt returns the first line of s with its number, and a second line with
// carets under s. It returns "" if there is no text to show.
func (s Span) Excerpt() string {
	if !s.IsValid() {
		return ""
	}
	s = s.Origin()
	at := s.Position()
	line := []rune(strings.ReplaceAll(s.File.Line(at.Line), "\t", " "))
	if len(line) == 0 {
		return ""
	}
	start, from, prefix, suffix := at.Column-1, 0, "", ""
	if len(line) > excerptWidth && start > excerptContext {
		from, prefix = start-excerptContext, "..."
	}
	if len(line) > from+excerptWidth {
		line, suffix = line[:from+excerptWidth], "..."
	}
	end := min(len(line), start+utf8.RuneCountInString(s.Text()))
	before := prefix + Escape(string(line[from:start]))
	marked := Escape(string(line[start:end]))
	number := strconv.Itoa(at.Line)
	return fmt.Sprintf("  %s | %s\n  %*s | %*s%s",
		number, strings.TrimRight(before+marked+Escape(string(line[end:]))+suffix, " "),
		len(number), "", utf8.RuneCountInString(before), "",
		strings.Repeat("^", max(1, utf8.RuneCountInString(marked))))
}

// Escape replaces control characters, line ends and invisible formatting
// characters with Go escape sequences, so that the text is safe to print.
func Escape(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsGraphic(r) {
			b.WriteRune(r)
		} else {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
	}
	return b.String()
}
