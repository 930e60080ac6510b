package page

import (
	"fmt"
	"strings"

	"mc/internal/base/term"
)

const gap = "  "

// Table has rows of cells, which may have colors. A row with one cell is a heading, and widens no column.
type Table [][]string

// Add appends a row.
func (t *Table) Add(cells ...any) {
	row := make([]string, len(cells))
	for i, cell := range cells {
		row[i] = fmt.Sprint(cell)
	}
	*t = append(*t, row)
}

// Widths returns the width of each column, and that of the table without its headings.
func (t Table) Widths() (columns map[int]int, total int) {
	columns = map[int]int{}
	for _, row := range t {
		for i := 0; i < len(row) && len(row) > 1; i++ {
			columns[i] = max(columns[i], term.Width(row[i]))
		}
	}
	for _, width := range columns {
		total += len(gap) + width
	}
	return columns, total - len(gap)
}

// Table writes a table after an indent. It aligns the first numeric columns to the right, and the others to the left.
func (w *Writer) Table(indent string, t Table, numeric int) {
	widths, _ := t.Widths()
	for _, row := range t {
		line := indent
		for i, cell := range row {
			if i < numeric && len(row) > 1 {
				cell = strings.Repeat(" ", widths[i]-term.Width(cell)) + cell
			}
			line += term.Pad(cell, widths[i]) + gap
		}
		w.Line(line)
	}
}
