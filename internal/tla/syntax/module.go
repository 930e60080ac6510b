package syntax

import "mc/internal/tla/source"

func (p *parser) module() *Module {
	p.enter()
	defer p.leave()
	first := p.next()
	m := &Module{Name: p.word()}
	p.expect(separator)
	if p.accept("EXTENDS") {
		m.Extends = commaList(p, p.word)
	}
	for !p.accept(moduleEnd) {
		switch t := p.peek(); {
		case t.Kind == EndOfInput:
			panic(source.Errorf(source.Syntax, t.Span, "module %s is not closed", m.Name.Name).
				WithRemedy("end the module with a line of at least four equals signs (====)"))
		case p.accept(separator):
		case p.at("USE"), p.at("HIDE"):
			p.facts()
		default:
			m.Units = append(m.Units, p.unit())
		}
	}
	m.Span = p.since(first)
	return m
}

func (p *parser) unit() Unit {
	first := p.peek()
	switch {
	case p.atDefinition():
		return p.definition(false)
	case p.at("INSTANCE"):
		return p.instance(first, &Instance{})
	case p.accept("LOCAL"):
		if p.atDefinition() {
			return p.definition(true)
		}
		if !p.at("INSTANCE") {
			panic(p.unexpected("a definition or INSTANCE after LOCAL"))
		}
		return p.instance(first, &Instance{Local: true})
	case p.accept("VARIABLE"):
		names := commaList(p, p.ident)
		return &Variables{p.since(first), names}
	case p.accept("CONSTANT"):
		params := commaList(p, p.param)
		return &Constants{p.since(first), params}
	case p.at("RECURSIVE"):
		return p.recursive()
	case p.accept("ASSUME"), p.accept("ASSUMPTION"), p.accept("AXIOM"):
		name, body := p.statementName(), p.expr()
		return &Assume{p.since(first), first.Text == "AXIOM", name, body}
	case p.accept("THEOREM"):
		name, body := p.statementName(), p.statement()
		theorem := &Theorem{p.since(first), name, body}
		p.inProof = true
		p.optionalProof(theoremLevel)
		p.inProof = false
		return theorem
	case p.at(moduleStart):
		return p.module()
	}
	panic(p.notAUnit())
}

func (p *parser) notAUnit() *source.Diagnostic {
	d := p.unexpected("a definition or declaration")
	switch t := p.peek(); {
	case d.Remedy != "":
		return d
	case p.ahead(1).Kind == invalid:
		return p.lexicalError
	case t.Text == "EXTENDS":
		return d.WithRemedy("list all extended modules in one EXTENDS statement directly after the module header")
	case t.IsWord() && p.ahead(1).Text == "==":
		return d.WithRemedy("%v is a reserved word and cannot be a name", t)
	case t.Kind == Identifier && p.ahead(1).Text == "=":
		return d.WithRemedy("write == to define %s, or add the missing operator before it", t.Text)
	}
	return d.WithRemedy("check for a missing operator, comma, opening bracket or ==")
}

// statementName parses the optional "Name ==" of an assumption or theorem.
func (p *parser) statementName() Ident {
	if p.ahead(0).Kind != Identifier || p.ahead(1).Text != "==" {
		return Ident{}
	}
	name := p.next().ident()
	p.next()
	return name
}

func (p *parser) recursive() *Recursive {
	first := p.next()
	params := commaList(p, p.param)
	return &Recursive{p.since(first), params}
}

// instance parses "INSTANCE M WITH ..." into in, whose span starts at first.
func (p *parser) instance(first Token, in *Instance) *Instance {
	p.expect("INSTANCE")
	in.Module = p.word()
	if p.accept("WITH") {
		in.With = commaList(p, func() Substitution {
			name := p.identOrSymbol()
			p.expect("<-")
			return Substitution{name, p.argument()}
		})
	}
	in.Span = p.since(first)
	return in
}
