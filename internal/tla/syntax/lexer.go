package syntax

import (
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"mc/internal/base/textenc"
	"mc/internal/tla/source"
)

const tabWidth = 8

// Tokenize splits text into tokens, the last of which is EndOfInput. If text
// contains a module, the tokens stop at the end of that module.
func Tokenize(text source.Span) ([]Token, error) {
	tokens, problem := tokenize(text, tabWidth)
	if problem != nil {
		return nil, problem
	}
	return tokens, nil
}

// tokenize ends the list with an invalid token after a lexical error, so that
// the parser can report an earlier syntax error first.
func tokenize(text source.Span, tabWidth int32) ([]Token, *source.Diagnostic) {
	l := lexer{file: text.File, text: text.File.Text[:text.End], tabWidth: tabWidth}
	l.advance(int(text.Start))
	var tokens []Token
	end, openModules := text.Start, 0
	for {
		t, problem := l.next()
		if len(tokens) == MaxTokens && t.Kind != EndOfInput {
			problem = source.Errorf(source.Limit, t.Span, "the input has more than %d tokens", MaxTokens).
				WithRemedy("split it into several modules")
		}
		if problem != nil {
			return append(tokens, Token{Span: problem.Span, Kind: invalid}), problem
		}
		if t.Kind == EndOfInput {
			break
		}
		tokens, end = append(tokens, t), t.Span.End
		if t.Text == moduleStart {
			openModules++
		} else if t.Text == moduleEnd {
			if openModules--; openModules == 0 {
				break
			}
		}
	}
	return append(tokens, Token{Span: source.Span{File: text.File, Start: end, End: end}}), nil
}

type lexer struct {
	file   *source.File
	text   string
	offset int
	width  int32 // columns before offset on its line

	tabWidth int32
}

// advance skips size bytes. It counts columns as SANY does: in UTF-16 code
// units, with a tab stop every tabWidth columns.
func (l *lexer) advance(size int) {
	for _, r := range l.text[l.offset : l.offset+size] {
		switch r {
		case '\n':
			l.width = 0
		case '\t':
			l.width += l.tabWidth - l.width%l.tabWidth
		default:
			l.width += int32(utf16.RuneLen(r))
		}
	}
	l.offset += size
}

// span returns the next size bytes.
func (l *lexer) span(size int) source.Span {
	return source.Span{File: l.file, Start: source.Pos(l.offset), End: source.Pos(l.offset + size)}
}

func (l *lexer) next() (Token, *source.Diagnostic) {
	if problem := l.skipSpace(); problem != nil || l.offset == len(l.text) {
		return Token{}, problem
	}
	rest := l.text[l.offset:]
	t, size := scan(rest)
	if t.Kind == invalid {
		return Token{}, l.explain(rest, size)
	}
	if i := strings.IndexRune(rest[:size], utf8.RuneError); i >= 0 && !l.file.IsValid() { // in a string
		l.advance(i)
		return Token{}, encodingError(l.span(utf8.RuneLen(utf8.RuneError)))
	}
	t.Span, t.column = l.span(size), l.width+1
	l.advance(size)
	return t, nil
}

// explain describes why scanning rest failed after size bytes.
func (l *lexer) explain(rest string, size int) *source.Diagnostic {
	r, runeSize := utf8.DecodeRuneInString(rest[size:])
	if rest[0] == '"' && r == '\\' {
		l.advance(size)
		return source.Errorf(source.Syntax, l.span(1), "unknown escape sequence in a string").
			WithRemedy(`write \\ for a backslash; the other escape sequences are \", \n, \t, \r and \f`)
	}
	if rest[0] == '"' {
		return source.Errorf(source.Syntax, l.span(size), "the string is not closed").
			WithRemedy(`add " before the end of the line`)
	}
	if textenc.IsUndecoded(r) {
		return encodingError(l.span(runeSize))
	}
	d := source.Errorf(source.Syntax, l.span(runeSize), "unexpected character %q (%U)", r, r)
	switch {
	case unicode.Is(unicode.Quotation_Mark, r):
		return d.WithRemedy(`use the ASCII characters " for a string and ' for a prime`)
	case unicode.IsLetter(r):
		return d.WithRemedy("use only ASCII letters, digits and underscores in names")
	}
	return d.WithRemedy("remove the character or move it into a comment")
}

func encodingError(at source.Span) *source.Diagnostic {
	return source.Errorf(source.Syntax, at, "%v", textenc.ErrNotUTF8)
}

// skipSpace skips white space and comments.
func (l *lexer) skipSpace() *source.Diagnostic {
	for {
		rest := strings.TrimLeftFunc(l.text[l.offset:], unicode.IsSpace)
		l.advance(len(l.text) - l.offset - len(rest))
		switch {
		case strings.HasPrefix(rest, `\*`):
			line, _, _ := strings.Cut(rest, "\n")
			l.advance(len(line))
		case strings.HasPrefix(rest, "(*"):
			size := scanComment(rest)
			if size == 0 {
				return source.Errorf(source.Syntax, l.span(2), "the comment is not closed").
					WithRemedy("comments nest, so each (* needs its own *)")
			}
			l.advance(size)
		default:
			return nil
		}
	}
}

// scanComment returns the length of a block comment, or 0 if it has no end.
func scanComment(s string) int {
	depth := 0
	for i := 0; i+2 <= len(s); i++ {
		switch s[i : i+2] {
		case "(*":
			depth++
			i++
		case "*)":
			if depth--; depth == 0 {
				return i + 2
			}
			i++
		}
	}
	return 0
}

// scan returns the longest token at the start of s, and its length.
func scan(s string) (Token, int) {
	switch {
	case isWordByte(s[0]):
		return scanWord(s)
	case s[0] == '"':
		return scanString(s)
	case strings.HasPrefix(s, separator):
		text, size := scanDashes(s)
		return Token{Kind: Punctuation, Text: text}, size
	case strings.HasPrefix(s, moduleEnd):
		return Token{Kind: Punctuation, Text: moduleEnd}, len(s) - len(strings.TrimLeft(s, "="))
	}
	if size := scanStepName(s); size > 0 {
		return Token{Kind: StepName, Text: s[:size]}, size
	}
	if size := scanRadixNumber(s); size > 0 {
		return Token{Kind: NumberLiteral, Text: s[:size]}, size
	}
	longest := len("-+->")
	if s[0] == '\\' || strings.HasPrefix(s, "[]") {
		longest = len(`\sqsubseteq`)
	}
	for size := min(longest, len(s)); size > 0; size-- {
		if t, ok := lexemes[s[:size]]; ok {
			return t, size
		}
	}
	return Token{Kind: invalid}, 0
}

// scanWord scans a token that starts with a letter, digit or underscore. A name
// may start with any of them, but it must contain a letter.
func scanWord(s string) (Token, int) {
	if strings.HasPrefix(s, "WF_") || strings.HasPrefix(s, "SF_") {
		return lexemes[s[:3]], 3
	}
	word := s[:countLeading(s, isWordByte)]
	if t, ok := lexemes[word]; ok {
		return t, len(word)
	}
	if strings.ContainsFunc(word, unicode.IsLetter) {
		return Token{Kind: Identifier, Text: word}, len(word)
	}
	size := len(word)
	if strings.Contains(word, "_") {
		return Token{Kind: Punctuation, Text: word}, size // no grammar rule accepts it
	}
	if size+1 < len(s) && s[size] == '.' && isDigit(s[size+1]) {
		size += 1 + countLeading(s[size+1:], isDigit)
		return Token{Kind: DecimalLiteral, Text: s[:size]}, size
	}
	return Token{Kind: NumberLiteral, Text: word}, size
}

// scanDashes scans a separator line or the start of a module header.
func scanDashes(s string) (text string, size int) {
	rest := strings.TrimLeft(s, "-")
	isBlank := func(r rune) bool { return r != '\n' && unicode.IsSpace(r) }
	if after, ok := strings.CutPrefix(strings.TrimLeftFunc(rest, isBlank), "MODULE"); ok {
		return moduleStart, len(s) - len(after)
	}
	return separator, len(s) - len(rest)
}

// scanStepName returns the length of a step name such as "<1>", "<+>" or
// "<2>a.", or 0 if s starts with none.
func scanStepName(s string) int {
	if len(s) < 3 || s[0] != '<' {
		return 0
	}
	size := 1 + countLeading(s[1:], isDigit)
	if s[1] == '+' || s[1] == '*' {
		size = 2
	}
	rest, closed := strings.CutPrefix(s[size:], ">")
	if size == 1 || !closed || strings.HasPrefix(rest, ">") {
		return 0
	}
	if strings.HasPrefix(rest, "*") || strings.HasPrefix(rest, "-") {
		rest = rest[1:]
	} else {
		rest = rest[countLeading(rest, isWordByte):]
	}
	return len(s) - len(strings.TrimLeft(rest, "."))
}

func countLeading(s string, match func(byte) bool) int {
	n := 0
	for n < len(s) && match(s[n]) {
		n++
	}
	return n
}

func isDigit(c byte) bool    { return '0' <= c && c <= '9' }
func isLetter(c byte) bool   { return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' }
func isWordByte(c byte) bool { return isLetter(c) || isDigit(c) || c == '_' }
