package explanation

// This file groups the actions of a script by its commands.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation/contrast"
	"mc/traces/explanation/page"
)

// maxActions is the number of actions beyond which the row of a command names only the turning points.
const maxActions = 3

// byCommand returns the initial state and a step for each command. A command without an effect joins the next one.
func (t *Trace) byCommand(commands []page.ScriptStep) []Step {
	if t.File.Violation != nil {
		return t.byAction(commands)
	}
	steps, from, first := []Step{t.Steps[0]}, 0, 1
	for i, c := range commands {
		title := describe(c, t.actions(from, c.Actions))
		if from = c.Actions; title == "" && i < len(commands)-1 {
			continue
		}
		number := strconv.Itoa(i + 1)
		if first <= i {
			number = fmt.Sprint(first, "-", i+1)
		}
		steps, first = append(steps, Step{Number: number, State: c.Actions, Title: cmp.Or(title, contrast.NoEffect)}), i+2
	}
	return steps
}

// byAction is byCommand for a run with a violation. Its rows have the numbers of the actions,
// to which the cause and the fix refer, and each marked action has its own row.
func (t *Trace) byAction(commands []page.ScriptStep) []Step {
	steps, from := []Step{t.Steps[0]}, 0
	addRow := func(to int, c page.ScriptStep) {
		row := Step{State: to, Title: describe(c, t.actions(from, to))}
		switch {
		case to == from && row.Title == "":
			return
		case to == from+1:
			row.Number, row.Marks = t.Steps[to].Number, t.Steps[to].Marks
		case to > from:
			row.Number, row.Title = fmt.Sprint(from+1, "-", to), cmp.Or(row.Title, contrast.NoEffect)
		}
		steps, from = append(steps, row), to
	}
	for _, c := range commands {
		for i := from + 1; i < c.Actions; i++ {
			if t.Steps[i].Marks != nil || t.Steps[i+1].Marks != nil {
				addRow(i, page.ScriptStep{Event: c.Event})
				c.Event = ""
			}
		}
		addRow(c.Actions, c)
	}
	return steps
}

// describe returns the title of a command, given the description of its actions.
func describe(c page.ScriptStep, actions string) string {
	clauses := append([]string{strings.Trim(c.Event+": "+actions, ": ")}, c.Observed...)
	title := strings.Join(slices.DeleteFunc(clauses, func(clause string) bool { return clause == "" }), "; ")
	if title != "" && c.Note != "" {
		title += ". "
	}
	return title + c.Note
}

// Summary describes the steps from first to last, as the table of a script does.
func (t *Trace) Summary(first, last int) string {
	return cmp.Or(t.actions(first-1, last), contrast.NoEffect)
}

// actions describes the actions between two states. Of several actions on logs, it names those that
// change a role or a set of replicas, or that the model marks, and it summarizes the appends.
func (t *Trace) actions(from, to int) string {
	f := t.File
	var clauses, turns []string
	described := f.Frame(from).View
	for i := from + 1; i <= to; i++ {
		before, after := f.Frame(i-1).View, f.Frame(i).View
		sameRoles := slices.EqualFunc(before.Lanes, after.Lanes, func(a, b model.Lane) bool { return a.Badge == b.Badge })
		own := f.Steps[i-1].Turns
		isRoutine := sameRoles && len(own) == 0 && len(t.Notes.Moves(before, after)) == 0
		if to-from == 1 || !view.HasLogs(after) || !isRoutine {
			clauses, described = slices.Concat(clauses, contrast.Appends(described, before), []string{t.Steps[i].Title}), after
		}
		if len(own) > 0 {
			turns = append(turns, own[len(own)-1].Words)
		}
	}
	if clauses = append(clauses, contrast.Appends(described, f.Frame(to).View)...); len(clauses) > maxActions && turns != nil {
		clauses = turns
	}
	differs := func(e traces.Event) bool { return e.Rule != f.Steps[from].Rule }
	if len(clauses) == 0 && !slices.ContainsFunc(f.Steps[from:to], differs) { // One command names several brokers.
		for _, step := range t.Steps[from+1 : to+1] {
			clauses = append(clauses, step.Title)
		}
	}
	return strings.Join(clauses, "; ")
}
