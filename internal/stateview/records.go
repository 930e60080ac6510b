package stateview

// This file decides which records of a picture are committed, deleted or lost.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/lazyregexp"
	"mc/model"
)

// Log is a replica's log. It ends with the records that the replica no longer has.
type Log struct {
	Records []Record `json:"records,omitempty"`
	End     int      `json:"end"`
	HW      int      `json:"hw"`
}

// Record is a record, or a run of similar records in a long log.
type Record struct {
	Offset int    `json:"offset"`
	Text   string `json:"text"`
	Epoch  int    `json:"epoch"`
	State  string `json:"state"`
	Count  int    `json:"count,omitempty"` // of a run

	Unflushed bool `json:"unflushed,omitempty"`
}

// The values of Record.State. With the last three, the replica does not have the record.
const (
	Uncommitted = "uncommitted"
	Committed   = "committed"
	Expired     = "expired"   // removed from the start of the log, as by retention
	Truncated   = "truncated" // uncommitted, and removed by the last step
	Deleted     = "deleted"   // committed and removed, but not lost
	Lost        = "lost"      // committed, and missing from an acting leader or from every replica
)

// entry is a committed record.
type entry struct {
	offset int
	cell   model.Cell
	lost   bool
	had    map[string]bool // the replicas that ever had the record, and the leaders that lacked it
}

func (e *entry) in(lane model.Lane) bool {
	cells := cellsOf(lane)
	return e.offset < len(cells) && (cells[e.offset] == e.cell || cells[e.offset].Text == "")
}

type position struct {
	offset int
	cell   model.Cell
}

// ledger remembers the committed records of a trace.
type ledger struct {
	entries   []*entry
	committed map[position]bool
	held      map[position]map[string]bool // the replicas that ever had each record
}

var recordText = lazyregexp.New(`^(.+)@e(\d+)$`)

// committedIn returns the committed prefixes of a state: the log in the field "committed",
// or else each replica's records below its high watermark.
func committedIn(view model.View) (logs [][]model.Cell) {
	if list, ok := strings.CutPrefix(strings.TrimSuffix(authority(view, committedField), "]"), "["); ok {
		var cells []model.Cell
		for item := range strings.SplitSeq(list, ", ") {
			m := recordText.FindStringSubmatch(item)
			if ok = m != nil || list == ""; m == nil {
				break
			}
			epoch, _ := strconv.Atoi(m[2]) // An epoch that overflows matches no record.
			cells = append(cells, model.Cell{Text: m[1], Epoch: epoch})
		}
		if ok {
			return [][]model.Cell{cells}
		}
	}
	for _, lane := range view.Lanes {
		if cells := cellsOf(lane); cells != nil {
			logs = append(logs, cells[:max(0, min(lane.Log.HighWatermark, len(cells)))])
		}
	}
	return logs
}

// note adds a state. A lost record stays lost until an acting leader has it again.
func (l *ledger) note(view model.View, leaders map[string]string) {
	if l.held == nil {
		l.committed, l.held = map[position]bool{}, map[position]map[string]bool{}
	}
	holders := func(at position) map[string]bool {
		if l.held[at] == nil {
			l.held[at] = map[string]bool{}
		}
		return l.held[at]
	}
	for _, lane := range view.Lanes {
		for offset, cell := range cellsOf(lane) {
			holders(position{offset, cell})[lane.Name] = true
		}
	}
	for _, cells := range committedIn(view) {
		for offset, cell := range cells {
			if at := (position{offset, cell}); cell.Text != "" && !l.committed[at] {
				l.committed[at] = true
				l.entries = append(l.entries, &entry{offset: offset, cell: cell, had: holders(at)})
			}
		}
	}
	for _, e := range l.entries {
		e.lost = e.lost || !slices.ContainsFunc(view.Lanes, e.in)
		for _, lane := range view.Lanes {
			if leaders[lane.Name] == Acting {
				e.lost, e.had[lane.Name] = !e.in(lane), true
			}
		}
	}
}

// verdict returns the lost records, and the committed records that an acting leader has.
func (l *ledger) verdict(view model.View, leaders map[string]string) (lost, safe []string) {
	led := slices.ContainsFunc(view.Lanes, func(lane model.Lane) bool { return leaders[lane.Name] == Acting })
	for _, e := range l.entries {
		if e.lost {
			lost = append(lost, e.cell.Text)
		} else if led {
			safe = append(safe, e.cell.Text)
		}
	}
	return abridged(lost), abridged(safe)
}

func abridged(names []string) []string {
	if len(names) > 4 {
		return []string{names[0], names[1], "…", names[len(names)-1]}
	}
	return names
}

// log describes a replica's log after a step.
func (l *ledger) log(was, lane model.Lane) *Log {
	cells := lane.Log.Cells
	out := &Log{End: len(cells), HW: lane.Log.HighWatermark}
	add := func(offset int, cell model.Cell, state string) {
		out.Records = append(out.Records, Record{Offset: offset, Text: cell.Text, Epoch: cell.Epoch, State: state})
	}
	for offset, cell := range cells {
		switch {
		case cell.Text == "":
			add(offset, cell, Expired)
		case l.committed[position{offset, cell}]:
			add(offset, cell, Committed)
		default:
			add(offset, cell, Uncommitted)
		}
	}
	for _, e := range l.entries {
		switch {
		case e.in(lane) || !e.had[lane.Name]:
		case e.lost:
			add(e.offset, e.cell, Lost)
		default:
			add(e.offset, e.cell, Deleted)
		}
	}
	for offset, cell := range cellsOf(was) {
		if offset >= len(cells) && cell.Text != "" && !l.committed[position{offset, cell}] {
			add(offset, cell, Truncated)
		}
	}
	slices.SortStableFunc(out.Records[len(cells):], func(a, b Record) int { return a.Offset - b.Offset })
	return out
}

// maxColumns is the length above which logs are folded.
const maxColumns = 6

// fold merges runs of similar records if a log is long, at the same offsets in all logs.
// It returns the number of cells in the longest log.
func fold(nodes []Node) (columns int) {
	var logs []*Log
	starts := map[int]bool{}
	for _, node := range nodes {
		if node.Log == nil {
			continue
		}
		records := node.Log.Records
		logs, columns, starts[node.Log.HW] = append(logs, node.Log), max(columns, len(records)), true
		for i, r := range records {
			if i == 0 || records[i-1].State != r.State || records[i-1].Epoch != r.Epoch || records[i-1].Offset != r.Offset-1 ||
				records[i-1].Unflushed != r.Unflushed {
				starts[r.Offset] = true
			}
		}
		starts[node.Log.End] = true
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
