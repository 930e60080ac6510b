package syntax

import (
	"math/big"
	"strings"

	"mc/internal/tla/source"
)

// A backslash followed by escapeLetters[i] stands for escapeValues[i].
const (
	escapeLetters = `"\ntrf`
	escapeValues  = "\"\\\n\t\r\f"
)

// scanString scans a string literal. For an invalid literal, the length is the
// offset of the fault.
func scanString(s string) (Token, int) {
	i := 1
	for ; i < len(s) && s[i] != '\n'; i++ {
		if s[i] == '"' {
			return Token{Kind: StringLiteral, Text: s[:i+1]}, i + 1
		}
		if s[i] == '\\' {
			if i+1 == len(s) || strings.IndexByte(escapeLetters, s[i+1]) < 0 {
				break
			}
			i++
		}
	}
	return Token{Kind: invalid}, i
}

// Quote returns the string literal that stands for text.
func Quote(text string) string {
	literal := []byte{'"'}
	for _, c := range []byte(text) {
		if i := strings.IndexByte(escapeValues, c); i >= 0 {
			literal = append(literal, '\\', escapeLetters[i])
		} else {
			literal = append(literal, c)
		}
	}
	return string(literal) + `"`
}

// Unquote returns the value of a StringLiteral token.
func Unquote(literal string) string {
	var b strings.Builder
	for i := 1; i < len(literal)-1; i++ {
		c := literal[i]
		if c == '\\' {
			i++
			c = escapeValues[strings.IndexByte(escapeLetters, literal[i])]
		}
		b.WriteByte(c)
	}
	return b.String()
}

// radix returns the base and the digits that the prefix of s selects. The base
// is 0 if s has no such prefix.
func radix(s string) (base int, digits string) {
	switch s[:min(2, len(s))] {
	case `\b`, `\B`:
		return 2, "01"
	case `\o`, `\O`:
		return 8, "01234567"
	case `\h`, `\H`:
		return 16, "0123456789abcdefABCDEF"
	}
	return 0, ""
}

// scanRadixNumber returns the length of a numeral such as \hFF, or 0 if s
// starts with none.
func scanRadixNumber(s string) int {
	if base, digits := radix(s); base != 0 {
		if size := len(s) - len(strings.TrimLeft(s[2:], digits)); size > 2 {
			return size
		}
	}
	return 0
}

func (p *parser) number() *Number {
	t := p.next()
	if len(t.Text) > MaxDigits {
		panic(source.Errorf(source.Limit, t.Span, "the number has more than %d digits", MaxDigits).
			WithRemedy("use an integer that fits in 32 bits"))
	}
	value := new(big.Int)
	if base, _ := radix(t.Text); base != 0 {
		value.SetString(t.Text[2:], base)
	} else {
		value.SetString(t.Text, 10)
	}
	return &Number{t.Span, value}
}
