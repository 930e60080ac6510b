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
	o, shown := t.Outcome, t.Trace()
	for i, p := range o.Properties {
		f, row := t.Findings[i], p.row(t.labels, t.style.Verbose)
		sampled := o.Script != nil && !p.Kind.Temporal() || o.Module != nil && o.Module.Seed != nil
		switch passes := p.Verdict == model.Holds || p.Verdict == model.HoldsWithinBounds; {
		case p.Script && passes:
			row.Verdict = page.OK
		case f.Open && p.Trace == nil && p.Verdict != model.Violated && len(o.Cut.Reasons) > 0:
			row.Verdict = page.Incomplete
		case sampled && passes || o.Script != nil && p.Kind.IsGoal() && p.Trace == nil:
			p.markUnseen(&row)
		}
		if f.Met && f.Note == "as expected" && t.Met {
			f.Note = "" // The answer says so.
		} else if !f.Met && f.Note == "" && (row.Verdict == page.Vacuous || row.Verdict == page.HoldsInBounds) {
			f.Note = "which a strict check rejects"
		}
		if p.Wider != nil {
			row.Text += "; mc found this failure" + p.widerBounds(o.Model)
		}
		if t.style.Verbose {
			row.Text += p.impact(o.Model)
		}
		if p.Waived != "" {
			row.Text += ", which is waived " + p.Waived
		}
		p.Fairness, p.Waived = "", "" // The scope names the fairness.
		if row.Text += p.qualifications(o.Model, f.Note); p.Asked != "" && !p.Kind.IsGoal() && p.Name != "never" {
			row.Text += ": never " + p.Asked
		} else if p.Asked != "" {
			row.Text += ": " + p.Asked
		}
		if !p.undecided() && (p.Trace == nil || p.Trace != shown && !t.brief() || p.Trace.Property.Witness != p.Witness) {
			row.Below = []string{p.Witness}
		}
		if (!f.Met || t.style.Verbose) && p.Trace != nil && p.Trace != shown && p.Trace.Closed != nil && t.labels.Scope == nil && (shown.Closed == nil || shown.Closed.Rules != p.Trace.Closed.Rules) {
			row.Below = append(row.Below, p.Trace.Closed.Words)
		}
		row.Notable = !f.Met && !p.undecided() && (row.Verdict != page.Incomplete || len(o.Cut.Reasons) == 0) ||
			p.counted() != "" || row.Verdict == page.Vacuous || o.Script != nil && !o.Properties[0].Script // A saved trace has no script.
		rows = append(rows, row)
	}
	return rows
}

// row returns the name and the verdict of a property.
func (p *Property) row(labels page.Labels, verbose bool) page.Row {
	row := page.Row{Verdict: page.Of(p.Verdict), Text: p.Name, Noun: p.noun()}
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
	return row
}

// markUnseen changes the row of a property that a trace or a sample does not decide.
func (p *Property) markUnseen(row *page.Row) {
	switch row.Verdict = page.NotSeen; {
	case row.Noun == page.Deadlock:
		row.Text = "a deadlock"
	case row.Text != p.Name:
		row.Text = `a violation of "` + row.Text + `"`
	case !p.Kind.IsGoal():
		row.Text = "a violation of " + row.Text
	}
}

// abridge omits the rows that the answer or the causes replace. The properties that the first violation left open share a row.
func (t *writer) abridge(all []page.Row) (rows []page.Row) {
	holding := 0
	for i, row := range all {
		switch {
		case row.Verdict == page.OK, t.Outcome.Properties[i].undecided(), t.byCause() && row.Verdict == page.Fails:
		case t.byCause() && row.Verdict == page.Holds && !row.Notable:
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
