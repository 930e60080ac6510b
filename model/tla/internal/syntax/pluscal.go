package syntax

import (
	"regexp"
	"slices"
	"strings"

	"mc/model/tla/internal/source"
)

var algorithmStart = regexp.MustCompile(`--(?:fair\s+)?algorithm\b`)

// findPlusCal locates a PlusCal algorithm and reports whether any token lies
// between the translator's markers.
func findPlusCal(f *source.File, tokens []Token) (at source.Span, translated bool) {
	match := algorithmStart.FindStringIndex(f.Text)
	if match == nil {
		return source.Span{}, false
	}
	at = source.Span{File: f, Start: source.Pos(match[0]), End: source.Pos(match[1])}
	begin, end := strings.Index(f.Text, "BEGIN TRANSLATION"), strings.LastIndex(f.Text, "END TRANSLATION")
	if end < begin {
		end = len(f.Text)
	}
	return at, begin >= 0 && slices.ContainsFunc(tokens, func(t Token) bool {
		return t.Kind == Identifier && begin < int(t.Span.Start) && int(t.Span.Start) < end
	})
}
