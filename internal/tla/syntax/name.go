package syntax

import "mc/internal/tla/source"

// name parses a possibly qualified name with its arguments.
func (p *parser) name() Expr {
	first := p.peek()
	parts := p.selectors()
	return nameOf(p.since(first), parts)
}

func nameOf(span source.Span, parts []Selector) Expr {
	if len(parts) == 1 {
		return &Apply{span, parts[0].Ident, parts[0].Args}
	}
	return &Qualified{span, parts}
}

func (p *parser) selectors() []Selector {
	parts := []Selector{{p.next().ident(), p.arguments()}}
	for p.at("!") && !p.atBangEquals() {
		p.next()
		parts = append(parts, p.selector())
	}
	return parts
}

// atBangEquals reports whether the cursor is at a "!=" that was meant as an
// inequality, unlike the one in I!=(a, b).
func (p *parser) atBangEquals() bool {
	return p.at("!") && p.ahead(1).Text == "=" && p.ahead(2).Text != "("
}

func (p *parser) selector() Selector {
	t := p.peek()
	switch t.Text {
	case "(":
		return Selector{Ident{Span: t.Span}, p.arguments()}
	case "<<", ">>", ":", "@":
		return Selector{Ident: p.next().ident()}
	}
	if t.Kind == NumberLiteral {
		return Selector{Ident: Ident{t.Span, p.number().Value.String()}}
	}
	return Selector{p.identOrSymbol(), p.arguments()}
}

func (p *parser) identOrSymbol() Ident {
	if p.peek().Kind == Operator {
		return p.next().ident()
	}
	return p.ident()
}

// arguments parses an argument list, if there is one.
func (p *parser) arguments() []Expr {
	open := p.peek()
	if !p.accept("(") {
		return nil
	}
	args := commaList(p, p.argument)
	p.expectFor(open, ")")
	return args
}

// argument parses an expression, a LAMBDA or a bare operator symbol.
func (p *parser) argument() Expr {
	first := p.peek()
	if p.accept("LAMBDA") {
		params := commaList(p, p.plainParam)
		p.expectFor(first, ":")
		body := p.expr()
		return &Lambda{p.since(first), params, body}
	}
	if first.Kind == Operator && endsArgument(p.ahead(1)) {
		return p.name()
	}
	return p.expr()
}

// endsArgument reports whether t can follow an argument or a substitution.
func endsArgument(t Token) bool {
	switch t.Text {
	case ",", ")", separator, moduleStart, moduleEnd:
		return true
	case "CASE", "CHOOSE", "IF", "LET", "SF_", "WF_":
		return false
	}
	return t.Kind == Keyword || t.Kind == StepName || t.startsDefinition
}

// label parses ":: body" after head, which is the right operand of left.
func (p *parser) label(left Token, head Expr) Expr {
	name, ok := head.(*Apply)
	if !ok {
		panic(source.Errorf(source.Syntax, head.Where(), "a label cannot be a qualified name"))
	}
	p.allowLabel(name.Span)
	l := &Label{Name: name.Op}
	for _, arg := range name.Args {
		param, ok := arg.(*Apply)
		if !ok || param.Args != nil {
			panic(source.Errorf(source.Syntax, arg.Where(), "a parameter of a label must be a name"))
		}
		l.Params = append(l.Params, param.Op)
	}
	p.expect("::")
	first := p.peek()
	l.Body = p.expr()
	l.Span = name.To(p.since(first))
	if body, ok := l.Body.(*Apply); ok && left.op != nil && body.Start == first.Span.Start && body.Op.Start > body.Start {
		// The body has an infix or postfix operator outside parentheses. SANY
		// examines only the last operator, so either one may justify the label.
		outermost, last := lexemes[body.Op.Name].op, p.lastOperator
		if !outermost.tighterThan(left.op) && last != nil && !last.tighterThan(left.op) {
			panic(source.Errorf(source.Syntax, name.Span, "the label changes the operand of %v", left).
				WithRemedy("put parentheses around the label and its expression"))
		}
	}
	return l
}
