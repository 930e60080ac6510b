package incident

// This file puts a run of a design beside the incident, event by event.

import (
	"cmp"
	"slices"
	"strconv"

	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/contrast"
)

// A row is an event, with the numbers of its steps in the incident and in the design's run. A run that lacks the event has 0.
type row struct {
	label, words string
	steps        [2]int
}

// beside describes what the incident and a run of the design do from each event to the next. It names the actions in added.
func (in *Incident) beside(f *traces.File, added []string) (described []report.IncidentRow) {
	rows := in.rowsOf(f)
	narrators := [2]*contrast.Narrator{
		contrast.NewNarrator(in.trace, explanation.NotesOf(in.trace), nil),
		contrast.NewNarrator(f, explanation.NotesOf(f), added),
	}
	for i, r := range rows {
		var cells [2]string
		for side, narrator := range narrators {
			switch next := slices.IndexFunc(rows[i+1:], func(later row) bool { return later.steps[side] > 0 }); {
			case r.steps[side] == 0 && r.label == contrast.LaterSteps:
				cells[side] = "(the incident has ended)"
			case r.steps[side] == 0:
				cells[side] = contrast.Skipped
			case next < 0:
				cells[side] = narrator.Rest()
			default:
				cells[side] = narrator.Before(rows[i+1+next].steps[side])
			}
		}
		described = append(described, report.IncidentRow{Step: r.label, Event: r.words, Incident: cells[0], Design: in.trace.Labelled(cells[1])})
	}
	return append(described, report.IncidentRow{Step: contrast.FinalSteps, Event: "who leads",
		Incident: narrators[0].Leader(), Design: in.trace.Labelled(narrators[1].Leader())})
}

// rowsOf returns a row for each event of the incident, and then for each return of a broker in a whole run.
func (in *Incident) rowsOf(f *traces.File) (rows []row) {
	for i, e := range in.events {
		rows = append(rows, row{label: strconv.Itoa(i + 1), words: e.words, steps: [2]int{e.step}})
	}
	used := 0
	for i, step := range timing.StepsOf(f.Steps) {
		if !slices.Contains(in.Schedule.Declared, step.Rule) {
			continue
		}
		if position := in.Schedule.Position(used, step); position >= 0 {
			rows[position].steps[1], used = i+1, position+1
			continue
		}
		command := cmp.Or(in.table.returnOf(step.Rule), &returnRow{Says: step.Rule}).Says
		rows, used = append(rows, row{label: contrast.LaterSteps, words: timing.Event{Rule: command, Args: step.Args}.String(), steps: [2]int{1: i + 1}}), len(in.events)
	}
	return rows
}
