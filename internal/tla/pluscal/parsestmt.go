package pluscal

// statements reads statements up to the token that ends their sequence.
func (p *parser) statements() block {
	var b block
	for {
		b.stmts = append(b.stmts, p.labeled()...)
		switch p.peek() {
		case "}", "end", "else", "elsif", "or":
			return b
		}
	}
}

// clause reads a branch or a body: one statement in the C-syntax, where a
// statement can be a sequence in braces, and a sequence in the P-syntax.
func (p *parser) clause() block {
	if p.braces {
		return block{stmts: p.labeled()}
	}
	return p.statements()
}

// branch reads a clause of an if statement, which can be empty in the P-syntax.
func (p *parser) branch() block {
	if next := p.peek(); !p.braces && (next == "end" || next == "else" || next == "elsif") {
		return block{}
	}
	return p.clause()
}

func (p *parser) nest() {
	if p.depth++; p.depth > maxDepth {
		failAt(p.here(), "statements are nested more than %d levels deep; move some into a procedure", maxDepth)
	}
}

// labeled reads a statement with its optional label. A compound statement or a
// macro call yields several statements.
func (p *parser) labeled() []*stmt {
	p.nest()
	defer func() { p.depth-- }()
	at := p.here()
	label := p.label()
	var stmts []*stmt
	if p.braces && p.accept("{") {
		stmts = p.statements().stmts
		p.expect("}")
		p.semicolon()
	} else if s := p.statement(); s.kind == macroStmt {
		stmts = p.expand(s)
	} else {
		stmts = []*stmt{s}
	}
	if label != "" {
		if stmts[0].label != "" {
			fail(stmts[0].at, "this statement has two labels, %s and %s; remove one", label, stmts[0].label)
		}
		stmts[0].label, stmts[0].labelAt = label, at
	}
	return stmts
}

func (p *parser) label() string {
	if p.peekAt(0).kind != tokWord || p.peekAt(1).text != ":" {
		return ""
	}
	t := p.next()
	p.next()
	switch {
	case t.text == "Done" || t.text == "Error":
		failAt(t.pos, "the label %s is reserved; choose another name", t.text)
	case p.unit == nil:
		failAt(t.pos, "a macro cannot contain a label; remove the label, or use a procedure")
	case p.accept("+"):
		p.unit.plus = append(p.unit.plus, t.text)
	case p.accept("-"):
		p.unit.minus = append(p.unit.minus, t.text)
	}
	return t.text
}

func (p *parser) statement() *stmt {
	s := &stmt{at: Place{Pos: p.here()}}
	switch keyword := p.peek(); {
	case p.accept("if"):
		p.ifRest(s)
		return p.end(s, keyword)
	case p.accept("either"):
		s.kind = eitherStmt
		for more := true; more; more = p.accept("or") {
			s.blocks = append(s.blocks, p.clause())
		}
		if len(s.blocks) == 1 {
			fail(s.at, `this either statement has no "or" clause`)
		}
		return p.end(s, keyword)
	case p.accept("while"):
		s.kind, s.expr = whileStmt, p.condition("do")
		s.blocks = []block{p.clause()}
		return p.end(s, keyword)
	case p.accept("with"):
		if p.braces {
			s.at.Pos = p.here() // as in the comments of pcal.trans
		}
		p.delimiter("(")
		p.withRest(s)
		return p.end(s, keyword)
	case p.accept("await", "when"):
		s.kind, s.expr = awaitStmt, p.expr()
	case p.accept("print"):
		s.kind, s.expr = printStmt, p.expr()
	case p.accept("assert"):
		s.kind, s.expr = assertStmt, p.expr()
	case p.accept("skip"):
		s.kind = skipStmt
	case p.accept("return"):
		s.kind = returnStmt
	case p.accept("goto"):
		s.kind, s.target = gotoStmt, p.target()
		p.alg.gotos[s.target] = true
	case p.accept("call"):
		s.kind = callStmt
		p.callRest(s)
		if p.unit != nil {
			p.budget.spend(len(p.unit.calls)/8, s.at)
			p.unit.addCall(s.name)
		}
		p.semicolon()
		p.tailOfCall(s)
		return s
	case p.peekAt(0).kind != tokWord || reserved[keyword]:
		p.unexpected("a statement")
	case p.peekAt(1).text == "(":
		s.kind = macroStmt
		p.callRest(s)
	default:
		for more := true; more; more = p.accept("||", "‖") {
			s.assigns = append(s.assigns, p.assignment())
		}
	}
	p.semicolon()
	return s
}

// end reads "end if" and its like, which only the P-syntax has.
func (p *parser) end(s *stmt, keyword string) *stmt {
	if !p.braces {
		p.expect("end")
		p.expect(keyword)
		p.semicolon()
	}
	return s
}

func (p *parser) condition(keyword string) expr {
	p.delimiter("(")
	e := p.expr()
	p.delimiter(")", keyword)
	return e
}

func (p *parser) ifRest(s *stmt) {
	s.kind, s.expr = ifStmt, p.condition("then")
	s.blocks = []block{p.branch(), {}}
	if at := p.here(); !p.braces && p.accept("elsif") {
		inner := &stmt{at: Place{Pos: at}}
		p.nest()
		p.ifRest(inner)
		p.depth--
		s.blocks[1].stmts = []*stmt{inner}
	} else if p.accept("else") {
		s.blocks[1] = p.branch()
	}
}

// withRest reads the bindings and the body. Each further binding becomes a nested with statement.
func (p *parser) withRest(s *stmt) {
	s.kind, s.name = withStmt, p.name("the name of a variable").text
	s.in, s.expr = p.binding()
	if p.accept(",", ";") && p.peek() != ")" && p.peek() != "do" {
		inner := &stmt{at: Place{Pos: p.here()}}
		p.nest()
		p.withRest(inner)
		p.depth--
		s.blocks = []block{{stmts: []*stmt{inner}}}
		return
	}
	p.delimiter(")", "do")
	s.blocks = []block{p.clause()}
}

func (p *parser) callRest(s *stmt) {
	s.name = p.name("the name of a procedure").text
	p.list(func() { s.args = append(s.args, p.expr()) })
}

// tailOfCall merges a return or goto that directly follows a call into the call.
func (p *parser) tailOfCall(s *stmt) {
	switch {
	case p.accept("return"):
		s.kind = callReturnStmt
	case p.accept("goto"):
		s.kind, s.target = callGotoStmt, p.target()
	default:
		return
	}
	p.semicolon()
}

func (p *parser) target() string {
	if p.accept(`"Done"`) {
		return "Done"
	}
	return p.name("a label").text
}

func (p *parser) assignment() assignment {
	t := p.name("the name of a variable")
	a := assignment{name: t.text, at: Place{Pos: t.pos}, nameAt: t.pos, selector: p.tokensOfExpr()}
	if !p.accept(":=", "≔") {
		if a.selector.text(0) == "=" {
			failAt(a.selector[0].pos, `an assignment uses ":=", not "="`)
		}
		p.unexpected(`":="`)
	}
	a.value = p.expr()
	return a
}
