package stateview

// This file aligns the logs of a state by offset, and merges runs of similar records in long logs.

import (
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
)

// The lengths above which the logs of a picture and of a grid are folded.
const (
	maxColumns = 6
	LongLog    = 8
)

// Grid has the logs of a state by the name of the replica, with at most one record for each offset.
// A record that a replica does not have appears only if it is lost, or was removed since the earlier state.
type Grid map[string]*Log

// Grid describes the logs of the last state, which is after.
func (l *Ledger) Grid(before, after model.View) Grid {
	g := Grid{}
	for _, lane := range after.Lanes {
		if lane.Log == nil {
			continue
		}
		log := l.Log(laneOf(before, lane.Name), lane)
		all := log.Records
		log.Records = nil
		for i, r := range all {
			if i < log.End && r.State != Expired || r.Offset >= log.End && (r.Changed || r.State == Lost) {
				log.Add(r)
			}
		}
		g[lane.Name] = log
	}
	return g
}

func (l *Log) search(offset int) (int, bool) {
	return slices.BinarySearchFunc(l.Records, offset, func(r Record, offset int) int { return r.Offset - offset })
}

// Add adds a record to the log of a grid, unless its offset is taken.
func (l *Log) Add(r Record) {
	if i, taken := l.search(r.Offset); !taken {
		l.Records = slices.Insert(l.Records, i, r)
	}
}

// Run is the offsets from From up to, but not including, Past.
type Run struct{ From, Past int }

// At returns the records that the log of a grid has in a run.
func (l *Log) At(run Run) []Record {
	first, found := l.search(run.From)
	if !found {
		return nil
	}
	return l.Records[first : first+run.Past-run.From]
}

// Width returns the number of offsets that the log of a grid occupies.
func (l *Log) Width() int {
	if n := len(l.Records); n > 0 {
		return max(l.End, l.Records[n-1].Offset+1)
	}
	return l.End
}

// Runs divides the offsets of the grid. With merge, a run has three or more offsets that no log tells apart.
func (g Grid) Runs(merge bool) (runs []Run) {
	width, starts := 0, map[int]bool{}
	for _, log := range g {
		width = max(width, log.Width(), log.HW)
		log.markRuns(starts)
	}
	for from := 0; from < width; from = runs[len(runs)-1].Past {
		past := from + 1
		for merge && past < width && !starts[past] {
			past++
		}
		if past-from < 3 {
			past = from + 1
		}
		runs = append(runs, Run{from, past})
	}
	return runs
}

// markRuns adds the offsets at which a run of similar records starts or ends.
func (l *Log) markRuns(starts map[int]bool) {
	starts[l.HW], starts[l.End] = true, true
	continues := func(a, b Record) bool {
		isNumbered := strings.ContainsAny(a.Text+b.Text, "0123456789")
		leavesGap := isNumbered && a.Text != b.Text && !view.Consecutive(a.Text, b.Text)
		a.Offset, a.Text = a.Offset+1, b.Text
		return a == b && !leavesGap
	}
	for i, r := range l.Records {
		if i == 0 || !continues(l.Records[i-1], r) {
			starts[r.Offset] = true
		}
		if i+1 == len(l.Records) || !continues(r, l.Records[i+1]) {
			starts[r.Offset+1] = true
		}
	}
}

// fold merges the runs of a picture if a log is long, at the same offsets in all logs.
// It returns the number of cells in the longest log.
func fold(nodes []Node) (columns int) {
	var logs []*Log
	starts := map[int]bool{}
	for _, node := range nodes {
		if node.Log != nil {
			logs, columns = append(logs, node.Log), max(columns, len(node.Log.Records))
			node.Log.markRuns(starts)
		}
	}
	if columns <= maxColumns {
		return columns
	}
	columns = 0
	for _, log := range logs {
		var runs []Record
		first := ""
		for _, r := range log.Records {
			if starts[r.Offset] {
				runs, first = append(runs, r), r.Text
				continue
			}
			run := &runs[len(runs)-1]
			run.Text, run.Count = first+"…"+r.Text, r.Offset-run.Offset+1
		}
		log.Records, columns = runs, max(columns, len(runs))
	}
	return columns
}
