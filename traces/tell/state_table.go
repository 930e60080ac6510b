package tell

// This file prints the steps of a trace with the state of the replicas beside them.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/traceview/contrast"
	"mc/internal/traceview/views"
	"mc/term"
)

const (
	numberWidth   = 5  // of a step's number and the space after it
	minTitleWidth = 36 // With less room for the titles, the table becomes a list.
	columnGap     = "  "
)

// stateColumn is a replica's offsets or a set of replicas.
type stateColumn struct {
	name, heading string   // the two lines above the column
	cells         []string // the value in each state, for the table
	notes         []string // the same values with their names, for the list
}

func (c stateColumn) width() int {
	width := max(term.Width(c.name), term.Width(c.heading))
	for _, cell := range c.cells {
		width = max(width, term.Width(cell))
	}
	return width
}

func (c stateColumn) changes(step int) bool { return step == 0 || c.cells[step] != c.cells[step-1] }

// stateColumns returns a column for each replica, and for each deciding set that ever has a member.
func (t *teller) stateColumns() (columns []stateColumn) {
	for _, lane := range t.f.Start.View.Lanes {
		if lane.Log == nil {
			continue
		}
		c := stateColumn{name: term.Visible(lane.Name), heading: "LEO HW"}
		for i := range t.f.States() {
			log := views.Log(views.Lane(t.f.Frame(i).View, lane.Name))
			c.cells = append(c.cells, fmt.Sprintf("%3d %2d", len(log.Cells), log.HighWatermark))
			c.notes = append(c.notes, fmt.Sprintf("%s: LEO %d, HW %d", c.name, len(log.Cells), log.HighWatermark))
		}
		columns = append(columns, c)
	}
	for _, set := range t.notes.DecidingSets(t.f.Start.View) {
		c := stateColumn{heading: set}
		for i := range t.f.States() {
			members := t.notes.Members(t.f.Frame(i).View, set)
			c.cells = append(c.cells, cmp.Or(strings.Join(members, " "), "none"))
			c.notes = append(c.notes, set+" {"+strings.Join(members, ", ")+"}")
		}
		if slices.ContainsFunc(c.cells, func(cell string) bool { return cell != "none" }) {
			columns = append(columns, c)
		}
	}
	return columns
}

// stateTable prints the steps from first on, with the marks that the caller gives each one.
// A row has the values that its step changes. The first and the last row have all values.
func (t *teller) stateTable(first int, marksOf func(step int) []string) {
	columns, titles := t.stateColumns(), contrast.Titles(t.f, t.notes)
	room := t.Width - numberWidth
	for _, c := range columns {
		room -= len(columnGap) + c.width()
	}
	if room < minTitleWidth {
		t.stateList(first, columns, titles, marksOf)
		return
	}
	lines, width := make([][]string, len(titles)), 0
	for i := first; i < len(titles); i++ {
		lines[i] = t.wrapTitle(titles[i], marksOf(i), room)
		for _, line := range lines[i] {
			width = max(width, term.Width(line))
		}
	}
	row := func(number, title string, cell func(stateColumn) string) string {
		line := fmt.Sprintf("%3s  %s", number, term.Pad(title, width))
		for _, c := range columns {
			line += columnGap + term.Pad(cell(c), c.width())
		}
		return strings.TrimRight(line, " ")
	}
	t.Line(t.Paint(term.Dim, row("", "", func(c stateColumn) string { return c.name })))
	t.Line(t.Paint(term.Dim, row("", "", func(c stateColumn) string { return c.heading })))
	for i := first; i < len(titles); i++ {
		number, showsAll := stepNumber(i), i == first || i == len(titles)-1
		for k, line := range lines[i] {
			endsTitle := k == len(lines[i])-1
			t.Line(row(number, line, func(c stateColumn) string {
				if endsTitle && (showsAll || c.changes(i)) {
					return c.cells[i]
				}
				return ""
			}))
			number = ""
		}
	}
}

// stateList is the form of stateTable for a narrow terminal.
func (t *teller) stateList(first int, columns []stateColumn, titles []string, marksOf func(step int) []string) {
	const leastWidth = 20
	for i := first; i < len(titles); i++ {
		number := stepNumber(i)
		for _, line := range t.wrapTitle(titles[i], marksOf(i), max(t.Width-numberWidth, leastWidth)) {
			t.line("%3s  %s", number, line)
			number = ""
		}
		var notes []string
		for _, c := range columns {
			if c.changes(i) {
				notes = append(notes, c.notes[i])
			}
		}
		for _, line := range fill(notes, "; ", t.Width-numberWidth-len(columnGap)) {
			t.line("%*s%s", numberWidth+len(columnGap), "", t.Paint(term.Dim, line))
		}
	}
}

func stepNumber(i int) string {
	if i == 0 {
		return ""
	}
	return fmt.Sprint(i)
}

// wrapTitle breaks a title into lines, and puts its marks after the last word.
func (t *teller) wrapTitle(title string, marks []string, width int) []string {
	lines := slices.Collect(term.Wrap("", term.Visible(title), width))
	if lines == nil {
		lines = []string{""}
	}
	if marks == nil {
		return lines
	}
	last := len(lines) - 1
	mark := t.Paint(term.Bold, "<- "+strings.Join(marks, ", "))
	return append(lines[:last], fill([]string{lines[last], mark}, "   ", width)...)
}

// fill joins items into lines without breaking an item.
func fill(items []string, separator string, width int) (lines []string) {
	for _, item := range items {
		if last := len(lines) - 1; last >= 0 && term.Width(lines[last]+separator+item) <= width {
			lines[last] += separator + item
		} else {
			lines = append(lines, item)
		}
	}
	return lines
}

// hasStateTable reports whether the short form of a trace is a stateTable.
func (t *teller) hasStateTable() bool {
	return t.o.Short && views.HasLogs(t.f.Start.View) && len(t.f.Steps) > 0
}
