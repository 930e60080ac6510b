package contrast

// This file describes one step in both runs of a comparison.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/stateview"
	"mc/traces"
)

// The cells of a step that has no outcome of its own in a run.
const (
	Skipped  = "(skipped)"
	happens  = "(happens)"
	noChange = "(no such change)"
	ended    = "(the trace has ended)"
)

// IsPlaceholder reports whether the outcome of a row only says that the step has no outcome of its own in a run.
func IsPlaceholder(outcome string) bool {
	return slices.Contains([]string{Skipped, happens, noChange, ended}, outcome)
}

// move is what one run does in a step. Its run is in the state after the step.
type move struct {
	*run
	changes
	before model.View
	event  *traces.Event // nil if the run skips the step
	change string        // the noun for the subject of a pending request
}

func (r *run) take(f *traces.File, e *traces.Event, after model.View) move {
	m := move{run: r, before: r.view, event: e, change: "change"}
	if sets := traces.WordsOf(f).Diagram.Sets; sets != nil {
		m.change = "change of the " + sets[0].Field
	}
	m.changes = r.advance(after)
	return m
}

// does returns the effects of m. It includes appends and requests only if they differ from those of the other run.
func (m move) does(other move) []string {
	return slices.Concat(without(m.appended, other.appended), m.all, without(m.requests(), other.requests()))
}

// request returns the change that a replica starts to wait for, or "".
func (m move) request(replica string) string {
	pending := view.Field(view.Lane(m.view, replica), diagram.Pending)
	if pending == view.Field(view.Lane(m.before, replica), diagram.Pending) {
		return ""
	}
	return pending
}

func (m move) requests() (clauses []string) {
	for _, lane := range m.view.Lanes {
		if change := m.request(lane.Name); change != "" && lane.Log != nil {
			clauses = append(clauses, lane.Name+" requests a "+m.change+" ("+change+")")
		}
	}
	return clauses
}

// avoids returns a clause for each effect of the other run that m does not have.
func (m move) avoids(other move) (clauses []string) {
	for _, lane := range m.view.Lanes {
		if lane.Log == nil {
			continue
		}
		clauses = append(clauses, m.keepsMembership(lane.Name, other)...)
		if records := kept(lane, view.Lane(other.before, lane.Name), view.Lane(other.view, lane.Name)); records != "" {
			clauses = append(clauses, lane.Name+" keeps "+records)
		}
		omitsRequest := other.request(lane.Name) != "" && view.Field(lane, diagram.Pending) == ""
		if omitsRequest && m.sharesRole(lane.Name, other) && !m.hasOwnEvent(other) {
			clauses = append(clauses, lane.Name+" requests no "+m.change)
		}
		gained := appended(view.Lane(other.before, lane.Name), view.Lane(other.view, lane.Name))
		if m.appended == nil && gained != "" {
			clauses = append(clauses, lane.Name+" does not append "+gained)
		}
	}
	uncommitted := slices.DeleteFunc(slices.Clone(other.news.Committed), func(c *stateview.Commit) bool {
		// The runs can give one record different offsets or epochs.
		return m.ledger.Find(c.Offset, c.Cell) != nil || slices.Contains(namesOf(m.news.Committed), view.Name(c.Cell.Text))
	})
	if len(uncommitted) > 0 && m.sharesRole(uncommitted[0].By, other) {
		clauses = append(clauses, uncommitted[0].By+" does not commit "+view.RecordList(namesOf(uncommitted)))
	}
	return clauses
}

// sharesRole reports whether a replica has the same role in both runs. A follower does not omit a leader's work.
func (m move) sharesRole(replica string, other move) bool {
	role := func(v model.View) string {
		word, _, _ := strings.Cut(view.Lane(v, replica).Badge, " ")
		return word
	}
	return role(m.view) == role(other.view)
}

// hasOwnEvent reports whether m has an effect, or a title that says more than that of the other run.
func (m move) hasOwnEvent(other move) bool {
	return m.all != nil || m.event != nil && other.event != nil && !strings.HasPrefix(other.event.Title, m.event.Title)
}

// keepsMembership returns a clause if only the other run moves a replica into or out of a set.
func (m move) keepsMembership(replica string, other move) []string {
	joined := ""
	for _, move := range other.moves {
		if slices.Contains(move.Replicas, replica) {
			joined = move.To
		}
	}
	if set := leaves(other.moves, replica); set != "" && m.notes.Has(m.view, set, replica) && m.notes.Has(m.before, set, replica) {
		return []string{replica + " stays in the " + set}
	}
	if set := joined; set != "" && leaves(m.moves, replica) == "" && !m.notes.Has(m.view, set, replica) {
		return []string{replica + " is not added to the " + set}
	}
	return nil
}

// kept lists the records of own that the other run's replica removes between two states.
func kept(own, otherBefore, otherAfter model.Lane) string {
	var names []string
	for offset, cell := range view.Log(own).Cells {
		has := func(l model.Lane) bool { return view.At(view.Log(l), offset) == view.Record(cell) }
		if cell.Text != "" && has(otherBefore) && !has(otherAfter) {
			names = append(names, view.Name(cell.Text))
		}
	}
	return view.RecordList(names)
}

func without(clauses, others []string) []string {
	return slices.DeleteFunc(slices.Clone(clauses), func(s string) bool { return slices.Contains(others, s) })
}

// event describes a step without its outcome. The other run's step may be nil.
func event(f *traces.File, e, other *traces.Event) string {
	formats := traces.WordsOf(f).Diagram.Events
	isNarrated := view.HasLogs(e.View) && f.Source == nil
	switch {
	case isNarrated && strings.ContainsRune(formats[e.Rule], '%') && len(e.Args) > 0:
		return f.Labelled(fmt.Sprintf(formats[e.Rule], e.Args[0]))
	case isNarrated && formats[e.Rule] != "":
		return formats[e.Rule]
	case isNarrated && other == nil && isBetweenReplicas(e): // The title includes the response.
		return message(e.Arrows[0])
	case other == nil || other.Title == e.Title:
		return e.Title
	case !isNarrated: // The user has named the actions.
		return e.Action
	case strings.HasPrefix(e.Title, other.Title+" "):
		return other.Title
	case strings.HasPrefix(other.Title, e.Title+" "):
		return e.Title
	case len(e.Arrows) > 0 && e.Arrows[0].From != e.Arrows[0].To:
		return message(e.Arrows[0])
	case len(e.Args) > 0 && view.Lane(e.View, f.Labelled(e.Args[0])).Log != nil:
		return "an event at " + f.Labelled(e.Args[0])
	}
	return "the next event"
}

func message(a model.Arrow) string { return "a message from " + a.From + " to " + a.To }

// isBetweenReplicas reports whether a step starts with a message from one replica to another.
func isBetweenReplicas(e *traces.Event) bool {
	if len(e.Arrows) == 0 || e.Arrows[0].From == e.Arrows[0].To {
		return false
	}
	return view.Lane(e.View, e.Arrows[0].From).Log != nil && view.Lane(e.View, e.Arrows[0].To).Log != nil
}

// outcomes returns the clauses that describe a step in each run: its effects, or else its titles if they
// differ. With detail, it falls back on the values that differ. Either both runs have clauses, or neither has.
func outcomes(c *traces.Comparison, p *traces.Pair, moves [2]move, detail bool) (clauses [2][]string) {
	hasLogs := view.HasLogs(p.Frame.View)
	for side, m := range moves {
		clauses[side] = slices.Concat(m.avoids(moves[1-side]), m.does(moves[1-side]))
	}
	retitled := p.Other != nil && titlesDiffer(moves[0].event, p)
	needsValues := detail && p.Other != nil && !retitled
	switch same := slices.Equal(clauses[0], clauses[1]); {
	case !hasLogs || same && needsValues:
		for side, values := range newDifferences(c, p) {
			clauses[side] = append(clauses[side], values...)
		}
	case same && retitled && c.File.Source == nil:
		clauses = [2][]string{{moves[0].event.Title}, {p.Other.Title}}
	}
	switch {
	case p.Other == nil:
		clauses[1] = []string{Skipped}
	case p.OtherArguments && (!hasLogs || c.File.Source != nil):
		clauses[1] = slices.Insert(clauses[1], 0, p.Other.Title)
	}
	if len(clauses[0])+len(clauses[1])+len(p.Extra) == 0 {
		return clauses
	}
	for side, m := range moves {
		if len(clauses[side]) == 0 {
			clauses[side] = []string{m.summary(moves[1-side], event(c.File, moves[0].event, p.Other))}
		}
	}
	for _, e := range slices.Backward(p.Extra) {
		clauses[1] = slices.Insert(clauses[1], 0, "first, "+e.Title)
	}
	return clauses
}

// titlesDiffer reports whether the titles of a step state different outcomes. A model may add
// a clause to a title only in the version in which it matters, so such a clause needs different states.
func titlesDiffer(own *traces.Event, p *traces.Pair) bool {
	a, b := own.Title, p.Other.Title
	if p.Kind == traces.Same && own.Words == p.Other.Words {
		return !strings.HasPrefix(a, b) && !strings.HasPrefix(b, a)
	}
	return a != b
}

// summary describes a move without effects, beside a different move of the other run.
func (m move) summary(other move, event string) string {
	onlyOtherLeads := diagram.LeaderIn(m.view) == "" && diagram.LeaderIn(other.view) != ""
	switch {
	case onlyOtherLeads && other.all != nil:
		return noLeader
	case m.event.Title != event && m.event.Action != event:
		return m.event.Title
	case len(other.does(m)) > 0:
		return noChange
	}
	return happens
}

// newChanges returns the differences between the runs that a step creates or alters.
func newChanges(c *traces.Comparison, step int) []traces.Change {
	return slices.DeleteFunc(slices.Clone(c.Pairs[step].Changes), func(x traces.Change) bool {
		return slices.Contains(c.Pairs[step-1].Changes, x)
	})
}

// newDifferences returns the values of both runs for the first few fields that a step makes differ.
func newDifferences(c *traces.Comparison, p *traces.Pair) (values [2][]string) {
	const maxFields, maxWidth = 3, 60
	for _, x := range newChanges(c, p.Step) {
		if len(values[0]) == maxFields {
			return [2][]string{append(values[0], "..."), append(values[1], "...")}
		}
		for side, value := range []string{x.Before, x.After} {
			values[side] = append(values[side], valueClause(c.File, x, term.Clip(value, maxWidth)))
		}
	}
	return values
}

// valueClause says that the subject of a change has a value.
func valueClause(f *traces.File, x traces.Change, value string) string {
	field := traces.WordsOf(f).Field(x.Field)
	if x.Lane == traces.WordsOf(f).Diagram.Authority {
		x.Lane = "the " + x.Lane
	}
	switch {
	case x.What == traces.ValueChanged:
		return x.Field + " = " + view.OrNothing(value)
	case value == "":
		return x.Lane + " has no " + field
	}
	return x.Lane + "'s " + field + " is " + value
}
