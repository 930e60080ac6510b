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

	"mc/internal/base/lazyregexp"
)

// punctuation surrounds a link or a name in a spreadsheet or a mail.
const punctuation = " \t\r\n,;:|<>()[]\"'"

// row is a record of a list that has some text.
type row struct {
	line  int
	cells []string
}

// columnTitle matches a whole cell that names a column.
var columnTitle = lazyregexp.New(`(?i)^\s*((\w+\s+)?(name|e-?mail)(\s+address)?|student|user|id|timestamp|(link|url|answer|exercise)s?(\s*\d+)?)\s*$`)

func isLessonLink(link string) bool { return strings.Contains(link, "#lesson?") }

// links returns the answers of a row, each once. Another URL counts only if it stands in place of an answer.
func (l *list) links(r row) (all []string) {
	rowHasAnswer := slices.ContainsFunc(r.cells, isLessonLink)
	for i, cell := range r.cells {
		lacksAnswer := !rowHasAnswer || slices.Contains(l.linkColumns, i) && !isLessonLink(cell)
		var inCell []string
		for _, link := range anyLink.FindAllString(cell, -1) {
			isSame := func(other string) bool { return strings.TrimRight(other, ")") == strings.TrimRight(link, ")") }
			if (lacksAnswer || isLessonLink(link)) && !slices.ContainsFunc(inCell, isSame) {
				inCell = append(inCell, link)
			}
		}
		all = append(all, inCell...)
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
	linkColumns []int // the columns in which some cell is the link to a lesson and nothing else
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
		if l.linkCells++; isLessonLink(cell) && !slices.Contains(l.linkColumns, i) {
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

// titleRow returns the index of the row that names the columns, or -1. That row precedes every link.
func (l *list) titleRow() int {
	for i, r := range l.rows {
		if l.links(r) != nil {
			break
		} else if slices.ContainsFunc(r.cells, columnTitle.MatchString) {
			return i
		}
	}
	return -1
}

// missingAnswers returns a submission for each column of links in which a row has none.
func (l *list) missingAnswers(r row, place string) (all []Submission) {
	for _, column := range l.linkColumns {
		if column >= len(r.cells) || !anyLink.MatchString(r.cells[column]) {
			all = append(all, Submission{Source: cmp.Or(r.label(), place), Err: fmt.Errorf("column %d has no link (%s)", column+1, place)})
		}
	}
	return all
}

// listedLinks returns a submission for each link of a list, and one for each row without a link.
func (b *Book) listedLinks(file, text string, notify func(string)) (all []Submission) {
	l := readList(text)
	title := l.titleRow()
	for i, r := range l.rows {
		place := fmt.Sprintf("%s:%d", file, r.line)
		switch links := l.links(r); {
		case i <= title:
			notify(fmt.Sprintf("%s: skipped the title row %.60q", place, joinCells(r.cells)))
		case links != nil:
			all = append(all, b.submissionsOf(cmp.Or(r.label(), place), links)...)
			if title >= 0 {
				all = append(all, l.missingAnswers(r, place)...)
			}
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
