package syntax

import "mc/internal/tla/source"

// boundNames parses "x, y" or "<<x, y>>".
func (p *parser) boundNames() Bound {
	first := p.peek()
	b := Bound{Tuple: p.accept("<<"), Names: commaList(p, p.ident)}
	if b.Tuple {
		p.expectFor(first, ">>")
	}
	b.Span = p.since(first)
	return b
}

// boundSet parses the `\in S` after the names of b.
func (p *parser) boundSet(b Bound) Bound {
	in := p.peek()
	p.expect(`\in`)
	b.Set = p.expr()
	b.Span = b.To(p.since(in))
	return b
}

func (p *parser) bound() Bound { return p.boundSet(p.boundNames()) }

// boundsAfter parses the rest of a list of bounds.
func (p *parser) boundsAfter(first Bound) []Bound {
	if !p.accept(",") {
		return []Bound{first}
	}
	return append([]Bound{first}, commaList(p, p.bound)...)
}

// boundsOrNames parses a list of bounds or a list of unbounded names.
func (p *parser) boundsOrNames() []Bound {
	b := p.boundNames()
	if !b.Tuple && !p.at(`\in`) {
		return []Bound{b}
	}
	return p.boundsAfter(p.boundSet(b))
}

// atBound reports whether names followed by \in are at the cursor.
func (p *parser) atBound() bool {
	i, tuple := 0, p.at("<<")
	if tuple {
		i++
	}
	for p.ahead(i).Kind == Identifier && p.ahead(i+1).Text == "," {
		i += 2
	}
	if p.ahead(i).Kind != Identifier {
		return false
	}
	if tuple {
		return p.ahead(i+1).Text == ">>" && p.ahead(i+2).Text == `\in`
	}
	return p.ahead(i+1).Text == `\in`
}

// tryBound parses a bound if one of the given tokens follows it. Otherwise the
// text may be a membership test, as in {x \in S} or [x \in S]_v, and the cursor
// does not move. This is the parser's only backtracking. Remembering failures
// keeps nested attempts from taking exponential time.
func (p *parser) tryBound(followers ...string) (Bound, bool) {
	start := p.pos
	if !p.atBound() || p.notBound[start] {
		return Bound{}, false
	}
	b := p.bound()
	for _, text := range followers {
		if p.at(text) {
			return b, true
		}
	}
	if p.reread += p.pos - start; p.reread > MaxTokens {
		panic(source.Errorf(source.Limit, b.Span, "the nested membership tests are too large to parse").
			WithRemedy("put parentheses around each test"))
	}
	p.pos, p.notBound[start] = start, true
	return Bound{}, false
}

func (p *parser) quantifier() Expr {
	first := p.next()
	var bounds []Bound
	if first.Text == `\AA` || first.Text == `\EE` {
		start := p.peek()
		names := commaList(p, p.ident)
		bounds = []Bound{{Span: p.since(start), Names: names}}
	} else {
		bounds = p.boundsOrNames()
	}
	p.expectFor(first, ":")
	body := p.expr()
	return &Quantifier{p.since(first), first.Text, bounds, body}
}

func (p *parser) choose() Expr {
	first := p.next()
	var b Bound
	if p.at("<<") {
		b = p.boundNames()
	} else {
		name := p.ident()
		b = Bound{Span: name.Span, Names: []Ident{name}}
	}
	if p.at(`\in`) {
		b = p.boundSet(b)
	}
	p.expectFor(first, ":")
	body := p.expr()
	return &Choose{p.since(first), b, body}
}
