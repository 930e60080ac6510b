package matrix

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model/view/display"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed page.css
	pageCSS string
	//go:embed page.js
	pageJS string
)

var htmlTemplate = template.Must(template.New("matrix").Funcs(template.FuncMap{
	"next": func(i int) int { return i + 1 },
}).Parse(pageHTML))

// sheet is what the page shows. Everything is plain text to it but the style.
type sheet struct {
	Title   string
	Newest  bool // the columns are from the newest on
	Linked  bool // there are verdicts that lead somewhere
	Columns []Column
	Parts   []sheetPart
	About   []string
	Notes   []string
	Rows    []sheetRow
	Span    int
	CSS     template.CSS
	Style   string // the only one that a browser follows
	JS      template.JS
	Script  string // the digest of JS
	Bugs    bool   // every row is about a known bug, so every cell is a short answer
}

// sheetPart is the heading of a part of the table, or a group of its rows.
type sheetPart struct {
	Title string
	Rows  []sheetRow
}

type sheetRow struct {
	ID, Label, Title, Claim, Impact, Within string
	Spec, Property, Releases                string
	Refs                                    []string
	Cells                                   []sheetCell
	Told                                    []sheetTold
}

type sheetCell struct {
	Class, Hover, Text, Link, Mark string
	Note                           int // its number; 0 if there is none
	Fails                          bool
}

// sheetTold holds the details of a cell that has a trace or an answer.
type sheetTold struct{ ID, Column, Answer, Discrepancy, Verdict, Why, Page, Again string }

// HTML writes the table as a page of its own, which needs no network.
func (t *Table) HTML(w io.Writer) error {
	v, taken := t.view(), names{}
	for _, id := range []string{"caption", "filter", "reading", "scenarios"} {
		taken[id] = true
	}
	for i := range v.notes {
		taken[fmt.Sprint("note-", i+1)] = true
	}
	s := sheet{Title: t.heading(), Newest: t.Set != "", About: v.about(false), Notes: v.shownNotes(), Span: 1 + len(v.Columns),
		CSS: template.CSS(pageCSS), Style: digest(pageCSS), JS: template.JS(pageJS), Script: digest(pageJS), Bugs: t.aboutBugs()}
	for _, j := range v.order {
		s.Columns = append(s.Columns, v.Columns[j])
	}
	for _, p := range v.parts {
		if p.title != "" {
			s.Parts = append(s.Parts, sheetPart{Title: english.Capital(p.title)})
		}
		for _, g := range p.groups {
			part := sheetPart{Title: g.title}
			for _, r := range g.rows {
				part.Rows = append(part.Rows, v.sheetRow(r, taken))
			}
			s.Parts, s.Rows = append(s.Parts, part), append(s.Rows, part.Rows...)
		}
	}
	s.Linked = slices.ContainsFunc(s.Rows, func(r sheetRow) bool { return len(r.Told) > 0 })
	return htmlTemplate.Execute(w, s)
}

// heading is that of the page.
func (t *Table) heading() string {
	const few = 4
	switch {
	case t.aboutBugs():
		return "Which bugs affect which versions"
	case t.Set != "":
		return "Results for all " + t.Set
	case len(t.Columns) > few:
		return fmt.Sprintf("Results for %d versions", len(t.Columns))
	}
	names := make([]string, len(t.Columns))
	for j, c := range t.Columns {
		names[j] = c.Name
	}
	return "Results for " + strings.Join(names, ", ")
}

func (v *view) sheetRow(r Line, taken names) sheetRow {
	label, short := v.Label(r), v.aboutBugs()
	out := sheetRow{ID: taken.free(label), Label: v.shownLabel(r), Title: v.words().Title(r.Spec, r.Title), Claim: v.claim(r), Impact: v.words().Impact(r.Impact),
		Within: v.within(r), Refs: display.Refs(r.Refs), Spec: r.Spec, Property: r.Property, Releases: r.Releases}
	for _, j := range v.order {
		c := r.Cells[j]
		cell := sheetCell{Class: class(c), Hover: v.hover(r, v.Columns[j], c), Text: c.shown(), Fails: c.fails()}
		cell.Note = 1 + slices.Index(v.notes, v.cellNote(c))
		answer, answered := answers[c.Affected]
		if answered {
			cell.Text, cell.Class = answer.word, class(Cell{Verdict: answer.like})
			cell.Hover = v.Columns[j].Name + ": " + answer.word
		}
		if short {
			cell.Text = answer.short
		}
		if v.Parted && r.changed(j) {
			cell.Class, cell.Mark = cell.Class+" moved", mark
		}
		if c.Length > 0 || answered {
			told := sheetTold{taken.free(label + "-" + v.Columns[j].Name), v.Columns[j].Name, answer.word, c.Discrepancy, c.shown(), v.why(c), c.Page, c.Again}
			if answered {
				told.Verdict, told.Why = c.spelled(), english.Capital(told.Why)
			}
			if cell.Link = c.Page; cell.Link == "" || answered {
				cell.Link = "#" + told.ID
			}
			out.Told = append(out.Told, told)
		}
		out.Cells = append(out.Cells, cell)
	}
	return out
}

// why is what is known of what closes a cell.
func (v *view) why(c Cell) string {
	if note := v.note(c); note != "" || c.Closed == nil {
		return oneLine(note)
	}
	return footnote{v.words()}.closed(c.Closed)
}

// digest names a text in a page's security policy.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// class is how a cell is painted.
func class(c Cell) string {
	switch {
	case c.Verdict == NotApplicable:
		return "none"
	case c.foreign():
		return "foreign"
	}
	return c.Verdict
}

// hover is all that is known of a cell.
func (v *view) hover(r Line, c Column, cell Cell) string {
	text := fmt.Sprintf("%s under %s: %s", v.claim(r), c.Name, cell.shown())
	if cell.Reason != "" {
		return text + ": " + cell.Reason
	}
	text = fmt.Sprintf("%s; %s states, depth %d", text, english.Number(cell.States), cell.Depth)
	if len(cell.Within) > 0 {
		text += "; bounds: " + v.bounds(cell.Within)
	}
	if len(cell.Waits) > 0 {
		text += "; " + footnote{v.words()}.waiting(cell.Waits)
	}
	if cell.Closed != nil {
		return text + "; " + footnote{v.words()}.closed(cell.Closed)
	}
	return text
}
