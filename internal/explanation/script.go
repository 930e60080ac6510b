package explanation

// This file groups the actions of a script by its commands.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/page"
	"mc/internal/traceview/contrast"
	"mc/internal/traceview/views"
	"mc/model"
)

// maxActions is the number of actions beyond which the row of a command names only the turning points.
const maxActions = 3

// byCommand returns the initial state and a step for each command. A command without an effect joins the next one.
func (t *Trace) byCommand(commands []page.ScriptStep) []Step {
	steps, from, first := []Step{t.Steps[0]}, 0, 1
	for i, c := range commands {
		title := strings.Trim(c.Event+": "+t.actions(from, c.Actions), ": ")
		clauses := slices.DeleteFunc(append([]string{title}, c.Observed...), func(clause string) bool { return clause == "" })
		title = strings.Join(clauses, "; ")
		if title != "" && c.Note != "" {
			title += ". "
		}
		if from, title = c.Actions, title+c.Note; title == "" && i < len(commands)-1 {
			continue
		}
		number := strconv.Itoa(i + 1)
		if first <= i {
			number = fmt.Sprint(first, "-", i+1)
		}
		steps, first = append(steps, Step{Number: number, State: c.Actions, Title: cmp.Or(title, "no log changes")}), i+2
	}
	return steps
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
		if to-from == 1 || !views.HasLogs(after) || !isRoutine {
			clauses, described = slices.Concat(clauses, contrast.Appends(described, before), []string{t.Steps[i].Title}), after
		}
		if len(own) > 0 {
			turns = append(turns, own[len(own)-1].Words)
		}
	}
	if clauses = append(clauses, contrast.Appends(described, f.Frame(to).View)...); len(clauses) > maxActions && turns != nil {
		clauses = turns
	}
	return strings.Join(clauses, "; ")
}
