package matrix

// This file writes a table with one column as the list of that version's bugs.

import (
	"fmt"
	"slices"
	"strings"
)

// bugs lists the bugs that affect the only column, worst first, and then the undecided ones.
// A spec with several rows appears once, under its worst impact.
func (x *text) bugs() {
	var listed []string
	first := func(answer string, rows []Line) (some []Line) {
		for _, r := range rows {
			if r.Cells[0].Affected == answer && !slices.Contains(listed, r.Spec) {
				some, listed = append(some, r), append(listed, r.Spec)
			}
		}
		return some
	}
	affected, undecided := first(yes, x.rows()), first(unknown, x.rows())

	column := x.Columns[0]
	headline := fmt.Sprintf("Known bugs and risky settings that affect version %s: %d", column.Name, len(affected))
	if undecided != nil {
		headline += fmt.Sprintf(" (%d more inconclusive)", len(undecided))
	}
	x.Heading(headline)
	if column.As != "" {
		x.Paragraph("", column.Doc+".")
	}
	heading := ""
	for _, r := range affected {
		r.Fairness = "" // Liveness properties need no heading of their own.
		if next := x.heading(r); next != heading {
			heading = next
			x.Heading(heading + ":")
		}
		x.bug(r)
	}
	if undecided != nil {
		x.Heading("Inconclusive, because the search neither reproduced the bug nor ruled it out:")
	}
	for _, r := range undecided {
		x.bug(r)
	}
	if x.Recorded > 0 {
		x.WriteString("\n")
		x.Paragraph("", x.recordedLegend())
	}
}

// bug writes the title of a row, and below it the affected releases and the spec.
func (x *text) bug(r Line) {
	x.Paragraph("* ", x.words().Title(r.Spec, strings.TrimSuffix(r.Title, ".")))
	x.Paragraph("    ", r.Releases)
	x.Paragraph("    spec: ", r.Spec)
}
