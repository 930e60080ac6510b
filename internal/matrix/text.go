package matrix

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/internal/report"
	"mc/model"
	"mc/traces/explanation/page"
)

// Text writes the table for a terminal: cells, legend, notes, and what the
// rows are. Where the cells have no room in the style's width, each row says its
// verdicts and where they are. Unless the style is verbose, a table of known bugs
// with a single column is written as a list of that version's bugs. The parts of
// a guarantee share a row.
func (t *Table) Text(w io.Writer, style report.Style) error {
	t = t.byGuarantee()
	x := &text{t.view(), page.Writer{Color: style.Color, Width: cmp.Or(style.Width, proseWidth)}}
	if len(t.Columns) == 1 && t.aboutBugs() && !style.Verbose {
		x.bugs()
		return x.Flush(w)
	}
	table := x.grid()
	_, width := table.Widths()
	listed := style.Width != 0 && width > style.Width
	if listed {
		table = x.listing()
	}
	if len(x.Rows) > 0 {
		x.Writer.Table("", append(table, nil), 0)
	}
	for _, line := range x.about(listed) {
		fmt.Fprintln(term.Fold(x, x.Width), line)
	}
	if x.footnotes(); len(x.Rows) > 0 {
		x.WriteString("\n")
	}
	x.titles(listed)
	return x.Flush(w)
}

// text is a table as text.
type text struct {
	*view
	page.Writer
}

const nameOfRows = "scenario"

// gap indents the details of a row.
const gap = "  "

// grid returns a table with a column for each version.
func (x *text) grid() page.Table {
	table := page.Table{{nameOfRows}}
	for _, j := range x.order {
		table[0] = append(table[0], x.Paint(term.Bold, x.Columns[j].Name))
	}
	x.each(&table, func(r Line) {
		row := []string{x.shownLabel(r)}
		for _, j := range x.order {
			row = append(row, x.Paint(x.headline(r.Cells[j]).color, x.cell(r, j)))
		}
		table = append(table, row)
	})
	return table
}

// listing returns the verdicts of each row with their versions, in a single column.
func (x *text) listing() (table page.Table) {
	names := make([]string, 0, len(x.order))
	for _, j := range x.order {
		names = append(names, x.Columns[j].Name)
	}
	table.Add("The results below cover these versions: " + strings.Join(names, ", ") + ".")
	x.each(&table, func(r Line) {
		table.Add(x.Paint(term.Bold, x.shownLabel(r)))
		for _, s := range x.said(r, x.headline) {
			table.Add(gap + strings.Join(s.where, ", ") + ": " + x.Paint(s.color, s.spelled) + s.note)
		}
	})
	return table
}

// each adds the headings to a table, and calls add for each row under them.
func (x *text) each(table *page.Table, add func(Line)) {
	for _, p := range x.parts {
		if p.title != "" {
			table.Add(p.title + ":")
		}
		for _, g := range p.groups {
			if g.title != "" {
				table.Add(x.Paint(term.Bold, g.title+":"))
			}
			for _, r := range g.rows {
				add(r)
			}
		}
	}
}

// titles describes the scenario of each row.
func (x *text) titles(listed bool) {
	for _, r := range x.rows() {
		x.Line(x.shownLabel(r))
		x.Paragraph(gap, x.words().Title(r.Spec, strings.TrimSuffix(r.Title, ".")))
		x.Paragraph(gap+"property: ", x.claim(r))
		if x.name(r) != r.Spec {
			x.Paragraph(gap+"spec: ", r.Spec)
		}
		if within := x.within(r); within != "" {
			x.Paragraph(gap+"search bounds: ", within)
		}
		if r.Releases != "" {
			x.Paragraph(gap+"releases: ", r.Releases)
		}
		x.Wrap(gap+"search results: ", x.results(r, listed)...)
	}
}

// proseWidth is where sentences wrap if the output is not a terminal.
const proseWidth = 100

// footnotes writes the numbered notes, with a line for each item of a list.
func (x *text) footnotes() {
	for i, note := range x.noteTexts() {
		label := fmt.Sprintf("[%d] ", i+1)
		for line := range strings.SplitSeq(note, "\n") {
			number := itemNumber.FindString(line)
			x.Paragraph(label+number, line[len(number):])
			label = strings.Repeat(" ", len(label))
		}
	}
}

var itemNumber = regexp.MustCompile(`^\d+\. `)

// stretch is a verdict with the columns that have it.
type stretch struct {
	text    string // as in a grid, with the footnote mark
	spelled string // in words that need no legend
	note    string // the footnote mark after a space, if any
	color   term.Color
	where   []string // "3.1 to 4.0"
}

// said groups the cells of a row that read the same, in the order of the columns.
func (v *view) said(r Line, read func(Cell) stretch) (all []stretch) {
	cells := make([]stretch, len(r.Cells))
	for j, c := range r.Cells {
		cells[j] = read(c)
	}
	for _, j := range v.order {
		if one := cells[j]; !slices.ContainsFunc(all, func(s stretch) bool { return s.text == one.text }) {
			one.where = v.where(func(k int) bool { return cells[k].text == one.text })
			all = append(all, one)
		}
	}
	return all
}

// results lists the search results of a row whose cells show only whether a bug affects each version.
func (v *view) results(r Line, spelled bool) (lines []string) {
	if !r.aboutBug() {
		return nil
	}
	for _, s := range v.said(r, v.result) {
		if spelled {
			s.text = s.spelled + s.note
		}
		lines = append(lines, strings.Join(s.where, ", ")+": "+s.text)
	}
	return lines
}

// where names the columns that are so: three and more of a family one after the
// other from the oldest to the newest.
func (v *view) where(is func(j int) bool) (names []string) {
	for j := 0; j < len(v.Columns); j++ {
		if !is(j) {
			continue
		}
		end := j
		for end+1 < len(v.Columns) && is(end+1) {
			end++
		}
		if v.Set == "" || end < j+2 {
			names = append(names, v.Columns[j].Name)
			continue
		}
		names = append(names, v.Columns[j].Name+" to "+v.Columns[end].Name)
		j = end
	}
	return names
}

// codes are the colours of verdicts on a terminal.
var codes = map[string]term.Color{
	Holds: term.Green, Violated: term.BoldRed, Bound: term.Cyan, Waits: term.Cyan, NotApplicable: term.Dim,
	string(model.Reached): term.Green, string(model.Unreachable): term.Amber,
}

// color is that of the verdict; a violation that is none of the row's has one of
// its own.
func (c Cell) color() term.Color {
	if c.foreign() {
		return term.Amber
	}
	return codes[c.Verdict]
}

// headline is what the table shows in a cell.
func (v *view) headline(c Cell) stretch {
	a, ok := answers[c.Affected]
	if !ok {
		return v.result(c)
	}
	note := v.reference(v.cellNote(c))
	return stretch{text: a.word + note, spelled: a.word, note: note, color: codes[a.like]}
}

// result is the result of a cell's search.
func (v *view) result(c Cell) stretch {
	note := v.reference(v.note(c))
	if c.Affected != "" && c.Credit == Other {
		note = " (different cause)" + note
	}
	return stretch{text: c.shown() + note, spelled: c.spelled(), note: note, color: c.color()}
}

// reference returns the number of a footnote after a space, or "" if the footnote is empty.
func (v *view) reference(note string) string {
	if note == "" {
		return ""
	}
	return fmt.Sprintf(" [%d]", slices.Index(v.notes, note)+1)
}
