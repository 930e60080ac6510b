package tell

// This file puts an explanation on a page, in the short or the long layout.

import (
	"cmp"
	"io"

	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/page"
)

// Page lays out the explanation of a result as a page of text, which the caller can extend and
// print. With o.Short, the trace appears as a table of steps and states. Otherwise the steps appear
// in detail, as in [Text]. Page is meant for mc's own reports; other programs use [Brief] and Text.
func Page(x *explanation.Explanation, o Options) *page.Page {
	p := x.Summary
	if table := x.Beside; table != nil {
		t := &teller{Writer: page.Writer{Color: o.Color, Width: cmp.Or(o.Width, 96)}}
		t.Paragraph("", table.Heading)
		t.events(table.Titles, table.Rows, nil)
		p.Steps += t.String() + "\n"
	}
	if x.Trace == nil {
		return &p
	}
	t := tellerOf(x.Trace, o)
	if o.Short {
		t.short()
	} else {
		t.long()
	}
	p.Steps = t.String() + p.Steps
	next := explanation.Commands{Replay: o.Replay}
	if x.Trace.Fix != nil && o.Replay != "" { // A caller that passes no command prints all of them itself.
		next.Remaining = x.Trace.Fix.Check.Command()
	}
	p.Next += next.Lines(!o.Short)
	return &p
}

// Text prints the long form of f: the verdict and its explanation, and then the steps with their
// changes. A step that changes a replica's role, log or high watermark has a diagram of the logs.
// Text collapses the unimportant steps of a long trace; see [Options.Unfolded].
func Text(w io.Writer, f *traces.File, o Options) error {
	x := explanation.Of(explanation.Run{Trace: f, Script: o.Script})
	if all := Settings(f); all != "" {
		x.Summary.Omissions = []string{"Constants: " + all + "."}
	}
	o.Short = false
	return Page(x, o).Print(w, o.Color, o.Width)
}

// Brief prints the short form of f that mc check shows: the violation, a table of the steps and
// states, the cause and the fix. The table omits no step, so every fault is visible.
func Brief(w io.Writer, f *traces.File, o Options) error {
	x := explanation.Of(explanation.Run{Trace: f, Script: o.Script})
	x.Summary, o.Short = page.Page{}, true
	return Page(x, o).Print(w, o.Color, o.Width)
}

// opening prints what the trace demonstrates, and further paragraphs. The run of a script that violates nothing has no finding.
func (t *teller) opening(more ...string) {
	switch {
	case t.o.Replayed != "":
		t.Wrap("", t.x.Reproduced(t.o.Replayed)...)
	case t.x.Commands == nil && (t.f.Verdict != "" || t.o.Short):
		t.Paragraph("", t.x.Finding)
	}
	t.Wrap("", more...)
	t.Wrap("", t.x.Remarks...)
}
