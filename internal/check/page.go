package check

// This file words a result in terms of the guarantees and modes of its model.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/report"
	"mc/internal/report/deadactions"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
	"mc/traces/tell"
)

// BugsOfReleases is what no check of a design covers.
const BugsOfReleases = "bugs of releases"

// Explain returns the explanation of the check of a target for a CI report. A report has
// no verbose form, so it keeps the warnings and the limits of a survey that a page omits.
func Explain(t load.Target, r *report.Report) *explanation.Explanation {
	x := explainResult(t, r, report.Style{})
	if AnswersWithSurvey(r) {
		ordinary := asShown(t, r, report.Style{}).Explanation(report.Style{}, Labels(t, r.Outcome.Properties)).Summary
		p := &x.Summary
		p.Warnings, p.Notes = collect.AppendNew(p.Warnings, ordinary.Warnings...), ordinary.Notes
		p.Scope = append(p.Scope, "Cluster: "+r.Release.Cluster)
		p.Omissions = collect.AppendNew(p.Omissions, r.Release.Caveats...)
	}
	return x
}

func explainResult(t load.Target, r *report.Report, style report.Style) *explanation.Explanation {
	labels := Labels(t, r.Outcome.Properties)
	shown := asShown(t, r, style)
	if r.Release != nil {
		c := modes.Of(t.Entry)
		if ListsBugs(r) {
			shown.Widened = nil
		}
		x := shown.Explanation(style, labels)
		if AnswersWithSurvey(r) {
			describeRelease(&x.Summary, r, c, style.Verbose)
		} else {
			noteSurvey(&x.Summary, r, style.Verbose)
		}
		addSurvey(x, r, c)
		return x
	}
	x := shown.Explanation(style, labels)
	if t.Scenario == nil {
		return x
	}
	p := &x.Summary
	if x.Trace == nil {
		p.NotChecked = append(p.NotChecked, outsideScenario(t.Scenario, r)...)
	}
	for _, m := range r.Outcome.Omissions().Notable().Except(judge.SkippedControl) {
		if m.Detail != "" && !slices.Contains(p.Warnings, m.Detail) && !slices.Contains(p.Omissions, m.Detail) {
			p.Omissions = append(p.Omissions, m.Detail)
		}
	}
	return x
}

// outsideScenario lists what a mode or a release leaves out, apart from events.
func outsideScenario(s *modes.Scenario, r *report.Report) (facts []string) {
	isNoted := func(note string) bool { return slices.Contains(r.Notes, note) }
	if notes := slices.Concat(s.OwnNotes(), s.ClaimNotes()); notes != nil && !slices.ContainsFunc(notes, isNoted) {
		facts = []string{s.Catalog.OwnPass.NotChecked}
	}
	if s.Mode != nil {
		facts = append(facts, BugsOfReleases)
	}
	return facts
}

// knownViolations returns the known violations of a report, without the words about settings that its target lacks.
func knownViolations(t load.Target, r *report.Report) []report.KnownViolation {
	c := modes.Of(t.Entry)
	if c == nil || r.Beyond == nil {
		return r.Beyond
	}
	list, values := slices.Clone(r.Beyond), modes.Values(t.Entry, t.Job.Set)
	for _, words := range c.TitleWords {
		if values[words.Name] == words.Value {
			continue
		}
		for i := range list {
			list[i].Description = strings.Replace(list[i].Description, " "+words.Doc, "", 1)
		}
	}
	return list
}

// asShown returns a copy of a report without the remarks that the page of its target does not need.
func asShown(t load.Target, r *report.Report, style report.Style) *report.Report {
	shown, out := *r, *r.Outcome
	shown.Outcome, shown.Notes = &out, slices.DeleteFunc(slices.Clone(r.Notes), func(note string) bool { return note == t.KeptNote() })
	shown.Beyond = knownViolations(t, r)
	fails := out.Verdict == model.Violated && !r.Met()
	hidesLimitsOfPass := fails && t.Scenario != nil && !style.Verbose
	if hidesLimitsOfPass {
		qualifiesPass := func(note string) bool { return slices.Contains(t.Scenario.Untested(), note) }
		shown.Notes = slices.DeleteFunc(shown.Notes, qualifiesPass)
	}
	wantsActions := style.Verbose || out.Coverage != nil
	if !wantsActions {
		out.InnerActions = deadactions.WithoutSwitchedOff(out.InnerActions)
	}
	if t.Scenario != nil && r.Release == nil && !wantsActions {
		out.Actions = nil // The bounds disable some actions on purpose, so those need no warning.
	}
	return &shown
}

// Warnings returns the warnings about the search of a target, without the cost of explaining its trace.
func Warnings(t load.Target, r *report.Report) []string {
	return asShown(t, r, report.Style{}).Warnings()
}

// Page returns the result of the check of a target.
func Page(t load.Target, r *report.Report, style report.Style) *page.Page {
	x := explainResult(t, r, style)
	if AnswersWithSurvey(r) && !style.Whole && !style.Verbose { // No single trace is the answer.
		x.Summary.Next = ""
		return &x.Summary
	}
	if !style.Verbose {
		abridge(&x.Summary, t, r)
	}
	return Layout(x, style)
}

// abridge replaces the paragraphs that only verbose results and CI reports have by facts.
func abridge(p *page.Page, t load.Target, r *report.Report) {
	for _, m := range r.Outcome.Omissions() {
		if m.Text == otherBoundsFail { // The answer has that text.
			p.Omissions = slices.DeleteFunc(p.Omissions, func(text string) bool { return text == m.Detail })
		}
	}
	c := modes.Of(t.Entry)
	if c == nil {
		return
	}
	for _, g := range c.Guarantees {
		if i := slices.Index(p.Footnotes, g.Alone); i >= 0 {
			p.Footnotes = slices.Delete(p.Footnotes, i, i+1)
			p.NotChecked = collect.AppendNew(t.Guarantees.Missing(g.Property), p.NotChecked...)
		}
	}
}

// Layout puts an explanation on a page in the style of a command.
func Layout(x *explanation.Explanation, style report.Style) *page.Page {
	return tell.Page(x, tell.Options{Color: style.Color, Width: style.Width, Unicode: true, Unfolded: true, Short: !style.Whole && !style.Verbose})
}

// Labels returns the mode and the changes of a target, and the sentences for its properties.
func Labels(t load.Target, properties []report.Property) page.Labels {
	l := page.Labels{Changes: t.Switches, Guarantees: map[string]string{}, CountedWith: map[string]string{}}
	if s := t.Scenario; s != nil {
		l.Subject, l.Changes = s.Subject(), s.Changes
		if t.Spec.Text != "" && t.Origin == load.FromFile {
			l.Subject = t.Spec.Name + " in " + l.Subject
		}
		l.Subject += withChanges(s.Changes)
		l.Checked, l.Faults, l.Scope = scenarioBounds(t, properties)
	}
	if mode := t.Job.Spec.Mode; mode != "" && t.Spec.Script() != nil {
		l.Subject = t.Spec.Name + " in " + mode + " mode" + withChanges(l.Changes)
	}
	c := modes.Of(t.Entry)
	if c == nil { // The rows keep the names of the properties.
		return l
	}
	for _, p := range properties {
		g, ok := c.GuaranteeOf(p.Name)
		switch deciding := t.Guarantees.Result(properties, p); {
		case !ok:
		case deciding.Name != p.Name:
			l.CountedWith[p.Name] = deciding.Name
		case !t.Guarantees.IsWhole(p.Name):
			if p.Name == g.Property && mayPassForGuarantee(t, properties, p) {
				l.Footnotes = append(l.Footnotes, g.Alone)
			}
		case p.Name == g.Weaker.Property:
			l.Guarantees[p.Name], l.Footnotes = g.Text+" *", append(l.Footnotes, "* "+g.Weaker.Note)
		case t.Scenario != nil && t.Scenario.Property(g) != g.Property:
			note := fmt.Sprintf("[1] No mode keeps this form under %s. Check %s instead.", g.Weaker.Fault(), g.Weaker.Property)
			l.Guarantees[p.Name], l.Footnotes = g.Text+" [1]", append(l.Footnotes, note)
		default:
			l.Guarantees[p.Name] = g.Text
		}
	}
	return l
}

// withChanges qualifies the name of a mode or a release whose constants the user has changed.
func withChanges(changes []string) string {
	if len(changes) == 0 {
		return ""
	}
	return " with " + english.Count(len(changes), "change")
}

// checksSafety reports whether the results are about anything but liveness.
func checksSafety(properties []report.Property) bool {
	return len(properties) == 0 || slices.ContainsFunc(properties, func(p report.Property) bool { return !p.Kind.Temporal() })
}

// mayPassForGuarantee reports whether a reader could mistake the result of one part for a pass of the whole guarantee.
func mayPassForGuarantee(t load.Target, properties []report.Property, p report.Property) bool {
	if p.Verdict == model.Violated || len(t.Guarantees.Missing(p.Name)) == 0 {
		return false
	}
	return t.Scenario != nil || t.Spec.Script() == nil && !slices.ContainsFunc(properties, doesNotHold)
}

func doesNotHold(p report.Property) bool { return p.Verdict != model.Holds }
