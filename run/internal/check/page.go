package check

// This file words a result in terms of the guarantees and modes of its model.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/judge"
	"mc/internal/page"
	"mc/model"
	"mc/report"
	"mc/run/internal/load"
)

// Page returns the result of the check of a target.
func Page(t load.Target, host load.Host, r *report.Report, style report.Style) *page.Page {
	labels, s := Labels(t, host, r.Outcome.Properties), t.Scenario
	shown, out := *r, *r.Outcome
	shown.Outcome, shown.Notes = &out, slices.DeleteFunc(slices.Clone(r.Notes), func(note string) bool { return note == t.KeptNote() })
	if s == nil || style.Verbose {
		return page.Capture(shown.Text, style, labels)
	}
	out.Properties, shown.Findings = nil, nil
	index := func(name string) int {
		return slices.IndexFunc(r.Outcome.Properties, func(p report.Property) bool { return p.Name == name })
	}
	for i, p := range r.Outcome.Properties {
		if len(t.Spec.Expect) == 0 { // The parts of a guarantee share one row.
			if i = index(Deciding(s, r.Outcome, p).Name); index(s.Joined[p.Name]) >= 0 {
				continue
			}
		}
		out.Properties, shown.Findings = append(out.Properties, r.Outcome.Properties[i]), append(shown.Findings, r.Findings[i])
	}
	if out.Coverage == nil {
		out.Actions = nil // The bounds disable some actions on purpose, so those need no warning.
	}
	p := page.Capture(shown.Text, style, labels)
	for _, m := range out.Omissions().Except(judge.SkippedControl) {
		if m.Detail != "" && !slices.Contains(p.Warnings, m.Detail) && !slices.Contains(p.Omissions, m.Detail) {
			p.Omissions = append(p.Omissions, m.Detail)
		}
	}
	return p
}

// Labels returns the mode and the changes of a target, and the sentences for its properties.
func Labels(t load.Target, host load.Host, properties []report.Property) page.Labels {
	l := page.Labels{Changes: t.Switches, Guarantees: map[string]string{}}
	if s := t.Scenario; s != nil {
		l.Subject, l.Changes = s.Subject(), s.Changes
		if s.Changes != nil {
			l.Subject += ", changed"
		}
		if s.Mode == nil {
			l.Scope = []string{"Release: " + Setup(t)}
		}
		l.Scope = append(l.Scope, "Bounds: "+strings.Join(append(s.Sizes(), s.Faults()...), ", ")+" (-v lists all)")
	}
	if t.Entry.Variants().Key() == "" {
		return l
	}
	c, _, _ := host.Modes() // Without a catalog, the rows have the names of the properties.
	if c == nil || c.Model != t.Entry.Name() {
		return l
	}
	verdicts, notes := map[string]model.Verdict{}, 0
	for _, p := range properties {
		verdicts[p.Name] = p.Verdict
	}
	for _, p := range properties {
		g, ok := c.GuaranteeOf(p.Name)
		joined := func(part string) bool { return t.Scenario != nil && t.Scenario.Joined[part] != "" }
		note, fails := "", p.Verdict == model.Violated
		switch {
		case !ok || c.IsSecondary(p.Name) && !joined(p.Name):
			continue
		case !fails && slices.ContainsFunc(g.Also, func(part string) bool { return verdicts[part] == "" }):
			note = g.Alone
		case !fails && slices.ContainsFunc(g.Also, func(part string) bool { return verdicts[part] != p.Verdict || verdicts[g.Property] != p.Verdict }):
			continue // The sentence would claim too much.
		case p.Name == g.Weaker.Property:
			g.Text, l.Footnotes = g.Text+" *", append(l.Footnotes, "* "+g.Weaker.Note)
		case t.Scenario != nil && t.Scenario.Property(g) != g.Property:
			note = "No mode keeps this form under " + g.Weaker.Fault() + ". Check " + g.Weaker.Property + " instead."
		}
		if note != "" && t.Scenario == nil && (slices.ContainsFunc(properties, doesNotHold) || t.Spec.Script() != nil) {
			continue
		} else if note != "" {
			notes++
			g.Text, l.Footnotes = fmt.Sprintf("%s [%d]", g.Text, notes), append(l.Footnotes, fmt.Sprintf("[%d] %s", notes, note))
		}
		l.Guarantees[p.Name] = g.Text
	}
	return l
}

func doesNotHold(p report.Property) bool { return p.Verdict != model.Holds }
