package matrix

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/term"
)

// Text writes the table for a terminal: cells, legend, notes, and what the
// rows are. Where the cells have no room in the style's width, each row says its
// verdicts and where they are. Unless the style is verbose, a table of known bugs
// with a single column is written as a list of that version's bugs.
func (t *Table) Text(w io.Writer, style report.Style) error {
	x := &text{view: t.view(), width: style.Width, paint: term.Paint(style.Color)}
	if len(t.Columns) == 1 && t.aboutBugs() && !style.Verbose {
		x.bugs()
		_, err := io.WriteString(w, x.out.String())
		return err
	}
	x.measure()
	switch {
	case len(x.Rows) == 0:
	case x.fits():
		x.table()
		x.out.WriteString("\n")
	default:
		x.listing()
		x.out.WriteString("\n")
	}
	for _, line := range x.about(!x.fits()) {
		fmt.Fprintln(term.Fold(&x.out, cmp.Or(x.width, proseWidth)), line)
	}
	x.footnotes()
	if len(x.Rows) > 0 {
		x.out.WriteString("\n")
	}
	x.titles()
	_, err := io.WriteString(w, trimmed(x.out.String()))
	return err
}

// text is a table as text.
type text struct {
	*view
	width  int // of the terminal; 0 if there is none
	paint  term.Paint
	out    strings.Builder
	widths []int // of the columns, as in the table
	label  int   // of the names of the rows
}

const nameOfRows = "scenario"

// measure finds the widths.
func (x *text) measure() {
	x.widths, x.label = make([]int, len(x.Columns)), term.Width(nameOfRows)
	for j, c := range x.Columns {
		x.widths[j] = term.Width(c.Name)
	}
	for _, r := range x.Rows {
		for j := range r.Cells {
			x.widths[j] = max(x.widths[j], term.Width(x.cell(r, j)))
		}
		x.label = max(x.label, term.Width(x.shownLabel(r)))
	}
}

// gap is between columns.
const gap = "  "

// fits reports whether the cells have room beside each other.
func (x *text) fits() bool {
	all := x.label
	for _, n := range x.widths {
		all += len(gap) + n
	}
	return x.width == 0 || all <= x.width
}

// table writes the cells in columns.
func (x *text) table() {
	x.out.WriteString(term.Pad(nameOfRows, x.label))
	for _, j := range x.order {
		x.out.WriteString(gap + term.Pad(x.paint.Text(term.Bold, x.Columns[j].Name), x.widths[j]))
	}
	x.out.WriteString("\n")
	x.each(func(r Line) {
		x.out.WriteString(term.Pad(x.shownLabel(r), x.label))
		for _, j := range x.order {
			x.out.WriteString(gap + term.Pad(x.paint.Text(x.headline(r.Cells[j]).color, x.cell(r, j)), x.widths[j]))
		}
		x.out.WriteString("\n")
	})
}

// listing writes of each row what it says, and under which columns.
func (x *text) listing() {
	names := make([]string, 0, len(x.order))
	for _, j := range x.order {
		names = append(names, x.Columns[j].Name)
	}
	fmt.Fprintf(&x.out, "The results below cover these versions: %s.\n", strings.Join(names, ", "))
	x.each(func(r Line) {
		fmt.Fprintf(&x.out, "%s\n", x.paint.Text(term.Bold, x.shownLabel(r)))
		for _, s := range x.said(r, x.headline) {
			fmt.Fprintf(&x.out, "  %s: %s%s\n", strings.Join(s.where, ", "), x.paint.Text(s.color, s.spelled), s.note)
		}
	})
}

// each writes all rows, under their headings.
func (x *text) each(row func(Line)) {
	for _, p := range x.parts {
		if p.title != "" {
			x.out.WriteString(p.title + ":\n")
		}
		for _, g := range p.groups {
			if g.title != "" {
				x.out.WriteString(x.paint.Text(term.Bold, g.title+":") + "\n")
			}
			for _, r := range g.rows {
				row(r)
			}
		}
	}
}

// titles describes the scenario of each row.
func (x *text) titles() {
	for _, r := range x.rows() {
		fmt.Fprintf(&x.out, "%s\n", x.shownLabel(r))
		x.paragraph(gap, wording.Title(r.currentName(), strings.TrimSuffix(r.Title, ".")))
		x.paragraph(gap+"property: ", x.claim(r))
		if x.name(r) != r.Spec {
			x.paragraph(gap+"spec: ", r.Spec)
		}
		if within := x.within(r); within != "" {
			x.paragraph(gap+"search bounds: ", within)
		}
		if r.Releases != "" {
			x.paragraph(gap+"releases: ", r.Releases)
		}
		label := gap + "search results: "
		for _, result := range x.results(r, !x.fits()) {
			x.paragraph(label, result)
			label = strings.Repeat(" ", len(label))
		}
	}
}

// proseWidth is where sentences wrap if the output is not a terminal.
const proseWidth = 100

// paragraph writes wrapped text after a label. Later lines align with the first.
func (x *text) paragraph(label, text string) {
	indent := strings.Repeat(" ", term.Width(label))
	for line := range term.Wrap(indent, text, cmp.Or(x.width, proseWidth)) {
		x.out.WriteString(label + strings.TrimPrefix(line, indent) + "\n")
		label = indent
	}
}

// footnotes writes the numbered notes, with a line for each item of a list.
func (x *text) footnotes() {
	for i, note := range x.noteTexts() {
		label := fmt.Sprintf("[%d] ", i+1)
		for line := range strings.SplitSeq(note, "\n") {
			number := itemNumber.FindString(line)
			x.paragraph(label+number, line[len(number):])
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

// trimmed takes the padding off the ends of lines.
func trimmed(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n")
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
