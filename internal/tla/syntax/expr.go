package syntax

import "mc/internal/tla/source"

func (p *parser) expr() Expr { return p.exprAfter(Token{}) }

// exprAfter parses the right operand of the operator left, or a whole
// expression if left is zero.
func (p *parser) exprAfter(left Token) Expr {
	p.enter()
	defer p.leave()
	siblingHeight := p.height
	p.height = 0
	first := p.peek()
	e := p.operand(left)
	for {
		t := p.peek()
		if p.height++; p.height > MaxHeight {
			panic(source.Errorf(source.Limit, t.Span, "the expression chains more than %d operators", MaxHeight).
				WithRemedy("use a bulleted list, or split the expression into several definitions"))
		}
		switch {
		case p.accept("."):
			field := p.word()
			e = &Dot{p.since(first), e, field}
		case p.accept("["):
			args := commaList(p, p.expr)
			p.expectFor(t, "]")
			p.lastOperator = nil
			e = &Index{p.since(first), e, args}
		case (t.op.isInfix() || t.op.isPostfix()) && p.takesOperand(left, t):
			p.noteInfix()
			p.lastOperator = p.next().op
			args := []Expr{e}
			for more := t.op.isInfix(); more; more = t.Text == Times && p.accept(Times) {
				args = append(args, p.exprAfter(t))
			}
			e = &Apply{p.since(first), t.ident(), args}
		default:
			p.height = max(p.height, siblingHeight)
			return e
		}
	}
}

// takesOperand reports whether the operand between two operators belongs to the
// right one.
func (p *parser) takesOperand(left, right Token) bool {
	switch {
	case left.op == nil, right.op.tighterThan(left.op):
		return true
	case left.op.tighterThan(right.op), left.op == right.op && left.op.fixity == infixLeft:
		return false
	}
	d := source.Errorf(source.Syntax, right.Span, "%v after %v is ambiguous because their precedences overlap", right, left).
		WithNote(left.Span, "the first operator is here").
		WithRemedy("add parentheses")
	if left.isBullet() && right.isBullet() {
		d.WithRemedy("add parentheses, or align the bullets of each list in one column")
	}
	for i := p.pos - 1; i >= 0 && p.tokens[i].Span.Start > left.Span.Start; i-- {
		if remedy := BooleanRemedy(p.tokens[i].Text); remedy != "" {
			d.WithRemedy("%s", remedy)
		}
	}
	panic(d)
}

// BooleanRemedy names the TLA+ form of another language's Boolean operator, or returns "".
func BooleanRemedy(operator string) string {
	return map[string]string{"&&": `write /\ for "and", not &&`, "||": `write \/ for "or", not ||`}[operator]
}

// operand parses an expression up to its first infix or postfix operator.
func (p *parser) operand(left Token) Expr {
	t := p.peek()
	switch {
	case t.Kind == Identifier:
		name := p.name()
		if p.at("::") {
			return p.label(left, name)
		}
		return name
	case t.Kind == NumberLiteral:
		return p.number()
	case t.Kind == DecimalLiteral:
		return &Decimal{p.next().Span}
	case t.Kind == StringLiteral:
		return &String{p.next().Span, Unquote(t.Text)}
	case t.isBullet():
		return p.junction()
	case t.Text == "-", t.op.isPrefix() && t.Text != Negate:
		return p.prefixed(left)
	case t.Kind == Operator && (p.ahead(1).Text == "(" || p.ahead(1).Text == "!"),
		t.Kind == StepName && p.inProof:
		return p.name()
	}
	switch t.Text {
	case "@":
		return &At{p.next().Span}
	case `\A`, `\E`, `\AA`, `\EE`:
		return p.quantifier()
	case "CHOOSE":
		return p.choose()
	case "IF":
		return p.ifThenElse()
	case "CASE":
		return p.caseArms()
	case "LET":
		return p.let()
	case "WF_", "SF_":
		return p.fairness()
	}
	return p.bracketed("an expression")
}

func (p *parser) prefixed(left Token) Expr {
	t := p.next()
	if t.Text == "-" {
		t.Text, t.op = Negate, lexemes[Negate].op
	}
	p.lastOperator = t.op
	// In a ^ -b * c, the minus sign must not pull c into the exponent.
	if t.Text != Negate || left.op == nil || !left.op.tighterThan(t.op) {
		left = t
	}
	operand := p.exprAfter(left)
	return &Apply{p.since(t), t.ident(), []Expr{operand}}
}

// junction parses a bulleted list. An item ends before the first token that is
// not to the right of its bullet. The list continues if that token is the same
// bullet in the same column.
func (p *parser) junction() Expr {
	outer, first := p.bullet, p.peek()
	var items []Expr
	for t := first; t.isBullet() && t.Text == first.Text && t.column == first.column; t = p.ahead(0) {
		p.bullets = append(p.bullets, p.pos)
		p.bullet = p.next()
		items = append(items, p.expr())
	}
	p.bullet = outer
	return &Junction{p.since(first), first.Text, items}
}

func (p *parser) ifThenElse() Expr {
	first := p.next()
	cond := p.expr()
	p.expectFor(first, "THEN")
	then := p.expr()
	p.expectFor(first, "ELSE")
	otherwise := p.expr()
	return &If{p.since(first), cond, then, otherwise}
}

// caseArms parses a CASE. OTHER is the last arm, so a later [] belongs to an
// enclosing CASE.
func (p *parser) caseArms() Expr {
	first := p.next()
	c := &Case{}
	for more := true; more; more = p.accept("[]") {
		if len(c.Arms) > 0 && p.accept("OTHER") {
			p.expectFor(first, "->")
			c.Other = p.expr()
			break
		}
		guard := p.expr()
		p.expectFor(first, "->")
		c.Arms = append(c.Arms, Arm{guard, p.expr()})
	}
	c.Span = p.since(first)
	return c
}

func (p *parser) let() Expr {
	first := p.next()
	var defs []Unit
	for {
		switch {
		case p.atDefinition():
			defs = append(defs, p.definition(false))
		case p.at("LOCAL") && p.ahead(1).startsDefinition:
			p.next() // SANY accepts LOCAL here, where it has no effect.
		case p.at("RECURSIVE"):
			defs = append(defs, p.recursive())
		case defs == nil:
			panic(p.unexpected("a definition (Name == expression)"))
		default:
			p.expectFor(first, "IN")
			body := p.expr()
			return &Let{p.since(first), defs, body}
		}
	}
}

func (p *parser) fairness() Expr {
	first := p.next()
	f := &Fairness{Strong: first.Text == "SF_"}
	if p.peek().Kind == Identifier {
		// The action of WF_v(A) looks like an argument of v.
		parts := p.selectors()
		end := p.tokens[p.pos-1].Span
		if last := &parts[len(parts)-1]; len(last.Args) == 1 && last.Name != "" && !p.at("(") {
			f.Action, last.Args, end = last.Args[0], nil, last.Span
		}
		f.Sub = nameOf(parts[0].To(end), parts)
	} else {
		f.Sub = p.subscript()
	}
	if f.Action == nil {
		if !p.at("(") {
			panic(p.unexpected("one action in parentheses"))
		}
		f.Action = p.bracketed("an action")
	}
	f.Span = p.since(first)
	return f
}
