package cireport

// This file adapts output to GitHub Actions.

import (
	"fmt"
	"io"
	"sync"
	"unicode"
	"unicode/utf8"
)

// Escape returns a writer on which no text is a workflow command. The runner
// recognizes "::" at the start of a line, after any white space, and the older
// "##[" anywhere. The writer replaces the last character of either marker with
// a \u escape, which preserves the value of a JSON string.
//
// A marker may span writes, but a UTF-8 character must not.
func Escape(w io.Writer) io.Writer { return &escaper{w: w} }

type escaper struct {
	mu           sync.Mutex
	w            io.Writer
	inLine       bool // The line has a visible character.
	leadingColon bool // The previous character was a colon that began the line.
	hashes       int  // The number of consecutive '#' characters just written.
}

func (e *escaper) Write(p []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	out := make([]byte, 0, len(p))
	for rest := p; len(rest) > 0; {
		r, size := utf8.DecodeRune(rest)
		if e.completesMarker(r) {
			out = fmt.Appendf(out, `\u%04x`, r)
		} else {
			out = append(out, rest[:size]...)
		}
		rest = rest[size:]
	}
	if _, err := e.w.Write(out); err != nil {
		return 0, err
	}
	return len(p), nil
}

// completesMarker consumes r and reports whether it ends a command marker.
func (e *escaper) completesMarker(r rune) bool {
	if r >= utf8.RuneSelf && unicode.Is(unicode.Cf, r) {
		return false // String comparisons in the runner may ignore format characters.
	}
	complete := r == ':' && e.leadingColon || r == '[' && e.hashes >= 2
	e.leadingColon = r == ':' && !e.inLine
	e.inLine = r != '\n' && r != '\r' && (e.inLine || !unicode.IsSpace(r))
	if e.hashes++; r != '#' {
		e.hashes = 0
	}
	return complete
}
