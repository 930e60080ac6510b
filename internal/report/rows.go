package report

// This file describes the verdict on each property.

import (
	"fmt"
	"strings"

	"mc/internal/base/english"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/profile/wording"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// results returns the status of each property.
func (t *writer) results() []explanation.Result {
	results := []explanation.Result{}
	for i, p := range t.Outcome.Properties {
		decided := t.judgedRow(i)
		result := p.result(decided.Status, t.labels, t.style.Verbose)
		result.Clauses += t.clauses(p, decided.Note)
		result.Evidence = t.evidence(p, decided.Status)
		results = append(results, result)
	}
	return results
}

// propertyRows returns a row for each result.
func (t *writer) propertyRows(results []explanation.Result) (rows []page.Row) {
	for i, p := range t.Outcome.Properties {
		decided, row := t.judgedRow(i), p.row(results[i], t.labels)
		row.Notable = decided.Notable
		if decided.Status != judge.Preempted && t.needsWitness(p) {
			row.Below = []string{p.Witness}
		}
		if (!t.Findings[i].Met() || t.style.Verbose) && t.hasOtherFix(p) {
			row.Below = append(row.Below, p.Trace.Closed.Words)
		}
		rows = append(rows, row)
	}
	return rows
}

// judgedRow passes the facts about property i to the judge.
func (r *Report) judgedRow(i int) judge.Row {
	o, p, f := r.Outcome, &r.Outcome.Properties[i], r.Findings[i]
	run := judge.Run{Met: r.Met(), Limited: len(o.Cut.Reasons) > 0, Scripted: o.Script != nil,
		Saved: o.Script != nil && !o.Properties[0].Script, Random: o.Module != nil && o.Module.Seed != nil}
	return run.Row(judge.Checked{Kind: p.Kind, Verdict: p.Verdict, Script: p.Script, HasTrace: p.Trace != nil,
		Preempted: p.undecided(), Counted: p.counted() != "", Met: f.Met(), Open: f.Open(), Note: printedNote(f), HasGap: f.HasGap})
}

// printedNote returns the note of a finding. It spells an unmet expectation as a row spells a verdict.
func printedNote(f judge.Finding) string {
	if f.Unmet.Verdict == "" {
		return f.Note
	}
	return "expected " + PrintedVerdict(f.Unmet.Verdict, f.Unmet.Length)
}

// PrintedVerdict spells a verdict as a row does. It adds the length of a trace with some states, unless their number is 0.
func PrintedVerdict(v model.Verdict, states int) string {
	if states == 0 {
		return string(page.Of(v))
	}
	return fmt.Sprintf("%s (%s)", page.Of(v), english.Count(states-1, "step"))
}

// clauses returns the text that follows the name of a property in its row.
func (t *writer) clauses(p Property, note string) (text string) {
	vocab := t.Outcome.words()
	var origin string
	if p.Wider != nil && p.Kind.IsGoal() {
		origin = "; mc found this trace" + p.widerBounds(vocab)
	} else if p.Wider != nil {
		origin = "; mc found this failure" + p.widerBounds(vocab)
	}
	if t.style.Verbose {
		text += p.impact(vocab)
	}
	if p.Waived != "" {
		text += ", which is waived " + p.Waived
	}
	if p.Own && len(p.Lacks) > 0 {
		text += " (needs " + p.needs(vocab) + ")"
		p.Lacks = nil
	}
	p.Fairness, p.Waived = "", "" // The scope names the fairness.
	text += p.qualifications(vocab, note)
	switch {
	case p.Asked == "":
		return origin + text
	case p.Kind.IsGoal() || p.Name == "never" || p.Name == "eventually-always":
		return text + ": " + p.Asked + origin
	case p.Kind.Temporal():
		return text + ": eventually always " + p.Asked + origin
	}
	return text + ": never " + p.Asked + origin
}

// needsWitness reports whether the row of p prints its witness. The witness of a trace is
// printed with that trace, and a brief result omits the other traces.
func (t *writer) needsWitness(p Property) bool {
	if p.Trace == nil || p.Trace.Property.Witness != p.Witness {
		return true
	}
	return p.Trace != t.Trace() && !t.brief()
}

// hasOtherFix reports whether p has a fix that differs from that of the printed trace.
// The result of a mode or a release names only one fix, and so does the whole run of a script.
func (t *writer) hasOtherFix(p Property) bool {
	showsRun := t.Outcome.Script != nil && t.Outcome.Script.ShowsRun
	if p.Trace == nil || p.Trace.Closed == nil || t.isLabeled() || showsRun {
		return false
	}
	shown := t.Trace().Closed
	return shown == nil || shown.Rules != p.Trace.Closed.Rules
}

// spellings has the word for each status.
var spellings = map[judge.Status]page.Verdict{judge.Incomplete: page.Incomplete, judge.Preempted: page.Incomplete,
	judge.Holds: page.Holds, judge.HoldsInBounds: page.HoldsInBounds, judge.Violated: page.Fails,
	judge.Reached: page.Reached, judge.Unreachable: page.Unreachable, judge.Vacuous: page.Vacuous,
	judge.NotSeen: page.NotSeen, judge.NotChecked: page.NotChecked, judge.ScriptRuns: page.OK}

// result returns the status of a property, with its name in the words of the manual.
func (p *Property) result(status judge.Status, labels page.Labels, verbose bool) explanation.Result {
	r := explanation.Result{Property: p.Name, Status: spellings[status], Label: p.Name, Skipped: status == judge.Preempted, Trace: p.Trace}
	if text := labels.Guarantees[p.Name]; text != "" {
		if r.Label = text; verbose {
			r.Label += " (" + p.Name + ")"
		}
	} else if p.noun() == page.Deadlock {
		r.Label = "No deadlock"
	}
	if status == judge.NotSeen {
		r.Label = p.unseen(r.Label)
	}
	if other := labels.CountedWith[p.Name]; other != "" {
		r.Clauses = " (counted with " + other + ")"
	}
	return r
}

// row returns the row of the result of p, with the noun under which the answer counts it.
func (p *Property) row(result explanation.Result, labels page.Labels) page.Row {
	row := result.Row()
	switch {
	case labels.CountedWith[p.Name] != "":
	case labels.Guarantees[p.Name] != "":
		row.Noun = "guarantee"
	default:
		row.Noun = p.noun()
	}
	return row
}

// isFolded reports whether p needs no row, because another row has the verdict on its guarantee.
func (p *Property) isFolded(labels page.Labels, verbose bool) bool {
	return labels.CountedWith[p.Name] != "" && !verbose && p.counted() == ""
}

// unseen names the event that a trace or a sample does not contain, given the label of its property.
func (p *Property) unseen(label string) string {
	switch {
	case p.noun() == page.Deadlock:
		return "a deadlock"
	case p.Name == "": // A saved trace can end in an error instead of a violation.
		return "an error"
	case label != p.Name:
		return `a violation of "` + label + `"`
	case p.Kind.IsGoal():
		return label
	}
	return "a violation of " + label
}

// abridge omits the rows that the answer or the causes replace. The properties that the first violation left open share a row.
func (t *writer) abridge(all []page.Row) (rows []page.Row) {
	holding := 0
	for i, row := range all {
		switch status := t.judgedRow(i).Status; {
		case t.Outcome.Properties[i].isFolded(t.labels, t.style.Verbose):
		case status == judge.ScriptRuns, status == judge.Preempted, t.byCause() && status == judge.Violated:
		case t.byCause() && status == judge.Holds && !row.Notable:
			holding++
		default:
			rows = append(rows, row)
		}
	}
	if names := t.Outcome.undecidedNames(); names != nil {
		rows = append(rows, page.Row{Verdict: page.Incomplete, Text: with(strings.Join(names, ", "), t.Advice.Continue), Notable: true})
	}
	if holding > 0 {
		rows = append(rows, page.Row{Verdict: page.Holds, Text: with(fmt.Sprint(holding, " of the properties, within the bounds"), t.Advice.Rules)})
	}
	return rows
}

// noun is the displayed name of the property's kind.
func (p *Property) noun() string {
	switch {
	case p.Script:
		return ""
	case p.Part != "":
		return p.Part
	case p.Kind == model.Deadlock:
		return page.Deadlock
	case p.Kind.IsGoal():
		return page.Goal
	case p.Kind.Temporal():
		return "liveness property"
	case p.Kind == model.Step:
		return "action property"
	}
	return "invariant"
}

// evidence returns the clauses of a property that the terminal prints in its answer, its scope or its trace.
func (t *writer) evidence(p Property, status judge.Status) (text string) {
	if p.Trace != nil {
		text = forEver(p.Trace)
	}
	if status == judge.Incomplete {
		text += t.limit()
	}
	if p.Fairness != "" {
		text += ", assuming " + p.assumption(t.Outcome.words())
	}
	if p.Witness != "" {
		text += "; " + strings.TrimSuffix(p.Witness, ".")
	}
	for _, point := range t.Grid {
		if point.Reported && status != judge.Preempted {
			text += "; at the grid point " + point.String()
		}
	}
	if p.foundByMC() {
		text += "; cause: a bug " + wording.FoundByMC
	}
	text += t.beyondOf(p.Name) + t.Outcome.Omissions().Of(p.Name).Except(judge.Waiver).Suffix()
	if p.Caveat != "" {
		text += ". " + p.Caveat
	}
	return text
}

// qualifications returns the clauses that follow a verdict.
func (p *Property) qualifications(vocab *wording.Vocabulary, note string) (text string) {
	if counted := p.counted(); counted != "" {
		text += "; " + counted
	}
	if p.Fairness != "" {
		text += ", assuming " + p.assumption(vocab)
	}
	text += p.without(vocab) + p.waiver()
	if note != "" {
		text += ", " + note
	}
	return text
}

// assumption describes the fairness of a liveness property.
func (p *Property) assumption(vocab *wording.Vocabulary) string {
	if assumed := vocab.Assumptions[p.Fairness]; assumed != "" {
		return fmt.Sprintf("that %s (--fairness %s)", assumed, p.Fairness)
	}
	return fmt.Sprintf("the fairness conditions named %q", p.Fairness)
}

// forEver says where a run goes on for ever, if it does.
func forEver(f *traces.File) string {
	switch l := f.Loop; {
	case l == nil:
		return ""
	case l.Stays() && f.Source != nil:
		return ", then stuttering"
	case l.Stays():
		return "; the system is then stuck forever"
	default:
		return fmt.Sprintf("; the trace then loops back to step %d and repeats forever", l.To+1)
	}
}
