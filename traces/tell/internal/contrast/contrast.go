// Package contrast summarizes a comparison as a table of events and their outcomes in both runs.
package contrast

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/stateview"
	"mc/internal/wording"
	"mc/model"
	"mc/term"
	"mc/traces"
	"mc/traces/internal/diagram"
	"mc/traces/internal/notes"
	"mc/traces/internal/views"
	"mc/traces/internal/words"
)

// Row is one step, or a range of steps that have the same outcome in both runs.
type Row struct {
	Steps, Event string
	Outcomes     [2]string

	copies string // the replicas that have the record that the step commits
	stops  bool
}

// Differs reports whether the runs have different outcomes.
func (r Row) Differs() bool { return r.Outcomes[0] != r.Outcomes[1] }

// Table is the summary of a comparison.
type Table struct {
	Rows []Row

	// Turn is the first step in which an election, a commit or a deletion differs, or else the first
	// with any difference, or else 0. Instead is what the second run does in that step, as a clause or "".
	Turn    int
	Instead string

	Ending string // a clause on the acting leader at the end of the second run, or ""
	Keeps  bool   // the second run commits the records that the first loses, and loses none
	Loses  bool   // the second run loses a committed record
}

// Lost names the committed records whose loss is the violation of f. It returns "" for any other trace.
func Lost(f *traces.File) (records string, count int) {
	lost := finalLoss(f)
	return list(namesOf(lost)), len(lost)
}

func finalLoss(f *traces.File) []*stateview.Commit {
	if f.Verdict != model.Violated || f.Loop != nil || !views.HasLogs(f.Start.View) {
		return nil
	}
	return stateview.FinalLoss(f.States(), func(i int) model.View { return f.Frame(i).View })
}

// Of returns the table of a comparison.
func Of(c *traces.Comparison, n notes.Notes) Table { return After(c, n, 0) }

// After is like Of, but omits the rows up to the given step.
func After(c *traces.Comparison, n notes.Notes, step int) (t Table) {
	f := c.File
	first, second := newRun(n, f.Start.View), newRun(n, c.Pairs[0].Frame.View)
	decided := false
	for i := 1; i < len(c.Pairs); i++ {
		p := &c.Pairs[i]
		a, b := first.advance(f.Frame(i).View), second.advance(p.Frame.View)
		clauses := outcomes(c, n, p, a, b)
		row := Row{Steps: strconv.Itoa(i), Event: event(f, &f.Steps[i-1], p.Other), stops: a.stops,
			Outcomes: [2]string{strings.Join(clauses[0], "; "), strings.Join(clauses[1], "; ")}}
		if committed := first.news.Committed; committed != nil {
			row.copies = first.copies(committed[0])
		}
		decisive := !slices.Equal(a.decisive, b.decisive) || p.Other == nil && !views.HasLogs(f.Start.View)
		if !decided && (decisive || t.Turn == 0 && row.Differs()) {
			decided, t.Turn, t.Instead = decisive, i, ""
			if p.Other != nil && views.HasLogs(f.Start.View) {
				t.Instead = words.List(slices.DeleteFunc(clauses[1], func(s string) bool { return s == noLeader || slices.Contains(clauses[0], s) }))
			}
		}
		t.Rows = append(t.Rows, row)
	}
	if i := c.Parting; t.Turn == 0 && i > 0 {
		values := newDifferences(c, &c.Pairs[i])
		t.Turn, t.Rows[i-1].Outcomes = i, [2]string{strings.Join(values[0], "; "), strings.Join(values[1], "; ")}
	}
	t.Rows = fold(t.Rows[step:])
	if c.Recovery != nil {
		for i := range c.Recovery.Steps {
			e := &c.Recovery.Steps[i]
			t.Rows = append(t.Rows, Row{Steps: "then", Event: event(f, e, nil), Outcomes: [2]string{1: strings.Join(second.advance(e.View).all, "; ")}})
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
		t.Rows = append(t.Rows, Row{Steps: "end", Outcomes: [2]string{1: second.copies(lost)}})
		elected := diagram.LeaderIn(second.view)
		t.Keeps = elected == "" || slices.Contains(second.holders(lost), elected)
	}
	return t
}

// event describes a step without its outcome. The other run's step may be nil.
func event(f *traces.File, e, other *traces.Event) string {
	if format := wording.DiagramOf(f.Model).Events[e.Rule]; format != "" && f.Source == nil && len(e.Args) > 0 {
		return f.Labelled(fmt.Sprintf(format, e.Args[0]))
	}
	if other != nil && other.Title != e.Title {
		return e.Action
	}
	return e.Title
}

// outcomes returns the clauses that describe a step in each run.
func outcomes(c *traces.Comparison, n notes.Notes, p *traces.Pair, a, b effects) (clauses [2][]string) {
	if clauses = [2][]string{a.all, b.all}; !slices.Equal(a.appended, b.appended) {
		clauses = [2][]string{slices.Concat(a.appended, a.all), slices.Concat(b.appended, b.all)}
	}
	ends, hasLogs := [2]model.View{c.File.Frame(p.Step).View, p.Frame.View}, views.HasLogs(p.Frame.View)
	for side, other := range []effects{b, a} {
		for _, lane := range ends[side].Lanes {
			if records := other.deleted[lane.Name]; records != "" && records == onlyIn(lane, views.Lane(ends[1-side], lane.Name)) {
				clauses[side] = append(clauses[side], lane.Name+" keeps "+records)
			}
			if set := other.left[lane.Name]; set != "" && n.Has(ends[side], set, lane.Name) && diagram.LeaderIn(ends[side]) == "" {
				clauses[side] = slices.Insert(clauses[side], 0, lane.Name+" stays in the "+set)
			}
		}
		if diagram.LeaderIn(ends[side]) == "" && diagram.LeaderIn(ends[1-side]) != "" && clauses[side] == nil && other.all != nil {
			clauses[side] = []string{noLeader}
		}
	}
	if !hasLogs {
		values := newDifferences(c, p)
		clauses = [2][]string{append(clauses[0], values[0]...), append(clauses[1], values[1]...)}
	}
	switch {
	case p.Other == nil:
		clauses[1] = []string{"(skipped)"}
	case p.OtherArguments && (!hasLogs || c.File.Source != nil):
		clauses[1] = slices.Insert(clauses[1], 0, p.Other.Title)
	}
	for _, e := range slices.Backward(p.Extra) {
		clauses[1] = slices.Insert(clauses[1], 0, "first, "+e.Title)
	}
	return clauses
}

// newDifferences returns the values of both runs for the first few fields that a step makes differ.
func newDifferences(c *traces.Comparison, p *traces.Pair) (values [2][]string) {
	const maxFields, maxWidth = 3, 60
	for _, x := range p.Changes {
		if slices.Contains(c.Pairs[p.Step-1].Changes, x) {
			continue
		}
		if len(values[0]) == maxFields {
			return [2][]string{append(values[0], "..."), append(values[1], "...")}
		}
		name := x.Field + " = "
		if x.What != traces.ValueChanged {
			name = x.Lane + " " + x.Field + " is "
		}
		for side, value := range []string{x.Before, x.After} {
			values[side] = append(values[side], term.Clip(name+words.OrNothing(value), maxWidth))
		}
	}
	return values
}

// fold merges the steps up to the first commit, and each long run of steps without an outcome.
// It never hides a difference or a replica that stops.
func fold(rows []Row) (out []Row) {
	const leastFolded = 4
	if i := slices.IndexFunc(rows, func(r Row) bool { return r.copies != "" || r.stops || r.Differs() }); i > 0 && rows[i].copies != "" && !rows[i].Differs() {
		out, rows = []Row{{Steps: rows[0].Steps + "-" + rows[i].Steps, Event: rows[i].Outcomes[0], Outcomes: [2]string{rows[i].copies, rows[i].copies}}}, rows[i+1:]
	}
	for len(rows) > 0 {
		n := 1
		for n < len(rows) && rows[n].Outcomes == rows[0].Outcomes && !rows[n].stops {
			n++
		}
		if row := rows[0]; n < leastFolded || row.stops || row.Outcomes[0] != "" {
			out, n = append(out, row), 1
		} else {
			out = append(out, Row{Steps: row.Steps + "-" + rows[n-1].Steps, Event: fmt.Sprintf("(%d steps)", n), Outcomes: row.Outcomes})
		}
		rows = rows[n:]
	}
	return out
}
