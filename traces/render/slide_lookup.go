package render

// This file draws the epoch lookup of KIP-101. The shortest counterexample of truncation to the high
// watermark usually ends before the lookup, so the slide derives it from the logs at the cause.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	replicas "mc/model/view/diagram"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
)

const lookupRef = "KIP-101"

// lookupSlide returns nil unless the fix has the lookup, and the cause is a follower's choice of where to truncate.
func (t *talk) lookupSlide() *slide {
	hasLookup := strings.Contains(t.Design, lookupRef) || t.Fix != nil && t.Fix.Ref == lookupRef
	step := explanation.OfTrace(t.f).Cause.Step
	if !hasLookup || step == 0 {
		return nil
	}
	before, after := t.f.Frame(step-1).View, t.f.Frame(step).View
	leader := view.Lane(after, replicas.LeaderIn(after))
	i := slices.IndexFunc(before.Lanes, func(was model.Lane) bool { return followsFromHighWatermark(was, view.Lane(after, was.Name)) })
	if leader.Log == nil || i < 0 || before.Lanes[i].Name == leader.Name {
		return nil
	}
	follower := before.Lanes[i]
	follower.Badge = view.Lane(after, follower.Name).Badge
	cells := follower.Log.Cells
	epoch := cells[len(cells)-1].Epoch
	end := endOfEpoch(leader.Log.Cells, epoch)
	kept := min(end, len(cells))
	isPrefix := slices.Equal(cells[:kept], leader.Log.Cells[:kept])
	if !isPrefix || kept == len(view.Lane(after, follower.Name).Log.Cells) { // One lookup would not make the difference.
		return nil
	}

	result := fmt.Sprintf("%s's log also ends by offset %d, so %[1]s truncates nothing.", follower.Name, end)
	if kept < len(cells) {
		result = fmt.Sprintf("%s truncates its log to offset %d, where the logs diverge.", follower.Name, end)
	}
	truncated := follower
	truncated.Log = &model.Log{Cells: cells[:kept], HighWatermark: min(follower.Log.HighWatermark, kept)}
	leader.Badge = "elected leader"
	request := model.Arrow{From: follower.Name, To: leader.Name, Text: fmt.Sprintf("where does epoch %d end?", epoch)}
	response := model.Arrow{From: leader.Name, To: follower.Name, Text: fmt.Sprintf("at offset %d", end)}
	asks := lookupPanel("1. The follower asks", leader, follower, follower, request)
	asks.caption = fmt.Sprintf("%s's last record has leader epoch %d. %[1]s sends that epoch to the leader, and ignores its own HW (%[3]d).",
		follower.Name, epoch, follower.Log.HighWatermark)
	answers := lookupPanel("2. The leader responds", leader, follower, truncated, response)
	answers.caption = fmt.Sprintf("In %s's log, epoch %d ends at offset %d. %s", leader.Name, epoch, end, result)

	s := &slide{drawing: *newDrawingOf(t.f, nil, false, false, folding{}), panels: []panel{asks, answers},
		title: fmt.Sprintf("%s's epoch lookup on the logs of step %d", lookupRef, step),
		caption: "A follower does this lookup before it appends records from a new leader. It sends an OffsetsForLeaderEpoch request, " +
			"or in later versions the last fetched epoch in a Fetch request."}
	s.lanes, s.isBare = []string{leader.Name, follower.Name}, true
	return s
}

// followsFromHighWatermark reports whether a step changes a replica that has records, and leaves its log ending at its HW.
func followsFromHighWatermark(was, is model.Lane) bool {
	hasRecords := was.Log != nil && len(was.Log.Cells) > 0
	isChanged := was.Badge != is.Badge || len(traces.DiffLane(was, is)) > 0
	return hasRecords && isChanged && !is.Off && len(view.Log(is).Cells) == was.Log.HighWatermark
}

// endOfEpoch returns the first offset of a later epoch, or else the log end offset.
func endOfEpoch(cells []model.Cell, epoch int) int {
	if i := slices.IndexFunc(cells, func(c model.Cell) bool { return c.Epoch > epoch }); i >= 0 {
		return i
	}
	return len(cells)
}

func lookupPanel(heading string, leader, was, is model.Lane, message model.Arrow) panel {
	x := panel{heading: heading, arrows: []model.Arrow{message}}
	x.was.Lanes, x.is.Lanes = []model.Lane{leader, was}, []model.Lane{leader, is}
	x.grid = new(stateview.Ledger).Grid(x.was, x.is)
	return x
}
