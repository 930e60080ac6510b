package tell

// This file has the sentences that only a comparison of TLA+ specifications needs.

import (
	"fmt"
	"slices"

	"mc/internal/traceview/diagram"
	"mc/internal/traceview/views"
	"mc/internal/traceview/words"
	"mc/traces"
)

// maxListed limits the steps that one sentence names.
const maxListed = 8

// choices says where the second run was one of several.
func choices(c *traces.Comparison) (out []string) {
	if n := c.Pairs[0].Outcomes; n > 0 {
		which := "to the recorded one"
		if c.Broken[1] {
			which += " that gives this result"
		}
		out = append(out, fmt.Sprintf("Of %d initial states, the replay chose the nearest %s.", n, which))
	}
	var steps []string
	for _, p := range c.Pairs[1:] {
		if p.Outcomes > 0 {
			steps = append(steps, fmt.Sprint(p.Step))
		}
	}
	if steps == nil {
		return out
	}
	which := "step " + steps[0]
	if n := len(steps); n > maxListed {
		which = fmt.Sprintf("%d steps", n)
	} else if n > 1 {
		which = "steps " + words.List(steps)
	}
	text := fmt.Sprintf("The replay had to choose among several outcomes in %s. It shows those nearest to the recorded states", which)
	switch {
	case c.Broken[1]:
		text += " that give this result"
	case c.File.Property.Name != "" && !c.Inconclusive():
		text += "; no other choice changes the result"
	}
	return append(out, text+".")
}

// survivors says, for each record that the recorded trace loses, which replicas have it in the second run.
// One sentence covers the consecutive records that the same replicas have.
func survivors(c *traces.Comparison) (out []string) {
	if c.File.Source == nil {
		return nil
	}
	last := c.Pairs[len(c.Pairs)-1].Frame.View
	for _, l := range c.File.Analysis().Losses {
		holdersOf := func(i int) (names []string) {
			for _, lane := range last.Lanes {
				if views.At(views.Log(lane), l.Offset+i) == l.Records[i] {
					names = append(names, lane.Name)
				}
			}
			return names
		}
		for first, end := 0, 0; first < len(l.Records); first = end {
			holders := holdersOf(first)
			for end < len(l.Records) && slices.Equal(holdersOf(end), holders) {
				end++
			}
			lost, records, survive := fmt.Sprintf("committed record %s at offset %d", words.Record(l.Records[first]), l.Offset+first), "the record", "survives"
			if end-first > 1 {
				lost, records, survive = fmt.Sprintf("the committed records at offsets %d to %d", l.Offset+first, l.Offset+end-1), "the records", "survive"
			}
			var fate string
			switch leader := diagram.LeaderIn(last); {
			case holders == nil:
				fate = fmt.Sprintf("no replica has %s at the end", records)
			case c.Broken[1] || rejection(c) != "":
				fate = fmt.Sprintf("the replay ends with %s on %s", records, words.List(holders))
			case leader != "" && !slices.Contains(holders, leader):
				fate = fmt.Sprintf("the replay ends with %s on %s, but not on the leader %s", records, words.List(holders), leader)
			default:
				fate = fmt.Sprintf("%s %s on %s", records, survive, words.List(holders))
			}
			out = append(out, fmt.Sprintf("Under %s, %s lacks %s. Under %s, %s.", side(c, 0), l.From, lost, side(c, 1), fate))
		}
	}
	return out
}

// actionPair prints a step of a TLA+ comparison, with both states if it is the first difference.
func (t *teller) actionPair(c *traces.Comparison, p *traces.Pair, notes []string) {
	if p.Outcomes > 0 {
		notes = append(notes, fmt.Sprintf("one of %d outcomes", p.Outcomes))
	}
	t.titleLine(p.Step, notes)
	if p.Other == nil {
		t.sides(c, p)
		return
	}
	changes := t.notes.Step(c.Pairs[p.Step-1].Frame.View, p.Frame.View)
	if !slices.Equal(changes, t.notes.Step(c.File.Frame(p.Step-1).View, c.File.Frame(p.Step).View)) {
		t.Paragraph("      ", "Under "+side(c, 1)+": "+withNotes(p.Other.Title, changes))
	}
	if p.Step == c.Parting {
		t.twoPictures(c, p)
	}
}
