package render

// This file folds the steps of one command of a script, such as settle, into one column or one slide.

import (
	"fmt"
	"slices"

	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
	resultpage "mc/traces/explanation/page"
)

// A folding has the ranges of steps that one command takes. Its zero value folds nothing.
type folding struct {
	ranges []column
	trace  *explanation.Trace
	runs   *traces.Comparison // may be nil
	table  contrast.Table     // of runs
}

// newFolding divides a trace by its commands. As in the table of a script, a marked step stays
// apart, and so does the first step in which the runs of a comparison differ.
func newFolding(f *traces.File, c *traces.Comparison, commands []resultpage.ScriptStep) (g folding) {
	if commands == nil {
		return g
	}
	if g.trace, g.runs = explanation.OfTrace(f), c; c != nil {
		g.table = explanation.Compare(c).Table
	}
	isApart := func(step int) bool {
		return g.trace.Steps[step].Marks != nil || step == g.table.Turn || step == g.table.Parting
	}
	from := 1
	for _, command := range commands {
		for last := min(command.Actions, len(f.Steps)); from <= last; {
			to := from
			for to < last && !isApart(to) && !isApart(to+1) {
				to++
			}
			if from < to {
				g.ranges = append(g.ranges, column{from, to})
			}
			from = to + 1
		}
	}
	return g
}

// row describes a range of steps. If the runs of a comparison differ in it, the row has the net effect in each run.
func (g folding) row(c column) contrast.Row {
	row := contrast.Row{Steps: fmt.Sprint(c.from, "-", c.to), From: c.from, To: c.to, Event: g.trace.Summary(c.from, c.to)}
	if g.runs != nil && slices.ContainsFunc(g.table.Steps[c.from:c.to+1], contrast.Step.Differs) {
		f, pairs := g.trace.File, g.runs.Pairs
		row.Event, row.IsCounted = fmt.Sprint(c.to-c.from+1, " steps"), true
		row.Outcomes[0] = contrast.NetEffect(g.trace.Notes, f.Frame(c.from-1).View, f.Frame(c.to).View)
		row.Outcomes[1] = contrast.NetEffect(g.trace.Notes, pairs[c.from-1].Frame.View, pairs[c.to].Frame.View)
	}
	return row
}

// apply replaces the consecutive rows within each range by one row.
func (g folding) apply(rows []contrast.Row) []contrast.Row {
	for _, c := range g.ranges {
		isWithin := func(r contrast.Row) bool { return c.from <= r.From && r.To <= c.to && r.Steps != contrast.FinalSteps }
		first := slices.IndexFunc(rows, isWithin)
		past := first + 1
		for first >= 0 && past < len(rows) && isWithin(rows[past]) {
			past++
		}
		if past-first > 1 {
			rows = slices.Concat(rows[:first], []contrast.Row{g.row(column{rows[first].From, rows[past-1].To})}, rows[past:])
		}
	}
	return rows
}
