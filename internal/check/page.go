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

// Explain returns the explanation of the check of a target.
func Explain(t load.Target, r *report.Report, style report.Style) *explanation.Explanation {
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
	if t.Scenario == nil || style.Verbose {
		return shown.Explanation(style, labels)
	}
	x := shown.Explanation(style, labels)
	p := &x.Summary
	for _, m := range r.Outcome.Omissions().Notable().Except(judge.SkippedControl) {
		if m.Detail != "" && !slices.Contains(p.Warnings, m.Detail) && !slices.Contains(p.Omissions, m.Detail) {
			p.Omissions = append(p.Omissions, m.Detail)
		}
	}
	return x
}

// asShown returns a copy of a report without the remarks that the page of its target does not need.
func asShown(t load.Target, r *report.Report, style report.Style) *report.Report {
	shown, out := *r, *r.Outcome
	shown.Outcome, shown.Notes = &out, slices.DeleteFunc(slices.Clone(r.Notes), func(note string) bool { return note == t.KeptNote() })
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
	x := Explain(t, r, style)
	if AnswersWithSurvey(r) && !style.Whole && !style.Verbose { // No single trace is the answer.
		x.Summary.Next = ""
		return &x.Summary
	}
	return Layout(x, style)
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
		if t.Spec.Text != "" && t.Spec.Name != s.Catalog.SpecName && t.Origin == load.FromFile {
			l.Subject = t.Spec.Name + " in " + l.Subject
		}
		if s.Changes != nil {
			l.Subject += ", changed"
		}
		if s.Mode == nil {
			l.Scope = []string{"Release: " + Setup(t)}
		}
		l.Scope = append(l.Scope, scenarioScope(t, properties)...)
	}
	if mode := t.Job.Spec.Mode; mode != "" && t.Spec.Script() != nil {
		l.Subject = t.Spec.Name + " in " + mode + " mode"
		if l.Changes != nil {
			l.Subject += ", changed"
		}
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
		case !t.Guarantees.IsWhole(p.Name) && !t.Spec.IsBareScript():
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

// scenarioScope describes the bounds of a mode or a release. Those of a liveness property are the ones that mc has searched.
func scenarioScope(t load.Target, properties []report.Property) []string {
	s := t.Scenario
	var order []string
	searched := map[string][]string{} // the liveness properties, by their bounds
	for _, p := range properties {
		if p.Bounds != "" && searched[p.Bounds] == nil {
			order = append(order, p.Bounds)
		}
		searched[p.Bounds] = append(searched[p.Bounds], p.Name)
	}
	bounds, hint := append(s.Sizes(), s.Faults()...), " (-v lists all)"
	if order != nil && !checksSafety(properties) {
		if bounds = s.Cluster(); len(order) == 1 {
			bounds, order, hint = append(bounds, order[0]), nil, ""
		}
	}
	lines := []string{"Bounds: " + strings.Join(append(bounds, raisedBounds(s.Catalog, properties)...), ", ") + hint}
	for _, text := range order {
		lines = append(lines, "Bounds of "+english.List(searched[text], "and")+": "+text)
	}
	return lines
}

// raisedBounds describes the bounds that mc has raised to find the traces of some properties.
func raisedBounds(c *modes.Catalog, properties []report.Property) (list []string) {
	for _, p := range properties {
		if p.Wider == nil {
			continue
		}
		for _, k := range p.Wider.Changed {
			isBound := func(b modes.Bound) bool { return b.Name == k.Name }
			if slices.Contains(c.RoutineEvents(), k.Name) || slices.ContainsFunc(c.Bounds, isBound) {
				list = collect.AppendNew(list, k.Name+"="+k.Value)
			}
		}
	}
	return list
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
