package ci

import (
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"mc/internal/base/markup"
	"mc/internal/base/term"
	"mc/traces/explanation"
)

// markdown writes the answer, a table of the results and the counterexamples. Failures come first.
// Only the counterexample that the terminal shows is unfolded.
func markdown(w io.Writer, s *Suite) error {
	heading := fmt.Sprintf("## %s\n\n%s; total checking time %.1f s.\n\n", markup.Markdown(s.Program), markup.Markdown(s.Summary()), s.Took())
	var scope []string
	remarks := s.warnings(anyWarning)
	if only := s.only(); only != nil {
		isAmongCaveats := func(remark string) bool { return remark == term.Visible(only.Unchecked) }
		scope, remarks = only.Summary.Header(), slices.Concat(only.Summary.Caveats(), slices.DeleteFunc(remarks, isAmongCaveats))
	}
	all, _ := s.claims()
	rows := tableRows(failuresFirst(all))
	needAttention := 0
	for needAttention < len(all) && all[needAttention].state > skipped {
		needAttention++
	}

	examples := slices.DeleteFunc(all, func(c claim) bool { return c.state == met || c.trace == nil && c.example+c.details == "" })
	unfolded := ""
	if shown := s.shown(examples); shown >= 0 {
		c := examples[shown]
		unfolded = fmt.Sprintf("### %s\n\n%s\n\n", markup.Markdown(clip(c.title(), maxAnnotation, bytesOf)), c.codeBlock())
		examples = slices.Delete(examples, shown, shown+1)
	}

	// The parts claim their room in the order of their importance.
	room := summaryRoom(maxSummary - len(heading) - len(unfolded))
	bounds := room.fit(paragraphs(scope), "further line")
	failingRows := room.fit(rows[:needAttention], "further unresolved result")
	warnings := room.fit(paragraphs(remarks), "further warning")
	folded := room.fitEach(len(examples), func(i int) string { return examples[i].folded() }, "further counterexample")
	notes := room.fit(paragraphs(s.footnotes()), "further footnote")
	otherRows := room.fit(rows[needAttention:], "further passed or skipped result")

	text := heading + bounds.String() + tableHeader + failingRows.kept + otherRows.kept + "\n" + failingRows.rest + otherRows.rest +
		notes.String() + unfolded + warnings.String() + folded.String()
	_, err := io.WriteString(w, strings.TrimRight(text, "\n")+"\n")
	return err
}

// footnotes returns the footnotes of all results, once each.
func (s *Suite) footnotes() (notes []string) {
	for i := range s.Results {
		if r := &s.Results[i]; r.Explanation != nil {
			isRepeated := func(note string) bool { return slices.Contains(notes, note) }
			notes = append(notes, slices.DeleteFunc(slices.Clone(r.Explanation.Summary.Footnotes), isRepeated)...)
		}
	}
	return notes
}

const tableHeader = "| | spec | property | result | states | seconds |\n|---|---|---|---|--:|--:|\n"

// tableRows returns a row for each claim. The first row of a spec has its totals.
func tableRows(all []claim) (rows []string) {
	totals := map[*Result]explanation.Totals{}
	for _, c := range all {
		totals[c.of] = explanation.Totals{States: totals[c.of].States + c.states, Seconds: totals[c.of].Seconds + c.took}
	}
	for _, c := range all {
		states, took := "", ""
		if t := totals[c.of]; t.States > 0 {
			states = fmt.Sprint(t.States)
		}
		if t := totals[c.of]; t.Seconds > 0 {
			took = fmt.Sprintf("%.1f", t.Seconds)
		}
		delete(totals, c.of)
		rows = append(rows, fmt.Sprintf("| %v | %s | %s | %s | %s | %s |\n",
			c.state, markup.Markdown(term.Visible(c.of.Name)), markup.Markdown(c.name), markup.Markdown(c.headline()), states, took))
	}
	return rows
}

func paragraphs(list []string) (formatted []string) {
	for _, text := range list {
		if text != "" {
			formatted = append(formatted, markup.Markdown(term.Visible(text))+"\n\n")
		}
	}
	return formatted
}

// folded returns the error or the counterexample of c in an element that opens on a click.
func (c claim) folded() string {
	return fmt.Sprintf("<details><summary>%s</summary>\n\n%s\n</details>\n\n", html.EscapeString(c.title()), c.codeBlock())
}

// shown returns the index of the claim whose counterexample the terminal prints, or else of the first one.
// It returns -1 if there is no claim.
func (s *Suite) shown(all []claim) int {
	if len(all) == 0 {
		return -1
	}
	spec := all[0].of
	if i := slices.IndexFunc(all, func(c claim) bool { return c.of.Name == s.Shown }); i >= 0 {
		spec = all[i].of
	}
	isShown := func(c claim) bool { return c.of == spec && (spec.Report == nil || c.trace == spec.Report.Trace()) }
	return max(slices.IndexFunc(all, isShown), 0)
}

// codeBlock returns the error or the counterexample of c in a fence.
func (c claim) codeBlock() string {
	if c.details != "" {
		return fenced(c.text(maxCounterexample, bytesOf))
	}
	return fenced(c.counterexample(maxCounterexample, bytesOf))
}

// fenced is text in a fence that it cannot close.
func fenced(text string) string {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fence + "\n" + strings.TrimRight(text, "\n") + "\n" + fence
}
