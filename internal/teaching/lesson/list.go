package lesson

// This file reads a teacher's list of links, which is plain text or the export of a spreadsheet.

import (
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// punctuation surrounds a link or a name in a spreadsheet or a mail.
const punctuation = " \t\r\n,;:|<>()[]\"'"

// row is a record of a list that has some text.
type row struct {
	line  int
	cells []string
}

func (r row) links() (all []string) {
	for _, cell := range r.cells {
		all = append(all, anyLink.FindAllString(cell, -1)...)
	}
	return all
}

// label returns the text before the first link, or else the text after the last one.
func (r row) label() string {
	parts := anyLink.Split(joinCells(r.cells), -1)
	return cmp.Or(strings.Trim(parts[0], punctuation), strings.Trim(parts[len(parts)-1], punctuation+"."))
}

// joinCells returns the cells that have text as one line.
func joinCells(cells []string) string {
	var texts []string
	for _, cell := range cells {
		if words := strings.Fields(cell); len(words) > 0 {
			texts = append(texts, strings.Join(words, " "))
		}
	}
	return strings.Join(texts, ", ")
}

// list is a list that has been split at one separator.
type list struct {
	rows        []row
	linkColumns []int // the columns in which some cell is a link and nothing else
	linkCells   int   // the number of such cells
}

func (l *list) add(line int, cells []string) {
	if strings.Trim(joinCells(cells), punctuation) == "" {
		return
	}
	l.rows = append(l.rows, row{line, cells})
	for i, cell := range cells {
		cell = strings.Trim(cell, " \r\n<>\"")
		if !slices.Equal(anyLink.FindAllString(cell, 1), []string{cell}) {
			continue
		}
		if l.linkCells++; !slices.Contains(l.linkColumns, i) {
			l.linkColumns = append(l.linkColumns, i)
		}
	}
}

// readList splits a list at the separator that puts the most links into cells of their own.
// If no separator does that, each line is one cell.
func readList(text string) *list {
	best := splitLines(text, "\n")
	for _, separator := range "\t;," {
		l, err := readCSV(text, separator)
		if err != nil { // A list that was typed has unpaired quotes.
			l = splitLines(text, string(separator))
		}
		if l.linkCells > best.linkCells {
			best = l
		}
	}
	return best
}

func splitLines(text, separator string) *list {
	l := &list{}
	for i, line := range strings.Split(text, "\n") {
		l.add(i+1, strings.Split(line, separator))
	}
	return l
}

func readCSV(text string, separator rune) (*list, error) {
	l, reader := &list{}, csv.NewReader(strings.NewReader(text))
	reader.Comma, reader.FieldsPerRecord = separator, -1
	for {
		cells, err := reader.Read()
		if err == io.EOF {
			return l, nil
		} else if err != nil {
			return nil, err
		}
		line, _ := reader.FieldPos(0)
		l.add(line, cells)
	}
}

// titleRows returns the number of rows up to the one that names the columns. That row
// precedes every link, and has text in each column of links. A student without an answer leaves those cells empty.
func (l *list) titleRows() int {
	for i, r := range l.rows {
		if r.links() != nil || l.linkColumns == nil {
			break
		}
		isEmpty := func(column int) bool { return column >= len(r.cells) || strings.TrimSpace(r.cells[column]) == "" }
		if !slices.ContainsFunc(l.linkColumns, isEmpty) {
			return i + 1
		}
	}
	return 0
}

// listedLinks returns a submission for each link of a list, and one for each row without a link.
func (b *Book) listedLinks(file, text string, notify func(string)) (all []Submission) {
	l := readList(text)
	titles := l.titleRows()
	for i, r := range l.rows {
		place := fmt.Sprintf("%s:%d", file, r.line)
		switch links := r.links(); {
		case i < titles:
			notify(fmt.Sprintf("%s: skipped the title row %.60q", place, joinCells(r.cells)))
		case links != nil:
			all = append(all, b.submissionsOf(cmp.Or(r.label(), place), links)...)
		case len(r.cells) == 1 && strings.HasSuffix(r.label(), "."): // A sentence is no name.
			all = append(all, Submission{Source: place, Err: fmt.Errorf("the line has no link: %.60q", r.label())})
		default:
			all = append(all, Submission{Source: r.label(), Err: errors.New("the line has no link (" + place + ")")})
		}
	}
	return all
}

func (b *Book) submissionsOf(source string, links []string) (all []Submission) {
	for _, link := range links {
		spec, err := b.linkedAnswer(link)
		all = append(all, Submission{source, spec, err})
	}
	return all
}
