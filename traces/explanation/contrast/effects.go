package contrast

// This file describes what a step does to a run with replicated logs.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/effects"
	"mc/model/view/notes"
	"mc/model/view/stateview"
)

const noLeader = "no leader"

// changes has the clauses that describe one step.
type changes struct {
	all      []string
	decisive []string          // the elections, commits and deletions among all
	deleted  map[string]string // the records that each replica removes
	moves    []effects.Move
	appended []string // clauses that matter only if the runs differ in them

	election string // a clause on a change of the leader, or ""
	stops    bool   // a replica goes down
}

// run follows the states of one side of a comparison.
type run struct {
	notes  notes.Notes
	ledger stateview.Ledger
	view   model.View
	news   stateview.News
	lost   bool // some state lacks a committed record
}

func newRun(n notes.Notes, start model.View) *run {
	r := &run{notes: n, view: start}
	r.news = r.ledger.Add(start)
	return r
}

// advance moves the run to its next state.
func (r *run) advance(after model.View) changes {
	before, led := r.view, r.news.Leader
	r.view, r.news = after, r.ledger.Add(after)
	r.lost = r.lost || r.news.Lost != nil
	e := changes{deleted: map[string]string{}, moves: r.notes.Moves(before, after)}
	leader := diagram.LeaderIn(after)
	if e.election = effects.Election(diagram.LeaderIn(before), leader, ""); e.election != "" && leader != "" {
		e.decisive = []string{e.election}
	}
	for _, lane := range after.Lanes {
		was := view.Lane(before, lane.Name)
		e.stops = e.stops || lane.Off && !was.Off
		if records := onlyIn(was, lane); records != "" {
			verb := " deletes "
			if lane.Off {
				verb = " loses "
			}
			e.deleted[lane.Name], e.decisive = records, append(e.decisive, lane.Name+verb+records)
		}
		if records := appended(was, lane); records != "" {
			e.appended = append(e.appended, lane.Name+" appends "+records+epochIfAmbiguous(lane, after))
		}
	}
	if r.news.Committed != nil {
		e.decisive = append(e.decisive, r.commit())
	}
	e.all = append(effects.Clauses(e.moves), e.decisive...)
	switch {
	case leader == "" && diagram.LeaderIn(before) != "":
		e.all = append(e.all, noLeader)
	case r.news.Leader != "" && r.news.Leader != led && len(r.ledger.Commits) > len(r.news.Committed):
		e.all = append(e.all, r.leadership())
	}
	return e
}

// commit describes the records that the latest step has committed.
func (r *run) commit() string {
	return effects.Commit(r.news.Committed[0].By, view.RecordList(namesOf(r.news.Committed)))
}

// leaves returns the set that a replica leaves in some moves, or "".
func leaves(moves []effects.Move, replica string) string {
	for _, m := range moves {
		if slices.Contains(m.Replicas, replica) {
			return m.From
		}
	}
	return ""
}

// leadership says whether the acting leader has the committed records.
func (r *run) leadership() string {
	log := view.Log(view.Lane(r.view, r.news.Leader))
	missing := slices.DeleteFunc(slices.Clone(r.ledger.Commits), func(c *stateview.Commit) bool {
		return view.Deleted(log, c.Offset) || view.At(log, c.Offset) == view.Record(c.Cell)
	})
	switch {
	case len(missing) > 0:
		return r.news.Leader + " leads without " + view.RecordList(namesOf(missing))
	case r.ledger.Commits != nil:
		return r.news.Leader + " leads with " + view.RecordList(namesOf(r.ledger.Commits))
	}
	return r.news.Leader + " leads"
}

// holders returns the replicas that have a committed record.
func (r *run) holders(c *stateview.Commit) (names []string) {
	for _, lane := range r.view.Lanes {
		if view.At(view.Log(lane), c.Offset) == view.Record(c.Cell) {
			names = append(names, lane.Name)
		}
	}
	return names
}

func (r *run) copies(c *stateview.Commit) string {
	return view.Name(c.Cell.Text) + " is on " + cmp.Or(view.List(r.holders(c)), "no replica")
}

// appended lists the records that a replica gains in one step. A stopped replica appends nothing, even if a fault alters a record.
func appended(before, after model.Lane) string {
	if after.Off {
		return ""
	}
	return onlyIn(after, before)
}

// epochIfAmbiguous returns a suffix with the epoch of a replica's last record, if a different record
// has the same name. A TLA+ module can name its records by their offsets.
func epochIfAmbiguous(lane model.Lane, shown model.View) string {
	cells := view.Log(lane).Cells
	last := cells[len(cells)-1]
	isNamesake := func(c model.Cell) bool { return c.Text == last.Text && c.Epoch != last.Epoch }
	for _, other := range shown.Lanes {
		if slices.ContainsFunc(view.Log(other).Cells, isNamesake) {
			return fmt.Sprintf(" (epoch %d)", last.Epoch)
		}
	}
	return ""
}

// onlyIn lists the records that a has and b lacks.
func onlyIn(a, b model.Lane) string {
	var names []string
	for offset, cell := range view.Log(a).Cells {
		if cell.Text != "" && view.At(view.Log(b), offset) != view.Record(cell) {
			names = append(names, view.Name(cell.Text))
		}
	}
	return view.RecordList(names)
}

func namesOf(commits []*stateview.Commit) (names []string) {
	for _, c := range commits {
		names = append(names, view.Name(c.Cell.Text))
	}
	return names
}
