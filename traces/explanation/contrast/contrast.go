// Package contrast summarizes a comparison as a table of events and their outcomes in both runs.
package contrast

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/notes"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation/cause"
)

// Row is one step, or a range of steps that have the same outcome in both runs.
type Row struct {
	Steps, Event string
	Outcomes     [2]string // both are empty if Event describes the step in both runs

	From, To int // the first and the last step; those of a recovery continue the numbers of the trace

	IsCounted bool // Event is only the number of steps

	copies string // the replicas that have the record that the step commits
	stops  bool
	quiet  bool // the first run has no effect, and the second has none either or skips the step
	pinned bool // the step is the cause
}

// The Steps of the rows that follow a trace.
const (
	LaterSteps = "then" // the steps of a recovery
	FinalSteps = "end"  // the final state
)

// Differs reports whether the runs have different outcomes.
func (r Row) Differs() bool { return r.Outcomes[0] != r.Outcomes[1] }

// Step has what the text below a table needs to know about a step.
type Step struct {
	Row
	Avoided []string // clauses on the effects that only the first run has
	Instead string   // a clause that is true of the second run and not of the first, or ""

	// Kind is the decision of every view on whether the step differs; see kindOf.
	Kind string

	skipped  bool // by the second run
	decisive bool // the runs differ in an election, a commit or a deletion
	minor    bool // the runs have the same effects, and differ at most in other values

	isDisallowed bool // by the second module, from the recorded state
}

// Table is the summary of a comparison.
type Table struct {
	Rows []Row

	Cause cause.Cause // of the first run's violation
	First int         // the first step in which the runs differ, or 0
	Turn  int         // the step in which the second run averts the cause; First if no cause is known
	Steps []Step      // by number

	Parting int // like First, but a difference in the states also counts; -1 if there is none

	Ending string // a clause on the acting leader at the end of the second run, or ""
	Keeps  bool   // the second run commits the records that the first loses, and loses none
	Loses  bool   // the second run loses a committed record
}

// Lost names the committed records whose loss is the violation of f. It returns "" for any other trace.
func Lost(f *traces.File) (records string, count int) {
	lost := finalLoss(f)
	return view.RecordList(namesOf(lost)), len(lost)
}

func finalLoss(f *traces.File) []*stateview.Commit {
	if f.Verdict != model.Violated || f.Loop != nil || !view.HasLogs(f.Start.View) {
		return nil
	}
	return stateview.FinalLoss(f.States(), func(i int) model.View { return f.Frame(i).View })
}

// Of returns the table of a comparison whose first run has a given cause.
func Of(c *traces.Comparison, n notes.Notes, found cause.Cause) Table { return After(c, n, found, 0) }

// After is like Of, but omits the rows up to the given step.
func After(c *traces.Comparison, n notes.Notes, found cause.Cause, step int) (t Table) {
	f := c.File
	first, second := newRun(n, f.Start.View), newRun(n, c.Pairs[0].Frame.View)
	t.Cause, t.Steps = found, make([]Step, len(c.Pairs))
	for i := 1; i < len(c.Pairs); i++ {
		p := &c.Pairs[i]
		moves := [2]move{first.take(f, &f.Steps[i-1], f.Frame(i).View), second.take(f, p.Other, p.Frame.View)}
		t.Steps[i] = describe(c, p, moves, i == t.Cause.Step || c.OnSecond.Has(i))
		t.Steps[i].isDisallowed = c.OnSecond.Has(i)
		t.Rows = append(t.Rows, t.Steps[i].Row)
	}
	for i := range t.Steps {
		t.Steps[i].Kind = kindOf(&c.Pairs[i], t.Steps[i].Row)
	}
	t.First, t.Parting = t.find(1, Step.Differs), c.Parting
	if outcomesDifferFirst := t.First > 0 && (t.Parting < 0 || t.First < t.Parting); outcomesDifferFirst {
		t.Parting = t.First
	}
	if t.Turn = t.turn(); c.OnSecond != nil { // Only a step that the second module does not allow can avert anything.
		t.Turn = t.find(1, func(s Step) bool { return s.isDisallowed })
	}
	t.Rows = fold(t.Rows[step:])
	if c.Recovery != nil {
		for i := range c.Recovery.Steps {
			e := &c.Recovery.Steps[i]
			row := Row{Steps: LaterSteps, Event: event(f, e, nil), Outcomes: [2]string{ended, strings.Join(second.advance(e.View).all, "; ")}}
			row.From, row.To = len(c.Pairs)+i, len(c.Pairs)+i
			row.Outcomes[1] = cmp.Or(row.Outcomes[1], e.Title)
			t.Rows = append(t.Rows, row)
		}
	}
	missing := finalLoss(f)
	t.Loses = second.lost
	t.Keeps = !second.lost && len(missing) > 0 &&
		!slices.ContainsFunc(missing, func(x *stateview.Commit) bool { return second.ledger.Find(x.Offset, x.Cell) == nil })
	if second.news.Leader != "" {
		t.Ending = second.leadership()
	} else if t.Keeps {
		lost := missing[0]
		last := len(f.Steps)
		if c.Recovery != nil {
			last += len(c.Recovery.Steps)
		}
		t.Rows = append(t.Rows, Row{Steps: FinalSteps, From: last, To: last, Event: "the final logs", Outcomes: [2]string{first.copies(lost), second.copies(lost)}})
		elected := diagram.LeaderIn(second.view)
		t.Keeps = elected == "" || slices.Contains(second.holders(lost), elected)
	}
	return t
}

// kindOf returns traces.Same only if a step has the same outcome and the same resulting state in both runs.
func kindOf(p *traces.Pair, row Row) string {
	if p.Kind == traces.Same && row.Differs() {
		return traces.Differs
	}
	return p.Kind
}

// describe summarizes one step of both runs.
func describe(c *traces.Comparison, p *traces.Pair, moves [2]move, isCause bool) Step {
	a, b := moves[0], moves[1]
	clauses := outcomes(c, p, moves, isCause || p.Step == c.Parting)
	s := Step{Row: Row{Steps: strconv.Itoa(p.Step), From: p.Step, To: p.Step, Event: event(c.File, a.event, p.Other), stops: a.stops, pinned: isCause,
		Outcomes: [2]string{strings.Join(clauses[0], "; "), strings.Join(clauses[1], "; ")}}}
	s.skipped, s.decisive = p.Other == nil, !slices.Equal(a.decisive, b.decisive)
	s.quiet = len(clauses[0]) == 0 || p.Other == nil && a.all == nil && c.Pairs[p.Step-1].Kind == traces.NotTaken
	if committed := a.news.Committed; committed != nil {
		s.copies = a.copies(committed[0])
	}
	isNarrated := view.HasLogs(a.view) && c.File.Source == nil
	if isNarrated && len(clauses[0]) == 0 {
		s.Outcomes = [2]string{a.event.Title, a.event.Title}
	}
	switch repeats := s.Outcomes[0] == s.Event; {
	case repeats && !s.Differs():
		s.Outcomes = [2]string{}
	case repeats && p.Other == nil:
		s.Outcomes[0] = happens
	}
	if p.Other != nil && view.HasLogs(a.view) {
		s.Avoided, s.Instead = b.avoids(a), instead(c, p, a, b)
		s.minor = slices.Equal(a.does(b), b.does(a)) && !titlesDiffer(a.event, p)
	}
	return s
}

// instead returns a clause that is true of move b and false of move a, or "".
func instead(c *traces.Comparison, p *traces.Pair, a, b move) string {
	if avoided := b.avoids(a); avoided != nil {
		return view.List(avoided)
	}
	if own := without(b.does(a), append(a.does(b), noLeader)); len(own) > 0 {
		return view.List(own)
	}
	if !strings.HasPrefix(a.event.Title, b.event.Title) && c.File.Source == nil {
		return b.event.Title
	}
	for _, x := range newChanges(c, p.Step) {
		if x.Before != "" && x.After != "" {
			return valueClause(c.File, x, x.After) + " instead of " + x.Before
		}
	}
	return ""
}

// find returns the first step from the given one that satisfies a condition, or 0.
func (t *Table) find(from int, condition func(Step) bool) int {
	if i := slices.IndexFunc(t.Steps[from:], condition); i >= 0 {
		return from + i
	}
	return 0
}

// turn returns the step in which the second run averts the cause. That is the cause itself if the run
// decides it differently, and otherwise the first decisive difference. A skipped step is
// only the consequence of an earlier difference, if there is one.
func (t *Table) turn() int {
	at := t.Cause.Step
	if at == 0 {
		return t.First
	}
	if !t.Steps[at].Differs() {
		at = t.find(1, func(s Step) bool { return s.decisive })
	}
	if at > 0 && !t.Steps[at].skipped {
		return at
	}
	return cmp.Or(t.find(1, func(s Step) bool { return s.Differs() && !s.minor }), t.First)
}

// fold merges the steps up to the first commit, and each long run of steps without an outcome.
// It never hides a difference, the cause or a replica that stops.
func fold(rows []Row) (out []Row) {
	const leastFolded = 4
	needed := func(r Row) bool { return r.stops || r.pinned || r.Differs() }
	if i := slices.IndexFunc(rows, func(r Row) bool { return r.copies != "" || needed(r) }); i > 0 && !needed(rows[i]) {
		out, rows = []Row{{Steps: rows[0].Steps + "-" + rows[i].Steps, From: rows[0].From, To: rows[i].To,
			Event: cmp.Or(rows[i].Outcomes[0], rows[i].Event), Outcomes: [2]string{rows[i].copies, rows[i].copies}}}, rows[i+1:]
	}
	for len(rows) > 0 {
		row, n := rows[0], 0
		for n < len(rows) && rows[n].foldsInto(row) {
			n++
		}
		if n < leastFolded {
			out, rows = append(out, row), rows[1:]
			continue
		}
		row.Steps, row.Event = row.Steps+"-"+rows[n-1].Steps, fmt.Sprintf("%d steps", n)
		row.To, row.IsCounted = rows[n-1].To, true
		if row.Differs() {
			row.Outcomes[0] = happens
		} else {
			row.Outcomes = [2]string{}
		}
		out, rows = append(out, row), rows[n:]
	}
	return out
}

// foldsInto reports whether r can be part of a range of steps that starts with first.
func (r Row) foldsInto(first Row) bool {
	routine := r.quiet && !r.stops && !r.pinned
	return routine && r.Differs() == first.Differs()
}
