package syntax

import "mc/internal/tla/source"

// bracketed parses an expression that starts with a bracket of any kind. The
// error for another token says that want was expected.
func (p *parser) bracketed(want string) Expr {
	switch open := p.peek(); {
	case p.accept("("):
		e := p.expr()
		p.expectFor(open, ")")
		return e
	case p.accept("{"):
		return p.braces(open)
	case p.accept("["):
		return p.squareBrackets(open)
	case p.accept("<<"):
		return p.angleBrackets(open)
	}
	panic(p.unexpected(want))
}

// closing consumes the bracket that matches open and returns the span of both.
func (p *parser) closing(open Token, text string) source.Span {
	p.expectFor(open, text)
	return p.since(open)
}

func (p *parser) braces(open Token) Expr {
	if p.accept("}") {
		return &SetEnum{Span: p.since(open)}
	}
	if p.ahead(1).Text != "," { // a filter binds one name or one tuple
		if b, ok := p.tryBound(":"); ok {
			p.next()
			pred := p.expr()
			return &SetFilter{p.closing(open, "}"), b, pred}
		}
	}
	elems := commaList(p, p.expr)
	if len(elems) == 1 && p.accept(":") {
		bounds := commaList(p, p.bound)
		return &SetMap{p.closing(open, "}"), elems[0], bounds}
	}
	return &SetEnum{p.closing(open, "}"), elems}
}

func (p *parser) squareBrackets(open Token) Expr {
	if p.peek().IsWord() {
		switch p.ahead(1).Text {
		case "|->":
			fields := p.fields("|->")
			return &Record{p.closing(open, "]"), fields}
		case ":":
			fields := p.fields(":")
			return &RecordSet{p.closing(open, "]"), fields}
		}
	}
	// An arrow after a bound is a mistyped |->, which expect reports.
	if b, ok := p.tryBound(",", "|->", "->"); ok {
		bounds := p.boundsAfter(b)
		p.expect("|->")
		body := p.expr()
		return &Function{p.closing(open, "]"), bounds, body}
	}
	e := p.expr()
	switch {
	case p.accept("->"):
		codomain := p.expr()
		return &FunctionSet{p.closing(open, "]"), e, codomain}
	case p.accept("EXCEPT"):
		updates := commaList(p, p.update)
		return &Except{p.closing(open, "]"), e, updates}
	case p.accept("]_"):
		sub := p.subscript()
		return &Subscripted{p.since(open), false, e, sub}
	}
	d := p.unexpected(`"->", "EXCEPT" or "]_"`)
	if d.Remedy == "" {
		d.WithRemedy(`write <<a, b>> for a sequence, [a |-> e] for a record or [x \in S |-> e] for a function`)
	}
	panic(d)
}

func (p *parser) fields(connective string) []Field {
	return commaList(p, func() Field {
		name := p.word()
		p.expect(connective)
		return Field{name, p.expr()}
	})
}

func (p *parser) update() Update {
	first := p.peek()
	p.expect("!")
	var path []Expr
	for {
		switch t := p.peek(); {
		case p.accept("."):
			field := p.word()
			path = append(path, &String{field.Span, field.Name})
		case p.accept("["):
			args := commaList(p, p.expr)
			if span := p.closing(t, "]"); len(args) > 1 {
				path = append(path, &Tuple{span, args})
			} else {
				path = append(path, args[0])
			}
		case path == nil:
			panic(p.unexpected(`"." or "["`))
		default:
			p.expect("=")
			value := p.expr()
			return Update{p.since(first), path, value}
		}
	}
}

func (p *parser) angleBrackets(open Token) Expr {
	var elems []Expr
	if !p.at(">>") {
		elems = commaList(p, p.expr)
	}
	if len(elems) == 1 && p.accept(">>_") {
		sub := p.subscript()
		return &Subscripted{p.since(open), true, elems[0], sub}
	}
	return &Tuple{p.closing(open, ">>"), elems}
}

func (p *parser) subscript() Expr {
	p.enter()
	defer p.leave()
	if p.peek().Kind == Identifier {
		return p.name()
	}
	return p.bracketed("a name or tuple as the subscript")
}
