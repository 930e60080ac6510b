package syntax

import (
	"fmt"
	"strconv"
	"strings"

	"mc/internal/tla/source"
)

// theoremLevel is the level of a theorem. The steps of a proof share one level,
// which is greater than the level of the statement that they prove.
const theoremLevel = -1

// An assumeScope describes the ASSUME ... PROVE statements around the cursor.
type assumeScope struct {
	depth       int
	hidesLabels bool // a nested statement has declared a name
}

// statement parses an expression or an ASSUME ... PROVE.
func (p *parser) statement() Expr {
	p.enter()
	defer p.leave()
	first := p.peek()
	if p.ahead(1).Text == "::" && p.ahead(2).Text == "ASSUME" {
		name := p.ident()
		p.allowLabel(name.Span)
		p.next()
		body := p.statement()
		return &Label{Span: p.since(first), Name: name, Body: body}
	}
	if !p.accept("ASSUME") {
		return p.expr()
	}
	defer func(outer assumeScope) { p.assume = outer }(p.assume)
	p.assume.depth++
	assumptions := commaList(p, p.hypothesis)
	p.expectFor(first, "PROVE")
	goal := p.expr()
	return &AssumeProve{p.since(first), assumptions, goal}
}

func (p *parser) hypothesis() Expr {
	first := p.peek()
	declares, kind := p.accept("NEW"), "CONSTANT"
	switch p.peek().Text {
	case "CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL":
		declares, kind = true, p.next().Text
	}
	if !declares {
		return p.statement()
	}
	n := &New{Kind: kind, Param: p.param()}
	if kind == "CONSTANT" && n.Param.Arity == 0 && p.accept(`\in`) {
		n.Set = p.expr()
	}
	n.Span = p.since(first)
	p.assume.hidesLabels = p.assume.depth > 1
	return n
}

// allowLabel rejects a label to which nothing could refer.
func (p *parser) allowLabel(name source.Span) {
	if p.assume.hidesLabels {
		panic(source.Errorf(source.Syntax, name, "a label cannot follow a declaration of a nested ASSUME").WithRemedy("remove the label"))
	}
}

// optionalProof parses the proof, if any, of a statement at the given level.
func (p *parser) optionalProof(level int) {
	p.enter()
	defer p.leave()
	explicit := p.accept("PROOF")
	switch t := p.peek(); {
	case p.accept("OBVIOUS"), p.accept("OMITTED"):
	case p.at("BY"):
		p.facts()
	case t.Kind == StepName && t.Text[1] == '*' && (explicit || level == theoremLevel):
		p.steps(level + 1)
	case t.Kind == StepName && stepLevel(t, level) > level:
		p.steps(stepLevel(t, level))
	case explicit:
		panic(p.unexpected("a proof"))
	}
}

// stepLevel returns the level of a step that follows a step at level current.
func stepLevel(t Token, current int) int {
	text, _, _ := strings.Cut(t.Text[1:], ">")
	switch text {
	case "*":
		return current
	case "+":
		return current + 1
	}
	level, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		panic(source.Errorf(source.Syntax, t.Span, "the level of the proof step is too large"))
	}
	return int(level)
}

// steps parses the steps of one proof, up to and including its QED step.
func (p *parser) steps(level int) {
	for p.next(); !p.accept("QED"); p.next() {
		if takesProof := p.step(); takesProof {
			p.optionalProof(level)
		}
		if t := p.peek(); t.Kind != StepName || stepLevel(t, level) != level {
			panic(p.unexpected(fmt.Sprintf("another proof step or <%d> QED", level)))
		}
	}
	p.optionalProof(level)
}

func (p *parser) step() (takesProof bool) {
	switch first := p.peek(); {
	case p.at("USE"), p.at("HIDE"):
		p.facts()
	case p.at("INSTANCE"):
		p.instance(first, &Instance{})
	case p.accept("DEFINE"), p.atDefinition():
		for more := true; more; more = p.atDefinition() || p.at("LOCAL") {
			p.accept("LOCAL") // as in a LET
			if !p.atDefinition() {
				panic(p.unexpected("a definition"))
			}
			p.definition(false)
		}
	case p.accept("HAVE"):
		p.expr()
	case p.accept("WITNESS"):
		commaList(p, p.expr)
	case p.accept("TAKE"):
		p.boundsOrNames()
	case p.accept("PICK"):
		p.boundsOrNames()
		p.expectFor(first, ":")
		p.expr()
		return true
	case p.accept("CASE"):
		p.expr()
		return true
	default:
		p.accept("SUFFICES")
		p.statement()
		return true
	}
	return false
}

// facts parses BY, USE or HIDE with its facts and definitions.
func (p *parser) facts() {
	namesOnly := p.next().Text == "HIDE"
	fact := func() Node {
		if p.accept("MODULE") {
			return p.word()
		}
		first, e := p.peek(), p.argument()
		if namesOnly && !isFactName(first, e) {
			panic(source.Errorf(source.Syntax, e.Where(), "HIDE accepts only the name of a theorem, an assumption or a step").
				WithRemedy("remove this fact, or write DEF before the name of a definition"))
		}
		return e
	}
	p.accept("ONLY")
	if t := p.ahead(0); t.Kind == StepName || t.Text == "MODULE" || !endsArgument(t) {
		commaList(p, fact)
	}
	if namesOnly = false; p.accept("DEF") {
		commaList(p, fact)
	}
}

// isFactName reports whether e, which starts with the given token, can name a fact.
func isFactName(first Token, e Expr) bool {
	if a, ok := e.(*Apply); ok && a.Op.Start > first.Span.Start {
		return false
	}
	switch first.Kind {
	case StepName, NumberLiteral, DecimalLiteral, StringLiteral: // SANY accepts a literal.
		return true
	}
	return first.Kind == Identifier && first.Text != "TRUE" && first.Text != "FALSE"
}
