package config

import (
	"errors"
	"strings"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// Parse parses a configuration file. The error is a *source.Diagnostic.
//
// TLC ignores everything after a lexical error, which can silently drop an
// invariant. Parse reports the error instead.
func Parse(f *source.File) (*Config, error) { return parse(spanOf(f, 0, len(f.Text))) }

// ParseEmbedded parses the configuration that a module file carries between the
// lines "---- CONFIG name ----" and "====". The result is nil if there is none.
func ParseEmbedded(f *source.File, name string) (*Config, error) {
	offset := 0
	for line := range strings.Lines(f.Text) {
		offset += len(line)
		if !strings.HasPrefix(line, "----") {
			continue
		}
		if words := strings.Fields(strings.Trim(line, "- \t\n")); len(words) == 2 && words[0] == "CONFIG" && words[1] == name {
			body, _, _ := strings.Cut(f.Text[offset-1:], "\n====")
			return parse(spanOf(f, offset-1, offset-1+len(body)))
		}
	}
	return nil, nil
}

func spanOf(f *source.File, start, end int) source.Span {
	return source.Span{File: f, Start: source.Pos(start), End: source.Pos(end)}
}

func parse(text source.Span) (*Config, error) {
	p, err := newParser(text)
	if err != nil {
		return nil, err
	}
	for p.peek().Kind != syntax.EndOfInput {
		if err := p.section(); err != nil {
			return nil, err
		}
	}
	return p.config, nil
}

type parser struct {
	tokens   []syntax.Token
	pos      int
	config   *Config
	sections map[string]func() error // parses the text after each keyword
}

func newParser(text source.Span) (*parser, error) {
	tokens, err := syntax.Tokenize(text)
	if err != nil {
		if d, ok := errors.AsType[*source.Diagnostic](err); ok && d.Class == source.Syntax {
			d.Class = source.Configuration
		}
		return nil, err
	}
	c := &Config{File: text.File, CheckDeadlock: true}
	p := &parser{tokens: tokens, config: c}
	p.sections = map[string]func() error{
		"CONSTANT":           p.constants,
		"CONSTANTS":          p.constants,
		"CHECK_DEADLOCK":     p.once(p.checkDeadlock),
		"SPECIFICATION":      p.single(&c.Specification),
		"INIT":               p.single(&c.Init),
		"NEXT":               p.single(&c.Next),
		"VIEW":               p.single(&c.View),
		"SYMMETRY":           p.single(&c.Symmetry),
		"ALIAS":              p.single(&c.Alias),
		"_PERIODIC":          p.single(&c.Periodic),
		"_RL_REWARD":         p.single(&c.Reward),
		"INVARIANT":          p.list(&c.Invariants),
		"INVARIANTS":         p.list(&c.Invariants),
		"PROPERTY":           p.list(&c.Properties),
		"PROPERTIES":         p.list(&c.Properties),
		"CONSTRAINT":         p.list(&c.Constraints),
		"CONSTRAINTS":        p.list(&c.Constraints),
		"ACTION_CONSTRAINT":  p.list(&c.ActionConstraints),
		"ACTION_CONSTRAINTS": p.list(&c.ActionConstraints),
		"POSTCONDITION":      p.list(&c.Postconditions),
		"POSTCONDITIONS":     p.list(&c.Postconditions),
		"_POSSIBLE":          p.list(&c.Possible),
	}
	return p, nil
}

func (p *parser) peek() syntax.Token     { return p.tokens[p.pos] }
func (p *parser) previous() syntax.Token { return p.tokens[max(0, p.pos-1)] }

func (p *parser) accept(text string) bool {
	if p.peek().Text != text {
		return false
	}
	p.pos++
	return true
}

func (p *parser) inSection() bool {
	return p.peek().Kind != syntax.EndOfInput && p.sections[p.peek().Text] == nil
}

func (p *parser) unexpected(want, remedy string) error {
	return source.Errorf(source.Configuration, p.peek().Span, "expected %s, found %v", want, p.peek()).
		WithRemedy("%s", remedy)
}

// remedyFor returns the remedy for a common mistake that starts with t, or
// fallback if it recognizes none.
func (p *parser) remedyFor(t syntax.Token, fallback string) string {
	text := t.Span.Text()
	if upper := strings.ToUpper(text); upper != text && p.sections[upper] != nil {
		return "write the keyword " + upper + " in capital letters"
	}
	switch text {
	case ",":
		return "separate entries with spaces or line breaks instead of commas"
	case "#", "##", "//":
		return `start a comment with \*`
	case "ACTION":
		return "write ACTION_CONSTRAINT with an underscore"
	}
	return fallback
}

func (p *parser) section() error {
	body := p.sections[p.peek().Text]
	if body == nil {
		return p.unexpected("a keyword", p.remedyFor(p.peek(),
			"start each section with CONSTANT, SPECIFICATION, INIT, NEXT, INVARIANT, PROPERTY, "+
				"CONSTRAINT, ACTION_CONSTRAINT, SYMMETRY, VIEW, ALIAS or CHECK_DEADLOCK"))
	}
	p.pos++
	return body()
}

// once restricts a section to one occurrence.
func (p *parser) once(body func() error) func() error {
	var first source.Span
	return func() error {
		keyword := p.previous()
		if first.IsValid() {
			return source.Errorf(source.Configuration, keyword.Span, "%s appears twice", keyword.Text).
				WithNote(first, "the first %s is here", keyword.Text).
				WithRemedy("remove one of the two sections")
		}
		first = keyword.Span
		return body()
	}
}

// single returns the parser of a section that holds one name.
func (p *parser) single(name *syntax.Ident) func() error {
	return p.once(func() (err error) {
		*name, err = p.name(false)
		return err
	})
}

// list returns the parser of a section that holds any number of names.
func (p *parser) list(names *[]syntax.Ident) func() error {
	return func() error {
		for p.inSection() {
			name, err := p.name(false)
			if err != nil {
				return err
			}
			*names = append(*names, name)
		}
		return nil
	}
}

func (p *parser) checkDeadlock() error {
	p.config.CheckDeadlock = p.accept("TRUE")
	if !p.config.CheckDeadlock && !p.accept("FALSE") {
		return p.unexpected("TRUE or FALSE", "write CHECK_DEADLOCK FALSE to turn deadlock checking off")
	}
	return nil
}

// name parses an identifier. If symbols is set, it also accepts an operator symbol
// and, as TLC does, a reserved word of TLA+.
func (p *parser) name(symbols bool) (syntax.Ident, error) {
	t := p.peek()
	if t.Kind != syntax.Identifier && (!symbols || t.Kind != syntax.Operator && !(t.IsWord() && p.inSection())) {
		return syntax.Ident{}, p.unexpected("a name", p.remedyFor(t, "define the expression in the module and give its name here"))
	}
	p.pos++
	return syntax.Ident{Span: t.Span, Name: t.Text}, nil
}

func (p *parser) constants() error {
	for p.inSection() {
		first := p.peek()
		var a Assignment
		if err := p.assignment(&a); err != nil {
			return err
		}
		a.Span = first.Span.To(p.previous().Span)
		p.config.Constants = append(p.config.Constants, a)
	}
	return nil
}

func (p *parser) assignment(a *Assignment) (err error) {
	first := p.peek()
	if a.Name, err = p.qualifiedName(); err != nil {
		return err
	}
	if p.accept("(") {
		if a.Args, err = p.values(")", 0); err != nil {
			return err
		}
	}
	replaces := a.Args == nil && p.accept("<-")
	if !replaces && !p.accept("=") {
		return p.unexpected(`"=" or "<-" after `+first.String(), p.remedyFor(first, valueRemedy))
	}
	if p.accept("[") {
		if a.Module, err = p.name(false); err != nil {
			return err
		}
		if !p.accept("]") {
			return p.unexpected(`"]" after the module name`, valueRemedy)
		}
	}
	if !replaces {
		a.Value, err = p.value(0)
	} else if a.Replacement, err = p.name(true); err != nil {
		return p.unexpected("the name of a definition", valueRemedy)
	}
	return err
}

func (p *parser) qualifiedName() (syntax.Ident, error) {
	first := p.peek()
	var parts []string
	for more := true; more; more = p.accept("!") {
		part, err := p.name(true)
		if err != nil {
			return syntax.Ident{}, err
		}
		parts = append(parts, part.Name)
	}
	return syntax.Ident{Span: first.Span.To(p.previous().Span), Name: strings.Join(parts, "!")}, nil
}
