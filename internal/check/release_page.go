package check

// This file words the bugs of a release.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/model"
	"mc/model/profile/wording"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// ListsBugs reports whether the causes of a report are the bugs that the survey of a release has found.
func ListsBugs(r *report.Report) bool { return r.Release != nil && r.TracePrinted }

// describeRelease makes the bugs of a release the answer of a page. With details, the page keeps its properties.
func describeRelease(p *page.Page, r *report.Report, c *modes.Catalog, details bool) {
	s := r.Release
	p.Subject, p.Answer = s.Subject, releaseAnswer(r)
	var rows []page.Row
	for _, cause := range r.Causes {
		rows = append(rows, bugRow(cause, c, details))
	}
	scope, notes := []string{"Cluster: " + s.Cluster}, releaseNotes(r, details)
	if details {
		p.Scope = slices.Concat(scope, []string{"The properties after the bugs come from a separate search:"}, p.Scope)
		p.Rows, p.Omissions = append(rows, p.Rows[len(rows):]...), append(notes, p.Omissions...)
		return
	}
	p.Scope, p.Rows, p.Footnotes, p.Omissions, p.Warnings = scope, rows, nil, notes, nil
}

// addSurvey adds the work of a survey to an explanation. A property has only one counterexample,
// so its result names each of its bugs for the views that list properties.
func addSurvey(x *explanation.Explanation, r *report.Report, c *modes.Catalog) {
	x.Totals.Seconds += r.Release.Seconds
	for _, search := range r.Release.Searches {
		x.Totals.States += search.States
	}
	if x.Summary.Details != "" { // The statistics concern only the first search.
		x.Summary.Details += english.Count(x.Totals.States, "state") + " together with the further searches\n"
	}
	if !ListsBugs(r) {
		return
	}
	for _, cause := range r.Causes {
		row := bugRow(cause, c, false)
		if i := slices.IndexFunc(x.Results, func(own explanation.Result) bool { return own.Property == cause.Properties[0] }); i >= 0 {
			x.Results[i].Evidence += fmt.Sprintf("; bug: %s [%s]", row.Text, strings.Join(row.Below, " "))
		}
	}
}

func releaseAnswer(r *report.Report) string {
	n := len(slices.DeleteFunc(slices.Clone(r.Causes), func(cause report.Cause) bool { return cause.Keys == nil }))
	text := "a guarantee is violated"
	if n == 1 {
		text = "1 bug violates a guarantee"
	} else if n > 1 {
		text = fmt.Sprintf("%d bugs violate a guarantee", n)
	}
	switch {
	case r.Release.Stopped != "":
		return text + "; incomplete, stopped by " + r.Release.Stopped
	case !r.Release.Sufficient:
		return text + "; the known fixes do not suffice"
	}
	return text
}

// causeTitle names a bug and its origin.
func causeTitle(c report.Cause) string {
	switch {
	case c.Ticket != "":
		return c.Ticket + ": " + c.Summary
	case c.Kind == string(diagnose.Finding):
		return c.Summary + " (" + wording.FoundByMC + ")"
	}
	return c.Summary
}

func bugRow(cause report.Cause, c *modes.Catalog, details bool) page.Row {
	g, _ := c.GuaranteeOf(cause.Properties[0])
	effect := english.Capital(g.Failure) + " after " + describeFaults(c, cause.Faults)
	if cause.Settings != nil {
		effect += ", with " + describeKeys(c, cause.Settings)
	}
	row := page.Row{Verdict: page.Fails, Text: causeTitle(cause), Below: []string{effect + "."}}
	if cause.Keys != nil {
		row.Below = append(row.Below, describeFix(cause, c))
	}
	if cause.File != "" {
		row.Below = append(row.Below, "Trace: "+cause.File)
	}
	if details {
		row.Below[len(row.Below)-1] += "\n" + cause.Command
	}
	return row
}

func describeFix(cause report.Cause, c *modes.Catalog) string {
	switch {
	case cause.FixedIn != nil:
		text := "Fixed in " + english.List(cause.FixedIn, "and")
		for _, optional := range c.Survey.Optional {
			if slices.Contains(cause.Keys, report.Key{Name: optional.Name, Value: optional.Value}) {
				text += ", " + optional.Doc
			}
		}
		return text + "."
	case cause.Kind == string(diagnose.Released):
		return "Fix: " + describeKeys(c, cause.Keys) + "."
	}
	return "No release has the fix (" + describeKeys(c, cause.Keys) + ")."
}

func describeKeys(c *modes.Catalog, keys []report.Key) string {
	var list []string
	for _, k := range keys {
		list = append(list, c.Profile.Words.Setting(k.Name, k.Value))
	}
	return english.List(list, "and")
}

// describeFaults lists the counts of some faults in the order of the catalog.
func describeFaults(c *modes.Catalog, counts map[string]int) string {
	rank := func(name string) int {
		return slices.IndexFunc(c.Survey.Faults, func(p modes.Parameter) bool { return p.Constant == name })
	}
	var list []string
	for _, name := range slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(rank(a)-rank(b), strings.Compare(a, b)) }) {
		if i := rank(name); i >= 0 {
			list = append(list, c.Survey.Faults[i].Count(counts[name]))
		} else {
			list = append(list, c.Profile.Words.Setting(name, fmt.Sprint(counts[name])))
		}
	}
	return cmp.Or(strings.Join(list, " + "), "no fault")
}

// releaseNotes says what the searches with the fixes have shown, and what they leave out.
func releaseNotes(r *report.Report, details bool) (notes []string) {
	notes = describeSurvey(r.Release, details)
	text, others := "Other faults, sizes and settings can reach further bugs.", 0
	for _, p := range r.Outcome.Properties {
		if p.Verdict == model.Violated && !slices.ContainsFunc(r.Causes, func(c report.Cause) bool { return c.Properties[0] == p.Name }) {
			others++
		}
	}
	if others > 0 && !details {
		text += fmt.Sprintf(" mc also found violations of %d of the model's other properties; %s.", others, r.Advice.Rules)
	}
	if r.WideningStopped || len(r.Outcome.Cut.Reasons) > 0 {
		text += " The search of the other properties stopped early."
	}
	return append(notes, text)
}

// describeSurvey names the fixes that have no row, and the results of the searches.
func describeSurvey(s *document.Survey, commands bool) (paragraphs []string) {
	for _, fix := range s.Fixes {
		if !fix.Reproduced {
			paragraphs = append(paragraphs, "mc also fixed a bug that it reached only after other fixes: "+fix.Title+".")
		}
	}
	return append(paragraphs, DescribeSearches(s, commands)...)
}

// DescribeSearches returns a paragraph for each result that the searches with all fixes have.
// With commands, it lists every search and its command. Otherwise it only counts the passing ones.
func DescribeSearches(s *document.Survey, commands bool) (paragraphs []string) {
	listed := slices.Clone(s.Searches)
	if !commands {
		listed = slices.DeleteFunc(listed, func(search document.Search) bool { return search.Verdict == string(model.Holds) })
	}
	if passed := len(s.Searches) - len(listed); passed > 0 {
		paragraphs = []string{fmt.Sprintf("%s, a complete search finds no violation of %s for %d of %d sets of faults (-v lists them).",
			searchCondition(s), s.Checked, passed, len(s.Searches))}
	}
	index := map[string]int{}
	for _, search := range listed {
		heading := searchHeading(s, search)
		if _, seen := index[heading]; !seen {
			index[heading], paragraphs = len(paragraphs), append(paragraphs, heading)
		}
		if paragraphs[index[heading]] += "\n  " + search.Faults; commands {
			paragraphs[index[heading]] += "\n    " + search.Command
		}
	}
	return append(paragraphs, s.Caveats...)
}

func searchCondition(s *document.Survey) string {
	switch {
	case len(s.Fixes) == 0:
		return "In the stated cluster"
	case len(s.Prerequisites) > 0:
		return "With these fixes and their prerequisites"
	}
	return "With these fixes"
}

func searchHeading(s *document.Survey, search document.Search) string {
	condition := searchCondition(s)
	switch model.Verdict(search.Verdict) {
	case model.Holds:
		return condition + ", a complete search finds no violation of " + s.Checked + " for up to:"
	case model.Violated:
		if search.ByDesign != "" {
			return search.ByDesign + " By design, a violation remains with these faults, so mc seeks no bugs there:"
		}
		return condition + ", a violation remains with:"
	}
	return "These searches are incomplete, so they may hide further bugs:"
}
