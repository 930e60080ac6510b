package check

// This file words the details of the survey of a release, which -v prints.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/model"
	"mc/traces/explanation/page"
)

// addReleaseDetails puts the bugs of a release before the properties of a page, and lists each search.
func addReleaseDetails(p *page.Page, r *report.Report, c *modes.Catalog) {
	scope := []string{"Cluster: " + r.Release.Cluster, "The properties after the bugs come from a separate search:"}
	if bounds := slices.Concat(p.Checked, p.Faults); bounds != nil {
		scope = append(scope, "Bounds: "+strings.Join(bounds, ", "))
	}
	p.Scope = append(scope, p.Scope...)
	for i, cause := range bugsOf(r) {
		p.Rows[i] = bugRow(cause, c, true)
	}
	notes := append(describeUnreproduced(r.Release), DescribeSearches(r.Release)...)
	if r.WideningStopped || len(r.Outcome.Cut.Reasons) > 0 {
		notes = append(notes, "The search of the other properties stopped early.")
	}
	p.Omissions = append(notes, p.Omissions...)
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
	return cmp.Or(strings.Join(c.CountFaults(counts), " + "), "no fault")
}

// describeUnreproduced returns a paragraph for each bug that has no trace in the unpatched release.
func describeUnreproduced(s *document.Survey) (paragraphs []string) {
	for _, fix := range unreproduced(s) {
		paragraphs = append(paragraphs, fmt.Sprintf("%s%s. Effect: %s. Fixed in: %s.", laterBugLabel, fix.Title, fix.Effect, fix.FixedIn))
	}
	return paragraphs
}

// DescribeSearches returns a paragraph for each result that the searches with all fixes have. It lists every search and its command.
func DescribeSearches(s *document.Survey) (paragraphs []string) {
	index := map[string]int{}
	for _, search := range s.Searches {
		heading := searchHeading(s, search)
		if _, seen := index[heading]; !seen {
			index[heading], paragraphs = len(paragraphs), append(paragraphs, heading)
		}
		paragraphs[index[heading]] += "\n  " + search.Faults + "\n    " + search.Command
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
