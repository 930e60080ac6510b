package check

// This file puts the bugs of a release on a page.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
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

// AnswersWithSurvey reports whether the answer of a report is a list of bugs. A list that a limit has stopped may be empty.
func AnswersWithSurvey(r *report.Report) bool {
	return ListsBugs(r) || r.Release != nil && r.Release.Stopped != ""
}

// bugsOf returns the bugs that the survey of a report has found.
func bugsOf(r *report.Report) []report.Cause {
	if !ListsBugs(r) {
		return nil
	}
	return r.Causes
}

// unreproduced returns the fixes of the bugs that a survey has reached only with other fixes.
func unreproduced(s *document.Survey) []document.Fix {
	return slices.DeleteFunc(slices.Clone(s.Fixes), func(fix document.Fix) bool { return fix.Reproduced })
}

// laterBugLabel precedes the title of such a bug.
const laterBugLabel = "Appears after other fixes: "

// Substitution is part of the note on a release that mc does not know. Such a note is no detail.
const Substitution = "so mc treats it as"

// describeRelease makes the bugs of a release the answer of a page. With details, the page keeps its properties.
func describeRelease(p *page.Page, r *report.Report, c *modes.Catalog, details bool) {
	s := r.Release
	if details {
		addReleaseDetails(p, r, c)
	} else {
		*p = page.Page{Status: p.Status, Exit: p.Exit, Next: p.Next, Table: bugTable(bugsOf(r), unreproduced(s), c), Omissions: RemainingViolations(s)}
		if strings.Contains(r.Subject.Taken, Substitution) {
			p.Scope = []string{r.Subject.Asked + ": " + r.Subject.Taken}
		}
		if !ListsBugs(r) {
			addOtherViolations(p, r, c)
		}
	}
	p.Subject, p.Answer = s.Subject, releaseAnswer(r, c)
	p.Checked, p.Faults, p.NotChecked = s.Setup, SurveyedFaults(s), NotSurveyed(s)
	p.Warnings = slices.Concat(s.Replaced, p.Warnings)
}

// noteSurvey adds a survey that has listed no bug to the page of an ordinary check.
func noteSurvey(p *page.Page, r *report.Report, details bool) {
	s := r.Release
	notes := describeUnreproduced(s)
	switch {
	case details:
		notes = slices.Concat([]string{"Cluster of the further searches: " + s.Cluster}, notes, DescribeSearches(s))
	case s.Sufficient && len(s.Fixes) == 0 && len(s.Searches) > 0:
		notes = append([]string{"The further searches for bugs found none; " + r.Advice.Rules + "."}, RemainingViolations(s)...)
	default:
		notes = append(notes, RemainingViolations(s)...)
	}
	p.Footnotes, p.Warnings = slices.Concat(p.Footnotes, notes), slices.Concat(s.Replaced, p.Warnings)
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

func releaseAnswer(r *report.Report, c *modes.Catalog) string {
	named := len(slices.DeleteFunc(slices.Clone(bugsOf(r)), func(cause report.Cause) bool { return cause.Keys == nil }))
	guarantees, others := violatedProperties(r, c)
	var text string
	switch {
	case named == 1:
		text = "1 bug violates a guarantee"
	case named > 1:
		text = fmt.Sprintf("%d bugs violate a guarantee", named)
	case ListsBugs(r) || guarantees != nil:
		text = "a guarantee is violated"
	case others != nil:
		text = "a property of the model is violated"
	default:
		return "incomplete, stopped by " + r.Release.Stopped + "; no bug found so far"
	}
	if n := len(unreproduced(r.Release)); n > 0 && named > 0 {
		text += fmt.Sprintf(", and %d more after other fixes", n)
	}
	switch {
	case r.Release.Stopped != "":
		return text + "; incomplete, stopped by " + r.Release.Stopped
	case !r.Release.Sufficient:
		return text + "; the known fixes do not suffice"
	}
	return text
}

// violatedProperties returns the sentences of the violated guarantees, and the names of the other violated properties.
func violatedProperties(r *report.Report, c *modes.Catalog) (guarantees, others []string) {
	for _, p := range r.Outcome.Properties {
		switch g, isGuarantee := c.GuaranteeOf(p.Name); {
		case p.Verdict != model.Violated:
		case isGuarantee:
			guarantees = collect.AppendNew(guarantees, g.Text)
		default:
			others = append(others, p.Name)
		}
	}
	return guarantees, others
}

// addOtherViolations names the violations that the other searches of a check found, when the survey stopped before its first bug.
func addOtherViolations(p *page.Page, r *report.Report, c *modes.Catalog) {
	violated, others := violatedProperties(r, c)
	if violated == nil && others != nil {
		violated = []string{fmt.Sprintf("%d of the model's other properties, such as %s", len(others), others[0])}
	}
	for _, text := range violated {
		p.Rows = append(p.Rows, page.Row{Verdict: page.Fails, Text: text})
	}
	if violated != nil {
		p.Footnotes = []string{"A separate search found the violations, and may have other faults or settings; " + r.Advice.Rules + "."}
	}
}

// causeTitle names a bug and its origin.
func causeTitle(c report.Cause) string { return titleWithOrigin(c, wording.FoundByMC) }

// briefTitle is causeTitle for a table.
func briefTitle(c report.Cause) string { return titleWithOrigin(c, "no ticket") }

// titleWithOrigin names a bug and its ticket. finding marks a bug that mc has found.
func titleWithOrigin(c report.Cause, finding string) string {
	switch {
	case c.Ticket != "":
		return c.Ticket + ": " + c.Summary
	case c.Kind == string(diagnose.Finding):
		return c.Summary + " (" + finding + ")"
	}
	return c.Summary
}

// bugTable returns a table with a row for each bug, in the order of the guarantees that they violate.
// The bugs that appear only after other fixes come last.
func bugTable(bugs []report.Cause, later []document.Fix, c *modes.Catalog) string {
	if bugs == nil {
		return ""
	}
	table := page.Table{{"Fixed in", "Effect", "Bug"}}
	for _, g := range c.Guarantees {
		for _, bug := range bugs {
			if violated, _ := c.GuaranteeOf(bug.Properties[0]); violated.Property == g.Property {
				table.Add(fixedIn(bug, c), g.Effect, briefTitle(bug))
			}
		}
	}
	for _, fix := range later {
		table.Add(fix.FixedIn, fix.Effect, laterBugLabel+fix.Title)
	}
	var w page.Writer
	w.Table("  ", table, 0)
	return w.String()
}

// fixedIn names the first releases that fix a bug, and the setting that they need for it.
func fixedIn(bug report.Cause, c *modes.Catalog) string {
	isUnreleased := bug.Keys != nil && bug.Kind != string(diagnose.Released)
	if bug.FixedIn == nil && isUnreleased {
		return "no release"
	}
	text := cmp.Or(strings.Join(bug.FixedIn, ", "), "unknown")
	for _, optional := range c.Survey.Optional {
		if slices.Contains(bug.Keys, report.Key{Name: optional.Name, Value: optional.Value}) {
			text += " (" + optional.Brief + ")"
		}
	}
	return text
}

// SearchesForBugs returns the searches of a survey without those whose faults violate a guarantee by design.
func SearchesForBugs(s *document.Survey) []document.Search {
	return slices.DeleteFunc(slices.Clone(s.Searches), func(search document.Search) bool { return search.ByDesign != "" })
}

func countSearches(searches []document.Search, matches func(document.Search) bool) int {
	return len(searches) - len(slices.DeleteFunc(slices.Clone(searches), matches))
}

// SurveyedFaults describes the fault bounds of a survey. No single search has all of them.
func SurveyedFaults(s *document.Survey) []string {
	n := len(SearchesForBugs(s))
	if n <= 1 || len(s.Faults) == 0 {
		return s.Faults
	}
	first := fmt.Sprintf("%d combinations of at most %s", n, s.Faults[0])
	return append([]string{first}, s.Faults[1:]...)
}

// RemainingViolations returns a sentence on the faults that violate a guarantee by design, and one on those that lack a fix.
func RemainingViolations(s *document.Survey) (sentences []string) {
	var byDesign, effects, unfixed []string
	for _, search := range s.Searches {
		switch {
		case search.Verdict != string(model.Violated):
		case search.ByDesign != "":
			byDesign, effects = collect.AppendNew(byDesign, search.Shutdowns), collect.AppendNew(effects, search.Effect)
		default:
			unfixed = append(unfixed, search.Faults)
		}
	}
	if byDesign != nil {
		sentences = []string{fmt.Sprintf("Even with every fix, %s can cause %s, so mc seeks no bugs there.", english.List(byDesign, "or"), english.List(effects, "or"))}
	}
	if unfixed != nil {
		text := "mc found no fix for a violation after " + unfixed[0]
		if len(unfixed) > 1 {
			text += ", and in " + english.Count(len(unfixed)-1, "more combination")
		}
		sentences = append(sentences, text+".")
	}
	return sentences
}

// NotSurveyed lists what a survey leaves out, as noun phrases.
func NotSurveyed(s *document.Survey) (list []string) {
	searches := SearchesForBugs(s)
	isUnfinished := func(search document.Search) bool { return search.Verdict == string(model.Inconclusive) }
	switch n := countSearches(searches, isUnfinished); {
	case n > 1 && n == len(searches):
		list = []string{fmt.Sprintf("all %d combinations (unfinished)", n)}
	case n > 0:
		list = append([]string{english.Count(n, "unfinished combination")}, s.Untested...)
	default:
		list = slices.Clone(s.Untested)
	}
	var byDesign []string
	for _, search := range s.Searches {
		if search.ByDesign != "" && search.Verdict != string(model.Violated) { // RemainingViolations names the others.
			byDesign = collect.AppendNew(byDesign, search.Shutdowns)
		}
	}
	if byDesign != nil {
		list = append(list, "bugs with "+english.List(byDesign, "or"))
	}
	return append(list, "other faults, sizes and settings")
}
