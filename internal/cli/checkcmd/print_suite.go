package checkcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/internal/check"
	"mc/internal/check/batch"
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// This file prints the proofs of mc check, and the result of a suite.

// suiteFailure selects the failures that a suite prints in detail.
type suiteFailure struct {
	search *batch.Result // has the shortest unexpected counterexample; a spec precedes a saved trace
	proof  *batch.Result // is the first failed proof of the highest severity
	passed int           // the number of searches that passed
}

func (f *suiteFailure) add(r batch.Result) {
	switch {
	case r.Proof != nil && r.Proof.NeedsLemmas() && (f.proof == nil || severity(r.Proof) > severity(f.proof.Proof)):
		f.proof = &r
	case r.Report == nil:
	case r.Code == judge.OK && r.Target == nil:
	case r.Code == judge.OK:
		f.passed++
	case r.Report.Wrong() == nil:
	case f.search == nil, length(r) < length(*f.search), length(r) == length(*f.search) && f.search.Target == nil:
		f.search = &r
	}
}

// severity orders failed proofs by what their searches found.
func severity(r *prove.Report) int {
	switch {
	case r.Violated():
		return 2
	case r.Counterexample != nil:
		return 1
	}
	return 0
}

// length orders counterexamples. One with a loop is harder to read than any without.
func length(r batch.Result) int {
	const loop = 1 << 30
	f := r.Report.Wrong()
	if f.Loop != nil {
		return loop + len(f.Steps)
	}
	return len(f.Steps)
}

// suiteScope collects what the searches and the proofs of a suite have left out.
type suiteScope struct {
	checks int      // the searches and the proofs that have a row
	hiding []string // the specs whose bounds or settings exclude a known violation
	advice string   // on the limit of the first search that is incomplete
}

func (s *suiteScope) add(r *report.Report) {
	if s.checks++; len(r.Beyond) > 0 {
		s.hiding = append(s.hiding, r.Subject.Name)
	}
	if !r.Met() && r.Wrong() == nil {
		s.advice = cmp.Or(s.advice, suggest.AfterLimit(r))
	}
}

// describeScope adds to the page of a suite what its rows have checked, what they have not, and the next command.
func (p *checkPrinter) describeScope(result *page.Page) {
	if p.scope.checks == 0 || len(p.batch.Targets) == 0 {
		return
	}
	result.Checked = []string{"each spec within its own bounds"}
	result.Next = cmp.Or(result.Next, p.scope.advice)
	if p.scope.hiding != nil {
		result.NotChecked = []string{"known violations beyond the bounds or settings of " + english.Few(p.scope.hiding, 1)}
	}
	if result.Steps != "" { // A failure is the answer.
		result.Checked = append(result.Checked, "which -v prints")
		return
	}
	if result.NotChecked == nil {
		result.NotChecked = []string{"other bounds and settings"}
	}
	if slices.ContainsFunc(p.batch.Targets, p.isDesign) && !slices.ContainsFunc(p.batch.Targets, isRelease) {
		result.NotChecked = append(result.NotChecked, check.BugsOfReleases)
	}
	result.Next = cmp.Or(result.Next, "For the bounds of each spec, add -v.\n")
}

// isDesign reports whether a target is about a mode or a copy of the built-in module, which lack the bugs of releases.
func (p *checkPrinter) isDesign(t load.Target) bool {
	isMode := t.Job.Spec.Mode != "" || t.Scenario != nil && t.Scenario.Mode != nil
	return isMode || p.readsCopy[t.Spec]
}

func isRelease(t load.Target) bool { return t.Scenario != nil && t.Scenario.Release != "" }

// proofResult saves the traces of a proof and prints its report.
func (p *checkPrinter) proofResult(result batch.Result) error {
	r := result.Proof
	p.clearForStream()
	unsaved := p.proofTraces.Save(r)
	entry := p.ci.Set(result.Target.Spec, nil, unsaved)
	entry.Proof, entry.Omissions, entry.Skipped = r.Findings(), r.Omissions, result.Skipped
	if !p.JSON && !p.Verbose && p.isSuite() {
		row := r.Row(p.nameWidth)
		if result.Skipped {
			row = p.reasonRow(page.NotChecked, result.Name, r.Stopped)
		}
		p.scope.checks++
		p.addRow(row)
		return errors.Join(unsaved, p.proofTraces.Finish(r.Code == judge.OK))
	}
	return errors.Join(unsaved, exit.IO(p.progress.Apart(func() error {
		if p.JSON {
			return r.JSON(p.env.Out)
		}
		return r.Text(p.env.Out, prove.Style{Style: p.style(), Exit: p.batch.Size() == 1})
	})), p.proofTraces.Finish(r.Code == judge.OK))
}

func (p *checkPrinter) isSuite() bool { return len(p.batch.Targets) != 1 || p.batch.Size() != 1 }

// addRow keeps a row for the result of the suite, and reports it as progress.
func (p *checkPrinter) addRow(row page.Row) {
	if p.rows = append(p.rows, row); p.Quiet {
		return
	}
	show := p.progress.Step
	if row.Verdict == page.OK {
		show = p.progress.Say
	}
	text := term.Visible(fmt.Sprintf("%d of %d: %s  %s", len(p.rows), p.batch.Size(), row.Verdict, row.Text))
	show(term.Clip(text, cmp.Or(p.env.Columns, len(text))))
}

// warningsInSuite returns the warnings on the page of a search, except those that a suite gives in another form.
// Its rows name the omissions, and it judges the actions of a module's copy over all searches.
func (p *checkPrinter) warningsInSuite(t load.Target, r *report.Report) []string {
	rest, out := *r, *r.Outcome
	rest.Outcome = &out
	if p.readsCopy[t.Spec] {
		out.Actions = nil
	}
	return slices.DeleteFunc(check.Warnings(t, &rest), func(text string) bool {
		return slices.ContainsFunc(out.Omissions(), func(m judge.Omission) bool { return m.Detail == text })
	})
}

// reasonRow returns the row of an item that has no result.
func (p *checkPrinter) reasonRow(v page.Verdict, name, reason string) page.Row {
	reason, _, _ = strings.Cut(reason, "\n")
	return (&page.Page{Subject: name, Answer: reason, Status: v}).Row(p.nameWidth)
}

// suitePage returns the rows of a suite and its clearest failure. stopped is the error that ended the suite, if any.
func (p *checkPrinter) suitePage(s batch.Summary, stopped error) *page.Page {
	result := new(page.Page)
	var bounds []string // of the spec whose counterexample the page shows
	switch search, proof := p.failure.search, p.failure.proof; {
	case p.Verbose: // Each spec has had its own page.
	case search != nil && search.Target == nil && (p.only == nil || p.only.Status != page.Fails):
		if p.only != nil {
			p.rows, p.only = append(p.rows, p.onlyRow), nil
		}
		result = check.Layout(explanation.Of(explanation.Run{Trace: search.Report.Wrong()}), p.style())
		result.Explanation = "The current model still fails " + search.Name + ".\n"
	case p.only != nil:
		result = p.only
		result.Title = slices.Insert(result.Title, 0, result.Subject+": "+result.Answer)
	case search != nil:
		result = p.page(search.Report, *search.Target)
		result.Explanation = search.Name + " has the shortest counterexample.\n" + result.Explanation
		result.Omissions, result.NotChecked, result.Warnings, result.Details = nil, nil, nil, ""
		if result.Faults != nil {
			bounds = []string{"Bounds of " + search.Name + ": " + strings.Join(slices.Concat(result.Checked, result.Faults), ", ")}
		}
	case proof != nil:
		result = proof.Proof.Page(prove.Style{Style: p.style(), InSuite: true})
		result.Steps = "The lemmas of " + proof.Proof.Module + " do not prove " + proof.Name + ".\n" + result.Steps
		if n := p.batch.Size() - p.batch.Proofs(); n > 0 && n == p.failure.passed && !proof.Proof.Violated() {
			result.Steps = "No search found an unexpected violation.\n" + result.Steps
		}
		if result.Next != "" {
			result.Next = "Failed steps: " + cmp.Or(p.suggestions(*proof.Target).Alone(), suggest.Command("prove", proof.Name)) + " --full\n"
		}
	}
	if p.only == nil {
		result.Title, result.Checked, result.Faults, result.Scope, result.Rows, result.Footnotes = nil, nil, nil, bounds, nil, nil
		p.describeScope(result)
	}
	var answer strings.Builder
	_ = s.Totals.Summary(&answer, report.Style{}, report.Advice{}) // The writer cannot fail.
	result.Subject, result.Answer, result.Exit = "", p.suiteAnswer(s, stopped, strings.TrimSpace(answer.String())), nil
	rows := slices.Clone(p.rows)
	slices.SortStableFunc(rows, func(a, b page.Row) int { return urgency(a) - urgency(b) })
	result.Rows = append(result.Rows, rows...)
	switch {
	case p.endedEarly(s, stopped), s.NotRun+s.TracesNotRun > 0:
		result.Status = page.Incomplete
	case s.Code != judge.OK:
		result.Status = page.Fails
	default:
		result.Status = page.OK
	}
	if stopped == nil && len(p.Report) == 0 { // Writing a report can change the exit code.
		result.Exit = new(int(s.Code))
	}
	return result
}

// endedEarly reports whether an error has left the suite unfinished. An error in the module of its only spec is a result.
func (p *checkPrinter) endedEarly(s batch.Summary, stopped error) bool {
	_, inModule := errors.AsType[*tla.Error](stopped)
	return stopped != nil && (!inModule || s.Totals.Specs < len(p.batch.Targets))
}

// urgency puts the failures of a suite before its other rows.
func urgency(row page.Row) int {
	if row.Verdict == page.Fails {
		return 0
	}
	return 1
}

// suiteAnswer returns the given totals, unless an interrupt or an error has ended the suite early.
func (p *checkPrinter) suiteAnswer(s batch.Summary, stopped error, totals string) string {
	switch {
	case s.TracesNotRun > 0:
		return fmt.Sprintf("incomplete, interrupted after %d of %s", s.Totals.Saved-s.TracesNotRun, english.Count(s.Totals.Saved, "saved trace"))
	case p.endedEarly(s, stopped), s.NotRun > 0:
		return fmt.Sprintf("incomplete, stopped after %d of %d specs", s.Totals.Specs, len(p.batch.Targets))
	}
	return totals
}
