package pluscal

import "unicode/utf8"

// expr is a TLA+ expression. The translator does not parse expressions. It
// copies their tokens and keeps their layout, because indentation delimits the
// items of a bulleted list. An expr is never modified.
type expr []item

// item is a token with its place in the layout.
type item struct {
	token
	// breaks is the number of line breaks before the token.
	breaks int
	// space is the distance from the end of the previous token. For the first
	// token of a line, it is the distance from the start of the anchor.
	space int
	// anchor is the distance, in tokens, back to the token that this line is
	// aligned with. If it is 0, the line is aligned with the expression's left edge.
	anchor int
}

func width(s string) int { return utf8.RuneCountInString(s) }

// layOut records the layout of tokens. Each line is anchored to the nearest
// token above it that does not start further right. The line then moves with
// that token when a substitution makes the text before the token longer.
func layOut(tokens []token) expr {
	e := make(expr, len(tokens))
	left := 1 << 30
	for _, t := range tokens {
		left = min(left, t.pos.Col)
	}
	var above []int // candidate anchors, from left to right
	for i, t := range tokens {
		e[i].token = t
		if i > 0 && t.pos.Line == tokens[i-1].pos.Line {
			e[i].space = max(0, t.pos.Col-tokens[i-1].pos.Col-width(tokens[i-1].text))
		} else {
			if i > 0 {
				e[i].breaks = t.pos.Line - tokens[i-1].pos.Line
			}
			for len(above) > 0 && tokens[above[len(above)-1]].pos.Col > t.pos.Col {
				above = above[:len(above)-1]
			}
			e[i].space = t.pos.Col - left
			if len(above) > 0 {
				a := above[len(above)-1]
				e[i].anchor, e[i].space = i-a, t.pos.Col-tokens[a].pos.Col
			}
		}
		above = append(above, i)
	}
	return e
}

// generated returns an expression that the translator itself writes.
func generated(text string) expr {
	e := layOut(newScanner(text).all())
	for i := range e {
		e[i].pos = Pos{}
	}
	return e
}

// concat joins expressions. Each starts where the previous one ends.
func concat(parts ...expr) expr {
	var e expr
	for _, p := range parts {
		e = append(e, p...)
	}
	return e
}

func symbol(text string) expr { return expr{{token: token{kind: tokSymbol, text: text}}} }

// columns returns the column of each token, counted from the expression's left edge.
func (e expr) columns() []int {
	cols := make([]int, len(e))
	for i, t := range e {
		cols[i] = t.space
		if t.anchor > 0 {
			cols[i] += cols[i-t.anchor]
		} else if i > 0 && t.breaks == 0 {
			cols[i] += cols[i-1] + width(e[i-1].text)
		}
	}
	return cols
}

// isField reports whether a word between these two tokens names a record field.
func isField(before, after string) bool {
	return before == "." || (before == "[" || before == ",") && (after == ":" || after == "|->" || after == "↦")
}

// substitute replaces each identifier for which f returns an expression.
func (e expr) substitute(f func(item) expr) expr {
	out := make(expr, 0, len(e))
	moved := make([]int, len(e))
	for i, t := range e {
		moved[i] = len(out)
		if t.anchor > 0 {
			t.anchor = moved[i] - moved[i-t.anchor]
		}
		var by expr
		if t.kind == tokWord && !isField(e.text(i-1), e.text(i+1)) {
			by = f(t)
		}
		if len(by) == 0 {
			out = append(out, t)
			continue
		}
		out = append(out, by...)
		first := &out[moved[i]]
		first.breaks, first.anchor, first.space = t.breaks, t.anchor, t.space+first.space
	}
	return out
}

// text returns the text of token i, or "" if there is no such token.
func (e expr) text(i int) string {
	if i < 0 || i >= len(e) {
		return ""
	}
	return e[i].text
}

func (e expr) is(text string) bool { return len(e) == 1 && e[0].text == text }

// withText returns the token on its own, with another text.
func (t item) withText(text string) expr { return expr{{token: token{t.kind, text, t.pos}}} }
