package prove

// This file puts the result of a proof on a page.

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/model"
	"mc/traces/explanation/page"
)

// Text prints the verdict, what it covers, and the failures.
func (r *Report) Text(w io.Writer, style Style) error {
	return r.Page(style).Print(w, style.Color, style.Width)
}

// Page returns the content of Text.
func (r *Report) Page(style Style) *page.Page {
	p, out := r.verdicts(), r.newPrinter(style)
	if style.Exit {
		p.Exit = new(int(r.Code))
	}
	if r.proved() { // A title states a result.
		p.Scope = []string{r.theorem(), r.Caveat}
	}
	if !r.statesTheorem() || style.Verbose {
		p.Scope = append(p.Scope, "Module "+r.Module+", "+report.DescribeConfig(r.Config), labeled("Constants", r.constants()))
	}
	if style.Verbose || r.Stopped != "" && !r.unsupported {
		p.Rows = append(p.Rows, r.lemmaRows()...)
	}
	out.Wrap("", r.conclusion())
	out.counterexample(!style.Whole && !style.Verbose)
	if detailed := style.Whole || style.Verbose; len(r.Failures) > 0 && !detailed && (out.printsCounterexample() || style.InSuite) {
		p.Next = "To print the state of each failure, which may be unreachable, add " + r.request.Flags.Full + ".\n"
	} else if len(r.Failures) > 0 {
		out.Gap()
		out.failures()
	}
	if p.Steps = out.String(); r.Stopped != "" {
		p.Omissions = []string{"The check stopped: " + r.Stopped}
	}
	p.Omissions = append(p.Omissions, r.shortfalls()...)
	for _, m := range r.Omissions {
		if m.Detail != "" {
			p.Omissions = append(p.Omissions, "note: "+m.Detail)
		}
	}
	p.Omissions = append(p.Omissions, r.notes(style.Verbose)...)
	if style.InSuite {
		p.Omissions = append(p.Omissions, r.repair())
	}
	return p
}

// Row summarizes the result for a suite, with the name of the spec padded to a width.
func (r *Report) Row(width int) page.Row {
	p := r.verdicts()
	switch {
	case r.unsupported:
		p.Answer += ": the prover cannot use the module with these lemmas"
	case r.Stopped != "":
		p.Answer += ": " + firstLine(r.Stopped)
	case r.proved():
		unchecked := r.request.Module.Skipped()
		if r.request.Module.ChecksDeadlock() { // The proof may replace the only search of its configuration.
			unchecked = append(unchecked, model.DeadlockName)
		}
		clauses := []string{page.Count(p.Rows) + r.forConstants() + r.withProtocol(), labeled("not checked here", unchecked), labeled("ignored", r.Ignored)}
		p.Answer = strings.Join(slices.DeleteFunc(clauses, func(s string) bool { return s == "" }), "; ") + r.Omissions.Suffix()
	}
	p.Answer += fmt.Sprintf("  (proof, %s)", r.duration())
	row := p.Row(width)
	if r.statesTheorem() { // The answer has only the parameters. The title has the other assumptions.
		row.Below = append(row.Below, r.Title)
	}
	row.Below = append(row.Below, r.remedies...)
	return row
}

func (r *Report) duration() string {
	if r.Cached {
		return fmt.Sprintf("%.1fs, cached", r.Seconds)
	}
	return fmt.Sprintf("%.1fs", r.Seconds)
}

// status returns the word for the invariants of the proof.
func (r *Report) status() page.Verdict {
	switch {
	case r.skipped:
		return page.NotChecked
	case !r.proved():
		return page.NotProved
	case r.bounded():
		return page.ProvedInBounds
	}
	return page.Proved
}

// verdicts returns a page that has only the answer and the rows.
func (r *Report) verdicts() *page.Page {
	p := &page.Page{Subject: r.Spec, Status: page.Incomplete}
	for _, name := range r.claims() {
		p.Rows = append(p.Rows, page.Row{Verdict: r.status(), Text: name, Noun: "invariant"})
	}
	switch p.Answer = page.Count(p.Rows); {
	case r.Counterexample != nil:
		p.Status, p.Answer, p.Rows = page.Fails, "not proved, because "+r.finding(), r.failureRows()
	case len(r.Failures) > 0:
		p.Status, p.Answer, p.Rows = page.Fails, "not proved, "+english.Count(len(r.Failures), "failure"), r.failureRows()
	case r.Verdict == document.Vacuous:
		p.Answer = string(page.Vacuous)
	case r.Code != 0:
		p.Answer = strings.TrimSuffix(string(page.Incomplete)+"; "+p.Answer, "; ")
	}
	if p.Answer += r.Omissions.Suffix(); r.Code == 0 {
		p.Status = page.OK
	}
	return p
}

// failureRows returns a row for each lemma that has a failure.
func (r *Report) failureRows() (rows []page.Row) {
	for _, f := range byLemma(r.Failures) {
		row := page.Row{Verdict: page.Fails, Text: headline(f), Below: []string{firstLine(f.Error)}, Notable: true}
		if at := r.formula(f.Formula); at.File != "" {
			row.Text += fmt.Sprintf(" (%s:%d)", at.File, at.Line)
		}
		rows = append(rows, row)
	}
	return rows
}

// lemmaRows returns a row for each lemma without a failure. A row names the obligations that are undecided.
func (r *Report) lemmaRows() (rows []page.Row) {
	for i, lemma := range r.Lemmas {
		by := map[string][]string{lemma.Initially: {"Init"}}
		for _, a := range r.Actions {
			by[a.Preserves[i]] = append(by[a.Preserves[i]], a.Name)
		}
		if open := by[document.Undecided]; open != nil && len(by) > 1 {
			rows = append(rows, page.Row{Verdict: page.Incomplete, Text: "lemma " + lemma.Name + ", for " + english.List(open, "and")})
		} else if open == nil && by[document.Fails] == nil {
			rows = append(rows, page.Row{Verdict: page.OK, Text: "lemma " + lemma.Name + ", for Init and every action"})
		}
	}
	return rows
}

// notes returns what qualifies the verdict. Some of the lines may be empty.
func (r *Report) notes(verbose bool) []string {
	var disabled, symmetric []string
	for _, a := range r.Actions {
		if a.Disabled {
			disabled = append(disabled, a.Name)
		}
	}
	for _, set := range r.Symmetric {
		symmetric = append(symmetric, "{"+strings.Join(set, ", ")+"}")
	}
	unchecked := slices.DeleteFunc(slices.Clone(r.NotChecked), func(name string) bool { return slices.Contains(r.Inductive, name) })
	lines := []string{labeled("never enabled", disabled), labeled("not checked", unchecked), labeled("ignored", r.Ignored)}
	if verbose {
		lines = append(lines, labeled("verified symmetry", symmetric), english.Count(r.Queries, "solver call")+", "+r.duration())
	} else if r.Cached {
		lines = append(lines, "The result comes from the cache.")
	}
	return lines
}

// labeled returns a label with a list, or "" if the list is empty.
func labeled(label string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return label + ": " + strings.Join(items, ", ")
}

// byLemma merges the failures in which several actions do not preserve the same lemma.
func byLemma(failures []document.Failure) (merged []document.Failure) {
	for _, f := range failures {
		i := slices.IndexFunc(merged, func(g document.Failure) bool {
			return g.Formula == f.Formula && g.Obligation == f.Obligation && g.Error+f.Error == ""
		})
		if i < 0 || f.Action == "" {
			merged = append(merged, f)
		} else if !slices.Contains(strings.Split(merged[i].Action, " or "), f.Action) {
			merged[i].Action += " or " + f.Action
		}
	}
	return merged
}
