package tell

// This file prints a script by its own steps.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/page"
	"mc/internal/traceview/contrast"
	"mc/internal/traceview/views"
	"mc/model"
	"mc/term"
)

// outline prints the steps of a script and its outcome. A step without an effect joins the next one.
func (t *teller) outline(script []page.ScriptStep) {
	from, first := 0, 1
	for i, step := range script {
		text := t.scriptStep(from, step)
		if from = step.Actions; text == "" && i < len(script)-1 {
			continue
		}
		number := fmt.Sprint(i + 1)
		if first <= i {
			number = fmt.Sprint(first, "-", i+1)
		}
		t.Wrap(fmt.Sprintf("%5s  ", number), cmp.Or(text, "no log changes"))
		first = i + 2
	}
	t.Paragraph("", contrast.Outcome(t.f))
}

// scriptStep describes a step that starts in a state. It adds the step's observations and its note while they fit the line.
func (t *teller) scriptStep(from int, step page.ScriptStep) string {
	const margin = 7
	fits := func(text string) bool { return term.Width(text) <= t.Width-margin }
	title := strings.Trim(step.Event+": "+t.actions(from, step.Actions, true), ": ")
	if !fits(title) {
		title = strings.Trim(step.Event+": "+t.actions(from, step.Actions, false), ": ")
	}
	text, shown := title, []string(nil)
	for _, fact := range slices.Concat(t.notes.Step(t.f.Frame(from).View, t.f.Frame(step.Actions).View), step.Observed) {
		if title == "" {
			title, text = fact, fact
		} else if longer := withNotes(title, append(shown, fact)); fits(longer) || from == step.Actions && shown == nil {
			text, shown = longer, append(shown, fact)
		}
	}
	if text == "" || step.Note != "" && fits(text+". "+step.Note) {
		return strings.TrimPrefix(text+". ", ". ") + step.Note
	}
	return text
}

// actions describes the actions between two states. Of several actions on logs, it names the turning
// points. If detailed is set, it adds the changes of roles, and summarizes the appends.
func (t *teller) actions(from, to int, detailed bool) string {
	var clauses []string
	described := t.f.Frame(from).View
	for i := from + 1; i <= to; i++ {
		before, after := t.f.Frame(i-1).View, t.f.Frame(i).View
		sameRoles := slices.EqualFunc(before.Lanes, after.Lanes, func(a, b model.Lane) bool { return a.Badge == b.Badge })
		turns, changes := t.f.Steps[i-1].Turns, t.notes.Step(before, after)
		switch {
		case to-from == 1 || !views.HasLogs(after) || detailed && (!sameRoles || len(turns)+len(changes) > 0):
			clauses, described = slices.Concat(clauses, contrast.Appends(described, before), []string{t.f.Title(i)}), after
		case len(turns) > 0:
			clauses = append(clauses, turns[len(turns)-1].Words)
		}
	}
	if detailed || clauses == nil {
		clauses = append(clauses, contrast.Appends(described, t.f.Frame(to).View)...)
	}
	return strings.Join(clauses, "; ")
}
