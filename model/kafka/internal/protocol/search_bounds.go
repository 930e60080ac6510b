package protocol

import "mc/model"

// Steps receives the successors of a state. Step returns a copy of the state to edit,
// Drop cancels that step, and Stopped reports a step that only a bound prevents.
type Steps = model.Steps[State]

// Bounds keeps the state space finite.
type Bounds struct {
	InitialReplicas     int // 0 means every broker
	Records             uint8
	FetchRecords        Offset // per response
	MaxLeaderEpoch      LeaderEpoch
	FirstAcks, LastAcks uint8 // the range of acks settings that producers use
	StateReduction      bool  // a search can use the abstraction in package reduce

	StopIncludesExpiration bool // SessionExpirations does not count the expiration of a stopped broker

	Crashes, PowerFailures, ControlledShutdowns               Bound
	SessionExpirations, SessionRecoveries, LagTimeouts        Bound
	PlannedElections, UncleanElections, AdminUncleanElections Bound
	MinIsrChanges, Reassignments, Cancellations               Bound
	Checkpoints, EarlyCheckpoints, Flushes                    Bound
	LostIsrResponses, ControllerErrors, ControllerFailovers   Bound
	FetcherFailures, FailedAppends, PowerFailuresDuringLoad   Bound
	DirFailures, LogDirMoves, DiskReplacements                Bound
	Reads, ProduceTimeouts, Retries, TransactionMarkers       Bound
	Deletes, Retentions, RemoteCopies                         Bound
}

// EventCounts counts the bounded events that have occurred.
type EventCounts struct {
	Records, Kills, LossyCrashes, Fences              uint8
	Unfences, Elections, UncleanElections, CleanStops uint8
	MinIsrChanges, LagTimeouts, Checkpoints, Flushes  uint8
	LostAnswers, Reads, ProduceTimeouts, LogSwaps     uint8
	Reassignments, FetcherFailures, ControllerErrors  uint8
	Retries, Cancels, Markers, Copies                 uint8
	EarlyCheckpoints, LoadingCrashes, HalfAppends     uint8
	DirFailures, Deletes, Retentions, Failovers       uint8
	AdminElections, DiskReplacements                  uint8 `trace:"omitzero"`
	_                                                 [1]uint8
}

// Values returns the ID of the newest record or transaction marker.
func (c *EventCounts) Values() RecordID { return RecordID(c.Records + c.Markers) }

// The IDs of Bounds.Records and Bounds.MaxLeaderEpoch. The IDs of each Bound follow them.
const (
	RecordsBound model.Budgets = 1 << iota
	LeaderEpochBound
)

// Bound limits how often one kind of event occurs in a trace.
type Bound struct {
	Limit   uint8
	Counted bool          // false if another bound implies this one, which saves states
	ID      model.Budgets // identifies the bound to Steps.Stopped
}

// Enabled reports whether the event can occur at all.
func (b Bound) Enabled() bool { return b.Limit > 0 }

func (b Bound) allows(used uint8) bool { return used < b.Limit }

// exhausted returns the bound's ID if no further event is allowed, and otherwise 0.
func (b Bound) exhausted(used uint8) model.Budgets {
	if used < b.Limit {
		return 0
	}
	return b.ID
}

// blocks reports whether the bound prevents another event, and if so tells the search.
// An action checks its bound last, so that only a step that is otherwise possible is reported.
func (b Bound) blocks(used uint8, out *Steps) bool {
	if used < b.Limit {
		return false
	}
	out.Stopped(b.ID)
	return true
}

// possiblyExhausted returns the ID of an uncounted bound on elections, if enough leader
// epochs have passed to exhaust it.
func (b Bound) possiblyExhausted(e LeaderEpoch) model.Budgets {
	if b.Counted || b.Limit == 0 || uint8(e) < b.Limit {
		return 0
	}
	return b.ID
}

func (b Bound) count(used *uint8) {
	if b.Counted {
		*used++
	}
}

func (p *Protocol) leaderEpochsExhausted(c *Controller) model.Budgets {
	if c.Epoch >= p.bounds.MaxLeaderEpoch {
		return LeaderEpochBound
	}
	return 0
}

// Normalization selects which growing numbers a search renumbers. Package reduce does the renumbering.
type Normalization uint8

const (
	KeepNumbers    Normalization = iota
	RenumberEpochs               // keep only the order of partition epochs
	SlideLogs                    // also drop the records below StablePrefix
)

// recordsExhausted reports whether producers have written as many records as the bound allows.
func (p *Protocol) recordsExhausted(s *State) bool {
	if p.Numbers == SlideLogs {
		return s.Used.Records-uint8(p.StablePrefix(s)) >= p.bounds.Records
	}
	return s.Used.Records >= p.bounds.Records
}

// StablePrefix returns the number of records that every broker has and knows to be committed.
// Within one leader epoch, no log or high watermark can fall below that offset.
func (p *Protocol) StablePrefix(s *State) Offset {
	end := s.Ghosts.Committed.End
	for b := range p.Brokers {
		broker := &s.Brokers[b]
		end = min(end, broker.Log.End, broker.HW)
		if p.tracks.HWCheckpoint {
			end = min(end, broker.Checkpoint)
		}
		switch r := &broker.Response; r.Kind {
		case NoResponse:
		case Fetched:
			end = min(end, r.HW)
		default:
			end = min(end, r.End)
		}
	}
	return end
}

// MaxRecordID returns the number of distinct records and markers that a trace can have.
func (p *Protocol) MaxRecordID() int {
	return int(p.bounds.Records) + int(p.bounds.TransactionMarkers.Limit)
}

// MaxLogLength returns the number of records that a log can have in a stored state.
func (p *Protocol) MaxLogLength() int {
	if p.Numbers == SlideLogs {
		return int(p.bounds.Records) + 1
	}
	return p.MaxRecordID() + int(p.bounds.Retries.Limit)
}
