package document

import (
	"cmp"
	"strings"

	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// ReplaySchema names the format. A version may gain fields.
const ReplaySchema = "mc.replay/2"

// Replay is the result of a replay.
type Replay struct {
	Schema   string       `json:"schema"`
	Trace    string       `json:"trace"` // as the command line names it
	Model    string       `json:"model"`
	Property string       `json:"property,omitempty"`
	Status   page.Verdict `json:"status,omitempty"` // of the property in the recorded run
	Witness  string       `json:"witness,omitempty"`
	Steps    []Step       `json:"steps"`

	explanation.TraceJSON

	Change   *Change  `json:"change,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	ExitCode int      `json:"exit_code"`
}

// Step is a step of the recorded run.
type Step struct {
	Step  int      `json:"step"`
	Title string   `json:"title"`
	Marks []string `json:"marks,omitempty"`
}

// Change is the result of the same steps under a changed model.
type Change struct {
	From     string   `json:"from"`
	To       string   `json:"to"`
	Answer   string   `json:"answer"`
	Verdict  string   `json:"verdict,omitempty"` // see package fix
	Violated bool     `json:"violated"`          // the steps still violate the property
	Others   []string `json:"other_violations,omitempty"`
	Skipped  []int    `json:"skipped_steps,omitempty"`
	FixStep  int      `json:"fix_step,omitempty"`
	Text     string   `json:"text"`
	Search   string   `json:"search,omitempty"` // the command that checks the changed model

	Disallowed *explanation.DisallowedJSON `json:"disallowed,omitempty"` // by the changed module
}

// OfTrace returns the result of a replay that reproduces a trace.
func OfTrace(name string, f *traces.File) *Replay {
	x := explanation.Of(explanation.Run{Trace: f})
	d := &Replay{Schema: ReplaySchema, Trace: name, Model: f.Model, Property: f.Property.Name, Witness: f.Property.Witness, Steps: []Step{}}
	for _, result := range x.Results {
		d.Status, d.Property, d.Witness = result.Status, result.Property, result.Trace.Property.Witness
	}
	for _, step := range x.Trace.Actions() {
		d.Steps = append(d.Steps, Step{step.State, step.Title, step.Marks})
	}
	d.TraceJSON = explanation.JSON(f)
	return d
}

// OfComparison returns the result of a replay with a change.
func OfComparison(name string, c *traces.Comparison, exitCode int) *Replay {
	whole := cmp.Or(c.Script, c) // A script continues after the violation that c judges.
	d, x := OfTrace(name, whole.File), explanation.Compare(c)
	d.ExitCode = exitCode
	d.Change = &Change{From: explanation.FullName(c, 0), To: explanation.FullName(c, 1), Answer: x.Answer, Verdict: c.Verdict, Violated: c.Broken[1],
		FixStep: x.FixStep, Text: strings.Join(x.Paragraphs(), " "), Search: c.Search, Disallowed: x.Disallowed.JSON()}
	for _, v := range c.Others {
		d.Change.Others = append(d.Change.Others, v.Property)
	}
	for _, p := range whole.Pairs {
		if p.Kind == traces.NotTaken {
			d.Change.Skipped = append(d.Change.Skipped, p.Step)
		}
	}
	return d
}
