package contrast

// This file describes a run in parts, for a table of two runs that share only some events.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/notes"
	"mc/traces"
)

// A Narrator describes the steps of a trace, some at a time.
type Narrator struct {
	f     *traces.File
	run   *run
	named []string
	told  int // the number of steps that it has described
}

// NewNarrator returns a Narrator at the start of f. Its descriptions name each step of the given actions.
func NewNarrator(f *traces.File, n notes.Notes, named []string) *Narrator {
	return &Narrator{f: f, run: newRun(n, f.Start.View), named: named}
}

// Before describes the steps that precede the given one, apart from those that an earlier call has described.
func (n *Narrator) Before(step int) string {
	var clauses []string
	before := n.run.view
	for ; n.told < step-1; n.told++ {
		clauses = collect.AppendNew(clauses, n.describe(n.told+1)...)
	}
	return cmp.Or(strings.Join(clauses, "; "), strings.Join(Appends(before, n.run.view), "; "), NoEffect)
}

// Rest describes the remaining steps.
func (n *Narrator) Rest() string { return n.Before(n.f.States()) }

// Leader says who leads after the described steps, and with which records. Without a leader, it says where the records are.
func (n *Narrator) Leader() string {
	clauses := []string{noLeader}
	switch elected := diagram.LeaderIn(n.run.view); {
	case !view.HasLogs(n.run.view):
		return "(the trace has no diagram)"
	case elected == "":
	case view.Lane(n.run.view, elected).Off:
		clauses[0] += ", because " + elected + " is down"
	case n.run.news.Leader == "":
		clauses[0] = elected + " is elected, but does not know it yet"
	default:
		return n.run.leadership()
	}
	for _, c := range n.run.ledger.Commits {
		clauses = append(clauses, n.run.copies(c))
	}
	return strings.Join(clauses, "; ")
}

// describe advances the run by a step, and returns its effects. It leaves the leader's records to [Narrator.Leader].
func (n *Narrator) describe(step int) []string {
	e, before, after := &n.f.Steps[step-1], n.run.view, n.f.Frame(step).View
	if !view.HasLogs(after) {
		return []string{e.Title}
	}
	clauses := n.run.advance(after).all
	if n.run.news.Leader != "" {
		clauses = without(clauses, []string{n.run.leadership()})
	}
	if committed := n.run.news.Committed; committed != nil {
		clauses = append(clauses, n.run.copies(committed[0]))
	}
	for _, lane := range after.Lanes {
		if was := view.Lane(before, lane.Name); lane.Off && !was.Off {
			if records := onlyIn(lane, model.Lane{}); records != "" {
				clauses = append(clauses, lane.Name+" keeps "+records)
			}
		}
	}
	if slices.Contains(n.named, e.Rule) {
		return []string{strings.TrimSuffix(e.Title+": "+strings.Join(clauses, "; "), ": ")}
	}
	return clauses
}
