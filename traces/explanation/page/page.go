// Package page prints results. A command fills a [Page], and this package decides the layout
// and the spelling of the verdicts.
package page

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/term"
)

// Page is the result of a command. Every result has one form: the answer, what was checked, the rows,
// what was not checked, and the next command. The fields are in the order in which they are printed.
type Page struct {
	Subject, Answer string
	Status          Verdict // OK, Fails or Incomplete; empty if the command judges nothing
	Exit            *int    // nil if this result does not determine the exit code

	Title   []string // paragraphs that say what the subject is about
	Checked []string // the model and its sizes, as noun phrases such as "3 replicas"
	Faults  []string // every fault bound above zero, such as "1 crash"
	Scope   []string // further paragraphs on what was changed or assumed

	Rows      []Row
	Table     string // formatted rows with several columns
	Footnotes []string

	Explanation string   // formatted sentences on the trace
	Steps       string   // a formatted trace
	Omissions   []string // paragraphs on the cause of a gap, or details of what the result does not cover
	Warnings    []string // these may contain commands, so they are not wrapped
	Notes       []string // statistics that explain the result, one on each line
	Details     string   // formatted counts and tables

	NotChecked []string // what the result does not cover, as noun phrases such as "power failures"
	Next       string   // lines with commands; a result without a counterexample has at most one
}

// Labels replace the names in a result with the words of the model's documentation.
type Labels struct {
	Subject    string
	Checked    []string          // replaces the title, the model and its sizes
	Faults     []string          // the fault bounds that belong to Checked
	Scope      []string          // the bounds of the properties that have their own
	Changes    []string          // the protocol constants that differ from the selected version
	Guarantees map[string]string // the sentence for a property
	Footnotes  []string          // to which the sentences refer

	// CountedWith maps a part of a guarantee to the part whose row has the verdict on that guarantee.
	CountedWith map[string]string
}

// Outline has the steps of a script.
type Outline struct{ Steps []ScriptStep }

// ScriptStep describes a step of a script, which takes any number of the model's actions.
type ScriptStep struct {
	Actions  int      // the length of the trace after this step
	Event    string   // what the actions do not show, such as the passage of time
	Observed []string // expectations that the step meets
	Note     string
}

// The labels of the lists of facts.
const (
	checkedLabel    = "Checked: "
	faultsLabel     = "Faults:  "
	notCheckedLabel = "Not checked: "
)

// Print writes the page. A width of 0 selects the default.
func (p *Page) Print(out io.Writer, color bool, width int) error {
	w := &Writer{Color: color, Width: width}
	if p.Answer != "" {
		w.Line(p.headline(w))
	}
	w.Wrap("", p.Title...)
	w.facts(checkedLabel, p.Checked)
	w.facts(faultsLabel, p.Faults)
	w.Wrap("", p.Scope...)
	w.Gap()
	w.rows(p.Rows, p.Status)
	w.WriteString(p.Table)
	w.Wrap("", p.Footnotes...)
	w.Gap()
	w.WriteString(p.Explanation + p.Steps)
	w.Wrap("", p.Omissions...)
	for _, text := range p.Warnings {
		w.Line(w.Paint(term.Amber, "warning:") + " " + term.Visible(text))
	}
	for _, text := range p.Notes {
		w.Line("note: " + term.Visible(text))
	}
	w.WriteString(p.Details)
	w.facts(notCheckedLabel, p.NotChecked)
	w.WriteString(p.Next)
	_, err := io.WriteString(out, strings.TrimRight(w.String(), "\n")+"\n")
	return err
}

// Header returns the lines between the answer and the rows as paragraphs, for a format that has its own layout.
func (p *Page) Header() []string {
	all := slices.Concat(p.Title, labeled(checkedLabel, p.Checked), labeled(faultsLabel, p.Faults), p.Scope)
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// Caveats returns the paragraphs on what the result does not cover, for a format that has its own layout.
func (p *Page) Caveats() []string {
	return slices.Concat(p.Omissions, labeled(notCheckedLabel, p.NotChecked))
}

func labeled(label string, facts []string) []string {
	if len(facts) == 0 {
		return nil
	}
	return []string{strings.TrimSpace(label) + " " + strings.Join(facts, ", ")}
}

func (p *Page) headline(w *Writer) string {
	text := w.Paint(p.Status.Color(), term.Visible(p.Answer))
	if p.Subject != "" {
		text = w.Paint(term.Bold, term.Visible(p.Subject)) + ": " + text
	}
	if p.Exit != nil {
		text += fmt.Sprintf(" (exit %d)", *p.Exit)
	}
	return text
}

// Row summarizes the page as a row of a suite, with the subject padded to a width.
func (p *Page) Row(width int) Row {
	row := Row{Verdict: p.Status, Text: term.Pad(p.Subject, width) + "  " + p.Answer, Unwrapped: true}
	for _, r := range p.Rows {
		if r.Verdict != p.Status || r.Noun == Deadlock {
			r.Text = string(r.Verdict) + ": " + r.Text
		}
		if r.Length != "" {
			r.Text += " (" + r.Length + ")"
		}
		if r.Notable {
			row.Below = append(append(row.Below, r.Text), r.Below...)
		}
	}
	return row
}
