package campaign

import "slices"

// A Truth is what became of a partition's acknowledged records.
type Truth string

const (
	Kept     Truth = "kept"     // a running leader has every record
	Offline  Truth = "offline"  // no leader runs, but every record is on a working disk
	Stranded Truth = "stranded" // no leader runs, and some record is only on a failed disk or in a log that the metadata lacks
	Lost     Truth = "lost"     // the leader lacks a record, or no disk has it
	Deleted  Truth = "deleted"  // the topic was deleted on request
)

// A Replica is the content of a partition's directory on one broker.
type Replica struct {
	Leader bool             // the broker runs and leads the partition
	Failed bool             // the log directory has failed, or the metadata lacks the log
	Start  int64            // the base offset of the first segment
	Values map[int64]string // the records by offset
}

// A Ledger holds the acknowledged records of one partition. Only the deletion
// of the topic on request discards it.
type Ledger struct {
	records []record
}

type record struct {
	offset  int64
	value   string
	missing bool // a leader lacked the record, or gave its offset to another one
}

// Acknowledge adds a record that a leader acknowledged with acks=all. Values are unique.
func (l *Ledger) Acknowledge(offset int64, value string) {
	// Retention can remove a reused offset before the next audit sees it.
	for i := range l.records {
		if l.records[i].offset == offset {
			l.records[i].missing = true
		}
	}
	l.records = append(l.records, record{offset: offset, value: value})
}

// Clone returns a copy that later changes do not affect.
func (l *Ledger) Clone() *Ledger { return &Ledger{slices.Clone(l.records)} }

// An Audit is the state of one partition at a point in time.
type Audit struct {
	Truth        Truth   `json:"truth"`
	Acknowledged int     `json:"acknowledged"`      // excludes the records that retention removed
	Missing      []int64 `json:"missing,omitempty"` // the offsets of the lost records
	Leader       int     `json:"leader"`            // -1 if the partition has no leader or no broker answers
	ISR          []int32 `json:"isr"`
}

// Audit compares the ledger with replicas that were read after its last
// acknowledgment. It forgets the records that retention has removed.
func (l *Ledger) Audit(replicas []Replica) Audit {
	a := Audit{Truth: Offline}
	if i := slices.IndexFunc(replicas, func(r Replica) bool { return r.Leader && !r.Failed }); i >= 0 {
		a.Truth, replicas = Kept, replicas[i:i+1]
	}
	var remaining []record
	for _, rec := range l.records {
		var working, failed, expired bool
		for _, r := range replicas {
			has := r.Values[rec.offset] == rec.value
			working = working || has && !r.Failed
			failed = failed || has && r.Failed
			expired = expired || rec.offset < r.Start
		}
		switch {
		case expired && !rec.missing:
			continue
		case working && a.Truth == Kept:
			rec.missing = false
		case rec.missing || !working && !failed:
			a.Missing = append(a.Missing, rec.offset)
			rec.missing = true
		case !working:
			a.Truth = Stranded
		}
		remaining = append(remaining, rec)
	}
	l.records, a.Acknowledged = remaining, len(remaining)
	if len(a.Missing) > 0 {
		a.Truth = Lost
	}
	return a
}
