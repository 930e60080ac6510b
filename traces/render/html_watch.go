package render

// This file adds the table of watched values to the HTML page.

import (
	"slices"

	"mc/traces"
	"mc/traces/explanation"
)

type pageWatched struct {
	*explanation.Watched
	Rows []watchedRow
}

type watchedRow struct {
	Step  int
	Title string
	Cells []watchedCell
}

type watchedCell struct {
	Text    string
	Changed bool
}

// newPageWatched returns nil if nothing is watched. The comparison may be nil.
func newPageWatched(f *traces.File, c *traces.Comparison, w *explanation.Watched) *pageWatched {
	if w == nil {
		return nil
	}
	steps := explanation.OfTrace(f).Steps
	if hasTwoRuns := slices.ContainsFunc(w.Columns, func(c explanation.Column) bool { return c.Name != "" }); hasTwoRuns {
		steps = explanation.Compare(c).Events()
	}
	table := &pageWatched{Watched: w}
	for i, step := range steps {
		row := watchedRow{Step: i, Title: step.Title}
		for _, column := range w.Columns {
			row.Cells = append(row.Cells, watchedCell{column.Cells[i], i == 0 || column.Cells[i] != column.Cells[i-1]})
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}
