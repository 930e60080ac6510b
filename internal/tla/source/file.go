// Package source holds the text of TLA+ modules and configurations, positions
// in that text, and the diagnostics that refer to them.
//
// A File is immutable, so files and spans may be shared between goroutines.
package source

import (
	"fmt"
	"slices"
	"sort"
	"strings"
	"unicode/utf8"

	"mc/internal/base/textenc"
)

// A File is a decoded source file.
type File struct {
	Name string // the path that diagnostics show
	Text string // valid UTF-8 without a byte order mark; lines end in "\n"

	data       []byte // before decoding; nil if Text has all of its information
	lineStarts []Pos

	// If Text contains a PlusCal translation, origin is the user's file, and locate
	// converts a range of Text to the range of origin from which it was made.
	origin *File
	locate func(start, end int) (from, to int)
}

// Translated returns a file with the given text, whose spans report their
// positions in f. The text may be that of f.
func (f *File) Translated(text string, locate func(start, end int) (from, to int)) *File {
	t := NewFile(f.Name, []byte(text))
	t.origin, t.locate = f, locate
	return t
}

// NewFile decodes data with [textenc.Decode]. The lexer refuses undecoded characters outside comments.
func NewFile(name string, data []byte) *File {
	f := &File{Name: name, Text: textenc.Decode(data), lineStarts: []Pos{0}}
	if !utf8.Valid(data) {
		f.data = slices.Clone(data)
	}
	for offset := 0; ; {
		i := strings.IndexByte(f.Text[offset:], '\n')
		if i < 0 {
			return f
		}
		offset += i + 1
		f.lineStarts = append(f.lineStarts, Pos(offset))
	}
}

// IsValid reports whether the user's file has no undecodable byte, for which a U+FFFD in Text could stand.
func (f *File) IsValid() bool {
	return textenc.IsValid(f.data) && (f.origin == nil || f.origin.IsValid())
}

// Digest returns the [textenc.Digest] of the file.
func (f *File) Digest() string {
	if f.data != nil {
		return textenc.Digest(f.data)
	}
	return textenc.Digest([]byte(f.Text))
}

// Line returns line n without its line end, or "" if there is no such line.
// The first line is line 1.
func (f *File) Line(n int) string {
	if n < 1 || n > len(f.lineStarts) {
		return ""
	}
	line, _, _ := strings.Cut(f.Text[f.lineStarts[n-1]:], "\n")
	return line
}

// Position converts an offset to a line and column. A nil File gives the zero
// Position.
func (f *File) Position(p Pos) Position {
	if f == nil {
		return Position{}
	}
	line := sort.Search(len(f.lineStarts), func(i int) bool { return f.lineStarts[i] > p })
	return Position{f.Name, line, 1 + utf8.RuneCountInString(f.Text[f.lineStarts[line-1]:p])}
}

// A Pos is a byte offset into the Text of a File.
type Pos int32

// A Position is a location as editors show it. Line and Column start at 1.
// Column counts code points, so a tab counts as one.
type Position struct {
	File         string
	Line, Column int
}

// String returns "file:line:column", or "" for the zero Position.
func (p Position) String() string {
	if p.Line == 0 {
		return Escape(p.File)
	}
	return fmt.Sprintf("%s:%d:%d", Escape(p.File), p.Line, p.Column)
}

// A Span is the text from Start up to, but not including, End. The zero Span
// means that there is no location, and every method accepts it.
type Span struct {
	File       *File
	Start, End Pos
}

// IsValid reports whether s has a location.
func (s Span) IsValid() bool { return s.File != nil }

// Where returns s. Nodes that embed a Span use it to satisfy interfaces.
func (s Span) Where() Span { return s }

// Origin returns the text that the user wrote for s. That is s itself, unless
// its file contains a PlusCal translation.
func (s Span) Origin() Span {
	if s.File == nil || s.File.origin == nil {
		return s
	}
	from, to := s.File.locate(int(s.Start), int(s.End))
	return Span{s.File.origin, Pos(from), Pos(to)}
}

// OnDisk is like Origin, but keeps a span of a translation that is stored in the user's file.
func (s Span) OnDisk() Span {
	if s.File != nil && s.File.origin != nil && len(s.File.origin.Text) == len(s.File.Text) {
		return Span{s.File.origin, s.Start, s.End}
	}
	return s.Origin()
}

// Position returns the position of the first character of the origin.
func (s Span) Position() Position {
	s = s.Origin()
	return s.File.Position(s.Start)
}

// EndPosition returns the position just after the last character of the origin.
func (s Span) EndPosition() Position {
	s = s.Origin()
	return s.File.Position(s.End)
}

// String returns "file:line:column".
func (s Span) String() string { return s.Position().String() }

// To returns the smallest span that covers s and t, or s if they lie in
// different files.
func (s Span) To(t Span) Span {
	if s.File != t.File {
		return s
	}
	return Span{s.File, min(s.Start, t.Start), max(s.End, t.End)}
}

// Text returns the source text, unescaped.
func (s Span) Text() string {
	if s.File == nil {
		return ""
	}
	return s.File.Text[s.Start:s.End]
}

// Summary returns the source text on one line, escaped, and truncated after
// limit characters.
func (s Span) Summary(limit int) string {
	text := []rune(strings.Join(strings.Fields(s.Text()), " "))
	if len(text) > limit {
		return Escape(string(text[:limit])) + "..."
	}
	return Escape(string(text))
}
