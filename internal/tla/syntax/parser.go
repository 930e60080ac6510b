package syntax

import (
	"strings"

	"mc/internal/tla/source"
	"mc/model/transition"
)

// A parser is a cursor over tokens. Its methods report an error by panicking
// with a *source.Diagnostic, which the entry points recover.
type parser struct {
	tokens       []Token
	pos          int
	lexicalError *source.Diagnostic // explains a final invalid token

	bullet       Token        // of the innermost list item; zero outside lists
	inProof      bool         // step names are expressions only in proofs
	assume       assumeScope  // restricts labels
	lastOperator *operator    // the most recent operator, for checking labels
	notBound     map[int]bool // positions at which tryBound has failed
	reread       int          // tokens that tryBound has given back
	nesting      int          // the depth of recursion
	height       int          // of the tallest finished part of the current expression

	bullets []int   // the positions of the bullets of all lists
	strays  []stray // the infix operators that look like bullets
}

func newParser(f *source.File, start int, tabWidth int32) *parser {
	tokens, problem := tokenize(source.Span{File: f, Start: source.Pos(start), End: source.Pos(len(f.Text))}, tabWidth)
	markDefinitions(tokens)
	return &parser{tokens: tokens, lexicalError: problem, notBound: make(map[int]bool)}
}

// ahead returns the token n places after the cursor, regardless of layout.
func (p *parser) ahead(n int) Token { return p.tokens[min(p.pos+n, len(p.tokens)-1)] }

// peek returns the token at the cursor. It returns a boundary instead if the
// token starts a definition or ends the current list item.
func (p *parser) peek() Token {
	t := p.tokens[p.pos]
	if t.startsDefinition || p.outdented(t) {
		return Token{Span: t.Span, Kind: boundary}
	}
	return t
}

// outdented reports whether t is at or to the left of the current bullet.
func (p *parser) outdented(t Token) bool { return t.column > 0 && t.column <= p.bullet.column }

// next consumes the token at the cursor, regardless of layout.
func (p *parser) next() Token {
	t := p.tokens[p.pos]
	p.pos = min(p.pos+1, len(p.tokens)-1)
	return t
}

func (p *parser) at(text string) bool { return p.peek().Text == text }

func (p *parser) accept(text string) bool {
	if !p.at(text) {
		return false
	}
	p.next()
	return true
}

func (p *parser) expect(text string) {
	if !p.accept(text) {
		panic(p.unexpected(`"` + text + `"`))
	}
}

// expectFor consumes the token that continues or closes the construct that open
// started.
func (p *parser) expectFor(open Token, text string) {
	if p.accept(text) {
		return
	}
	d := p.unexpected(`"` + text + `"`)
	if d != p.lexicalError {
		d.WithNote(open.Span, "the matching %v is here", open)
	}
	panic(d)
}

// since returns the span from first to the last consumed token.
func (p *parser) since(first Token) source.Span { return first.Span.To(p.tokens[p.pos-1].Span) }

func (p *parser) ident() Ident {
	if t := p.peek(); t.Kind != Identifier {
		d := p.unexpected("a name")
		if t.IsWord() && d.Remedy == "" {
			d.WithRemedy("%v is a reserved word and cannot be a name", t)
		}
		panic(d)
	}
	return p.next().ident()
}

// word parses the name of a field or module, which may be a reserved word.
func (p *parser) word() Ident {
	if !p.peek().IsWord() {
		panic(p.unexpected("a name"))
	}
	t := p.next()
	return Ident{t.Span, t.Span.Text()}
}

// commaList parses one or more items separated by commas.
func commaList[T any](p *parser, item func() T) []T {
	items := []T{item()}
	for p.accept(",") {
		items = append(items, item())
	}
	return items
}

// enter and leave enclose every recursive rule of the grammar.
func (p *parser) enter() {
	if p.nesting++; p.nesting > MaxNesting {
		panic(source.Errorf(source.Limit, p.peek().Span, "the input is nested more than %d levels deep", MaxNesting).
			WithRemedy("move the inner parts into separate definitions"))
	}
}

func (p *parser) leave() { p.nesting-- }

// unexpected describes the token at the cursor, with a remedy for the common
// mistakes.
func (p *parser) unexpected(want string) *source.Diagnostic {
	t, previous := p.ahead(0), p.tokens[max(0, p.pos-1)]
	if t.Kind == invalid {
		return p.lexicalError
	}
	d := source.Errorf(source.Syntax, t.Span, "expected %s, found %v", want, t)
	if t.Kind == EndOfInput {
		d.Needs = transition.NeedsMoreText
	}
	switch {
	case previous.Text == "," && (t.startsDefinition || t.Kind == Punctuation):
		d.WithRemedy("remove the preceding comma or add the missing item")
	case t.startsDefinition:
		d.Message = "expected " + want + ", found the start of a definition"
		d.WithRemedy("complete the preceding expression, or write = instead of == to compare values")
	case t.Text == moduleEnd:
		d.WithRemedy("complete the preceding statement")
	case p.outdented(t):
		d.WithNote(p.bullet.Span, "the list item starts here").
			WithRemedy("complete the list item and indent all of it to the right of its bullet")
		if strings.Contains(p.bullet.Span.To(t.Span).Text(), "\t") {
			d.WithNote(source.Span{}, "a tab advances to the next multiple of %d columns", tabWidth)
		}
	case t.Text == "<-" && p.ahead(1).Kind == NumberLiteral:
		d.WithRemedy("put a space between < and a negative number")
	case p.atBangEquals():
		d.WithRemedy("write # or /= for inequality")
	case t.Text == "==":
		d.WithRemedy("write = to compare values")
	case t.Text == "LAMBDA":
		d.WithRemedy("use LAMBDA only as the argument of an operator")
	case want == `"ELSE"`:
		d.WithRemedy("add an ELSE branch, which TLA+ requires")
	}
	return d
}
