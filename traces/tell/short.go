package tell

// This file prints the short layout of a trace: a table of its steps, with the state beside or below them.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/traces"
	"mc/traces/explanation"
)

const (
	minTitleWidth = 36 // With less room for the titles, the state goes below them.
	columnGap     = "  "
)

// short prints the finding, the state table, the cause and the fix.
func (t *teller) short() {
	before, after := t.x.SplitConclusion()
	t.opening(before...)
	steps := t.x.Steps
	if t.x.Commands != nil {
		steps = t.x.Commands
	}
	t.stateTable(steps)
	t.closingStep()
	t.Wrap("  ", t.x.Cycle...)
	t.restOfScript()
	t.reasons("  ")
	t.watchNotes(steps)
	if t.x.Columns != nil {
		t.line("")
	}
	t.Wrap("", t.x.Requirement)
	t.Wrap("", after...)
}

const scriptContinues = "The script continues:"

// restOfScript prints the steps that a script takes after the end of its trace.
func (t *teller) restOfScript() {
	if t.x.Rest == nil || t.o.Until > 0 {
		return
	}
	rest := tellerOf(t.x.Rest, t.o)
	rest.line(scriptContinues)
	rest.stateTable(rest.x.Steps)
	rest.Paragraph("", rest.x.Outcome)
	t.WriteString(rest.String())
}

// stateTable prints some steps with the state of the replicas and the watched values.
func (t *teller) stateTable(steps []explanation.Step) { t.columnTable(steps, t.stateColumns()) }

// columnTable prints some steps. A row has the values that its step changes. The first and the last row have all values.
func (t *teller) columnTable(steps []explanation.Step, columns []explanation.Column) {
	if len(steps) > 0 && steps[0].State == 0 && (columns == nil || len(steps) == 1) { // The initial state looks like a step here.
		steps = slices.Clone(steps)
		steps[0].Number = "0"
	}
	numbers := 3
	for _, step := range steps {
		numbers = max(numbers, len(step.Number))
	}
	room := t.titleRoom(numbers, columns)
	if columns == nil || room < t.leastTitleRoom() {
		t.stateList(steps, numbers, columns)
		return
	}
	lines, width := make([][]string, len(steps)), 0
	for i, step := range steps {
		lines[i] = t.wrapTitle(step.Title, step.Marks, room)
		for _, line := range lines[i] {
			width = max(width, term.Width(line))
		}
	}
	row := func(number, title string, cell func(explanation.Column) string) string {
		line := fmt.Sprintf("%*s  %s", numbers, number, term.Pad(title, width))
		for _, c := range columns {
			line += columnGap + term.Pad(cell(c), columnWidth(c))
		}
		return strings.TrimRight(line, " ")
	}
	if names := row("", "", func(c explanation.Column) string { return c.Name }); names != "" {
		t.Line(t.Paint(term.Dim, names))
	}
	t.Line(t.Paint(term.Dim, row("", "", func(c explanation.Column) string { return c.Heading })))
	for i, step := range steps {
		number := step.Number
		for k, line := range lines[i] {
			endsTitle := k == len(lines[i])-1
			t.Line(row(number, line, func(c explanation.Column) string {
				if endsTitle && (i == len(steps)-1 || isNews(c, steps, i)) {
					return c.Cells[step.State]
				}
				return ""
			}))
			number = ""
		}
	}
}

// titleRoom returns the width that remains for the titles of a table.
func (t *teller) titleRoom(numbers int, columns []explanation.Column) int {
	room := t.Width - numbers - len(columnGap)
	for _, c := range columns {
		room -= len(columnGap) + columnWidth(c)
	}
	return room
}

func columnWidth(c explanation.Column) int {
	width := max(term.Width(c.Name), term.Width(c.Heading))
	for _, cell := range c.Cells {
		width = max(width, term.Width(cell))
	}
	return width
}

// isNews reports whether the value of a column in row i does not follow from the row above.
func isNews(c explanation.Column, steps []explanation.Step, i int) bool {
	if steps[i].State == explanation.Gap {
		return false
	}
	return i == 0 || steps[i-1].State == explanation.Gap || c.Cells[steps[i].State] != c.Cells[steps[i-1].State]
}

// stateList is the form of columnTable for a narrow terminal, and for a model whose state has no columns.
func (t *teller) stateList(steps []explanation.Step, numbers int, columns []explanation.Column) {
	const leastWidth = 20
	indent := numbers + len(columnGap)
	for i, step := range steps {
		if columns == nil && t.f.Source != nil && step.State > 0 {
			t.action(step.Number, &t.f.Steps[step.State-1], step.Title, step.Marks)
			continue
		}
		number := step.Number
		for _, line := range t.wrapTitle(step.Title, step.Marks, max(t.Width-indent, leastWidth)) {
			t.line("%*s  %s", numbers, number, line)
			number = ""
		}
		var values []string
		for _, c := range columns {
			if isNews(c, steps, i) {
				values = append(values, c.Labeled[step.State])
			}
		}
		for _, line := range fill(values, "; ", t.Width-indent-len(columnGap)) {
			t.line("%*s%s", indent+len(columnGap), "", t.Paint(term.Dim, line))
		}
		if columns == nil && step.State != explanation.Gap {
			t.stateBelow(steps[:i], step.State)
		}
	}
}

// stateBelow prints a state that has no columns: the model's one-line picture, or else what has changed since the rows above.
func (t *teller) stateBelow(above []explanation.Step, state int) {
	now := t.f.Frame(state).View
	if len(above) == 0 || above[len(above)-1].State == explanation.Gap {
		if len(now.Picture) == 1 {
			t.line("       %s", now.Picture[0])
		} else {
			t.fields(now)
		}
		return
	}
	switch before := t.f.Frame(above[len(above)-1].State).View; {
	case len(now.Picture) != 1:
		t.changes(traces.Diff(before, now))
	case !slices.Equal(before.Picture, now.Picture):
		t.line("       %s", now.Picture[0])
	}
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
	return append(lines[:last], fill([]string{lines[last], t.mark(marks)}, "   ", width)...)
}

func (t *teller) mark(marks []string) string {
	return t.Paint(term.Bold, "<- "+strings.Join(marks, ", "))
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
