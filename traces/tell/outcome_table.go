package tell

// This file prints the table of a comparison.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/term"
	"mc/traces/explanation/contrast"
)

// events prints the rows of a table. An outcome that both runs have spans their columns.
func (t *teller) events(titles [2]string, rows []contrast.Row, marks map[int][]string) {
	if len(rows) == 0 {
		return
	}
	const stepsWidth, gaps, leastRight, gap = 5, 8, 23, "   "
	event, left := 0, term.Width(titles[0])
	for _, r := range rows {
		event = max(event, term.Width(r.Event))
		if r.Differs() {
			left = max(left, term.Width(r.Outcomes[0]))
		}
	}
	event = min(event, max(20, t.Width/4+1))
	room := max(32, t.Width-stepsWidth-gaps-event)
	left = min(left, room/2-2)
	for word := range strings.FieldsSeq(titles[0]) { // A long word is not wrapped.
		left = max(left, min(term.Width(word), room-leastRight))
	}
	t.line("")
	for _, r := range slices.Insert(slices.Clone(rows), 0, contrast.Row{Outcomes: titles}) {
		cells, widths := [3]string{r.Event, r.Outcomes[0], r.Outcomes[1]}, [3]int{event, left, room - left}
		widest := 2 // the cell that makes room for a mark
		switch {
		case r.Differs() || r.Steps == "":
		case cells[1] == "": // The event may extend into the columns of the outcomes.
			const both = "(in both runs)"
			cells[1], widths[0], widths[1] = both, event+room-len(both), room
			widest = 0
		default:
			cells[1], cells[2], widths[1] = "both: "+cells[1], "", room
			widest = 1
		}
		mark := ""
		if step, err := strconv.Atoi(r.Steps); err == nil && marks[step] != nil {
			mark = t.suffix(marks[step])
			widths[widest] -= term.Width(mark)
		}
		for _, l := range wrapCells(cells, widths) {
			text := strings.Join([]string{term.Pad(l[0], event), term.Pad(l[1], left), l[2]}, gap)
			t.line("%*s  %s%s", stepsWidth, r.Steps, strings.TrimRight(text, " "), mark)
			r.Steps, mark = "", ""
		}
	}
}
