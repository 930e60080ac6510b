package stateview

// This file decides which records of a picture are committed, deleted or lost.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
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
	Changed   bool `json:"-"` // the last step appended or removed the record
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

// Commit is a committed record.
type Commit struct {
	Offset int
	Cell   model.Cell
	Step   int    // in which it was committed
	By     string // the replica whose high watermark covered it first

	lost bool
	had  map[string]bool // the replicas that ever had the record, and the leaders that lacked it
}

func (c *Commit) in(lane model.Lane) bool {
	cells := cellsOf(lane)
	return c.Offset < len(cells) && (cells[c.Offset] == c.Cell || cells[c.Offset].Text == "")
}

type position struct {
	offset int
	cell   model.Cell
}

// Ledger decides which records of a trace are committed, deleted and lost. Every output
// format uses it. The zero value has seen no state.
type Ledger struct {
	Commits []*Commit // in the order of their steps

	states    int
	committed map[position]*Commit
	held      map[position]map[string]bool // the replicas that ever had each record
	hw        map[string]int               // of each replica in the last state
}

// Find returns the commit of a record, or nil.
func (l *Ledger) Find(offset int, cell model.Cell) *Commit {
	return l.committed[position{offset, cell}]
}

// News is what a state adds to a ledger.
type News struct {
	Committed, Lost []*Commit
	Leader          string // the acting leader, or ""
}

var recordText = lazyregexp.New(`^(.+)@e(\d+)$`)

// committedIn returns the committed prefixes of a state: the log in the field "committed",
// or else each replica's records below its high watermark. A follower commits nothing,
// so its high watermark counts only in the initial state.
func committedIn(view model.View, initial bool) (logs [][]model.Cell) {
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
		if cells := cellsOf(lane); cells != nil && (initial || !strings.HasPrefix(lane.Badge, "follower")) {
			logs = append(logs, cells[:max(0, min(lane.Log.HighWatermark, len(cells)))])
		}
	}
	return logs
}

// withReplacements adds the records that an acting leader has just committed in place of lost ones.
// A model's committed log omits them, because it keeps the first record at each offset.
func (l *Ledger) withReplacements(logs [][]model.Cell, view model.View, leaders map[string]string) [][]model.Cell {
	for _, lane := range view.Lanes {
		if lane.Log == nil {
			continue
		}
		hw := lane.Log.HighWatermark
		if before, known := l.hw[lane.Name]; known && hw > before && leaders[lane.Name] == Acting && len(logs) > 0 {
			logs = append(logs, lane.Log.Cells[:max(0, min(hw, len(lane.Log.Cells), len(logs[0])))])
		}
		l.hw[lane.Name] = hw
	}
	return logs
}

// Add notes the next state. A lost record stays lost until an acting leader has it again.
func (l *Ledger) Add(view model.View) (news News) {
	step, leaders := l.states, leadersOf(view)
	l.states++
	if l.held == nil {
		l.committed, l.held, l.hw = map[position]*Commit{}, map[position]map[string]bool{}, map[string]int{}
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
	for _, cells := range l.withReplacements(committedIn(view, step == 0), view, leaders) {
		for offset, cell := range cells {
			if at := (position{offset, cell}); cell.Text != "" && l.committed[at] == nil {
				c := &Commit{Offset: offset, Cell: cell, Step: step, By: "a leader", had: holders(at)}
				covers := func(lane model.Lane) bool { return c.in(lane) && offset < lane.Log.HighWatermark }
				if i := slices.IndexFunc(view.Lanes, covers); i >= 0 {
					c.By = view.Lanes[i].Name
				}
				l.committed[at], l.Commits, news.Committed = c, append(l.Commits, c), append(news.Committed, c)
			}
		}
	}
	for _, c := range l.Commits {
		known := c.lost
		c.lost = c.lost || !slices.ContainsFunc(view.Lanes, c.in)
		for _, lane := range view.Lanes {
			if leaders[lane.Name] == Acting {
				c.lost, c.had[lane.Name], news.Leader = !c.in(lane), true, lane.Name
			}
		}
		if c.lost && !known {
			news.Lost = append(news.Lost, c)
		}
	}
	return news
}

// HasLoss reports whether a record is lost in the last state.
func (l *Ledger) HasLoss() bool {
	return slices.ContainsFunc(l.Commits, func(c *Commit) bool { return c.lost })
}

// FinalLoss returns the lost records if the last of some states reveals a loss: it loses
// a record, or a new leader starts to act without one.
func FinalLoss(states int, view func(i int) model.View) []*Commit {
	var l Ledger
	var before, news News
	for i := range states {
		before, news = news, l.Add(view(i))
	}
	if news.Lost == nil && (news.Leader == "" || news.Leader == before.Leader) {
		return nil
	}
	return slices.DeleteFunc(l.Commits, func(c *Commit) bool { return !c.lost })
}

// verdict returns the lost records, and the committed records that an acting leader has.
func (l *Ledger) verdict(led bool) (lost, safe []string) {
	for _, c := range l.Commits {
		if c.lost {
			lost = append(lost, c.Cell.Text)
		} else if led {
			safe = append(safe, c.Cell.Text)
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

// Log describes a replica's log in the last state. The lane was is the replica in an earlier state.
func (l *Ledger) Log(was, lane model.Lane) *Log {
	cells, before := lane.Log.Cells, cellsOf(was)
	out := &Log{End: len(cells), HW: lane.Log.HighWatermark}
	add := func(offset int, cell model.Cell, state string) {
		had := offset < len(before) && before[offset] == cell
		out.Records = append(out.Records, Record{Offset: offset, Text: cell.Text, Epoch: cell.Epoch, State: state,
			Changed: had != (len(out.Records) < len(cells))})
	}
	for offset, cell := range cells {
		switch {
		case cell.Text == "":
			add(offset, cell, Expired)
		case l.Find(offset, cell) != nil:
			add(offset, cell, Committed)
		default:
			add(offset, cell, Uncommitted)
		}
	}
	for _, c := range l.Commits {
		switch {
		case c.in(lane) || !c.had[lane.Name]:
		case c.lost:
			add(c.Offset, c.Cell, Lost)
		default:
			add(c.Offset, c.Cell, Deleted)
		}
	}
	for offset, cell := range before {
		if offset >= len(cells) && cell.Text != "" && l.Find(offset, cell) == nil {
			add(offset, cell, Truncated)
		}
	}
	slices.SortStableFunc(out.Records[len(cells):], func(a, b Record) int { return a.Offset - b.Offset })
	return out
}
