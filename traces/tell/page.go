package tell

// This file puts a trace on a result page.

import (
	"cmp"
	"io"

	"mc/internal/page"
	"mc/internal/wording"
	"mc/model"
	"mc/traces"
)

func init() {
	page.AddTrace = func(p *page.Page, f, o any, expanded bool, script *page.Outline) {
		fill(p, f.(*traces.File), o.(Options), expanded, script)
	}
}

// Text prints the verdict of f and its explanation, then each step with its changes and a diagram of the logs.
func Text(w io.Writer, f *traces.File, o Options) error {
	p := &page.Page{Subject: cmp.Or(f.Spec.Name, f.Model), Answer: "one trace of " + wording.Count(len(f.Steps), "step"), Scope: []string{f.Spec.Title, source(f)}}
	if f.Verdict.HasTrace() {
		row := page.Row{Verdict: page.Of(f.Verdict), Length: wording.Count(len(f.Steps), "step"), Text: f.Property.Name}
		p.Rows, p.Answer = []page.Row{row}, row.Text+" violated"
		if f.Verdict == model.Reached {
			p.Answer = row.Text + " reached"
		} else if f.Property.Name == model.DeadlockName {
			p.Answer, p.Rows[0].Text = "deadlock found", "No deadlock"
		} else if f.Property.Name == "" {
			p.Answer, p.Rows = "the trace ends in a failure", nil
		}
		if p.Status = row.Verdict; o.Expected {
			p.Status = page.OK
		}
	}
	fill(p, f, o, true, nil)
	if all := Settings(f); all != "" {
		p.Omissions = []string{"Constants: " + all + "."}
	}
	return p.Print(w, o.Color, o.Width)
}

// Brief prints a summary of f: the violation, the title of every step, diagrams of the
// deciding steps, the cause and the fix. No step is omitted, so every fault is visible.
func Brief(w io.Writer, f *traces.File, o Options) error {
	var p page.Page
	fill(&p, f, o, false, nil)
	return p.Print(w, o.Color, o.Width)
}

// fill adds the steps of f, its fix and its commands to a page.
// Unless expanded is set, each step has only a title. If a script is given, its steps replace the model's.
func fill(p *page.Page, f *traces.File, o Options, expanded bool, script *page.Outline) {
	t := drawingTeller(f, o)
	switch {
	case expanded:
		if p.Answer != "" { // A caller without a headline has its own introduction.
			t.explanation()
		}
		t.expanded()
	case script != nil:
		t.outline(script.Steps)
	default:
		t.brief()
	}
	if o.Whole != "" && !expanded {
		t.line("Full trace: %s", o.Whole)
	}
	p.Steps += t.out.String()
	if f.Closed != nil && o.Replayed == "" {
		p.Fix = f.Closed.Words
	}
	if f.Closed != nil && o.Compare != "" {
		p.Next += "See the fix: " + o.Compare + "\n"
	}
	if expanded && o.Replay != "" {
		p.Next += "Replay: " + o.Replay + "\n"
	}
}
