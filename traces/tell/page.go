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
	t := drawingTeller(f, o)
	t.explanation()
	p.Explanation = t.String()
	t.Reset()
	t.expanded()
	if t.fill(p); o.Replay != "" {
		p.Next += "Replay: " + o.Replay + "\n"
	}
	if all := Settings(f); all != "" {
		p.Omissions = []string{"Constants: " + all + "."}
	}
	return p.Print(w, o.Color, o.Width)
}

// Brief prints a summary of f: the violation, the title of every step, diagrams of the
// deciding steps, the cause and the fix. No step is omitted, so every fault is visible.
func Brief(w io.Writer, f *traces.File, o Options) error {
	t := drawingTeller(f, o)
	if script := page.DraftOf(w).Outline; script != nil {
		t.outline(script.Steps)
	} else {
		t.brief()
	}
	p := t.fill(new(page.Page))
	if o.Whole != "" {
		p.Next += "Full trace: " + o.Whole + "\n"
	}
	return p.Print(w, o.Color, o.Width)
}

// fill puts the printed steps and the fix on a page.
func (t *teller) fill(p *page.Page) *page.Page {
	p.Steps = t.String()
	if t.f.Closed != nil && t.o.Replayed == "" {
		p.Fix = t.f.Closed.Words
	}
	if t.f.Closed != nil && t.o.Compare != "" {
		p.Next = "See the fix: " + t.o.Compare + "\n"
	}
	return p
}
