package render

// This file describes the two slides that explain KIP-101: a follower's stale high watermark, and the epoch lookup.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	replicas "mc/model/view/diagram"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation/cause"
	"mc/traces/explanation/storyboard"
)

const lookupRef = "KIP-101"

// unknownCommits lists the committed records that a running replica has beyond its own high watermark, or returns "".
func unknownCommits(node stateview.Node) string {
	if node.Log == nil || node.Off {
		return ""
	}
	var names []string
	for _, r := range node.Log.Records {
		if ownState(node.Log, r) == beyondHW {
			names = append(names, view.Name(r.Text))
		}
	}
	return view.RecordList(names)
}

// laggingFollowers returns a sentence on the replicas whose high watermarks are stale, or "".
func laggingFollowers(picture *stateview.Picture) string {
	var clauses []string
	for _, node := range picture.Nodes {
		if unknownCommits(node) != "" {
			clauses = append(clauses, fmt.Sprint(node.Log.HW, " on ", node.Name))
		}
	}
	if clauses == nil {
		return ""
	}
	return "The high watermark is still " + view.List(clauses) + "."
}

// withStaleWatermark adds a scene if the cause is a follower's truncation to its high watermark.
// The scene follows the step after which that high watermark stays stale.
func (t *talk) withStaleWatermark(scenes []*scene) []*scene {
	step, pictures := t.cause.Step, t.pictures[0]
	name := cause.TruncatesToHW(t.trace.File, step)
	if name == "" {
		return scenes
	}
	stale := nodeOf(pictures[step-1], name)
	records := unknownCommits(stale)
	if records == "" {
		return scenes
	}
	first := step - 1
	for first > 0 && isStaleAt(nodeOf(pictures[first-1], name), stale.Log.HW) {
		first--
	}
	i := slices.IndexFunc(scenes, func(s *scene) bool {
		return first <= s.steps.Until && s.steps.Until < step && unknownCommits(nodeOf(pictures[s.steps.Until], name)) == records
	})
	if i < 0 {
		return scenes
	}
	s := t.stateScene(scenes[i].steps.Until)
	t.showChangesSince(s, s.steps.Until)
	s.isAside, s.panels[0].focus = true, name
	if other := &s.panels[len(s.panels)-1]; isStaleAt(nodeOf(other.picture, name), stale.Log.HW) {
		other.focus = name
	}
	s.title = []string{fmt.Sprintf("%s has %s, but its high watermark is stale", name, records)}
	s.caption = []string{
		fmt.Sprintf("The leader has committed %s, but %s does not know that: its own high watermark is still %d.", records, name, stale.Log.HW),
		"A follower learns of a commit only from a later fetch response. A follower that truncates to its high watermark before then deletes committed records.",
	}
	return slices.Insert(scenes, i+1, s)
}

// isStaleAt reports whether a replica, which may be down, has a given high watermark and a committed record beyond it.
func isStaleAt(node stateview.Node, hw int) bool {
	node.Off = false
	return unknownCommits(node) != "" && node.Log.HW == hw
}

// lookupScene returns nil unless the deck shows a fix with the lookup, and the cause is a follower's choice of where to truncate.
// The shortest counterexample usually ends before the lookup, so the scene derives it from the logs at the cause.
func (t *talk) lookupScene() *scene {
	hasLookup := strings.Contains(t.Design, lookupRef) || t.Fix != nil && t.Fix.Ref == lookupRef
	f, step := t.trace.File, t.cause.Step
	if !t.showsFix() || !hasLookup || step == 0 {
		return nil
	}
	before, after := f.Frame(step-1).View, f.Frame(step).View
	leader := view.Lane(after, replicas.LeaderIn(after))
	i := slices.IndexFunc(after.Lanes, func(is model.Lane) bool { return followsFromHighWatermark(view.Lane(before, is.Name), is) })
	if leader.Log == nil || i < 0 || after.Lanes[i].Name == leader.Name {
		return nil
	}
	follower := after.Lanes[i]
	log := view.Lane(before, follower.Name).Log
	epoch := log.Cells[len(log.Cells)-1].Epoch
	end := endOfEpoch(leader.Log.Cells, epoch)
	kept := min(end, len(log.Cells))
	isPrefix := slices.Equal(log.Cells[:kept], leader.Log.Cells[:kept])
	if !isPrefix || kept == len(view.Log(follower).Cells) { // One lookup would not make the difference.
		return nil
	}

	lookup := traces.Event{Arrows: []model.Arrow{
		{From: follower.Name, To: leader.Name, Text: fmt.Sprintf("where does epoch %d end?", epoch)},
		{From: leader.Name, To: follower.Name, Text: fmt.Sprintf("at offset %d", end)},
	}}
	lookup.State, lookup.View.Lanes = f.Frame(step).State, slices.Clone(after.Lanes)
	lookup.View.Lanes[i].Log = &model.Log{Cells: log.Cells[:kept], HighWatermark: min(log.HighWatermark, kept)}
	fixed := *f
	fixed.Steps = append(slices.Clone(f.Steps[:step-1]), lookup)

	result := "truncates nothing"
	if kept < len(log.Cells) {
		result = fmt.Sprint("truncates to offset ", end)
	}
	s := &scene{isAside: true, title: []string{fmt.Sprintf("With %s, %s asks the leader where epoch %d ends, and %s", lookupRef, follower.Name, epoch, result)}}
	s.panels = []panel{{heading: fmt.Sprintf("Step %d with the epoch lookup", step), picture: storyboard.Of(&fixed, t.painter)[step], focus: follower.Name}}
	if t.comparison != nil {
		s.panels = slices.Insert(s.panels, 0, panel{heading: fmt.Sprintf("Step %d under %s", step, t.headings[0]), picture: t.pictures[0][step]})
	}
	s.caption = []string{
		fmt.Sprintf("%s ignores its own high watermark (%d), and sends the epoch of its last record to %s. In %[3]s's log, epoch %d ends at offset %d.",
			follower.Name, log.HighWatermark, leader.Name, epoch, end),
		"A follower does this lookup before it appends records from a new leader. It sends an OffsetsForLeaderEpoch request, " +
			"or in later versions the last fetched epoch in a Fetch request.",
	}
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
