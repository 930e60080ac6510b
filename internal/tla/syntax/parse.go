// Package syntax parses TLA+ version 2, in ASCII or Unicode notation.
//
// The parser follows SANY, the parser of TLC, wherever SANY differs from
// Specifying Systems. It works in three passes. The lexer splits a module into
// tokens. The second pass marks the first token of each definition, because
// TLA+ has no terminator between definitions. Recursive descent then builds the
// tree. Proofs are checked for syntax and dropped.
//
// Parsing stops at the first error, which is always a *source.Diagnostic. A
// tree respects the limits below, so later passes may recurse over it.
package syntax

import (
	"strings"

	"mc/internal/tla/source"
)

// Limits on the input. Exceeding one is an error of class source.Limit.
const (
	MaxTokens  = 2_000_000 // tokens in a module or configuration
	MaxNesting = 1000      // expressions, proofs and modules inside each other
	MaxHeight  = 10_000    // levels of an expression, including chains such as a + b + c
	MaxDigits  = 1000      // characters in a numeral
)

// Parse parses the first module of f and ignores the text around it.
func Parse(f *source.File) (*Module, error) {
	start, _ := findHeader(f.Text, 0)
	if start < 0 && strings.Contains(f.Text, "\x00") {
		return nil, encodingError(source.Span{File: f})
	}
	if start < 0 {
		return nil, source.Errorf(source.Syntax, source.Span{File: f}, "the file has no module header").
			WithRemedy("begin the module with ---- MODULE Name ---- and end it with ====")
	}
	return parseModule(f, start, tabWidth)
}

// ParseEmbedded parses the module of f that has the given name and starts a
// line. TLC lets a file carry the modules that its first module imports. The
// result is nil if f has no such module.
func ParseEmbedded(f *source.File, name string) (*Module, error) {
	for start, end := findHeader(f.Text, 0); start >= 0; start, end = findHeader(f.Text, end) {
		rest := strings.TrimLeft(f.Text[end:], " \t")
		if (start == 0 || f.Text[start-1] == '\n') && rest[:countLeading(rest, isWordByte)] == name {
			return parseModule(f, start, tabWidth)
		}
	}
	return nil, nil
}

// ParseExpr parses all of f as one expression.
func ParseExpr(f *source.File) (_ Expr, err error) {
	defer source.Catch(&err)
	p := newParser(f, 0, tabWidth)
	e := p.expr()
	if p.peek().Kind != EndOfInput {
		panic(p.unexpected("the end of the expression"))
	}
	return e, nil
}

// StartsWithDefinition reports whether f is for ParseDefinitions rather than ParseExpr.
func StartsWithDefinition(f *source.File) bool {
	p := newParser(f, 0, tabWidth)
	return p.atDefinition() || p.at("RECURSIVE") || p.at("INSTANCE")
}

// ParseDefinitions parses all of f as definitions, RECURSIVE declarations and instances.
func ParseDefinitions(f *source.File) (units []Unit, err error) {
	defer source.Catch(&err)
	for p := newParser(f, 0, tabWidth); p.peek().Kind != EndOfInput; units = append(units, p.unit()) {
		if !p.atDefinition() && !p.at("RECURSIVE") && !p.at("INSTANCE") {
			panic(p.unexpected("a definition"))
		}
	}
	return units, nil
}

func parseModule(f *source.File, start int, tabWidth int32) (_ *Module, err error) {
	defer source.Catch(&err)
	p := newParser(f, start, tabWidth)
	m := p.module()
	m.Words, m.Strings = vocabulary(p.tokens[:p.pos])
	m.Misaligned = p.misaligned(m)
	return m, nil
}

// findHeader returns the offsets of the first "---- MODULE" at or after from.
// The start is negative if there is none.
func findHeader(text string, from int) (start, end int) {
	for {
		i := strings.Index(text[from:], separator)
		if i < 0 {
			return -1, -1
		}
		start = from + i
		token, size := scanDashes(text[start:])
		from = start + size
		if token == moduleStart {
			return start, from
		}
	}
}

func vocabulary(tokens []Token) (words, literals []string) {
	seen := make(map[string]bool)
	for _, t := range tokens {
		text := t.Span.Text()
		if seen[text] {
			continue
		}
		seen[text] = true
		if t.Kind == StringLiteral {
			literals = append(literals, Unquote(text))
		} else {
			words = append(words, text)
		}
	}
	return words, literals
}
