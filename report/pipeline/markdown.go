package pipeline

import (
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/markup"
	"mc/internal/result/explanation"
	"mc/term"
)

// markdown writes the answer, a table of the results and the counterexamples. Failures come first.
// Only the counterexample that the terminal shows is unfolded.
func markdown(w io.Writer, s *Suite) error {
	var out strings.Builder
	fmt.Fprintf(&out, "## %s\n\n%s; total checking time %.1f s.\n\n", markup.Markdown(s.Program), markup.Markdown(s.Summary()), s.Took())
	if only := s.only(); only != nil {
		paragraphs(&out, only.Summary.Scope)
	}
	all, _ := s.claims()
	table(&out, failuresFirst(all))
	var notes []string
	for i := range s.Results {
		if r := &s.Results[i]; r.Explanation != nil {
			isRepeated := func(note string) bool { return slices.Contains(notes, note) }
			notes = append(notes, slices.DeleteFunc(slices.Clone(r.Explanation.Summary.Footnotes), isRepeated)...)
		}
	}
	paragraphs(&out, notes)

	all = slices.DeleteFunc(all, func(c claim) bool { return c.state == met || c.trace == nil && c.example+c.details == "" })
	if shown := s.shown(all); shown >= 0 {
		c := all[shown]
		fmt.Fprintf(&out, "### %s\n\n", markup.Markdown(c.title()))
		fmt.Fprintf(&out, "%s\n\n", c.codeBlock())
		all = slices.Delete(all, shown, shown+1)
	}
	if only := s.only(); only != nil {
		paragraphs(&out, only.Summary.Omissions)
	}
	paragraphs(&out, s.warnings(anyWarning))
	for i, c := range all {
		if out.Len() > maxSummary {
			fmt.Fprintf(&out, "This summary has no room for %s.\n", english.Count(len(all)-i, "further counterexample"))
			break
		}
		fmt.Fprintf(&out, "<details><summary>%s</summary>\n\n%s\n</details>\n\n", html.EscapeString(c.title()), c.codeBlock())
	}
	_, err := io.WriteString(w, strings.TrimRight(out.String(), "\n")+"\n")
	return err
}

// maxSummary is the size in bytes after which a summary omits the remaining counterexamples.
const maxSummary = 900 << 10

// table writes a row for each claim. The first row of a spec has its totals.
func table(out *strings.Builder, all []claim) {
	totals := map[*Result]explanation.Totals{}
	for _, c := range all {
		totals[c.of] = explanation.Totals{States: totals[c.of].States + c.states, Seconds: totals[c.of].Seconds + c.took}
	}
	out.WriteString("| | spec | property | result | states | seconds |\n|---|---|---|---|--:|--:|\n")
	for _, c := range all {
		states, took := "", ""
		if t := totals[c.of]; t.States > 0 {
			states = fmt.Sprint(t.States)
		}
		if t := totals[c.of]; t.Seconds > 0 {
			took = fmt.Sprintf("%.1f", t.Seconds)
		}
		delete(totals, c.of)
		fmt.Fprintf(out, "| %v | %s | %s | %s | %s | %s |\n", c.state, markup.Markdown(term.Visible(c.of.Name)), markup.Markdown(c.name), markup.Markdown(c.headline()), states, took)
	}
	out.WriteString("\n")
}

func paragraphs(out *strings.Builder, list []string) {
	for _, text := range list {
		if text != "" {
			out.WriteString(markup.Markdown(term.Visible(text)) + "\n\n")
		}
	}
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
