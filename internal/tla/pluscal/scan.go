package pluscal

import (
	"strings"
	"unicode/utf8"
)

type tokenKind uint8

const (
	tokEOF tokenKind = iota
	tokWord
	tokNumber
	tokString // the text includes the quotes
	tokSymbol
)

type token struct {
	kind tokenKind
	text string
	pos  Pos // zero if the translator made the token
}

func (t token) String() string {
	switch t.kind {
	case tokEOF:
		return "the end of the file"
	case tokString:
		return t.text
	}
	return `"` + t.text + `"`
}

func set(words string) map[string]bool {
	m := map[string]bool{}
	for _, w := range strings.Fields(words) {
		m[w] = true
	}
	return m
}

// symbols holds the punctuation and the operators of TLA+ and PlusCal.
var symbols = set(`( ) [ ] { } << >> ]_ >>_ , ; : . ! @ ' _ == <- -> |-> := || [] <> ~ ~> -+-> => <=> /\ \/ \
	= # /= < > <= =< >= + - * / ^ % & | $ ? .. ... ++ -- ** // ^^ %% && $$ ?? !! ## @@ :> <: ::= |- |= -| =|
	^+ ^* ^# -. (+) (-) (.) (/) (\X)
	\A \E \AA \EE \X \forall \exists \in \notin \land \lor \lnot \neg \equiv \cup \cap \union \intersect
	\subset \subseteq \supset \supseteq \sqsubset \sqsubseteq \sqsupset \sqsupseteq \sqcap \sqcup
	\leq \geq \ll \gg \prec \preceq \succ \succeq \sim \simeq \approx \asymp \cong \doteq \propto
	\div \times \o \circ \cdot \bullet \star \bigcirc \wr \uplus \oplus \ominus \odot \oslash \otimes
	≜ ← → ↦ ∷ ⟨ ⟩ ⟩_ ∀ ∃ ∀∀ ∃∃ □ ◇ ¬ ∧ ∨ ⇒ ⇔ ≡ ↝ ⇸ ≠ ≤ ≥ ∈ ∉ ∪ ∩ ⊂ ⊆ ⊃ ⊇ ⊏ ⊑ ⊐ ⊒ ⊓ ⊔ ≪ ≫ ≺ ⪯ ≻ ⪰ ∼ ≃ ≈ ≍ ≅ ≐ ∝
	÷ × ∘ ⋅ ● ⋆ ◯ ≀ ⊎ ⊕ ⊖ ⊙ ⊘ ⊗ ‥ … ⊢ ⊨ ⊣ ⫤ ≔ ⩴ ‖ ⁇ ‼ ⁺ ℕ ℤ ℝ`)

// scanner splits text into tokens, and skips comments. It reads on demand,
// because arbitrary prose can follow an algorithm.
type scanner struct {
	rest string
	pos  Pos
}

func newScanner(text string) *scanner { return &scanner{text, Pos{Line: 1, Col: 1}} }

// all returns the remaining tokens.
func (s *scanner) all() (tokens []token) {
	for t := s.next(); t.kind != tokEOF; t = s.next() {
		tokens = append(tokens, t)
	}
	return tokens
}

func (s *scanner) advance(n int) string {
	text := s.rest[:n]
	for _, r := range text {
		switch r {
		case '\n':
			s.pos.Line, s.pos.Col = s.pos.Line+1, 1
		case '\t':
			s.pos.Col += 8 - (s.pos.Col-1)%8
		default:
			s.pos.Col++
		}
	}
	s.rest = s.rest[n:]
	s.pos.Offset += n
	return text
}

// commentEnd returns the length of the text up to the "*)" that closes an open
// comment, including that delimiter, or -1.
func commentEnd(text string) int {
	for i, depth := 0, 1; i+1 < len(text); i++ {
		switch text[i : i+2] {
		case "(*":
			depth++
			i++
		case "*)":
			i++
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return -1
}

func (s *scanner) skipSpace() {
	for {
		s.advance(span(s.rest, func(c byte) bool { return c == ' ' || '\t' <= c && c <= '\r' }))
		switch {
		case strings.HasPrefix(s.rest, `\*`):
			s.advance(span(s.rest, func(c byte) bool { return c != '\n' }))
		case strings.HasPrefix(s.rest, "(*"):
			n := commentEnd(s.rest[2:])
			if n < 0 {
				failAt(s.pos, `this comment has no closing "*)"`)
			}
			s.advance(2 + n)
		default:
			return
		}
	}
}

func span(s string, ok func(byte) bool) int {
	n := 0
	for n < len(s) && ok(s[n]) {
		n++
	}
	return n
}

func isDigit(c byte) bool    { return '0' <= c && c <= '9' }
func isLetter(c byte) bool   { return 'a' <= c|0x20 && c|0x20 <= 'z' }
func isWordByte(c byte) bool { return isLetter(c) || isDigit(c) || c == '_' }

func (s *scanner) next() token {
	s.skipSpace()
	pos := s.pos
	kind, n := s.measure()
	return token{kind, s.advance(n), pos}
}

// measure returns the kind of the next token and its length in bytes.
func (s *scanner) measure() (tokenKind, int) {
	text := s.rest
	switch {
	case text == "":
		return tokEOF, 0
	case text[0] == '"':
		return tokString, s.measureString()
	case strings.HasPrefix(text, "WF_"), strings.HasPrefix(text, "SF_"):
		return tokSymbol, 3
	case isWordByte(text[0]):
		n := span(text, isWordByte)
		if n == span(text, isDigit) {
			return tokNumber, n
		}
		return tokWord, n
	case text[0] == '\\' && len(text) > 1 && isLetter(text[1]):
		n := 1 + span(text[1:], isLetter)
		if n == 2 && strings.Contains("bBoOhH", text[1:2]) && span(text[2:], isDigit) > 0 {
			return tokNumber, 1 + span(text[1:], isWordByte)
		}
		if !symbols[text[:n]] {
			failAt(s.pos, `%s is not a TLA+ operator; for set difference, put a space after the backslash`, text[:n])
		}
		return tokSymbol, n
	case strings.HasPrefix(text, "----"), strings.HasPrefix(text, "===="):
		failAt(s.pos, "%s cannot appear in an algorithm; check that the algorithm is complete", text[:4])
	}
	for n := min(len(text), 6); n > 0; n-- {
		if symbols[text[:n]] {
			return tokSymbol, n
		}
	}
	r, _ := utf8.DecodeRuneInString(text)
	failAt(s.pos, "the character %q can appear only in a comment", r)
	return 0, 0
}

func (s *scanner) measureString() int {
	for i := 1; i < len(s.rest) && s.rest[i] != '\n' && s.rest[i] != '\r'; i++ {
		switch c := s.rest[i]; {
		case c == '"':
			return i + 1
		case c == '\\':
			if i++; i == len(s.rest) || !strings.Contains(`"\tnfr`, s.rest[i:i+1]) {
				failAt(s.pos, `in a string, a backslash must be followed by ", \, t, n, f or r`)
			}
		case c > '~' || c < ' ' && c != '\t':
			r, _ := utf8.DecodeRuneInString(s.rest[i:])
			failAt(s.pos, "this string contains %q, but PlusCal allows only printable ASCII characters in strings", r)
		}
	}
	failAt(s.pos, "this string has no closing quote on its line")
	return 0
}
