package explanation

// This file explains the steps of one trace.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
	"mc/model/view/notes"
	"mc/traces"
	"mc/traces/explanation/cause"
	"mc/traces/explanation/contrast"
	"mc/traces/steptable"
)

// Trace is the explanation of a sequence of steps.
type Trace struct {
	File  *traces.File // with the views of its diagram, if it has one
	Notes notes.Notes  // selects the protocol state that matters in this trace

	Finding string   // what the trace demonstrates
	Remarks []string // paragraphs on its initial state, its diagram and its faults

	Columns  []Column // nil for a model without replicated logs
	Steps    []Step   // the initial state and each action
	Commands []Step   // the initial state and each command, if the trace is the whole run of a script
	Closing  []string // the marks of the step that closes the cycle of a TLA+ trace
	Rest     *Trace   // the steps that a script takes after the violation, or nil
	Cycle    []string // paragraphs on how the trace continues forever

	Requirement string // the property in words, unless the finding makes it evident
	Outcome     string // the final logs of a trace that violates nothing
	Cause       cause.Cause
	Disallowed  *Disallowed // nil unless the trace is a counterexample of an edited copy of a built-in module
	Fix         *traces.Fix // nil if mc names none
}

// Step is a row of the state table.
type Step = steptable.Step

// Marks of steps that the views also use.
const (
	MarkCause = "cause"
	MarkFix   = "the fix"
)

func explainTrace(recorded *traces.File) *Trace {
	f, err := recorded.Diagram()
	t := &Trace{File: f, Notes: NotesOf(f), Finding: finding(f), Cause: cause.Of(f), Fix: f.Closed}
	switch v := f.Violation; {
	case v != nil && IsFailedScript(f):
		t.Cause = cause.Of(v)
	case v != nil:
		t.Finding, t.Cause = finding(v), cause.Of(v)
	case IsFailedScript(f): // The finding has the reason.
		t.Cause = cause.Cause{}
	}
	if f.OnOriginal != nil {
		t.explainEdits(f.OnOriginal)
	}
	if f.Source != nil && transition.HasOwnStart(f.Source.Set) {
		t.Remarks = append(t.Remarks, transition.StartNote)
	}
	if err != nil {
		t.Remarks = append(t.Remarks, diagramProblem(err))
	}
	if faults := cause.Faults(f); faults != "" && f.Verdict.HasTrace() {
		t.Remarks = append(t.Remarks, faults)
	}
	for i, title := range contrast.Titles(f, t.Notes) {
		t.Steps = append(t.Steps, Step{Number: strings.TrimPrefix(strconv.Itoa(i), "0"), State: i, Title: title, Marks: t.marks(i)})
	}
	t.Columns, t.Cycle, t.Closing = t.columns(), cycle(f), []string{"cycle ends"}
	if mark := t.Blame(f.States()); mark != "" {
		t.Closing = slices.Insert(t.Closing, 0, mark)
	}

	isEvident := isLiveness(f) || t.Cause.Text != "" && len(f.Analysis().Losses) > 0
	if f.Source == nil && f.Property.Doc != "" && !isEvident {
		t.Requirement = FirstSentence(Requirement(f))
	}
	if f.Property.Name == "" && f.Verdict != model.Violated {
		t.Outcome = contrast.Outcome(f)
	}
	return t
}

// IsFailedScript reports whether f ends at a command that was refused, or whose expectation is false.
func IsFailedScript(f *traces.File) bool {
	violatesNoProperty := f.Verdict == model.Violated && f.Property.Name == ""
	return violatesNoProperty && f.Spec.Hash != ""
}

// NotesOf selects the protocol state that matters in a trace.
func NotesOf(f *traces.File) notes.Notes {
	if f.Source != nil {
		return notes.OfModule(len(f.Steps), func(i int) model.View { return f.Frame(i).View })
	}
	return notes.New(traces.WordsOf(f), f.Property.Doc, len(f.Steps), func(i int) []model.Turn { return f.Steps[i].Turns }, f.Last().View)
}

func diagramProblem(err error) string {
	return "warning: " + view.Sentence(term.Visible(err.Error())) + " The trace lists the variables instead."
}

// Actions returns the steps after the initial state, including one that closes the cycle of a TLA+ trace.
func (t *Trace) Actions() []Step {
	steps := slices.Clip(t.Steps[1:])
	if loop, n := t.File.Loop, t.File.States(); loop != nil && loop.View != nil {
		steps = append(steps, Step{Number: strconv.Itoa(n), State: n, Title: loop.Title, Marks: t.Closing})
	}
	return steps
}

// Marked returns the step to look at first. That is the cause if one is known,
// or the first step that the original does not allow, and otherwise the last step.
func (t *Trace) Marked() int {
	for step := 1; step < t.File.States(); step++ {
		if t.Disallowed.Has(step) {
			return step
		}
	}
	return cmp.Or(t.Cause.Step, len(t.File.Steps))
}

// Blame returns the mark of a step that is the cause or that the original does not allow, or "".
func (t *Trace) Blame(step int) string {
	switch {
	case step > 0 && step == t.Cause.Step:
		return MarkCause
	case t.Disallowed.Has(step) && !t.Disallowed.isRedesign:
		return t.Disallowed.Mark()
	}
	return ""
}

// Diagnosis returns the paragraphs on the cause, or on the steps that the original does not allow.
func (t *Trace) Diagnosis() (paragraphs []string) {
	if t.Cause.Text != "" {
		paragraphs = []string{t.Cause.String()}
	}
	if t.Disallowed != nil {
		paragraphs = append(paragraphs, t.Disallowed.Paragraphs...)
	}
	return paragraphs
}

// Conclusion returns the paragraphs that follow the steps: the outcome, the cause and the fix, as far as they are known.
func (t *Trace) Conclusion() []string {
	paragraphs := append([]string{t.Outcome}, t.Diagnosis()...)
	if t.Fix != nil {
		paragraphs = append(paragraphs, t.Fix.Words)
	}
	return slices.DeleteFunc(paragraphs, func(text string) bool { return text == "" })
}

// RemainingLine returns the line with the command that shows the violation that remains after the fix, or "".
func (t *Trace) RemainingLine() string {
	if t.Fix == nil {
		return ""
	}
	return Commands{Remaining: t.Fix.Check.Command()}.Lines(false)
}

// SplitConclusion divides [Trace.Conclusion] for a layout that prints it after the steps.
// The cause of a stall precedes them, because it describes the state in which the system is stuck.
// The result omits the differences of a redesign from the original.
func (t *Trace) SplitConclusion() (before, after []string) {
	after = t.Conclusion()
	if d := t.Disallowed; d != nil && d.isRedesign {
		first := slices.Index(after, d.Paragraphs[0])
		after = slices.Replace(after, first, first+1+d.details, d.Paragraphs[0]+" The full trace explains those differences.")
	}
	if isLiveness(t.File) && t.Cause.Text != "" && after[0] == t.Cause.String() {
		return after[:1], after[1:]
	}
	return nil, after
}

// marks returns the roles of a step in the trace.
func (t *Trace) marks(step int) (marks []string) {
	f := t.File
	if mark := t.Blame(step); mark != "" {
		marks = append(marks, mark)
	}
	switch {
	case f.Loop != nil && !f.Loop.Stays():
		if step == min(f.Loop.To+1, len(f.Steps)) {
			marks = append(marks, "cycle starts")
		}
	case f.Violation != nil && step == len(f.Violation.Steps):
		marks = append(marks, "violation")
	case step < len(f.Steps):
	case f.Property.Name == model.DeadlockName:
		marks = append(marks, "deadlock")
	case f.Loop != nil && f.Source != nil:
		marks = append(marks, "stuttering from here")
	case f.Loop != nil:
		marks = append(marks, "nothing changes after this step")
	case IsFailedScript(f):
		marks = append(marks, "the script stops here")
	case f.Verdict == model.Violated:
		marks = append(marks, "violation")
	case f.Verdict == model.Reached:
		marks = append(marks, "goal")
	}
	return marks
}

// cycle describes what follows the last step, unless the mark of that step says it.
func cycle(f *traces.File) (paragraphs []string) {
	if f.Loop == nil {
		return nil
	}
	if !f.Loop.Stays() || f.Source != nil {
		paragraphs = Loop(f)
	}
	// The violation of a safety formula has no reasons, because fairness cannot prevent it.
	if len(f.Reasons()) > 0 && len(f.Loop.Evidence) == 0 {
		paragraphs = append(paragraphs, "The specification has no fairness conditions, so any of its behaviors can stop or repeat a cycle. "+
			"To assume progress, add a condition such as WF_vars(Next), or write fair before a PlusCal process.")
	}
	return paragraphs
}

// WithoutSummary returns t without the sentences of the short layout, for a long layout that follows it.
func (t *Trace) WithoutSummary() *Trace {
	return &Trace{File: t.File, Notes: t.Notes, Columns: t.Columns, Steps: t.Steps, Cycle: t.Cycle, Closing: t.Closing}
}

// Abridged returns t with only its last n steps and its cause. A step whose State is [Gap] replaces the others.
func (t *Trace) Abridged(n int) *Trace {
	if n >= max(len(t.Steps), len(t.Commands)) {
		return t
	}
	abridge := func(all []Step) (kept []Step) {
		omitted := 0
		for i, step := range all {
			if i < len(all)-n && !slices.Contains(step.Marks, MarkCause) && !t.Disallowed.isDescribed(step.State) {
				omitted++
				continue
			}
			if omitted > 0 {
				kept, omitted = append(kept, Step{State: Gap, Title: "... (" + english.Count(omitted, "state") + " omitted)"}), 0
			}
			kept = append(kept, step)
		}
		return kept
	}
	short := *t
	short.Steps, short.Commands, short.Rest = abridge(t.Steps), abridge(t.Commands), nil
	return &short
}

// Gap is the State of a step that stands for omitted steps.
const Gap = steptable.Gap
