package tell

// This file prints the steps that a script takes after the end of its trace.

import (
	"bytes"
	"fmt"

	"mc/internal/traceview/contrast"
	"mc/traces"
)

const scriptContinues = "The script continues:"

// restOfScript prints the titles of the remaining steps of Options.Script.
func (t *teller) restOfScript() {
	if t.o.Script == nil || t.o.Until > 0 {
		return
	}
	rest := newTeller(t.o.Script, t.o)
	rest.line(scriptContinues)
	if rest.hasStateTable() {
		rest.stateTable(t.f.States(), func(int) []string { return nil })
	} else {
		for i := t.f.States(); i < rest.f.States(); i++ {
			rest.titleLine(i, nil)
		}
	}
	rest.Paragraph("", contrast.Outcome(rest.f))
	t.WriteString(rest.String())
}

// restOfScriptPairs prints the remaining steps of c.Script in both versions.
func (t *teller) restOfScriptPairs(c *traces.Comparison) {
	whole, shown := c.Script, len(c.File.Steps)
	if whole == nil || t.o.Until > 0 {
		return
	}
	rest, heading := pairTeller(whole, t.o), scriptContinues
	if !bytes.Equal(whole.Pairs[shown].Frame.State, c.Pairs[shown].Frame.State) { // The later steps need other choices.
		shown, heading = 0, "The whole script runs as follows:"
	}
	rest.line("")
	rest.line("%s", heading)
	if t.o.Short {
		rest.events(whole, contrast.After(whole, rest.notes, shown), false)
	} else {
		for i := shown + 1; i < len(whole.Pairs); i++ {
			rest.briefPair(whole, &whole.Pairs[i])
		}
		rest.finalLogs(whole, whole.Pairs[len(whole.Pairs)-1].Frame.View)
	}
	t.WriteString(rest.String())
}

// firstDifference describes what the second run does in step c.Parting, which must not be the start.
func firstDifference(c *traces.Comparison) string {
	p, account := &c.Pairs[c.Parting], "the replay skips this step."
	if len(p.Extra) > 0 {
		account = Account(&p.Extra[0])
	} else if p.Other != nil {
		account = Account(p.Other)
	}
	return fmt.Sprintf("Step %d under %s: %s", p.Step, side(c, 1), account)
}
