package validate

import "time"

// DataResult states whether committed records were lost.
type DataResult string

// The data results.
const (
	DataLost    DataResult = "lost"
	DataAtRisk  DataResult = "at risk" // the next election can discard committed records
	DataUnknown DataResult = "unknown"
	NoLossSeen  DataResult = "no loss seen"
)

// Conformance states whether the model explains the logs.
type Conformance string

// The conformance results.
const (
	Contradicted Conformance = "contradicted"
	NotChecked   Conformance = "not checked"
	NotModelled  Conformance = "not modelled"
	Explained    Conformance = "explained"
)

// The results, from worst to best.
var (
	dataResults  = []DataResult{DataLost, DataAtRisk, DataUnknown, NoLossSeen}
	conformances = []Conformance{Contradicted, NotChecked, NotModelled, Explained}
)

// Logs holds the results for all selected partitions of a cluster.
type Logs struct {
	Partitions []Partition // worst first
	Input      LogInput
	Caveats    []string // what the logs cannot show
	Traced     string   // the name of the partition that the validation's trace explains
	Legend     []Name   // the real values of the names and numbers in that trace
	// Stopped is true if a limit ended the comparison with the model.
	Stopped bool
}

// LogInput describes what was read.
type LogInput struct {
	Release     string    `json:"release,omitempty"`
	Releases    []string  `json:"releases,omitempty"` // every release in the logs
	First       time.Time `json:"first,omitzero"`
	Last        time.Time `json:"last,omitzero"`
	Since       string    `json:"since,omitempty"`
	Until       string    `json:"until,omitempty"`
	Nodes       []LogNode `json:"nodes,omitempty"`
	Files       []LogFile `json:"files,omitempty"`
	DumpCommand string    `json:"metadata_dump_command,omitempty"` // set if a dump would add evidence
}

// LogNode is a broker or controller whose log was read.
type LogNode struct {
	ID          int32  `json:"id"`
	Broker      bool   `json:"broker"`
	Controller  bool   `json:"controller"`
	Release     string `json:"release,omitempty"`
	ClockOffset int64  `json:"clock_offset_ms"` // estimated, and subtracted from all reported times
}

// LogFile is one file of the input.
type LogFile struct {
	Name    string `json:"name"`
	Kind    string `json:"kind"`
	Used    bool   `json:"used"`
	Bytes   int64  `json:"bytes"`
	Lines   int    `json:"lines"`
	Entries int    `json:"entries"`         // lines that start a log entry
	Damaged int    `json:"damaged_lines"`   // lines that are corrupt or too long
	Error   string `json:"error,omitempty"` // why the file was not read to its end
}

// Partition holds the two results of one partition.
type Partition struct {
	Name     string  `json:"name"`
	Topic    string  `json:"topic"`
	Index    int32   `json:"partition"`
	Replicas []int32 `json:"replicas,omitempty"`

	Data      DataResult        `json:"data"`
	Removed   []RemovedRecords  `json:"removed,omitempty"`
	Missing   []MissingEvidence `json:"missing_evidence,omitempty"`
	AtRisk    *RecordsAtRisk    `json:"at_risk,omitempty"`
	Shortened []ShortenedLog    `json:"shortened_logs,omitempty"`
	// DataFromLogs and DataFromDisks are the two parts of Data. Both are empty if the input
	// has no segments, and DataFromDisks is empty if no replica of the partition was examined.
	DataFromLogs  DataResult `json:"data_from_logs,omitempty"`
	DataFromDisks DataResult `json:"data_from_disks,omitempty"`
	// UncomparedTails lists the brokers whose copies end before the latest committed records.
	UncomparedTails []int32 `json:"uncompared_tails,omitempty"`
	// Stray names the -stray folders that may hold the partition's records.
	Stray []Citation `json:"stray_logs,omitempty"`
	// Custody shows how each leader got the committed records.
	Custody []CustodyLink `json:"custody,omitempty"`
	// Observed states what an excerpt shows about a partition whose result is unknown.
	Observed []Citation `json:"observed,omitempty"`
	// Offline is true if the partition has no leader at the end of the logs.
	Offline bool `json:"offline,omitempty"`
	// LostEarlier is true if records were lost before the selected period.
	LostEarlier bool `json:"lost_before_period,omitempty"`
	// Cause and Actions are sentences that do not name the partition.
	Cause   string   `json:"cause,omitempty"`
	Actions []string `json:"actions,omitempty"`
	// Preserve lists the brokers whose disks may hold the only copy of records.
	Preserve []int32 `json:"preserve_brokers,omitempty"`

	Conformance Conformance `json:"conformance"`
	Reason      string      `json:"reason,omitempty"`   // why the partition is not explained, or what the explanation assumes
	Evidence    []Citation  `json:"evidence,omitempty"` // supports Reason
	Windows     []Window    `json:"windows,omitempty"`

	// Violated lists the invariants that a detailed recording violates, worst first.
	Violated []BrokenClaim `json:"violated,omitempty"`
}

// RemovedRecords is a range of offsets that a partition no longer has.
type RemovedRecords struct {
	Class    string     `json:"class"`
	Routine  bool       `json:"routine"` // an ordinary leader change removed uncommitted records
	First    int64      `json:"first_offset"`
	Last     int64      `json:"last_offset"`       // inclusive
	Brokers  []int32    `json:"brokers,omitempty"` // the brokers that had the records
	Election *Election  `json:"election,omitempty"`
	Evidence []Citation `json:"evidence,omitempty"`
	AtLeast  bool       `json:"at_least,omitempty"` // more committed records may be lost
	Cause    string     `json:"cause,omitempty"`
}

// RecordsAtRisk describes records that the next election can discard.
type RecordsAtRisk struct {
	Summary string `json:"summary"`
	// First and Last are inclusive. They are nil if the logs do not give the offsets.
	First    *int64     `json:"first_offset,omitempty"`
	Last     *int64     `json:"last_offset,omitempty"`
	AtLeast  bool       `json:"at_least,omitempty"`
	Holders  []int32    `json:"brokers"` // the brokers that can have the records
	Evidence []Citation `json:"evidence,omitempty"`
}

// ShortenedLog is a restart after which a replica had fewer records.
type ShortenedLog struct {
	Broker   int32      `json:"broker"`
	Before   int64      `json:"log_end_offset_before"` // a lower bound
	After    int64      `json:"log_end_offset_after"`
	Summary  string     `json:"summary"` // does not name the partition
	Evidence []Citation `json:"evidence,omitempty"`
}

// CustodyLink is a step in a partition's chain of custody.
type CustodyLink struct {
	Broker      int32 `json:"broker"` // -1 if unknown
	LeaderEpoch int32 `json:"leader_epoch"`
	// Broken is true if the logs do not show that the broker had every committed record.
	Broken   bool       `json:"broken"`
	Summary  string     `json:"summary"`
	Evidence []Citation `json:"evidence,omitempty"`
}

// Election is the start of a leader epoch.
type Election struct {
	Leader      int32     `json:"leader"` // -1 if unknown
	LeaderEpoch int32     `json:"leader_epoch"`
	Unclean     bool      `json:"unclean"` // false if the logs do not say
	Time        time.Time `json:"time,omitzero"`
}

// Citation is a line of the input and a sentence that states what it shows.
type Citation struct {
	File string    `json:"file"`
	Line int       `json:"line"`
	Time time.Time `json:"time,omitzero"`
	Says string    `json:"says"`
}

// MissingEvidence states what the input lacks and how to get it.
type MissingEvidence struct {
	Reason  string `json:"reason"`
	Collect string `json:"collect"`
}

// Window is a range of leader epochs that was compared with the model as a unit.
type Window struct {
	FirstEpoch  int         `json:"first_leader_epoch"`
	LastEpoch   int         `json:"last_leader_epoch"`
	Conformance Conformance `json:"conformance"`
	Reason      string      `json:"reason,omitempty"`
}

// Data returns the worst data result. Without partitions the result is unknown.
func (l *Logs) Data() DataResult {
	for _, result := range dataResults {
		if l.withData(result) > 0 {
			return result
		}
	}
	return DataUnknown
}

// Conformance returns the worst conformance result.
func (l *Logs) Conformance() Conformance {
	for _, result := range conformances {
		if l.withConformance(result) > 0 {
			return result
		}
	}
	return NotChecked
}

// Violated reports whether a detailed recording violates an invariant.
func (l *Logs) Violated() bool {
	return len(l.where(func(p *Partition) bool { return len(p.Violated) > 0 })) > 0
}

func (l *Logs) withData(result DataResult) int {
	return len(l.where(func(p *Partition) bool { return p.Data == result }))
}

func (l *Logs) withConformance(result Conformance) int {
	return len(l.where(func(p *Partition) bool { return p.Conformance == result }))
}

func (l *Logs) where(match func(*Partition) bool) (list []*Partition) {
	for i := range l.Partitions {
		if p := &l.Partitions[i]; match(p) {
			list = append(list, p)
		}
	}
	return list
}
