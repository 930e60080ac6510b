package prove

// This file prints the failures of a proof.

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/internal/base/tlatext"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/model"
	"mc/traces/explanation/page"
)

// Style selects how Text prints.
type Style struct {
	report.Style      // Whole prints the state and the step of every failure
	Exit         bool // the exit code of the report is that of the command
	InSuite      bool // the page explains the failure of a suite
}

// exampleLines is the number of lines after which the remaining failures omit their states.
const exampleLines = 100

type printer struct {
	page.Writer
	*Report
	style Style
	alone bool // the reader does not see the earlier failures
}

func (r *Report) newPrinter(style Style) *printer {
	const defaultWidth, minWidth = 100, 40
	style.Width = max(min(cmp.Or(style.Width, defaultWidth), defaultWidth), minWidth)
	return &printer{Writer: page.Writer{Color: style.Color, Width: style.Width}, Report: r, style: style}
}

// JSON prints the report as one line.
func (r *Report) JSON(w io.Writer) error {
	d := r.Proof
	d.Warnings = slices.Clone(d.Warnings)
	for _, logged := range r.request.Warnings.List() {
		d.Warnings = append(d.Warnings, logged.String())
	}
	return page.JSON(w, d, "")
}

func (p *printer) failures() {
	brief := 0
	for i, f := range p.Failures {
		if i > 0 && !p.style.Whole && strings.Count(p.String(), "\n") > exampleLines {
			brief++
		}
		fmt.Fprintln(p, p.Paint(term.Bold, fmt.Sprintf("%d. %s", i+1, term.Visible(headline(f)))))
		if brief == 0 {
			p.example(i)
		}
		if brief > 0 && f.Next != nil {
			p.Wrap("   ", "step "+f.Step)
		}
		p.cause(f)
		if f.Trace != "" {
			p.Wrap("   ", "saved in "+f.Trace)
		}
		if brief == 0 || i == len(p.Failures)-1 {
			p.WriteByte('\n')
		}
	}
	if brief > 0 {
		p.Wrap("", fmt.Sprintf("Add %s to print the states of the last %s.", p.request.Flags.Full, english.Count(brief, "failure")))
	}
}

func (p *printer) cause(f document.Failure) {
	p.Wrap("   ", cmp.Or(f.Error, f.Reason, f.Formula+" is false"))
}

// example prints the state of failure i and its step. It refers to an earlier failure that has the same ones.
func (p *printer) example(i int) {
	f, x := p.Failures[i], p.examples[i]
	if x.state == nil {
		return
	}
	title := "state (may be unreachable)"
	if f.Obligation == document.Initiation {
		title = "initial state"
	}
	if same := slices.IndexFunc(p.Failures[:i], func(g document.Failure) bool { return maps.Equal(f.State, g.State) }); same >= 0 && !p.alone {
		fmt.Fprintf(p, "   %s: as in failure %d\n", title, same+1)
	} else {
		fmt.Fprintln(p, "   "+title)
		for _, v := range x.state {
			p.Conjunct(v.Name + " = " + v.Value)
		}
	}
	if x.next != nil {
		p.step(f, x.state, x.next)
	}
}

func (p *printer) step(f document.Failure, state, next []model.Field) {
	at := ""
	if f.StepAt != "" {
		at = p.Paint(term.Dim, "   at "+term.Visible(f.StepAt))
	}
	fmt.Fprintln(p, "   step "+strings.Join(tlatext.Lines(term.Visible(f.Step), p.style.Width-8), "\n        ")+at)
	for k, v := range next {
		for _, change := range tlatext.Diff(v.Name, state[k].Value, v.Value) {
			p.Conjunct(change.Formula())
		}
	}
}
