package matrix

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/markup"
	"mc/model/view/display"
)

// assignment matches a constant and its value in a footnote.
var assignment = regexp.MustCompile(`\w+=[\w-]+(?:\.\w+)*`)

// Markdown writes the table for a page: cells, legend, notes, and what the
// rows are.
func (t *Table) Markdown(w io.Writer) error {
	out, v := &strings.Builder{}, t.view()
	for _, p := range v.parts {
		if p.title != "" {
			fmt.Fprintf(out, "\n**%s:**\n\n", english.Capital(p.title))
		}
		for _, g := range p.groups {
			if g.title != "" {
				fmt.Fprintf(out, "\n**%s**\n\n", g.title)
			}
			v.head(out)
			for _, r := range g.rows {
				v.row(out, r)
			}
		}
	}
	out.WriteString("\n")
	for _, line := range v.about(false) {
		if word, rest, named := strings.Cut(line, ": "); named {
			line = "**" + strings.ReplaceAll(word, "*", "\\*") + "**: " + rest
		}
		fmt.Fprintf(out, "* %s\n", line)
	}
	for i, reason := range v.noteTexts() {
		lines := strings.Split(assignment.ReplaceAllString(reason, "`$0`"), "\n")
		fmt.Fprintf(out, "* [%d] %s\n", i+1, lines[0])
		for _, line := range lines[1:] {
			if !listItem.MatchString("\n" + line) {
				out.WriteString("\n") // Without a blank line, the text would continue the last item.
			}
			fmt.Fprintf(out, "  %s\n", line)
		}
	}
	v.scenarios(out)
	text := strings.ReplaceAll(out.String(), "\n\n\n", "\n\n")
	_, err := io.WriteString(w, strings.TrimPrefix(text, "\n"))
	return err
}

// head writes the head of a table.
func (v *view) head(out *strings.Builder) {
	out.WriteString("| scenario | property |")
	for _, j := range v.order {
		fmt.Fprintf(out, " %s |", v.Columns[j].Name)
	}
	out.WriteString("\n|---|---|" + strings.Repeat("---|", len(v.Columns)) + "\n")
}

// row writes a row of a table.
func (v *view) row(out *strings.Builder, r Line) {
	fmt.Fprintf(out, "| %s | %s |", v.name(r), v.claim(r))
	for _, j := range v.order {
		c, text := r.Cells[j], strings.ReplaceAll(v.cell(r, j), "*", "\\*")
		if c.Affected == yes || c.fails() && !c.foreign() {
			text = "**" + text + "**"
		}
		fmt.Fprintf(out, " %s |", text)
	}
	out.WriteString("\n")
}

// scenarios say what the rows are, in the order of the table.
func (v *view) scenarios(out *strings.Builder) {
	if len(v.Rows) == 0 {
		return
	}
	headings := []string{"scenario", "spec", "description", "property checked", "bounds that limited the search"}
	withResults := slices.ContainsFunc(v.Rows, Line.aboutBug)
	if withResults {
		headings = append(headings, "affected releases", "search results")
	}
	fmt.Fprintf(out, "\nThe scenarios:\n\n| %s |\n|%s\n", strings.Join(headings, " | "), strings.Repeat("---|", len(headings)))
	for _, r := range v.rows() {
		others := slices.DeleteFunc(slices.Clone(display.Refs(r.Refs)), func(ref string) bool { return strings.HasPrefix(r.Title, ref+":") })
		title := markup.Markdown(v.words().Title(r.Spec, strings.TrimSuffix(r.Title, ".")) + refs(others))
		fmt.Fprintf(out, "| %s | `%s` | %s | `%s` | %s |", v.name(r), r.Spec, title, r.Property, v.within(r))
		if withResults {
			fmt.Fprintf(out, " %s | %s |", r.Releases, strings.Join(v.results(r, false), "; "))
		}
		out.WriteString("\n")
	}
}

func refs(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return " (" + strings.Join(list, ", ") + ")"
}
