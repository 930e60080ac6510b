package lesson

// This file splits a class list, which is plain text or the export of a spreadsheet, into rows.

import (
	"encoding/csv"
	"html"
	"io"
	"slices"
	"strings"
	"unicode"

	"mc/internal/base/collect"
	"mc/internal/base/lazyregexp"
)

// row is a record of a list that is not empty.
type row struct {
	line  int
	cells []cell
}

// cell is a field of a record.
type cell struct {
	links []string // to lessons, each once
	text  string   // outside those links
}

// punctuation surrounds a link or a name in a spreadsheet or a mail.
const punctuation = ` ,;:|<>[]"'`

// markup matches the tags that the text editor of a learning platform puts around a link.
var markup = lazyregexp.New(`(?i)</?(a|b|i|u|p|br|em|strong|div|span|ul|ol|li)(\s[^<>]*)?/?>`)

func parseCell(field string) (c cell) {
	const gap = "\x00"
	field = lessonLink.ReplaceAllStringFunc(html.UnescapeString(field), func(link string) string {
		c.links = collect.AppendNew(c.links, strings.TrimRight(link, ")."))
		return gap
	})
	var texts []string
	for text := range strings.SplitSeq(markup.ReplaceAllString(field, " "), gap) {
		text = strings.Join(strings.Fields(text), " ")
		if hasText(text) {
			texts = append(texts, strings.TrimRight(strings.TrimLeft(text, punctuation+")."), punctuation+"("))
		}
	}
	c.text = strings.Join(texts, ", ")
	return c
}

// hasText reports whether a text has a letter or a digit. Some exports write a hyphen in an empty cell.
func hasText(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

func (r row) links() (all []string) {
	for _, c := range r.cells {
		all = append(all, c.links...)
	}
	return all
}

// label returns the text of a row outside its links.
func (r row) label() string {
	var texts []string
	for _, c := range r.cells {
		if c.text != "" {
			texts = append(texts, c.text)
		}
	}
	return strings.Join(texts, ", ")
}

func appendRow(rows []row, line int, fields []string) []row {
	r := row{line: line}
	for _, field := range fields {
		r.cells = append(r.cells, parseCell(field))
	}
	if r.links() == nil && r.label() == "" {
		return rows
	}
	return append(rows, r)
}

// readRows reads a list with each separator, and returns the reading that fits best.
// Only a list that is not valid CSV, such as a typed one with unpaired quotes, is split into lines first.
func readRows(text string) []row {
	text = unescapeAmpersands(text) // The semicolon of the entity is no separator.
	const separators = "\t;,"
	var readings [][]row
	for _, separator := range separators {
		if rows, err := readCSV(text, separator); err == nil {
			readings = append(readings, rows)
		}
	}
	if readings == nil {
		for _, separator := range separators {
			readings = append(readings, splitLines(text, separator))
		}
	}
	return slices.MaxFunc(readings, func(a, b []row) int { return slices.Compare(fit(a), fit(b)) })
}

// fit ranks a reading by the number of rows with several cells, and then by the least text that shares a cell with a link.
func fit(rows []row) []int {
	split, besideLinks := 0, 0
	for _, r := range rows {
		if len(r.cells) > 1 {
			split++
		}
		for _, c := range r.cells {
			if c.links != nil {
				besideLinks += len(c.text)
			}
		}
	}
	return []int{split, -besideLinks}
}

func splitLines(text string, separator rune) (rows []row) {
	for i, line := range strings.Split(text, "\n") {
		rows = appendRow(rows, i+1, strings.Split(line, string(separator)))
	}
	return rows
}

func readCSV(text string, separator rune) (rows []row, err error) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma, reader.FieldsPerRecord = separator, -1
	reader.TrimLeadingSpace = separator != '\t' // Trimming tabs would drop empty cells.
	for {
		fields, err := reader.Read()
		if err == io.EOF {
			return rows, nil
		} else if err != nil {
			return nil, err
		}
		line, _ := reader.FieldPos(0)
		rows = appendRow(rows, line, fields)
	}
}

// headerRows returns the number of rows up to and including the header. The header is the first row above
// the first link that has text in every column of links. A later such row may belong to a student
// who wrote text in place of a link, so it is never skipped. An address of another page does not count as text.
func headerRows(rows []row, isSpreadsheet bool) int {
	first := slices.IndexFunc(rows, func(r row) bool { return r.links() != nil })
	if first < 0 {
		return 0
	}
	var columns []int
	hasBareLink := false
	for _, r := range rows {
		for i, c := range r.cells {
			if c.links != nil {
				columns, hasBareLink = collect.AppendNew(columns, i), hasBareLink || c.text == ""
			}
		}
	}
	isLineOfText := len(rows[first].cells) == 1 && rows[first].label() != ""
	hasColumns := !isLineOfText && (isSpreadsheet || hasBareLink)
	if !hasColumns {
		return 0 // A title looks like the name of a student without a link.
	}
	return 1 + slices.IndexFunc(rows[:first], func(r row) bool { return r.fills(columns) })
}

// fills reports whether a row has text in all the columns.
func (r row) fills(columns []int) bool {
	return !slices.ContainsFunc(columns, func(column int) bool {
		return column >= len(r.cells) || !hasText(anyLink.ReplaceAllString(r.cells[column].text, ""))
	})
}
