package explanation

// This file describes a comparison in which the logs of only one run end up diverged.

import (
	"fmt"
	"slices"

	"mc/model"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/stateview"
	"mc/traces"
)

// Divergence describes a comparison in which only one run ends with diverged logs.
type Divergence struct {
	Run       int      // the run whose logs diverge
	Sentences []string // on that run, and on what the other run does instead
}

// divergence returns nil unless only one run ends with diverged logs, and the property of the trace does not tell the runs apart.
func divergence(c *traces.Comparison) *Divergence {
	if c.Script != nil && c.Broken[1] { // The answer concerns the violation, after which the script continues.
		c = c.Script
	}
	ends := [2]model.View{c.File.Last().View, c.Pairs[len(c.Pairs)-1].Frame.View}
	conflict, diverged := stateview.Divergence(ends[0]), 0
	other := stateview.Divergence(ends[1])
	if (conflict == nil) == (other == nil) || c.Broken[0] != c.Broken[1] {
		return nil
	}
	if conflict == nil {
		conflict, diverged = other, 1
	}
	out := []string{fmt.Sprintf("Under %s, the logs diverge: at offset %d, %s has %s and %s has %s.", Side(c, diverged), conflict.Offset,
		conflict.Replicas[0], view.Record(conflict.Records[0]), conflict.Replicas[1], view.Record(conflict.Records[1]))}
	if step, title := Repair(c, 1-diverged); step > 0 {
		out = append(out, fmt.Sprintf("Under %s, step %d removes the divergence: %s", Side(c, 1-diverged), step, view.Sentence(title)))
	} else {
		out = append(out, fmt.Sprintf("Under %s, the run ends without a divergence.", Side(c, 1-diverged)))
	}
	if v := c.File.Violation; v == nil || len(v.Analysis().Losses) == 0 { // Otherwise the answer and the cause describe the loss.
		out = append(out, sharedLoss(c, ends)...)
	}
	return &Divergence{Run: diverged, Sentences: out}
}

// eventsOf returns what one run of a comparison does in a step.
func eventsOf(c *traces.Comparison, run, step int) []traces.Event {
	p := &c.Pairs[step]
	switch {
	case run == 0:
		return c.File.Steps[step-1 : step]
	case p.Other == nil:
		return p.Extra
	}
	return append(slices.Clone(p.Extra), *p.Other)
}

// Repair returns the last step that removes a divergence from one run, or 0.
func Repair(c *traces.Comparison, run int) (step int, title string) {
	diverged := stateview.Divergence([]model.View{c.File.Start.View, c.Pairs[0].Frame.View}[run]) != nil
	for i := 1; i < len(c.Pairs); i++ {
		for _, e := range eventsOf(c, run, i) {
			was := diverged
			if diverged = stateview.Divergence(e.View) != nil; was && !diverged {
				step, title = i, e.Title
			}
		}
	}
	return step, title
}

// sharedLoss describes the first record that a leader lacks before the runs differ, unless a leader
// has it at the end of a run. Without this sentence, the repair would seem to cause the loss.
func sharedLoss(c *traces.Comparison, ends [2]model.View) []string {
	var ledger stateview.Ledger
	for step := range max(c.Parting, 0) {
		news := ledger.Add(c.File.Frame(step).View)
		if news.Lost == nil || news.Leader == "" {
			continue
		}
		lost := news.Lost[0]
		has := func(v model.View, name string) bool {
			return view.At(view.Log(view.Lane(v, name)), lost.Offset) == view.Record(lost.Cell)
		}
		if has(ends[0], diagram.LeaderIn(ends[0])) || has(ends[1], diagram.LeaderIn(ends[1])) {
			return nil
		}
		text := fmt.Sprintf("Both versions lose committed record %s, because %s leads without it in step %d.", view.Name(lost.Cell.Text), news.Leader, step)
		for i := step; i > 0; i-- {
			if before := c.File.Frame(i - 1).View; has(before, news.Leader) {
				what := "copy"
				if view.Lane(c.File.Frame(i).View, news.Leader).Off &&
					stateview.DurabilityOf(traces.WordsOf(c.File), c.File.Constants).Unflushed(view.Lane(before, news.Leader), lost.Offset) {
					what = "unflushed copy"
				}
				return []string{text + fmt.Sprintf(" %s lost its %s in step %d (%s).", news.Leader, what, i, c.File.Title(i))}
			}
		}
		return []string{text}
	}
	return nil
}
