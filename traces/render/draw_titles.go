package render

import (
	"fmt"

	"mc/internal/base/term"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
)

// maxTitleLines limits the title of an action with very large arguments.
const maxTitleLines = 10

// titleAt is where the title's lines are set.
func titleAt(line int) int { return 30 + 14*line }

// titleLines are the title of a column; of steps taken together, the first's
// and the last's.
func (d *drawing) titleLines(c column) []string {
	switch row, isFolded := d.folded[c]; {
	case c.to == 0:
		return nil
	case isFolded:
		return breakText(row.Event, d.chars(11.2), maxTitleLines)
	case c.from < c.to:
		n := d.chars(11.2)
		return append(breakText(d.f.Title(c.from)+" …", n, maxTitleLines), breakText("… "+d.f.Title(c.to), n, maxTitleLines)...)
	}
	return breakText(d.rowOf(c.to).Event, d.chars(11.2), maxTitleLines)
}

// rowOf describes a step. If the runs of a comparison differ in it, the row has the outcome in each run.
// Otherwise it has only the title of the step.
func (d *drawing) rowOf(step int) contrast.Row {
	row := contrast.Row{From: step, To: step, Event: d.f.Title(step)}
	switch {
	case d.c == nil || step == 0:
	case step > d.end:
		row.Event, row.Outcomes = "the runs continue after the trace", [2]string{d.f.Title(step), d.c.Pairs[step].Other.Title}
	case d.table.Steps[step].Differs():
		return d.table.Steps[step].Row
	}
	return row
}

// runLines name one run of a comparison, and its own outcome of a step. A timeline has the names beside the columns.
func (d *drawing) runLines(side int, c column) []tag {
	if d.c == nil {
		return nil
	}
	row, isFolded := d.folded[c]
	if !isFolded {
		row = d.rowOf(c.to)
	}
	name, outcome := "under "+d.c.Label(side), row.Outcomes[side]
	switch {
	case d.timeline:
		return d.tags("nt", outcome)
	case outcome == "":
		return d.tags("no", name)
	}
	return d.tags("nt", name+": "+outcome)
}

// headHeight is the room for number, title and what was committed or cut.
func (d *drawing) headHeight(columns []column) int {
	height := 0
	for _, c := range columns {
		lines := len(d.titleLines(c)) + len(d.runLines(0, c))
		if d.tag(c).text != "" {
			lines++
		}
		height = max(height, titleAt(lines)-7)
	}
	return height
}

// titles writes the step's number and title, and what was committed or cut.
func (d *drawing) titles(p *pen, c column) {
	p.text("no", columnMargin, 15, d.number(c))
	lines := d.titleLines(c)
	for n, line := range lines {
		p.text("ti", columnMargin, titleAt(n), line)
	}
	d.lines(p, titleAt(len(lines)), append(d.runLines(0, c), d.tag(c)))
}

// number returns the number of a step with its marks.
func (d *drawing) number(c column) string {
	number := fmt.Sprintf("step %d", c.to)
	switch {
	case c.to == 0:
		number = "start"
	case c.from < c.to:
		number = fmt.Sprintf("steps %d to %d", c.from, c.to)
	case c.to > d.end:
		number += " (continued)"
	case d.f.Steps[c.to-1].Aside:
		number += " (incidental)"
	}
	for step := c.from; step <= min(c.to, d.end); step++ {
		if mark := d.blame(step); mark != "" {
			number += ": " + mark
			break
		}
	}
	return number
}

// tag is a line in a colour: what the step committed or lost, or that it is
// the violation.
type tag struct{ class, text string }

func (d *drawing) tag(c column) tag {
	if d.showsOutcome(c) {
		return d.outcome(d.f.Last().View)
	}
	var out tag
	if d.last(c) && d.f.Verdict == model.Violated {
		out = tag{"bd", "violated"}
	}
	for i := c.from; i <= c.to; i++ {
		for _, m := range d.moments[i] {
			if m.What == traces.MomentLost && len(m.Records) == 1 {
				return tag{"bd", d.clipped(m.Records[0] + " lost")}
			} else if m.What == traces.MomentLost {
				return tag{"bd", d.clipped(fmt.Sprintf("%d records lost", len(m.Records)))}
			}
		}
	}
	for i := c.from; i <= c.to; i++ {
		for _, m := range d.moments[i] {
			what := m.Records[0]
			if n := len(m.Records); n > 1 {
				what = fmt.Sprintf("%d records", n)
			}
			if m.What == traces.MomentRemoved {
				return tag{"bd", d.clipped(what + " deleted")}
			}
			switch {
			case m.What == traces.MomentAcked && out.class == "gd":
				out.text += ", acked"
				continue
			case m.What == traces.MomentAcked:
				what += " acked"
			default:
				what += " committed"
			}
			out = tag{"gd", d.clipped(what)}
		}
	}
	return out
}

// clipped is a tag that fits into a column of a drawing in rows.
func (d *drawing) clipped(text string) string {
	if d.timeline {
		return text
	}
	return term.Clip(text, d.chars(10.5))
}

// markSteps takes the marked steps from the explanation of a trace, or of its comparison if that is not nil.
func (d *drawing) markSteps(f *traces.File, c *traces.Comparison) {
	d.blame = explanation.OfTrace(f).Blame
	if c != nil && d.table.Parting >= 0 {
		x := explanation.Compare(c)
		d.turn, d.isFix = x.Table.Turn, x.FixStep > 0
	}
}
