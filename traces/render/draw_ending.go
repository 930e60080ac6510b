package render

// This file labels the steps that follow a loss, and the records that a power failure can erase.

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/traces"
)

// playedOut returns the trace and the comparison to draw.
func playedOut(f *traces.File, c *traces.Comparison) (*traces.File, *traces.Comparison) {
	if longer := c.PlayedOut(); longer != c {
		return longer.File, longer
	}
	return f, c
}

// lastOwnStep returns the last step of a trace, without those that playedOut added.
func lastOwnStep(f *traces.File, c *traces.Comparison) int {
	if c == nil {
		return len(f.Steps)
	}
	return len(f.Steps) - c.Added
}

// endingNote explains the added steps, or returns "" if there are none.
func (d *drawing) endingNote() string {
	if d.end == len(d.f.Steps) {
		return ""
	}
	return strings.TrimSpace(fmt.Sprintf("The trace ends with step %d. The picture then lets the replicas of each version return and catch up, "+
		"regardless of the trace's bounds. %s", d.end, d.c.Assumed))
}

// showsOutcome reports whether a column is the last of the added steps.
func (d *drawing) showsOutcome(c column) bool {
	isLastAdded := c.to > d.end && c.to == len(d.f.Steps)
	return isLastAdded && len(d.f.Analysis().Losses) > 0
}

// outcome counts the copies of the first lost record.
func (d *drawing) outcome(v model.View) tag {
	loss, copies, replicas := d.f.Analysis().Losses[0], 0, 0
	for _, lane := range v.Lanes {
		if lane.Log != nil {
			replicas++
		}
		if cells := view.Log(lane).Cells; loss.Offset < len(cells) && cells[loss.Offset].Text == loss.Names[0] {
			copies++
		}
	}
	class := "bd"
	if copies == replicas {
		class = "gd"
	}
	return tag{class, d.clipped(fmt.Sprintf("%s on %d of %d replicas", loss.Names[0], copies, replicas))}
}

// durabilityLines shows min ISR, or the number of unflushed records, for a lane of one version.
func (d *drawing) durabilityLines(side int, lane model.Lane) (out []tag) {
	for _, f := range d.durability[side].Implied(lane) {
		out = append(out, d.tags("dm", f.Name+" "+f.Value)...)
	}
	unflushed := 0
	for offset := range view.Log(lane).Cells {
		if d.durability[side].Unflushed(lane, offset) {
			unflushed++
		}
	}
	if unflushed > 0 {
		out = append(out, d.tags("dm", fmt.Sprint(unflushed, " unflushed"))...)
	}
	return out
}
