package explanation

// This file explains the replay of a trace under a changed model.

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation/cause"
	"mc/traces/explanation/contrast"
)

// Comparison is the explanation of the same steps under two models.
type Comparison struct {
	Runs  *traces.Comparison
	Trace *Trace // of the first run
	Fixed bool   // the change is a fix, and the second run violates nothing

	Answer         string
	Qualifications []string // paragraphs that limit the answer
	Values         []string // sentences on the values that violate a property

	Table      contrast.Table
	Marks      map[int][]string // by step
	FixStep    int              // the step with [MarkFix], or 0
	Disallowed *Disallowed      // nil unless the runs have different modules
	Divergence *Divergence      // nil unless the runs differ in a divergence of their logs, but not in their verdicts
	Rest       *Continuation    // nil unless a script continues after the trace

	Account  []string // paragraphs on the deciding steps, which begin with the cause
	Change   string   // lists the settings that the title of the second run stands for
	Evidence string   // what a search of the changed model adds to the steps
	Details  []string // paragraphs that only a long form has
}

// Continuation has the remaining steps of a script under both models.
type Continuation struct {
	Runs  *traces.Comparison
	From  int // the last step that Table omits; 0 if the later steps need other choices from the start
	Table contrast.Table
}

// Compare returns the explanation of a comparison.
func Compare(c *traces.Comparison) *Comparison {
	x := &Comparison{Runs: c, Trace: OfTrace(c.File), Marks: map[int][]string{}}
	found := x.Trace.Cause
	if c.OnSecond != nil {
		x.Disallowed = disallowed(c.File, c.OnSecond, c.Label(0), c.Label(1))
	}
	if c.OnSecond != nil || x.Trace.Disallowed != nil { // The cause need not concern this change.
		found.Text = ""
	}
	x.Table = contrast.Of(c, NotesOf(c.File), found)
	x.Fixed = c.Broken[0] && !c.Broken[1] && rejection(c) == "" && c.Others == nil && c.File.Verdict == model.Violated

	answer, isLoss := lossAnswer(c, x.Table)
	others := otherViolations(c)
	if failsOnlyAnother(c) {
		answer, others = others[0]+" "+answer, nil
	}
	x.Answer, x.Qualifications, x.Divergence = answer, scriptFailure(c), divergence(c)
	if x.Divergence != nil {
		x.Qualifications = append(x.Qualifications, x.Divergence.Sentences...)
	}
	x.Qualifications = slices.Concat(x.Qualifications, others, blockedStep(c))
	if _, err := c.File.Diagram(); err != nil {
		x.Qualifications = append(x.Qualifications, diagramProblem(err))
	}
	if !c.Broken[1] && (!isLoss || x.Table.Loses) { // The property can hold although a record is lost.
		x.Values = survivors(c)
	}
	x.Values = append(x.Values, witnesses(c, !isLoss)...)
	x.mark()
	x.Account = x.account()
	if c.Titles[1] != "" {
		x.Change = "The change is " + FullName(c, 1) + "."
	}

	skips := slices.ContainsFunc(c.Pairs, func(p traces.Pair) bool { return p.Kind == traces.NotTaken })
	if !x.Fixed || skips || c.File.Source != nil {
		x.Evidence = c.Evidence
	}
	all := slices.Concat(survivors(c), witnesses(c, true), choices(c), []string{skippedSteps(c), recoverySentences(c), c.Evidence})
	if parting := x.Table.Parting; parting > 0 && x.Marks[parting] == nil && x.Disallowed == nil {
		all = append(all, fmt.Sprintf("The two versions first behave differently in step %d.", parting))
	}
	stated := slices.Concat(x.Values, x.Account, []string{x.Evidence, ""})
	x.Details = slices.DeleteFunc(all, func(text string) bool { return slices.Contains(stated, text) })

	if whole := c.Script; whole != nil {
		x.Rest = &Continuation{Runs: whole}
		if last := len(c.File.Steps); bytes.Equal(whole.Pairs[last].Frame.State, c.Pairs[last].Frame.State) {
			x.Rest.From = last
		}
		x.Rest.Table = contrast.After(whole, NotesOf(whole.File), cause.Cause{}, x.Rest.From)
	}
	return x
}

// mark marks the cause, and the step in which a fix averts it. These are usually the same step, which is then marked as the fix.
func (x *Comparison) mark() {
	c, turn := x.Runs, x.Table.Turn
	for step := range c.File.States() {
		if mark := x.Trace.Blame(step); mark != "" && c.Broken[0] && (mark == MarkCause || x.Disallowed == nil) {
			x.Marks[step] = []string{mark}
		}
	}
	if x.Disallowed != nil {
		x.markDisallowed()
		return
	}
	// A module can skip a step for other reasons than the fix, such as a new name.
	isSkipped := c.File.Source != nil && c.Pairs[turn].Kind == traces.NotTaken
	if x.Fixed && turn > 0 && !x.Table.Loses && !isSkipped {
		x.FixStep, x.Marks[turn] = turn, []string{MarkFix}
	}
}

// markDisallowed marks the steps that the second module does not allow. Only a single one can be the fix.
func (x *Comparison) markDisallowed() {
	d := x.Disallowed
	isFix := x.Fixed && !x.Table.Loses && x.Runs.OnSecond.IsOneStepApart()
	for _, step := range d.Steps {
		if isFix && step == x.Table.Turn && step > 0 {
			x.FixStep, x.Marks[step] = step, []string{MarkFix}
		} else {
			x.Marks[step] = append(x.Marks[step], d.Mark())
		}
	}
}

// moduleAccount is the account of two modules. It omits the cause of an edited copy if it describes that step anyway.
func (x *Comparison) moduleAccount() []string {
	t := x.Trace
	isRepeated := t.Disallowed != nil && slices.Equal(t.Disallowed.Steps, x.Disallowed.Steps)
	if t.Cause.Text == "" || !x.Runs.Broken[0] || isRepeated {
		return x.Disallowed.Paragraphs
	}
	return append([]string{t.Cause.String()}, x.Disallowed.Paragraphs...)
}

func (x *Comparison) account() (paragraphs []string) {
	if x.Disallowed != nil {
		return x.moduleAccount()
	}
	c, found := x.Runs, x.Trace.Cause
	if !c.Broken[0] {
		found = cause.Cause{}
	}
	switch turn := x.Table.Turn; {
	case x.Trace.Disallowed != nil && c.Broken[0]:
		paragraphs = x.Trace.Diagnosis()
	case c.Parting == 0:
		paragraphs = []string{found.String(), "The two runs start from different states."}
	case turn == 0 && c.Script != nil && c.Script.Parting > 0:
		paragraphs = []string{found.String(), firstDifference(c.Script)}
	case turn == 0:
		paragraphs = []string{found.String(), noDifference(c)}
	case c.Broken[0] == c.Broken[1], !x.isDescribed():
		paragraphs = []string{found.String()}
	case found.Step == 0:
		paragraphs = append([]string{found.String()}, decidingSteps(c, x.Table)...)
	default:
		paragraphs = decidingSteps(c, x.Table)
	}
	if c.Recovery != nil && c.Recovery.Broken {
		paragraphs = append(paragraphs, recoverySentences(c))
	}
	return slices.DeleteFunc(paragraphs, func(text string) bool { return text == "" })
}

// isDescribed reports whether more is known about the deciding step than its row says.
func (x *Comparison) isDescribed() bool {
	f := x.Runs.File
	return x.Trace.Cause.Text != "" || f.Source == nil && f.Steps[x.Marked()-1].Words != ""
}

// Title returns the heading of a step. The title of the first run would describe the bug,
// so the heading of the fix has the outcome in the second run.
func (x *Comparison) Title(step int) string {
	if step == 0 || step != x.FixStep {
		return x.Trace.Steps[step].Title
	}
	s, under := x.Table.Steps[step], "under "+Side(x.Runs, 1)
	switch {
	case x.Runs.Pairs[step].Other == nil:
		return s.Event + "; " + under + ", this step is not enabled"
	case !s.Differs() || !view.HasLogs(x.Runs.File.Start.View):
		return s.Event
	}
	return s.Event + "; " + under + ", " + s.Outcomes[1]
}

// Marked returns the step to look at first. That is the cause if one is known, and otherwise the first difference.
func (x *Comparison) Marked() int { return cmp.Or(x.Trace.Cause.Step, x.Table.Turn) }

// Paragraphs returns the explanation for a view that does not show the table.
func (x *Comparison) Paragraphs() []string {
	c, account := x.Runs, x.Account
	if x.Disallowed == nil && x.Table.Turn > 0 && c.Parting > 0 && (c.Broken[0] == c.Broken[1] || !x.isDescribed()) {
		table := x.Table
		table.Cause, table.Turn = cause.Cause{}, table.First // The account has the cause.
		account = append(slices.Clip(account), decidingSteps(c, table)...)
	}
	if c.Parting > 0 {
		account = slices.Concat(account, extraSteps(c, c.Parting), []string{skippedSteps(c)})
	}
	if c.Recovery != nil && !c.Recovery.Broken {
		account = append(slices.Clip(account), recoverySentences(c))
	}
	all := slices.Concat([]string{x.Answer}, x.Qualifications, x.Values, account, []string{x.Change, x.Evidence, c.Scope})
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// Mechanism returns a clause that is true of the second run and not of the first, such as "b3 keeps r1 in step 9".
// It returns "" for a model without logs, or if the run skips the deciding step.
func (x *Comparison) Mechanism() string {
	c, table := x.Runs, x.Table
	step := table.Turn
	for step < len(table.Steps)-1 && table.Steps[step].Instead == "" && c.Pairs[step].Other != nil {
		step++
	}
	if table.Steps[step].Instead == "" {
		return ""
	}
	text := fmt.Sprintf("%s in step %d", table.Steps[step].Instead, step)
	if table.Keeps && c.Recovery != nil && table.Ending != "" {
		text += ", and " + table.Ending + " later"
	}
	return text
}
