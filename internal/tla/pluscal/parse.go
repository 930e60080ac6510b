package pluscal

// parser reads both syntaxes. They differ only in how they delimit the parts of
// a declaration or statement: by braces and parentheses in the C-syntax, and
// by keywords in the P-syntax.
type parser struct {
	scanner
	ahead  []token
	last   token
	braces bool // the algorithm uses the C-syntax
	depth  int

	alg    *algorithm
	unit   *unit // the procedure or process being read; nil in a macro
	macros map[string]*macro
	budget *budget

	macroStarts []int // the offset of each macro's definition, in ascending order
}

// reserved holds the words and symbols that end an expression.
var reserved = set(`; := || ≔ ‖ assert begin call define do either else elsif end fair goto if or
	print procedure process return skip then variable variables while with`)

// endsList holds the tokens before which a final semicolon can be omitted.
var endsList = set(`begin define do else elsif end fair macro or procedure process { }`)

func (p *parser) peekAt(i int) token {
	for len(p.ahead) <= i {
		p.ahead = append(p.ahead, p.scanner.next())
	}
	return p.ahead[i]
}

func (p *parser) peek() string { return p.peekAt(0).text }
func (p *parser) here() Pos    { return p.peekAt(0).pos }

func (p *parser) next() token {
	p.last = p.peekAt(0)
	p.ahead = append(p.ahead[:0], p.ahead[1:]...)
	return p.last
}

func (p *parser) accept(texts ...string) bool {
	for _, text := range texts {
		if p.peek() == text {
			p.next()
			return true
		}
	}
	return false
}

func (p *parser) unexpected(want string) {
	t, hint := p.peekAt(0), ""
	if t.text == "*" && p.peekAt(1).text == ")" {
		failAt(t.pos, "expected %s, but the comment that contains the algorithm ends here", want)
	}
	if want == `";"` && (t.text == ":=" || t.text == ":") {
		hint = "; a semicolon is probably missing after the previous statement"
	}
	if t.text == "==" {
		hint = "; put a definition in a define block or below the algorithm, and assign with :="
	}
	if want == `";"` && p.last.text == "}" && hint == "" {
		hint = `; PlusCal needs a semicolon after the "}" of a statement if another statement follows`
	}
	failAt(t.pos, "expected %s but found %v%s", want, t, hint)
}

func (p *parser) expect(text string) {
	if !p.accept(text) {
		p.unexpected(`"` + text + `"`)
	}
}

// delimiter expects c in the C-syntax, and the words in the P-syntax.
func (p *parser) delimiter(c string, words ...string) {
	if p.braces {
		words = []string{c}
	}
	for _, w := range words {
		p.expect(w)
	}
}

func (p *parser) semicolon() {
	if !endsList[p.peek()] {
		p.expect(";")
	}
}

func (p *parser) name(what string) token {
	if t := p.peekAt(0); t.kind != tokWord {
		p.unexpected(what)
	}
	return p.next()
}

// list reads a parenthesized list whose items are separated by commas.
func (p *parser) list(item func()) {
	p.expect("(")
	for first := true; !p.accept(")"); first = false {
		if !first {
			p.expect(",")
		}
		item()
	}
}

// algorithm reads the text that follows "--algorithm" or "--fair".
func (p *parser) algorithm() {
	a := p.alg
	if a.fair {
		p.expect("algorithm")
	}
	a.name = p.next().text
	p.braces = p.accept("{")
	a.globals = p.variables(true)
	if p.accept("define") {
		p.delimiter("{")
		a.defs = p.tokensOfExpr()
		p.delimiter("}", "end", "define")
		p.accept(";")
	}
	for p.peek() == "macro" {
		p.macro()
	}
	for p.peek() == "procedure" {
		p.procedure()
	}
	if a.version == "1.5" && p.peek() == "fair" && p.peekAt(1).text != "process" && p.peekAt(2).text != "process" {
		// Only this version declares the fairness of a uniprocess algorithm here.
		p.next()
		p.accept("+")
		a.fairBody = true
	}
	for p.peek() == "process" || p.peek() == "fair" {
		p.process()
	}
	if len(a.processes) == 0 {
		a.main = &unit{pos: p.here()}
		p.unit = a.main
		p.delimiter("{", "begin")
		a.main.body = p.statements()
		p.delimiter("}")
	}
	p.delimiter("}", "end", "algorithm")
}

func (p *parser) variables(allowIn bool) []*variable {
	if !p.accept("variable", "variables") {
		return nil
	}
	var vars []*variable
	for {
		vars = append(vars, p.variable(allowIn))
		if !p.accept(",") {
			p.semicolon()
		}
		switch p.peek() {
		case "{", "begin", "define", "macro", "procedure", "process", "fair":
			return vars
		}
	}
}

func (p *parser) variable(allowIn bool) *variable {
	t := p.name("the name of a variable")
	v := &variable{name: t.text, pos: t.pos}
	switch p.peek() {
	case `\in`, "∈":
		if !allowIn {
			failAt(p.here(), `a procedure's variable cannot be initialized with \in; use =, or a with statement in the body`)
		}
		fallthrough
	case "=":
		v.in, v.value = p.binding()
	case ":=":
		failAt(p.here(), `a declaration gives the initial value with "=", not ":="`)
	default:
		v.value = generated("defaultInitValue")
		p.alg.usesDefault = true
	}
	return v
}

// binding reads "= e" or "\in e".
func (p *parser) binding() (in bool, e expr) {
	if in = p.accept(`\in`, "∈"); !in && !p.accept("=") {
		p.unexpected(`"=" or "\in"`)
	}
	return in, p.expr()
}

// body reads the statements of a macro, procedure or process.
func (p *parser) body(keyword string) block {
	p.delimiter("{", "begin")
	b := p.statements()
	p.delimiter("}", "end", keyword)
	p.accept(";")
	return b
}

func (p *parser) macro() {
	p.next()
	name := p.name("the name of the macro")
	if p.macros[name.text] != nil {
		failAt(name.pos, "the macro %s is defined twice; rename one of the two", name.text)
	}
	m := &macro{name: name.text, pos: name.pos, params: map[string]int{}}
	p.list(func() {
		t := p.name("the name of a parameter")
		if _, ok := m.params[t.text]; ok {
			failAt(t.pos, "the macro has two parameters named %s; rename one of the two", t.text)
		}
		m.params[t.text] = len(m.params)
	})
	m.body = p.body("macro")
	p.macros[name.text], p.macroStarts = m, append(p.macroStarts, m.pos.Offset)
}

func (p *parser) procedure() {
	u := &unit{pos: p.next().pos, isProcedure: true}
	p.unit = u
	u.name = p.name("the name of the procedure").text
	p.list(func() { u.params = append(u.params, p.variable(false)) })
	u.locals = p.variables(false)
	u.body = p.body("procedure")
	p.alg.procedures = append(p.alg.procedures, u)
}

func (p *parser) process() {
	u := &unit{}
	p.unit = u
	if p.accept("fair") {
		if u.fairness = weak; p.accept("+") {
			u.fairness = strong
		}
	}
	u.pos = p.here()
	p.expect("process")
	p.delimiter("(")
	u.name = p.name("the name of the process").text
	u.isSet, u.id = p.binding()
	p.delimiter(")")
	u.locals = p.variables(true)
	u.body = p.body("process")
	p.alg.processes = append(p.alg.processes, u)
}

func (p *parser) expr() expr {
	e := p.tokensOfExpr()
	if len(e) == 0 {
		p.unexpected("an expression")
	}
	return e
}

// tokensOfExpr reads tokens up to a reserved word, a comma that is outside all
// brackets and quantifiers, or a closing bracket that it has not opened.
func (p *parser) tokensOfExpr() expr {
	var tokens, open []token
	inQuantifier := false
	for {
		t := p.peekAt(0)
		mayBeField := t.kind == tokWord && len(tokens) > 0 && (p.last.text == "." || p.last.text == "[" || p.last.text == ",")
		if t.kind == tokEOF || reserved[t.text] && !mayBeField {
			if inQuantifier {
				failAt(t.pos, `found %v, but a quantifier in this expression has no ":"`, t)
			}
			if len(open) > 0 {
				o := open[len(open)-1]
				failAt(t.pos, "found %v, but the %v at %v is not closed", t, o, o.pos)
			}
			return layOut(tokens)
		}
		switch bracket(t.text) {
		case 1:
			open = append(open, t)
		case -1:
			if len(open) == 0 {
				return layOut(tokens)
			}
			open = open[:len(open)-1]
		}
		switch t.text {
		case `\A`, `\E`, "∀", "∃":
			inQuantifier = inQuantifier || len(open) == 0
		case ":":
			inQuantifier = inQuantifier && len(open) > 0
		case ",":
			if len(open) == 0 && !inQuantifier {
				return layOut(tokens)
			}
		}
		tokens = append(tokens, p.next())
	}
}
