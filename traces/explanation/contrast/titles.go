package contrast

// This file completes the titles of steps from the views of their states.

import (
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/effects"
	"mc/model/view/notes"
	"mc/traces"
)

// Titles returns a line for the initial state and for each step of a trace.
//
// The title of a TLA+ step is only the name of its action, so it gets all effects. A Go model
// writes its own titles, which get the commits unless the model reports those itself.
func Titles(f *traces.File, n notes.Notes) []string {
	titles := []string{f.Title(0)}
	if leader := diagram.LeaderIn(f.Start.View); leader != "" {
		titles[0] += ": " + leader + " leads"
	}
	r, needsCommits := newRun(n, f.Start.View), !reportsCommits(f)
	for i := 1; i < f.States(); i++ {
		title := f.Title(i)
		if !view.HasLogs(f.Start.View) {
			titles = append(titles, title)
			continue
		}
		before, after := r.view, f.Frame(i).View
		switch e := r.advance(after); {
		case f.Source != nil:
			clauses := slices.Concat(beliefs(before, after), e.appended, e.decisive, effects.Clauses(e.moves))
			switch leader := diagram.LeaderIn(after); {
			case e.election == "":
			case leader == "":
				clauses = append(clauses, e.election)
			case n.Has(after, "ISR", leader) && !n.Has(before, "ISR", leader): // The moves omit a new leader.
				clauses[slices.Index(clauses, e.election)] += " and joins the ISR"
			}
			if len(clauses) > 0 {
				title += ": " + strings.Join(clauses, "; ")
			}
		case r.news.Committed != nil && needsCommits:
			title += "; " + r.commit()
		}
		titles = append(titles, title)
	}
	return titles
}

// reportsCommits reports whether the model marks the steps that commit records.
func reportsCommits(f *traces.File) bool {
	isCommit := func(turn model.Turn) bool { return turn.Kind == model.Commit }
	return slices.ContainsFunc(f.Steps, func(e traces.Event) bool { return slices.ContainsFunc(e.Turns, isCommit) })
}

// roleChange returns the clause for the new badge of a replica. A badge other than a role need not be a noun.
func roleChange(lane model.Lane) string {
	if word, _, _ := strings.Cut(lane.Badge, " "); word == "leader" || word == "follower" {
		return lane.Name + "'s role is now " + lane.Badge
	}
	return lane.Name + `'s status is now "` + lane.Badge + `"`
}

// beliefs returns a clause for each running replica that takes a new role, requests a change or learns a new ISR.
func beliefs(before, after model.View) (clauses []string) {
	for _, lane := range after.Lanes {
		was := view.Lane(before, lane.Name)
		changed := func(field string) bool {
			return view.Field(lane, field) != "" && view.Field(lane, field) != view.Field(was, field)
		}
		isControllerWithSameISR := func(other model.Lane) bool {
			return other.Log == nil && view.Field(other, "ISR") == view.Field(lane, "ISR")
		}
		switch {
		case lane.Log == nil || lane.Off || was.Off:
		case lane.Badge != was.Badge && lane.Badge != "":
			clauses = append(clauses, roleChange(lane))
		case changed(diagram.Pending):
			clauses = append(clauses, lane.Name+" asks to "+view.Field(lane, diagram.Pending))
		case changed("ISR") && !slices.ContainsFunc(after.Lanes, isControllerWithSameISR):
			clauses = append(clauses, lane.Name+"'s own ISR becomes "+view.Field(lane, "ISR"))
		case changed("ISR"):
			clauses = append(clauses, lane.Name+" learns that the ISR is "+view.Field(lane, "ISR"))
		case changed("maximal ISR"):
			clauses = append(clauses, lane.Name+"'s maximal ISR becomes "+view.Field(lane, "maximal ISR"))
		}
	}
	return clauses
}
