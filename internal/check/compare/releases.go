package compare

// This file compares the fixes that releases need.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/model"
	"mc/traces/explanation/page"
)

// Releases has the survey of each release of a table.
type Releases []*document.Survey

// Survey finds the fixes that each release of a loaded table needs, unless its cluster is too large for complete searches.
// values has the user's parameters, and progress returns the progress function of a cell.
func (t Table) Survey(ctx context.Context, checker *check.Checker, values map[string]int, progress func(*Cell) func(explorer.Progress)) (all Releases, err error) {
	for _, c := range t[0] {
		if c.Release == "" || c.Catalog.Survey.Searches == nil || !c.Catalog.Small.Hold(c.Values) {
			continue
		}
		q := c.Target
		variants := q.Entry.Variants()
		q.Job.Set, q.Job.Spec.Refs = maps.Clone(q.Job.Set), nil
		maps.DeleteFunc(q.Job.Set, func(name, _ string) bool { return name != variants.Key() && !variants.Selects(name) })
		q.Job.Options.Progress = progress(c)
		survey, err := checker.Survey(ctx, q, c.Catalog, modes.Question{Release: c.Release, Values: values})
		if err != nil {
			return nil, &SearchError{c.Subject(), err}
		}
		all = append(all, survey)
	}
	return all, nil
}

// Complete reports whether no limit has stopped a survey.
func (all Releases) Complete() bool {
	return !slices.ContainsFunc(all, func(s *document.Survey) bool { return s.Stopped != "" })
}

// Replace reports whether every column of a table is a release with a bug, or one whose survey a limit has stopped.
// The cells then add little to the surveys.
func (all Releases) Replace(t Table) bool {
	return len(all) == len(t[0]) && !slices.ContainsFunc(all, func(s *document.Survey) bool { return len(s.Fixes) == 0 && s.Stopped == "" })
}

// The entries of the table of fixes.
const (
	needed         = "needs"
	neededWithRest = "needs*"
	notNeeded      = "-"
	undecided      = "?"
)

// Page returns a result with a row for each fix. If cells is not nil, that result on the unpatched releases follows the fixes.
func (all Releases) Page(style report.Style, cells *page.Page) *page.Page {
	w := &page.Writer{Color: style.Color, Width: style.Width}
	p := &page.Page{Answer: all.answer(), Footnotes: all.writeFixes(w, style.Verbose),
		Checked:    all.shared(func(s *document.Survey) []string { return s.Setup }),
		Faults:     all.shared(check.SurveyedFaults),
		Warnings:   all.shared(func(s *document.Survey) []string { return s.Replaced }),
		NotChecked: all.shared(check.NotSurveyed)}
	switch {
	case style.Verbose:
		p.Scope = all.shared(func(s *document.Survey) []string { return []string{"Cluster: " + s.Cluster} })
		p.Omissions = all.shared(check.DescribeSearches)
	case all.Complete():
		p.Omissions = all.shared(check.RemainingViolations)
	default:
		p.Omissions, p.NotChecked = all.unfinished()
	}
	if cells != nil {
		all.addCells(p, w, cells)
	}
	if !all.Complete() {
		p.Status = page.Incomplete
	}
	p.Table = w.String()
	return p
}

// unfinished summarizes an incomplete comparison. It omits the faults that fail by design, which matter only once every fix is known.
func (all Releases) unfinished() (violations, notChecked []string) {
	stopped, total := 0, 0
	for _, s := range all {
		for _, search := range check.SearchesForBugs(s) {
			if total++; search.Verdict == string(model.Inconclusive) {
				stopped++
			}
		}
	}
	violations = all.shared(func(s *document.Survey) []string {
		return check.RemainingViolations(&document.Survey{Searches: check.SearchesForBugs(s)})
	})
	if stopped > 0 {
		notChecked = []string{fmt.Sprintf("%d of %d searches (unfinished)", stopped, total)}
	}
	return violations, append(notChecked, "other faults, sizes and settings")
}

// addCells adds the result on the unpatched releases to that on their fixes. w has the table of fixes.
func (all Releases) addCells(p *page.Page, w *page.Writer, cells *page.Page) {
	isStated := func(fact string) bool {
		return fact == faultsOfRows || slices.Contains(all[0].Setup, fact) || slices.Contains(all[0].Faults, fact)
	}
	heading := "Without fixes"
	if others := slices.DeleteFunc(slices.Concat(cells.Checked, cells.Faults), isStated); len(others) > 0 {
		heading += ", with " + strings.Join(others, ", ")
	}
	w.Gap()
	w.Wrap("", heading+":")
	w.WriteString(cells.Table)
	p.Answer, p.Status = p.Answer+"; without fixes, "+cells.Answer, cells.Status
	if cells.Status == page.Incomplete {
		p.Subject = cells.Subject
	}
	p.Footnotes, p.Omissions = append(p.Footnotes, cells.Footnotes...), append(p.Omissions, cells.Omissions...)
	for i, effect := range p.NotChecked {
		if slices.Contains(all[0].Untested, effect) { // The cells may be large enough for it.
			p.NotChecked[i] += " with the fixes"
		}
	}
}

// answer says how many fixes each release needs.
func (all Releases) answer() string {
	var clauses []string
	stopped := ""
	for _, s := range all {
		count := fmt.Sprintf("%d fixes", len(s.Fixes))
		if len(s.Fixes) == 1 {
			count = "1 fix"
		}
		switch {
		case s.Sufficient:
			clauses = append(clauses, s.Subject+" needs "+count)
		case len(s.Fixes) > 0:
			clauses = append(clauses, s.Subject+" needs at least "+count)
		case s.Stopped != "":
			clauses = append(clauses, s.Subject+" has no verdict")
		default:
			clauses = append(clauses, s.Subject+" has a violation without a known fix")
		}
		stopped = cmp.Or(stopped, s.Stopped)
	}
	if stopped != "" {
		clauses = append(clauses, "incomplete, stopped by "+stopped)
	}
	return strings.Join(clauses, "; ")
}

// legends explain the entries of the table of fixes, briefly and in full.
var legends = []struct{ entry, brief, full string }{
	{notNeeded, "- not needed within these bounds", "- The searches pass without this fix: the release has it, or they do not reach its bug."},
	{neededWithRest, "needs* only beside the other fixes", "* mc applied this fix because of the other fixes, and has no trace of its bug in this release."},
	{undecided, "? no verdict", "? A search of this release has not passed, so the release may need this fix."},
}

// writeFixes writes the table of fixes, and returns the legend of its entries.
func (all Releases) writeFixes(w *page.Writer, details bool) (legend []string) {
	var fixes []document.Fix
	for _, s := range all {
		for _, fix := range s.Fixes {
			if indexOfFix(fixes, fix) < 0 {
				fixes = append(fixes, fix)
			}
		}
	}
	if fixes == nil {
		return nil
	}
	used := map[string]bool{}
	row := func(entry func(*document.Survey) string, last string) (entries []string) {
		for _, s := range all {
			entries, used[entry(s)] = append(entries, entry(s)), true
		}
		return append(entries, last)
	}
	table := page.Table{row(func(s *document.Survey) string { return s.Release }, "Bug")}
	for _, fix := range fixes {
		table = append(table, row(func(s *document.Survey) string { return need(s, fix) }, fix.Title))
	}
	w.Table("  ", table, 0)
	var brief []string
	for _, l := range legends {
		if used[l.entry] {
			legend, brief = append(legend, l.full), append(brief, l.brief)
		}
	}
	if details || brief == nil {
		return legend
	}
	return []string{"Key: " + strings.Join(brief, "; ")}
}

func indexOfFix(list []document.Fix, fix document.Fix) int {
	return slices.IndexFunc(list, func(other document.Fix) bool { return maps.Equal(other.Set, fix.Set) })
}

// need says whether a release needs a fix. The fix may be a prerequisite of a listed one.
func need(s *document.Survey, fix document.Fix) string {
	isApplied := true
	for name, value := range fix.Set {
		isApplied = isApplied && s.Searches[0].Set[name] == value
	}
	switch i := indexOfFix(s.Fixes, fix); {
	case i >= 0 && s.Fixes[i].Reproduced:
		return needed
	case i >= 0, isApplied:
		return neededWithRest
	case s.Sufficient:
		return notNeeded
	}
	return undecided
}

// shared returns each distinct text of the releases once. One that applies only to some releases begins with their names.
func (all Releases) shared(texts func(*document.Survey) []string) (list []string) {
	releases := map[string][]string{}
	for _, s := range all {
		for _, text := range texts(s) {
			list = collect.AppendNew(list, text)
			releases[text] = append(releases[text], s.Release)
		}
	}
	for i, text := range list {
		if len(releases[text]) < len(all) {
			list[i] = "[" + strings.Join(releases[text], ", ") + "] " + text
		}
	}
	return list
}
