package report

// This file describes the verdict on each property.

import (
	"cmp"
	"fmt"
	"strings"

	"mc/internal/judge"
	"mc/internal/page"
	"mc/internal/wording"
	"mc/model"
	"mc/traces"
)

// propertyRows returns a row for each property.
func (t *writer) propertyRows() (rows []page.Row) {
	for i, p := range t.Outcome.Properties {
		decided := t.judgedRow(i)
		row := p.row(decided.Status, t.labels, t.style.Verbose)
		row.Text += t.clauses(p, decided.Note)
		row.Notable = decided.Notable
		if decided.Status != judge.Preempted && t.needsWitness(p) {
			row.Below = []string{p.Witness}
		}
		if (!t.Findings[i].Met || t.style.Verbose) && t.hasOtherFix(p) {
			row.Below = append(row.Below, p.Trace.Closed.Words)
		}
		rows = append(rows, row)
	}
	return rows
}

// judgedRow passes the facts about property i to the judge.
func (r *Report) judgedRow(i int) judge.Row {
	o, p, f := r.Outcome, &r.Outcome.Properties[i], r.Findings[i]
	run := judge.Run{Met: r.Met, Limited: len(o.Cut.Reasons) > 0, Scripted: o.Script != nil,
		Saved: o.Script != nil && !o.Properties[0].Script, Random: o.Module != nil && o.Module.Seed != nil}
	return run.Row(judge.Checked{Kind: p.Kind, Verdict: p.Verdict, Script: p.Script, HasTrace: p.Trace != nil,
		Preempted: p.undecided(), Counted: p.counted() != "", Met: f.Met, Open: f.Open, Note: f.Note})
}

// clauses returns the text that follows the name of a property in its row.
func (t *writer) clauses(p Property, note string) (text string) {
	modelName := t.Outcome.Model
	if p.Wider != nil {
		text += "; mc found this failure" + p.widerBounds(modelName)
	}
	if t.style.Verbose {
		text += p.impact(modelName)
	}
	if p.Waived != "" {
		text += ", which is waived " + p.Waived
	}
	p.Fairness, p.Waived = "", "" // The scope names the fairness.
	text += p.qualifications(modelName, note)
	switch {
	case p.Asked == "":
		return text
	case p.Kind.IsGoal() || p.Name == "never":
		return text + ": " + p.Asked
	}
	return text + ": never " + p.Asked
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
// The result of a mode or a release names only one fix.
func (t *writer) hasOtherFix(p Property) bool {
	if p.Trace == nil || p.Trace.Closed == nil || t.labels.Scope != nil {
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

// row returns the name and the status of a property.
func (p *Property) row(status judge.Status, labels page.Labels, verbose bool) page.Row {
	row := page.Row{Verdict: spellings[status], Text: p.Name, Noun: p.noun()}
	if text := labels.Guarantees[p.Name]; text != "" {
		if row.Text, row.Noun = text, "guarantee"; verbose {
			row.Text += " (" + p.Name + ")"
		}
	} else if row.Noun == page.Deadlock {
		row.Text = "No deadlock"
	}
	if p.Trace != nil {
		row.Length = wording.Count(len(p.Trace.Steps), "step")
	}
	if status == judge.NotSeen {
		row.Text = p.unseen(row.Text)
	}
	if other := labels.CountedWith[p.Name]; other != "" {
		row.Text, row.Noun = row.Text+" (counted with "+other+")", ""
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

// after gives the length of a trace in steps.
func after(f *traces.File) string {
	if len(f.Steps) == 0 {
		return " in the initial state"
	}
	return " after " + wording.Count(len(f.Steps), "step")
}

// Said describes the verdict on property i for a CI report, in a line without its name.
func (r *Report) Said(i int) string {
	p, name := r.Outcome.Properties[i], r.Outcome.Model
	text := cmp.Or(reportVerdicts[p.noun()][p.Verdict], string(p.Verdict))
	if p.Trace != nil {
		text += after(p.Trace) + forEver(p.Trace) + p.widerBounds(name)
	}
	if text += p.impact(name) + p.qualifications(name, r.Findings[i].Note); p.Witness != "" {
		text += ": " + p.Witness
	}
	if p.foundByMC() {
		text += "; cause: a bug " + wording.FoundByMC
	}
	return text + p.asked() + r.beyondOf(p.Name) + r.Outcome.Omissions().Of(p.Name).Except(judge.Waiver).Suffix()
}

// reportVerdicts has the words of CI reports for a script and for the deadlock check.
var reportVerdicts = map[string]map[model.Verdict]string{
	"":            {model.Holds: "passed", model.Violated: "failed"},
	page.Deadlock: {model.Holds: "no deadlock", model.Violated: "deadlock found", model.HoldsWithinBounds: "no deadlock in the explored states"},
}

// qualifications returns the clauses that follow a verdict.
func (p *Property) qualifications(modelName, note string) (text string) {
	if counted := p.counted(); counted != "" {
		text += "; " + counted
	}
	if p.Fairness != "" {
		text += ", assuming " + p.assumption(modelName)
	}
	text += p.without(modelName) + p.waiver()
	if note != "" {
		text += ", " + note
	}
	return text
}

// assumption describes the fairness of a liveness property.
func (p *Property) assumption(modelName string) string {
	if assumed := wording.Assumption(modelName, p.Fairness); assumed != "" {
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
