package tell

import (
	"fmt"

	"mc/internal/traceview/words"
	"mc/internal/wording"
	"mc/model"
	"mc/traces"
)

// recoverySentences summarizes the steps that end the second run's outage, or returns "".
func recoverySentences(c *traces.Comparison) string {
	r := c.Recovery
	if r == nil {
		return ""
	}
	last := len(c.File.Steps)
	text := fmt.Sprintf("Under %s, %s after step %d, so mc continues the run without further faults, regardless of the trace's bounds.",
		side(c, 1), wording.RecoveryOf(c.File.Model).Outage, last)
	for i := range r.Steps {
		for _, turn := range r.Steps[i].Turns {
			if turn.Kind == model.Election {
				text += fmt.Sprintf(" In step %d, %s.", last+1+i, turn.Words)
			}
		}
	}
	text += fmt.Sprintf(" After step %d, %s ", last+len(r.Steps), c.File.Property.Name)
	if r.Broken {
		return text + "is violated: " + words.Sentence(r.Witness)
	}
	return text + "still holds."
}

// recovery prints the steps that end the second run's outage, and the resulting logs.
func (t *teller) recovery(c *traces.Comparison) {
	if c.Recovery == nil {
		return
	}
	t.line("")
	t.Paragraph("", "Continued under "+side(c, 1)+", without further faults and regardless of the trace's bounds:")
	last := c.Pairs[len(c.Pairs)-1].Frame.View
	before := last
	for i := range c.Recovery.Steps {
		e := &c.Recovery.Steps[i]
		t.markedTitle(len(c.Pairs)+i, withNotes(e.Title, t.notes.Step(before, e.View)), nil)
		t.Paragraph("      ", Account(e))
		before = e.View
	}
	t.replicas(last, before, func(string) bool { return false })
}
