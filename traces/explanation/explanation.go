// Package explanation holds what mc says about a run.
//
// [Of] builds the [Explanation] of a search, a simulation, a script, a saved trace or a run made by hand.
// [Compare] adds the same steps under a changed model. The terminal, the CI reports, JSON, the exports and
// the browser only format these values, so they show the same statuses, totals, marked step and fix.
package explanation

import (
	"cmp"

	"mc/internal/base/english"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation/contrast"
	"mc/traces/explanation/page"
)

// Run has the facts about a run. A saved trace or a run made by hand needs only Trace.
type Run struct {
	Results []Result // for each property; if nil, the trace supplies its own
	Totals  Totals
	Limit   string // a clause on the limit that stopped the run, or ""

	Trace *traces.File // the trace to show, or nil

	// Commands has the commands of a script, if Trace is its whole run.
	// Otherwise Script may be a longer run that begins with Trace.
	Commands []page.ScriptStep
	Script   *traces.File
}

// Totals measure the work of a run, including the points of a grid.
type Totals struct {
	States  uint64 // 0 for a run that follows given steps or random walks
	Seconds float64
}

// Result is the status of one property.
type Result struct {
	Property string
	Status   page.Verdict
	Label    string // the property in the words of the manual, such as the sentence of a guarantee
	Clauses  string // qualifications that follow the label, each with its leading punctuation

	// Evidence has the clauses that a view needs if it shows neither the scope nor the trace beside the result.
	Evidence string

	// Skipped says that the run ended at the violation of another property.
	Skipped bool

	Trace *traces.File // the counterexample or the trace to a goal, or nil
}

// Row returns the result as a row of a page.
func (r Result) Row() page.Row {
	row := page.Row{Verdict: r.Status, Text: r.Label + r.Clauses}
	if r.Trace != nil {
		row.Length = english.Count(len(r.Trace.Steps), "step")
	}
	return row
}

// Sentence returns the result in one line, without the name of the property.
func (r Result) Sentence() string {
	text := r.Row().Label()
	if r.Label != r.Property {
		text += ": " + r.Label
	}
	return text + r.Clauses + r.Evidence
}

// Explanation is everything that a view may say about a run.
type Explanation struct {
	Results []Result
	Totals  Totals
	Limit   string
	Trace   *Trace // nil if the run has no trace to show

	Beside *Beside // nil unless the result compares a run with an incident

	Observed  []Observation // the guarantees that a script does not check
	Unchecked string        // a clause on the properties of the spec that the run leaves out, or ""

	// Summary has the answer, the scope, the rows and the omissions. It has no steps.
	// The command that made the run supplies the wording that only it knows.
	Summary page.Page
}

// Beside is a table of two runs that share only some events.
type Beside struct {
	Heading string
	Titles  [2]string
	Rows    []contrast.Row
}

// Of returns the explanation of a run.
func Of(run Run) *Explanation {
	x := &Explanation{Results: run.Results, Totals: run.Totals, Limit: run.Limit}
	f := run.Trace
	if f == nil {
		return x
	}
	if x.Trace = explainTrace(f); run.Commands != nil {
		x.Trace.Commands = x.Trace.byCommand(run.Commands)
	} else if run.Script != nil {
		x.Trace.Rest = explainTrace(run.Script)
		x.Trace.Rest.Steps = x.Trace.Rest.Steps[f.States():]
	}
	if run.Results == nil {
		x.summarize(f)
	}
	return x
}

// OfTrace returns the part of the explanation of f that concerns its steps.
func OfTrace(f *traces.File) *Trace { return Of(Run{Trace: f}).Trace }

// summarize gives x the result and the answer of a single trace.
func (x *Explanation) summarize(f *traces.File) {
	p := &x.Summary
	p.Subject, p.Answer = cmp.Or(f.Spec.Name, f.Model), "one trace of "+english.Count(len(f.Steps), "step")
	p.Scope = []string{f.Spec.Title, Source(f)}
	if v := f.Violation; v != nil {
		result := Result{Property: v.Property.Name, Status: page.Fails, Label: v.Property.Name, Trace: v}
		x.Results, p.Rows = []Result{result}, []page.Row{result.Row()}
	}
	if !f.Verdict.HasTrace() {
		return
	}
	result := Result{Property: f.Property.Name, Status: page.Of(f.Verdict), Label: f.Property.Name, Trace: f}
	switch p.Status = result.Status; {
	case f.Verdict == model.Reached:
		p.Answer = result.Label + " reached"
	case f.Property.Name == model.DeadlockName:
		p.Answer, result.Label = "deadlock found", "No deadlock"
	case f.Property.Name == "":
		p.Answer = "the trace ends in a failure"
		return
	default:
		p.Answer = result.Label + " violated"
	}
	x.Results, p.Rows = []Result{result}, []page.Row{result.Row()}
}

// Commands are the command lines that can follow a trace. Any of them may be empty.
type Commands struct {
	Remaining string // shows the violation that remains after the fix
	Compare   string // replays the trace with its fix
	Whole     string // prints the long layout
	Replay    string // takes the steps again

	StillFails bool // the verdict of Compare is that the change is no fix
}

// Lines returns the commands that follow the short or the long layout.
func (c Commands) Lines(isLong bool) (lines string) {
	if c.Remaining != "" {
		lines = "Remaining violation: " + c.Remaining + "\n"
	}
	if c.Compare != "" && c.StillFails {
		lines += "Compare: " + c.Compare + "\n"
	} else if c.Compare != "" {
		lines += "See the fix: " + c.Compare + "\n"
	}
	switch {
	case !isLong && c.Whole != "":
		lines += "Full trace: " + c.Whole + "\n"
	case isLong && c.Replay != "":
		lines += "Replay: " + c.Replay + "\n"
	}
	return lines
}
