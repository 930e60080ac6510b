package prove

// This file prints the table of lemmas against actions.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/proofjson"
	"mc/internal/wording"
	"mc/term"
)

var marks = map[string]string{proofjson.Holds: ".", proofjson.Fails: "X", proofjson.Undecided: "?"}

// A column has an outcome for each lemma.
type column struct {
	name, head string
	outcomes   []string
}

func (c column) width() int { return 1 + term.Width(c.head) }

func (c column) holds() bool {
	return !slices.ContainsFunc(c.outcomes, func(o string) bool { return o != proofjson.Holds })
}

func (c column) started() bool {
	return slices.ContainsFunc(c.outcomes, func(o string) bool { return o != proofjson.Undecided })
}

func widthOf(columns []column) (width int) {
	for _, c := range columns {
		width += c.width()
	}
	return width
}

// table prints a row for each lemma, and a column for Init and for each action. If the names of
// the actions do not fit, it numbers them. If the numbers do not fit either, it omits the actions
// that preserve every lemma, and continues in further tables.
func (p *printer) table() {
	nameWidth := 0
	columns := []column{{head: "Init"}}
	for _, lemma := range p.Lemmas {
		nameWidth = min(max(nameWidth, term.Width(term.Visible(lemma.Name))), p.style.Width/2)
		columns[0].outcomes = append(columns[0].outcomes, lemma.Initially)
	}
	for _, a := range p.Actions {
		columns = append(columns, column{name: a.Name, head: " " + term.Visible(a.Name), outcomes: a.Preserves})
	}
	if !slices.ContainsFunc(columns, column.started) {
		return
	}
	room := p.style.Width - 3 - nameWidth
	numbered := widthOf(columns) > room
	if numbered {
		for i := 1; i < len(columns); i++ {
			columns[i].head = fmt.Sprintf("%2d", i)
		}
	}
	all := len(columns)
	if widthOf(columns) > room {
		columns = append(columns[:1], slices.DeleteFunc(columns[1:], column.holds)...)
	}
	for rest := columns; len(rest) > 0; {
		n := 1
		for n < len(rest) && widthOf(rest[:n+1]) <= room {
			n++
		}
		p.rows(rest[:n], nameWidth)
		rest = rest[n:]
	}
	p.legend(columns, numbered)
	if omitted := all - len(columns); omitted > 0 {
		p.Wrap("  ", fmt.Sprintf("Every lemma is preserved by the %s that the table omits.", wording.Count(omitted, "action")))
	}
	p.WriteByte('\n')
}

func (p *printer) rows(columns []column, nameWidth int) {
	line := strings.Repeat(" ", 3+nameWidth)
	for _, c := range columns {
		line += " " + c.head
	}
	fmt.Fprintln(p, line)
	for i, lemma := range p.Lemmas {
		line = "  " + term.Pad(term.Clip(term.Visible(lemma.Name), nameWidth), nameWidth+1)
		for _, c := range columns {
			mark := marks[c.outcomes[i]]
			if c.outcomes[i] == proofjson.Fails {
				mark = p.Paint(term.BoldRed, mark)
			}
			line += strings.Repeat(" ", c.width()-1) + mark
		}
		fmt.Fprintln(p, line)
	}
	p.WriteByte('\n')
}

func (p *printer) legend(columns []column, numbered bool) {
	var actions []string
	for _, c := range columns[1:] {
		actions = append(actions, strings.TrimSpace(c.head)+"="+c.name)
	}
	if numbered {
		p.Wrap("  actions: ", strings.Join(actions, ", "))
	}
	fmt.Fprintln(p, "  . holds   X fails   ? undecided")
}
