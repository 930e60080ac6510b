package syntax

// This file finds misaligned bullets.
//
// A bullet that misses the column of its list is an infix operator. That is often harmless, so
// a statement is parsed again with such bullets aligned, and the two results are compared.

import (
	"slices"
	"strings"

	"mc/internal/tla/source"
)

const (
	maxOffset    = 2   // the columns by which a bullet can miss its list
	maxLookBack  = 200 // the bullets that are searched for that list
	maxReparsing = 20  // the bullets of one statement that are tried one by one
)

// Misaligned is a bullet whose alignment with an earlier one would change the grouping of a formula.
type Misaligned struct{ Bullet, List source.Span }

// noteInfix records the operator at the cursor if it starts a line near the column of a list.
func (p *parser) noteInfix() {
	t := p.tokens[p.pos]
	if !t.isBullet() || !strings.Contains(t.Span.File.Text[p.tokens[p.pos-1].Span.End:t.Span.Start], "\n") {
		return
	}
	for _, pos := range slices.Backward(p.bullets[max(0, len(p.bullets)-maxLookBack):]) {
		b := p.tokens[pos]
		switch offset := b.column - t.column; {
		case pos >= p.pos || offset > maxOffset:
		case offset < -maxOffset || offset == 0:
			return
		case b.Text == t.Text:
			p.strays = append(p.strays, stray{p.pos, pos})
			return
		}
	}
}

// stray holds the positions of an infix operator and of the bullet that it almost aligns with.
type stray struct{ pos, list int }

// misaligned returns at most one bullet for each statement of m, which p has parsed.
func (p *parser) misaligned(m *Module) (found []Misaligned) {
	strays := p.strays
	slices.SortFunc(strays, func(a, b stray) int { return a.pos - b.pos })
	strays = slices.Compact(strays)
	for _, u := range m.Units {
		at := u.Where()
		var own []stray
		for ; len(strays) > 0 && p.tokens[strays[0].pos].Span.Start < at.End; strays = strays[1:] {
			if p.tokens[strays[0].list].Span.Start >= at.Start && !p.needsScope(strays[0]) {
				own = append(own, strays[0])
			}
		}
		if own == nil {
			continue
		}
		start, _ := slices.BinarySearchFunc(p.tokens, at.Start, func(t Token, pos source.Pos) int { return int(t.Span.Start - pos) })
		if !p.regroups(u, start, own) {
			continue
		}
		first := slices.IndexFunc(own[:min(len(own), maxReparsing)], func(s stray) bool { return p.regroups(u, start, []stray{s}) })
		s := own[max(0, first)]
		found = append(found, Misaligned{p.tokens[s.pos].Span, p.tokens[s.list].Span})
	}
	return found
}

// needsScope reports whether the text after a stray bullet uses an identifier that the item before
// it binds. Aligning the bullet would then be an error, so the grouping is intended.
func (p *parser) needsScope(s stray) bool {
	end := s.pos + 1
	for end < len(p.tokens)-1 && !p.tokens[end].startsDefinition && p.tokens[end].column > p.tokens[s.pos].column {
		end++
	}
	item := p.tokens[s.pos:end]
	outer, own := boundIn(p.tokens[s.list:s.pos]), boundIn(item)
	return slices.ContainsFunc(item, func(t Token) bool { return outer[t.Text] && !own[t.Text] })
}

// boundIn returns the names that quantifiers and definitions introduce in a sequence of tokens.
func boundIn(tokens []Token) map[string]bool {
	names, binding := map[string]bool{}, false
	for i, t := range tokens {
		switch {
		case t.Text == `\A` || t.Text == `\E`:
			binding = true
		case t.Text == ":":
			binding = false
		case t.Kind != Identifier:
		case t.startsDefinition, binding && slices.Contains([]string{`\A`, `\E`, ",", "<<"}, tokens[i-1].Text):
			names[t.Text] = true
		}
	}
	return names
}

// regroups reports whether the statement u, whose first token is at start, has another
// meaning if some bullets are aligned.
func (p *parser) regroups(u Unit, start int, strays []stray) bool {
	for _, s := range strays {
		defer func(column int32) { p.tokens[s.pos].column = column }(p.tokens[s.pos].column)
		p.tokens[s.pos].column = p.tokens[s.list].column
	}
	aligned, err := (&parser{tokens: p.tokens, pos: start, lexicalError: p.lexicalError, notBound: map[int]bool{}}).tryUnit()
	return err == nil && aligned.Where().End == u.Where().End && Shape(aligned, nil) != Shape(u, nil)
}

func (p *parser) tryUnit() (_ Unit, err error) {
	defer source.Catch(&err)
	return p.unit(), nil
}
