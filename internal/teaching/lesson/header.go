package lesson

// This file finds the header of a class list by its position, so that it may be in any language.

import (
	"slices"

	"mc/internal/base/collect"
)

// linkColumns returns the columns that have a link in any row.
func linkColumns(rows []row) (columns []int) {
	for _, r := range rows {
		for i, c := range r.cells {
			if c.links != nil {
				columns = collect.AppendNew(columns, i)
			}
		}
	}
	return columns
}

// fills reports whether a row has text in all the columns. An address of another page does not count as text.
func (r row) fills(columns []int) bool {
	return !slices.ContainsFunc(columns, func(column int) bool {
		return column >= len(r.cells) || !hasText(anyLink.ReplaceAllString(r.cells[column].text, ""))
	})
}

// textColumns returns the columns in which a row has text.
func (r row) textColumns() (columns []int) {
	for i, c := range r.cells {
		if c.text != "" {
			columns = append(columns, i)
		}
	}
	return columns
}

// headerRows returns the number of rows up to and including the header. The header is the last row
// above the first link that has text in every column of links.
//
// A student can also write text in place of a link. If an earlier row of the same table fills the same
// columns, that row is therefore the header, and the later one is listed as a row without a link.
func headerRows(rows []row, isSpreadsheet bool) int {
	first := slices.IndexFunc(rows, func(r row) bool { return r.links() != nil })
	if first < 0 || isPlainText(rows[first], isSpreadsheet) {
		return 0
	}
	header, columns := first-1, linkColumns(rows)
	for header >= 0 && !rows[header].fills(columns) {
		header--
	}
	if header < 0 || rows[first].label() == "" {
		return header + 1
	}
	filled := rows[header].textColumns()
	for i := header - 1; i >= 0 && rows[i].endLine+1 == rows[i+1].line; i-- {
		if rows[i].fills(filled) {
			header = i
		}
	}
	return header + 1
}

// isPlainText reports whether a row with a link is a line of text, whose commas separate no columns.
// In such a list, a title looks like the name of a student without a link.
func isPlainText(r row, isSpreadsheet bool) bool {
	hasNameBesideLink := slices.ContainsFunc(r.cells, func(c cell) bool { return c.links != nil && c.text != "" })
	return hasNameBesideLink && (len(r.cells) == 1 || !isSpreadsheet)
}
