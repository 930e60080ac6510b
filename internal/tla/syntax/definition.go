package syntax

// markDefinitions finds the left-hand side of each == and marks its first
// token. The mark ends the preceding expression.
func markDefinitions(tokens []Token) {
	token := func(i int) Token {
		if i < 0 {
			return Token{}
		}
		return tokens[i]
	}
	var open []int // the positions of unclosed brackets
	lastOpen := -1 // the partner of the most recent closing bracket
	for i, t := range tokens {
		switch t.Text {
		case "(", "[":
			open = append(open, i)
		case ")", "]", "]_":
			lastOpen = -1
			if n := len(open); n > 0 {
				lastOpen, open = open[n-1], open[:n-1]
			}
		case "==":
			start := i - 1
			switch last := token(i - 1); {
			case last.Text == ")", last.Text == "]":
				start = lastOpen - 1
			case last.op.isPostfix():
				start = i - 2
			case token(i-2).op.isInfix() && token(i-3).Kind == Identifier:
				start = i - 3
			case token(i-2).op.isPrefix() && !introducesSymbol(token(i-3)):
				tokens[i-2].startsDefinition = true
				continue
			}
			if token(start).Kind == Identifier {
				tokens[start].startsDefinition = true
			}
		}
	}
}

// introducesSymbol reports whether a symbol after t can end a statement, as in
// "WITH Op <- SUBSET" or "BY DEF -.".
func introducesSymbol(t Token) bool {
	return t.Text == "<-" || t.Text == "DEF" || t.Text == "," || t.Text == "!"
}

func (p *parser) atDefinition() bool {
	t := p.ahead(0)
	return t.startsDefinition && !p.outdented(t)
}

// definition parses the definition of an operator, function or instance.
func (p *parser) definition(local bool) Unit {
	first := p.next()
	name := first.ident()
	var params []Param
	var bounds []Bound
	switch t := p.peek(); {
	case first.op.isPrefix():
		params = []Param{p.plainParam()}
	case t.op.isInfix(), t.op.isPostfix():
		name, params = p.next().ident(), []Param{{Ident: first.ident()}}
		if t.op.isInfix() {
			params = append(params, p.plainParam())
		}
	case p.accept("("):
		params = commaList(p, p.param)
		p.expectFor(t, ")")
	case p.accept("["):
		bounds = commaList(p, p.bound)
		p.expectFor(t, "]")
	}
	p.expect("==")
	if p.at("INSTANCE") && bounds == nil && lexemes[name.Name].op == nil {
		return p.instance(first, &Instance{Local: local, Name: name, Params: params})
	}
	body := p.expr()
	if bounds != nil {
		return &FunctionDef{p.since(first), local, name, bounds, body}
	}
	return &OperatorDef{p.since(first), local, name, params, body}
}

func (p *parser) plainParam() Param { return Param{Ident: p.ident()} }

// param parses x, F(_, _), -. _, _ + _ or _ ^+.
func (p *parser) param() Param {
	if p.peek().op.isPrefix() {
		name := p.next().ident()
		p.expect("_")
		return Param{name, 1}
	}
	if p.accept("_") {
		if p.peek().op.isPostfix() {
			return Param{p.next().ident(), 1}
		}
		if !p.peek().op.isInfix() {
			panic(p.unexpected("an infix or postfix operator"))
		}
		name := p.next().ident()
		p.expect("_")
		return Param{name, 2}
	}
	param := p.plainParam()
	if open := p.peek(); p.accept("(") {
		for more := true; more; more = p.accept(",") {
			p.expect("_")
			param.Arity++
		}
		p.expectFor(open, ")")
	}
	return param
}
