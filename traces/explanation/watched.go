package explanation

// This file turns watched expressions into columns.

import (
	"fmt"
	"strings"

	"mc/internal/base/term"
	"mc/model/view/stateview"
	"mc/traces"
)

// Watched has the expressions that the user asked to see after each step.
type Watched struct {
	Columns  []Column // one for each expression and run
	Problems []string // a sentence on the first error in each column
}

// Watch returns the columns of some expressions, or nil if there are none. The comparison may be nil.
func Watch(watches []stateview.Watch, c *traces.Comparison) *Watched {
	if len(watches) == 0 {
		return nil
	}
	w := &Watched{}
	for _, watch := range watches {
		text := flat(watch.Text)
		if watch.Other == nil || c == nil {
			w.add(Column{Heading: text}, text, watch.Values)
			continue
		}
		for side, values := range [][]stateview.Value{watch.Values, watch.Other} {
			run := flat(c.Label(side))
			w.add(Column{Name: text, Heading: run}, text+" under "+run, values)
		}
	}
	return w
}

func (w *Watched) add(c Column, subject string, values []stateview.Value) {
	hasFailed := false
	for step, v := range values {
		cell := flat(v.Text)
		if v.Error == stateview.NoStep {
			cell = "-"
		} else if v.Error != "" {
			if !hasFailed {
				w.Problems = append(w.Problems, fmt.Sprintf("%s has no value in step %d: %s", subject, step, flat(v.Error)))
			}
			cell, hasFailed = "(error)", true
		}
		c.Cells, c.Labeled = append(c.Cells, cell), append(c.Labeled, subject+" = "+cell)
	}
	w.Columns = append(w.Columns, c)
}

// flat returns text as one line without control characters.
func flat(text string) string {
	lines := strings.Split(strings.ReplaceAll(text, "\t", " "), "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return term.Visible(strings.Join(lines, " "))
}

// Events returns the steps of a comparison with titles that are true of both runs.
func (x *Comparison) Events() []Step {
	steps := []Step{x.Trace.Steps[0]}
	for i, step := range x.Trace.Steps[1:] {
		if row := x.Table.Steps[i+1]; row.Differs() {
			step.Title = row.Event
		}
		step.Marks = nil
		steps = append(steps, step)
	}
	return steps
}
