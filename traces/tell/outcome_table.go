package tell

// This file prints the table of a short comparison, and explains its deciding steps.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/traceview/contrast"
	"mc/internal/traceview/words"
	"mc/term"
	"mc/traces"
)

// rowMarks returns the marks of the rows by their steps: the cause that the result marks,
// and the step in which a fix averts it. These are usually the same step.
func rowMarks(c *traces.Comparison, table contrast.Table, fixed bool) map[string]string {
	marks := map[string]string{}
	if c.Broken[0] && !c.Broken[1] {
		marks[strconv.Itoa(table.Cause.Step)] = "<- cause"
	}
	if fixed {
		marks[strconv.Itoa(table.Turn)] = "<- the fix"
	}
	return marks
}

// events prints the rows of a table. An outcome that both runs have spans their columns.
func (t *teller) events(c *traces.Comparison, table contrast.Table, fixed bool) {
	if len(table.Rows) == 0 {
		return
	}
	const stepsWidth, gaps, leastRight, gap = 5, 8, 23, "   "
	marks := rowMarks(c, table, fixed)
	event, left := 0, term.Width(c.Label(0))
	for _, r := range table.Rows {
		event = max(event, term.Width(r.Event))
		if r.Differs() {
			left = max(left, term.Width(r.Outcomes[0]))
		}
	}
	event = min(event, max(20, t.Width/4+1))
	room := max(32, t.Width-stepsWidth-gaps-event)
	left = min(left, room/2-2)
	for word := range strings.FieldsSeq(c.Label(0)) { // A long word is not wrapped.
		left = max(left, min(term.Width(word), room-leastRight))
	}
	t.line("")
	for _, r := range slices.Insert(table.Rows, 0, contrast.Row{Outcomes: [2]string{c.Label(0), c.Label(1)}}) {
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
		mark := marks[r.Steps]
		if mark != "" {
			widths[widest], mark = widths[widest]-len(gap+mark), gap+t.Paint(term.Bold, mark)
		}
		for _, l := range wrapCells(cells, widths) {
			text := strings.Join([]string{term.Pad(l[0], event), term.Pad(l[1], left), l[2]}, gap)
			t.line("%*s  %s%s", stepsWidth, r.Steps, strings.TrimRight(text, " "), mark)
			r.Steps, mark = "", ""
		}
	}
}

// decidingSteps says what each run does in the marked step, and where else the change acts.
func decidingSteps(c *traces.Comparison, table contrast.Table) (paragraphs []string) {
	marked := cmp.Or(table.Cause.Step, table.Turn)
	isDescribed := c.File.Source == nil && c.File.Steps[marked-1].Words != ""
	if !isDescribed && table.Cause.Text == "" { // The table has everything that is known.
		return nil
	}
	first, second := accounts(c, table, marked)
	if table.Cause.Step > 0 {
		first = cmp.Or(table.Cause.Text, first)
	}
	if !table.Steps[marked].Differs() {
		second = "The step has the same outcome."
	}
	under := func(step, run int, text string) string {
		return fmt.Sprintf("Step %d under %s: %s", step, side(c, run), text)
	}
	paragraphs = []string{under(marked, 0, first), under(marked, 1, second)}
	const earlier = "The change already acts in step %d: %s"
	switch instead := table.Steps[table.First].Instead; {
	case table.Turn < marked && c.Pairs[table.Turn].Other == nil:
		paragraphs = append(paragraphs, fmt.Sprintf("The change already prevents step %d.", table.Turn))
	case table.Turn < marked:
		_, text := accounts(c, table, table.Turn)
		paragraphs = append(paragraphs, fmt.Sprintf(earlier, table.Turn, text))
	case table.First < marked && instead != "":
		paragraphs = append(paragraphs, fmt.Sprintf(earlier, table.First, words.Sentence(instead)))
	}
	if table.Turn > marked {
		_, text := accounts(c, table, table.Turn)
		paragraphs = append(paragraphs, under(table.Turn, 1, text))
	}
	return paragraphs
}

// accounts describes a step in each run. The second account omits the sentences with which both start.
func accounts(c *traces.Comparison, table contrast.Table, step int) (first, second string) {
	own, p, s := &c.File.Steps[step-1], &c.Pairs[step], table.Steps[step]
	first, second = words.Sentence(cmp.Or(s.Outcomes[0], own.Title)), words.Sentence(s.Outcomes[1])
	if c.File.Source == nil {
		first = Account(own)
	}
	switch {
	case p.Other == nil:
		return first, "This step cannot happen, so the replay skips it."
	case c.File.Source != nil || len(p.Extra) > 0:
		return first, second
	}
	other := Account(p.Other)
	if other == first && s.Differs() {
		return first + " " + words.Sentence(s.Outcomes[0]), second
	}
	if strings.HasPrefix(first, other) { // The second run only omits something.
		return first, second
	}
	_, _, second = Factor(first, other)
	if s.Avoided != nil {
		second += " " + words.Sentence(words.List(s.Avoided))
	}
	return first, second
}
